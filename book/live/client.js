// The client of the cluster in the page. It behaves like the stage's own client. Its functions are
// generators: at each yield, the cluster's virtual time advances. A result has the exit `status`
// and the `output` that the real client would have.
//
// `servers` is the interface to the cluster:
//   has                the stage's features, such as `sessions` and `members`
//   state              the nodes' present state
//   now()              the virtual time, in microseconds
//   nextRequest()      returns a new id, for a client or a request
//   ask()              sends a request to a node; returns false if the command can't be decoded
//   answerTo(id)       the response to that request, once it has arrived
//   waitFor(f, ms)     yields until f() is truthy, or for `ms` at most; returns f()
//   tell(name, data)   publishes an event, which the page shows
//
// The command "run" sends a line to the visitor's program.
import {program} from "./replicas.js";
import {leadersOf, membersOf} from "./questions.js";

const TIMEOUT_MS = 400;  // How long the client waits for one server.
const DONE = 0, REFUSED = 1;  // Statuses of a server's response.
const CONFLICT = 2;  // An ApplyStatus of kv_store.h.
const DEADLINE_US = 10e6;  // How long the client tries in all.
const EXIT = {ok: 0, rejected: 1, invalid: 2, unavailable: 3, outcomeUnknown: 4};

/** Returns the `usage` and the `help` of each command, for a stage that `has` these features. */
export const commandsOf = (has) => [
  {usage: "get K", help: "print the value of K"},
  {usage: "put K V", help: "set K to V"},
  {usage: "delete K", help: "remove K"},
  {usage: "cas K EXPECTED NEW", help: "set K to NEW if it is EXPECTED, or --expect-absent"},
  ...has.members ? [{usage: "add-member ID", help: "add a node that is running"},
    {usage: "remove-member ID", help: "remove a node"}] : []];

const encoder = new TextEncoder();

/**
 * Encodes a command for the log, as netstrings. `id` is the client's; `has` the stage's features.
 */
export function encode(words, id, has) {
  const options = words.filter((word) => word.startsWith("--"));
  const [what, key, ...rest] = words[0] === "run" ? ["put", "", words.slice(1).join(" ")]
    : words.filter((word) => !word.startsWith("--"));
  // "as CLIENT SERIAL" names the session, and "for SECONDS" is a lease. Each client sends one
  // command, so the serial is 1.
  const ttl = options.join().match(/--ttl-s=(\d+)/);
  // For a cas, the log has the new value before the expected one, hence reverse().
  return encoder.encode([
    ...has.sessions ? ["as", `page${id}`, "1"] : [],
    ...ttl ? ["for", ttl[1]] : [], what, key, ...rest.reverse()]
    .map((word) => `${encoder.encode(word).length}:${word},`).join(""));
}

// Sends a command to the leader, and retries until the deadline. Without sessions, it does not
// retry a write that may have been applied.
function* sendToLeader(words, client, servers) {
  const {has, state, waitFor} = servers;
  const isRead = words[0] === "get", end = servers.now() + DEADLINE_US;
  const message = isRead ? encoder.encode(words[1]) : encode(words, client, has);
  let mayBeApplied = false;
  while (servers.now() < end && !(mayBeApplied && !has.sessions)) {
    const find = () => leadersOf(state)[0], id = servers.nextRequest();
    const leader = find() || (yield* waitFor(find, (end - servers.now()) / 1000));
    if (!leader) break;
    if (!servers.ask(leader.id, id, isRead, message)) {
      throw new Error(`the client has no such command: ${words.join(" ")}`);
    }
    const answer = yield* waitFor(() => servers.answerTo(id), TIMEOUT_MS);
    if (answer?.status === DONE) {
      return words[0] === "run" ? yield* answerOfProgram(answer, servers) : resultOf(answer);
    }
    mayBeApplied ||= !isRead && answer?.status !== REFUSED;
  }
  return mayBeApplied ? {status: EXIT.outcomeUnknown, output: ""}
    : {status: EXIT.unavailable, output: "no leader is available"};
}

// Waits until a replica of the visitor's program has applied the entry, and returns its result.
function* answerOfProgram({index}, {answerTo, waitFor}) {
  const {value, error} = yield* waitFor(() => answerTo(`entry ${index}`), 5000) || {};
  return error ? {status: EXIT.invalid, output: error}
    : {status: EXIT.ok, output: JSON.stringify({value})};
}

// A read's response has a `value`, null for an absent key. A write's has the `index` of its entry,
// and an ApplyStatus as `result`, which is 0 for success.
function resultOf({value, index, result}) {
  if (value === null) return {status: EXIT.rejected, output: "no such key"};
  if (value !== undefined) return {status: EXIT.ok, output: JSON.stringify({value})};
  if (!result) return {status: EXIT.ok, output: JSON.stringify({ok: true, index})};
  return {status: EXIT.rejected,
    output: result === CONFLICT ? "the key has another value" : "no such key"};
}

function* changeMembers(what, id, {state, waitFor, changeMembers: change}) {
  const others = membersOf(state).members.filter((member) => member !== id);
  const wanted = what === "add-member" ? [...others, id] : others;
  const hasChanged = () => !membersOf(state).newMembers.length &&
    membersOf(state).members.length === wanted.length;
  for (let tries = 0; tries < 100 && !hasChanged(); tries++) {
    change(leadersOf(state)[0]?.id || 1, wanted);
    yield* waitFor(hasChanged, TIMEOUT_MS);
  }
  return hasChanged() ? {status: EXIT.ok, output: '{"ok":true}'}
    : {status: EXIT.unavailable, output: "the configuration has not changed"};
}

/** Runs a command, and returns its result. `servers` is defined in live_cluster.js. */
export function* runCommand(words, servers) {
  const {has, now, tell} = servers, began = now();
  const [what, key] = words, id = servers.nextRequest();
  const isChange = has.members && /^(add|remove)-member$/.test(what);
  const isRun = program && what === "run";
  if (!isChange && !isRun && !/^(put|get|delete|cas)$/.test(what) || !key) {
    throw new Error(`no command "${what}" here, or it lacks an argument: "help" lists them`);
  }
  tell("client", {id, arguments: words});
  const result = yield* isChange ? changeMembers(what, Number(key), servers)
    : sendToLeader(words, id, servers);
  result.ms = Math.round((now() - began) / 100) / 10;
  tell("client", {id, arguments: words, ...result});
  return result;
}
