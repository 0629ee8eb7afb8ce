// The cluster of the web site's page, and what the page makes of its events, without
// a browser. Time passes only when a test lets it, so an hour takes seconds. Imported
// in the site's live/; $STAGE is the stage.
import {readFileSync} from "node:fs";
import {Duplex} from "node:stream";
import {createDeflateRaw, createInflateRaw} from "node:zlib";

const element = {setAttribute() {}, addEventListener() {}};
let clock = 0;
Object.assign(globalThis, {
  location: {search: `?stage=${process.env.STAGE}`},
  document: {getElementById: () => element},
  matchMedia: () => ({matches: true}),
  fetch: async (name) => new Response(readFileSync(String(name))),
  setTimeout: (next, _, ...more) => setImmediate(() => next(...more)),
  // Node 18 lacks the format of the page's links.
  CompressionStream: function() { return Duplex.toWeb(createDeflateRaw()); },
  DecompressionStream: function() { return Duplex.toWeb(createInflateRaw()); },
});
Object.defineProperty(performance, "now", {value: () => clock});  // Node 18 refuses an assignment.

// Each run has the same seeds. $SEED changes them, but not those of liveThrough().
let seed = Number(process.env.SEED) || 1;
Math.random = () => (seed = (Math.imul(seed, 1103515245) + 12345) >>> 0) / 2 ** 32;

/** A module of the page. */
export const load = (name) => import(`${process.cwd()}/${name}`);

const {call} = await load("api.js");
const {learn, view} = await load("clock.js");
const {cluster} = await load("state.js");
cluster.info = await call("GET", "cluster");
view.catchesUp = true;  // Nobody sees the messages fly.

/** Lets the time go on by so many ms, and returns the events. */
export async function pass(ms) {
  clock += Math.min(ms, 250);
  const {events} = await call("GET", "events");
  events.forEach(learn);
  return ms > 250 ? events.concat(await pass(ms - 250)) : events;
}

const ACTS = {
  kill: "POST", pause: "POST", continue: "POST", restart: "POST", join: "POST",
  put: "POST", cut: "PUT", heal: "PUT", faults: "PUT", leave: "POST",
};

/** A new cluster, to which ten things are done at random: always the same ones. */
export async function liveThrough(number) {
  seed = number;
  const random = (end) => Math.floor(Math.random() * end);
  await call("POST", "cluster", {seed});
  const events = await pass(random(2000));
  for (let i = 0; i < 10; i++) {
    const [id, other] = [1 + random(5), 1 + random(6)];
    const [what, method] = Object.entries(ACTS)[random(10)];
    const path = {put: `client?word=put&word=k${id}&word=${i}`,
      leave: `client?word=remove-member&word=${id}`, join: "nodes/6/join",
      cut: `links/${id}-${other}`, heal: `links/${id}-${other}`}[what] ||
      `nodes/${id}/${what}`;
    const body = {cut: {cut: true}, heal: {cut: false}, join: {},
      faults: {loss: random(10) / 10, delay_ms: 10 * random(20)}}[what];
    call(method, path, body).catch(() => {});  // A node that is dead can't die.
    events.push(...await pass(random(3000)));
  }
  return events;
}
