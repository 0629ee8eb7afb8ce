// A test fixture: runs the web site's simulated cluster and its page's modules in Node.js,
// without a browser. Time is virtual, so an hour takes seconds. The working directory must be the
// site's live/, and $STAGE the stage's number.
import {readFileSync} from "node:fs";

const element = {setAttribute() {}, addEventListener() {}};
let clock = 0;
Object.assign(globalThis, {
  location: {search: `?stage=${process.env.STAGE}`},
  document: {getElementById: () => element},
  matchMedia: () => ({matches: true}),
  fetch: async (name) => new Response(readFileSync(String(name))),
  setTimeout: (next, _, ...more) => setImmediate(() => next(...more)),
});
performance.now = () => clock;

// Math.random() is seeded, so each run is the same. $SEED changes the seed, except in
// runRandomHistory().
let seed = Number(process.env.SEED) || 1;
Math.random = () => (seed = (Math.imul(seed, 1103515245) + 12345) >>> 0) / 2 ** 32;

/** Imports a module of the page. */
export const load = (name) => import(`${process.cwd()}/${name}`);

const {call} = await load("api.js");
const {record, view} = await load("clock.js");
const {cluster} = await load("state.js");
cluster.info = await call("GET", "cluster");
view.catchesUp = true;  // skips the messages' animation

/** Advances the time by `ms`, and returns the events that have happened. */
export async function pass(ms) {
  clock += Math.min(ms, 250);
  const {events} = await call("GET", "events");
  events.forEach(record);
  return ms > 250 ? events.concat(await pass(ms - 250)) : events;
}

// The actions of a random history, each with its HTTP method.
const ACTIONS = {
  kill: "POST", pause: "POST", continue: "POST", restart: "POST", join: "POST",
  put: "POST", cut: "PUT", heal: "PUT", faults: "PUT", leave: "POST",
};

/** Starts a new cluster, and applies ten random actions to it. Returns the events. */
export async function runRandomHistory(historySeed) {
  seed = historySeed;
  const random = (end) => Math.floor(Math.random() * end);
  await call("POST", "cluster", {seed});
  const events = await pass(random(2000));
  for (let i = 0; i < 10; i++) {
    const [id, other] = [1 + random(5), 1 + random(6)];
    const [action, method] = Object.entries(ACTIONS)[random(10)];
    const path = {put: `client?word=put&word=k${id}&word=${i}`,
      leave: `client?word=remove-member&word=${id}`, join: "nodes/6/join",
      cut: `links/${id}-${other}`, heal: `links/${id}-${other}`}[action] ||
      `nodes/${id}/${action}`;
    const body = {cut: {cut: true}, heal: {cut: false}, join: {},
      faults: {loss: random(10) / 10, delay_ms: 10 * random(20)}}[action];
    // Ignore impossible actions, such as killing a dead node.
    call(method, path, body).catch(() => {});
    events.push(...await pass(random(3000)));
  }
  return events;
}
