// Prints the C++ tests of each level's stored and generated wins as JSON, for printed_test.py.
import {asTest} from "./as_test.js";
import {listed, playAll} from "./game.js";
import {LEVELS, generateWins, startOn} from "./games.mjs";

const tests = {};
for (const level of LEVELS.filter(({hunt}) => hunt)) {
  tests[level.id] = [playAll(await startOn(level), listed(level.solution)), ...await generateWins(level, 12)].map(asTest);
}
console.log(JSON.stringify(tests));
