// Prints as JSON the C++ tests that page/as_test.js generates from each level's solution and from
// random wins. printed_test.py compiles and runs them.
import {asTest} from "./as_test.js";
import {listed, playAll} from "./game.js";
import {LEVELS, generateWins, startOn} from "./games.mjs";

const tests = {};
for (const level of LEVELS.filter(({hunt}) => hunt)) {
  tests[level.id] = [playAll(await startOn(level), listed(level.solution)), ...await generateWins(level, 12)].map(asTest);
}
console.log(JSON.stringify(tests));
