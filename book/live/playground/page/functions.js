// Builds a playground engine that contains the visitor's own solutions of exercises. No other file
// of the playground loads the compiler.
import {stored} from "./path.js";

/** Returns a map from each solved exercise among `ids` to the code that has passed. */
export function finishedIn(ids) {
  const passedOf = (id) => {
    try {
      const {isDone, text, passed = text} = JSON.parse(stored(`write ${id}`));
      return isDone && passed;
    } catch {
      return "";
    }
  };
  return new Map(ids.map((id) => [id, passedOf(id)]).filter(([, text]) => text));
}

export const hasCompiler = () => Boolean(stored("compiler"));

/**
 * Compiles a result of finishedIn() into an engine. Rejects if the functions don't compile
 * together, or after stopCompiling(). `say` gets progress messages.
 */
export async function programWith(texts, say) {
  const loadJson = async (name) => (await fetch(`../write/${name}.json`)).json();
  const [{build}, {withTodaysNames}, {kept}, exercises, earlier] = await Promise.all([
    import("../write/checker.js"), import("../write/earlier.js"), import("../write/kept.js"),
    loadJson("exercises"), loadJson("earlier")]);
  const works = exercises.filter(({id}) => texts.has(id))
    .map((exercise) => ({exercise, text: withTodaysNames(texts.get(exercise.id), earlier)}));
  const {program, said} = await build({works, program: "playground"}, (bytes) => {
    if (!bytes) kept.noteCompiler();
    say(bytes ? `Loading the compiler: ${Math.round(bytes / 1e6)} of about 35 MB`
      : "Compiling your functions…");
  });
  if (said) throw new Error(said.split("\n").find((line) => line.includes("error")) ?? said);
  return program;
}

export const stopCompiling = async () => (await import("../write/checker.js")).stop();
