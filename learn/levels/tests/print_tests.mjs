// Prints as JSON the C++ tests that page/as_test.js generates from each level's solution and from
// random wins. printed_test.py compiles and runs them.
import {asTest} from "./as_test.js";
import {listed, playAll} from "./game.js";
import {LEVELS, generateWins, startOn} from "./games.mjs";

const RANDOM_WINS = 12;  // for each level
const tests = {};
for (const level of LEVELS.filter(({hunt}) => hunt)) {
  const solved = playAll(await startOn(level), listed(level.solution));
  tests[level.id] = [solved, ...await generateWins(level, RANDOM_WINS)].map(asTest);
}
console.log(JSON.stringify(tests));
