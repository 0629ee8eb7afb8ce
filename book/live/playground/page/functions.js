// Builds a playground engine with the visitor's solutions of exercises.
import {keptCode, noteCompiler} from "./kept.js";

/** Maps each solved exercise among `ids` to the code that has passed. */
export const finishedIn = (ids) =>
  new Map(ids.map((id) => [id, keptCode(id).passed]).filter(([, text]) => text));

/**
 * Compiles a result of finishedIn(). Rejects on an error, or after stopCompiling(). `say` gets
 * progress messages.
 */
export async function programWith(texts, say) {
  const [{build}, exercises] = await Promise.all([import("../write/checker.js"),
    fetch("../write/exercises.json").then((response) => response.json())]);
  const works = exercises.filter(({id}) => texts.has(id))
    .map((exercise) => ({exercise, text: texts.get(exercise.id)}));
  const {program, said: errors} = await build({works, program: "playground"}, (bytes) => {
    if (!bytes) noteCompiler();  // It has loaded.
    say(bytes ? `Loading the compiler: ${Math.round(bytes / 1e6)} of about 35 MB`
      : "Compiling your functions…");
  });
  if (errors) throw new Error(errors.split("\n").find((line) => line.includes("error")) ?? errors);
  return program;
}

export const stopCompiling = async () => (await import("../write/checker.js")).stop();
