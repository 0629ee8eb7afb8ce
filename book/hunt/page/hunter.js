// The thread that compiles a learner's tests, and judges them. Besides the messages of
// builder.js about what it has `loaded`, it sends a `verdict`, or why it is `broken`.
import {loading, part, tools} from "./builder.js";
import {BuildError} from "./compiler.js";
import {partsOf, programsOf} from "./hunt_compiler.js";
import {Judge} from "./hunt_judge.js";

async function verdictOn(text, hunt, words) {
  const judge = new Judge(hunt, words);
  try {
    return await judge.onTests(await programsOf(tools, part, hunt, text));
  } catch (error) {
    if (error instanceof BuildError) return {...judge.onErrors(error.message), errors: error.message};
    throw error;
  }
}

onmessage = async ({data: {text, hunt, words}}) => {
  try {
    await Promise.all([loading, ...partsOf(hunt).map(part)]);
    postMessage({verdict: await verdictOn(text, hunt, words)});
  } catch (error) {
    postMessage({broken: error.message});
  }
};
