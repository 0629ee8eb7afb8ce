// The Web Worker that runs the playground's engine: see session.js. The first message is the
// program, compiled or as a URL, and each further message is a line of commands.
import {loadEngine} from "./engine.js";

async function load(program) {
  if (typeof program !== "string") return loadEngine(program);
  const response = await fetch(program);
  if (!response.ok) throw new Error(`${program}: ${response.status}`);
  return loadEngine(await response.arrayBuffer());
}

let answer = /** @type {(line: string) => string} */ (null);

onmessage = async ({data}) => {
  try {
    if (answer) return postMessage({json: answer(data)});
    answer = await load(data);
    return postMessage({});
  } catch (error) {
    return postMessage({error: error.message});
  }
};
