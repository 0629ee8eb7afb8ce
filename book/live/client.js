// The client of the cluster in the page. It behaves like the stage's own client. Its functions are
// generators: at each yield, the cluster's virtual time advances. A result has the exit `status`
// and the `output` that the real client would have.
import {program} from "./copies.js";
import {leadersOf, membersOf} from "./questions.js";

const PATIENCE_MS = 400;  // How long the client waits for one server.
const DONE = 0, REFUSED = 1;  // Statuses of a server's response.
const CONFLICT = 2;  // An ApplyStatus of kv_store.h.

const text = new TextEncoder();

/**
 * Encodes a command for the log, as netstrings. `id` is the client's; `has` the stage's features.
 */
export function encode(words, id, has) {
  const options = words.filter((word) => word.startsWith("--"));
  const [what, key, ...rest] = words[0] === "run" ? ["put", "", words.slice(1).join(" ")]
    : words.filter((word) => !word.startsWith("--"));
  const ttl = options.join().match(/--ttl-s=(\d+)/);
  // The log has the new value before the one that is expected.
  return text.encode([
    ...has.sessions ? ["as", `page${id}`, "1"] : [],
    ...ttl ? ["for", ttl[1]] : [], what, key, ...rest.reverse()]
    .map((word) => `${text.encode(word).length}:${word},`).join(""));
}

// Sends a command to the leader, and retries until the deadline. Without sessions, it does not
// retry a write that may have been applied.
function* ask(words, client, servers) {
  const {has, state, waitFor} = servers;
  const isRead = words[0] === "get", end = servers.now() + 1e7;
  const message = isRead ? text.encode(words[1]) : encode(words, client, has);
  let mayBeDone = false;
  while (servers.now() < end && !(mayBeDone && !has.sessions)) {
    const find = () => leadersOf(state)[0], id = servers.nextRequest();
    const leader = find() || (yield* waitFor(find, (end - servers.now()) / 1000));
    if (!leader) break;
    if (!servers.ask(leader.id, id, isRead, message)) {
      throw new Error(`the client has no such command: ${words.join(" ")}`);
    }
    const answer = yield* waitFor(() => servers.answerTo(id), PATIENCE_MS);
    if (answer?.status === DONE) {
      return words[0] === "run" ? yield* answerOfProgram(answer, servers) : resultOf(answer);
    }
    mayBeDone ||= !isRead && answer?.status !== REFUSED;
  }
  return mayBeDone ? {status: 4, output: ""}
    : {status: 3, output: "no leader is available"};
}

// Waits until a replica of the visitor's program has applied the entry, and returns its result.
function* answerOfProgram({index}, {answerTo, waitFor}) {
  const {value, error} = yield* waitFor(() => answerTo(`entry ${index}`), 5000) || {};
  return error ? {status: 2, output: error} : {status: 0, output: JSON.stringify({value})};
}

function resultOf({value, index, result}) {
  if (value === null) return {status: 1, output: "no such key"};
  if (value !== undefined) return {status: 0, output: JSON.stringify({value})};
  if (!result) return {status: 0, output: JSON.stringify({ok: true, index})};
  return {status: 1,
    output: result === CONFLICT ? "the key has another value" : "no such key"};
}

function* changeMembers(what, id, {state, waitFor, changeMembers: change}) {
  const others = membersOf(state).members.filter((member) => member !== id);
  const wanted = what === "add-member" ? [...others, id] : others;
  const isSo = () => !membersOf(state).newMembers.length &&
    membersOf(state).members.length === wanted.length;
  for (let tries = 0; tries < 100 && !isSo(); tries++) {
    change(leadersOf(state)[0]?.id || 1, wanted);
    yield* waitFor(isSo, PATIENCE_MS);
  }
  return isSo() ? {status: 0, output: '{"ok":true}'}
    : {status: 3, output: "the configuration has not changed"};
}

/** Runs a command, and returns its result. `servers` is defined in live_cluster.js. */
export function* talk(words, servers) {
  const {has, now, tell} = servers, began = now();
  const [what, key] = words, id = servers.nextRequest();
  const isChange = has.members && /^(add|remove)-member$/.test(what);
  const isRun = program && what === "run";
  if (!isChange && !isRun && !/^(put|get|delete|cas)$/.test(what) || !key) {
    throw new Error(`no command "${what}" here: use put, get, delete or cas`);
  }
  tell("client", {id, arguments: words});
  const result = yield* isChange ? changeMembers(what, Number(key), servers)
    : ask(words, id, servers);
  result.ms = Math.round((now() - began) / 100) / 10;
  tell("client", {id, arguments: words, ...result});
  return result;
}
