// Replays the moves that have won a level (a puzzle on a buggy cluster) against a learner's
// function. It runs in a Web Worker, because the function may never return. attack.js shows the
// resulting states.
import {begin, coreOf, moveIn, movesFrom, pathTo, play, playAll, textOf} from "../levels/game.js";
import {pictureOf} from "../levels/replay.js";
import {fetchCore, load, serversOf} from "../levels/servers.js";

// Identifies a move by its verb, its node, and its message's kind, sender, receiver and term.
const routeOf = ({verb, id, packet}) => {
  const {kind, from, to, term} = packet?.message ?? {};
  return [verb, id, kind, from, to, term].join();
};

// Returns the move in `state` that corresponds to a move of the original game, if there is one.
// Another function sends other messages, so a message may have another position in its queue.
function correspondingMove({before, move}, state) {
  return [moveIn(state, textOf(before, move)), ...movesFrom(state)]
    .find((one) => one && routeOf(one) === routeOf(move));
}

/** Replays the game that ends in `won` on `core`. An impossible move repeats its state. */
function statesOn(core, won) {
  const states = [begin(won.level, serversOf(won.level, core))];
  for (const original of pathTo(won).slice(1)) {
    const state = states.at(-1), move = correspondingMove(original, state);
    if (state.won) break;
    states.push(move ? play(state, move) : state);
  }
  return states;
}

/**
 * Replays the first of `games`, which are lists of moves, that wins. `program` is a core with the
 * learner's function, as WebAssembly; without it, the level's own buggy core plays. Returns that
 * game's index, its `count` of moves, the `states`, and the index of the `first` state in which the
 * program behaves differently from the bug, or -1. Returns only `isUnavailable` if the level's core
 * can't be loaded.
 */
async function attack({level, games, program}) {
  const buggy = await fetchCore(`../levels/${coreOf(level)}`).catch(() => null);
  if (!buggy) return {isUnavailable: true};
  const start = begin(level, serversOf(level, buggy));
  const ends = games.map((moves) => playAll(start, moves));
  const game = ends.findIndex((state) => state?.won);
  const originals = pathTo(ends[game]);
  const core = program && await load(program);
  postMessage({isLoaded: true});  // The page starts its timer for an endless loop now.
  const states = core ? statesOn(core, ends[game]) : originals;
  const first = states.findIndex((state, i) => pictureOf(state) !== pictureOf(originals[i]));
  for (const state of states) delete state.servers;  // postMessage() can't copy functions.
  return {game, count: originals.length - 1, states, first};
}

onmessage = ({data}) => attack(data).then(postMessage,
  ({message}) => postMessage({error: message}));
