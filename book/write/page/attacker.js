// Plays the moves that have won a level against a learner's function, in a thread of its own:
// the function may never return. attack.js shows the states.
import {begin, coreOf, moveIn, movesFrom, pathTo, play, playAll, textOf} from "../levels/game.js";
import {pictureOf} from "../levels/replay.js";
import {fetchCore, load, serversOf} from "../levels/servers.js";

const routeOf = ({verb, id, packet}) => {
  const {kind, from, to, term} = packet?.message ?? {};
  return [verb, id, kind, from, to, term].join();
};

// Another function sends other messages, so the same one may have another place in its queue.
function twinOf({before, move}, s) {
  return [moveIn(s, textOf(before, move)), ...movesFrom(s)]
    .find((one) => one && routeOf(one) === routeOf(move));
}

/** The states from the start on. A move that is not possible repeats its state. */
function statesOn(core, won) {
  const states = [begin(won.level, serversOf(won.level, core))];
  for (const original of pathTo(won).slice(1)) {
    const s = states.at(-1), move = twinOf(original, s);
    if (s.won) break;
    states.push(move ? play(s, move) : s);
  }
  return states;
}

/**
 * The first of `games` that wins is the attack. Without a `program`, it runs on the level's bug.
 * `first` is the step at which the program first does something else than that bug.
 */
async function attack({level, games, program}) {
  const start = begin(level, serversOf(level, await fetchCore(`../levels/${coreOf(level)}`)));
  const ends = games.map((moves) => playAll(start, moves)), game = ends.findIndex((s) => s?.won);
  const originals = pathTo(ends[game]);
  const core = program && await load(program);
  postMessage({isLoaded: true});
  const states = core ? statesOn(core, ends[game]) : originals;
  const first = states.findIndex((s, i) => pictureOf(s) !== pictureOf(originals[i]));
  for (const s of states) delete s.servers;  // A message can't carry functions.
  return {game, count: originals.length - 1, states, first};
}

onmessage = ({data}) => attack(data).then(postMessage,
  ({message}) => postMessage({error: message}));
