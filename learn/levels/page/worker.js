// A Web Worker that runs search.js, so that the page never blocks. It answers only the latest
// question, {level, moves}, with the advice of adviserOf().
import {coreOf} from "./game.js";
import {adviserOf} from "./search.js";
import {fetchCore} from "./servers.js";

const advisers = {};  // By level: a promise of the function that searches it.
let latest;

async function answer(question) {
  const {level, moves} = latest = question;
  const advise = await (advisers[level.id] ??= fetchCore(coreOf(level)).then((core) => adviserOf(level, core)));
  await new Promise((resolve) => { setTimeout(resolve); });  // Lets newer questions arrive.
  if (question === latest) postMessage({id: level.id, moves, ...advise(moves)});
}

onmessage = ({data}) => answer(data).catch(() => postMessage({hasFailed: true}));
