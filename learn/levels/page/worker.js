// Searches beside the page, so that the page never waits. Only the latest question counts.
import {coreOf} from "./game.js";
import {adviserOf} from "./search.js";
import {fetchCore} from "./servers.js";

const advisers = {};
let latest;

onmessage = async ({data}) => {
  const {level, moves} = latest = data;
  const advise = await (advisers[level.id] ??= fetchCore(coreOf(level)).then((core) => adviserOf(level, core)));
  setTimeout(() => data === latest && postMessage({id: level.id, moves, ...advise(moves)}));
};
