// The type of a game's state, which game.js creates. Modules name this file only in comments, so
// tsc reads it, and a browser never loads it.

/**
 * @typedef {object} State  The game after `count` moves.
 * @property {any} level  An element of levels.json: see ../README.md. replay.js adds `isFixed` for
 *   the run on the correct code.
 * @property {any} servers  The result of serversOf() in servers.js.
 * @property {Node[]} nodes  Node N is nodes[N - 1].
 * @property {Packet[]} flight  The messages that wait for the player.
 * @property {Past} past
 * @property {Object<string, number>} left  How often each verb may still be used.
 * @property {number} count
 * @property {?State} before  The previous state, or null at the start.
 * @property {?Move} move  The move that led here from `before`.
 * @property {any} won  The result of winOf() in goals.js: null until a goal is met.
 */

/**
 * @typedef {object} Node  A server, as ../as_json.h describes it. It lacks the fields that its
 *   stage does not have, and most fields while it is down.
 * @property {number} id
 * @property {string} role  "follower", "pre-candidate", "candidate", "leader" or "down".
 * @property {?string} [x]  The value of x, the only key in its store.
 * @property {Entry[]} [log]  All entries from index 1, also those that its snapshot replaces.
 * @property {number} [commit]  Its commit index.
 * @property {number} [durable]  The last index on its disk.
 * @property {boolean} [is_writing]  Whether it waits for its slow disk.
 * @property {number} [term]
 * @property {number} [vote]  The node that it has voted for in this term, or 0.
 * @property {number} [votes]  How many votes it has as a candidate.
 * @property {number} [leader]  The leader that it knows, or 0.
 * @property {number} [snapshot]  The last index in its snapshot.
 * @property {number[]} [members]  Only in stage 8.
 * @property {number[]} [next]  The new members, during joint consensus.
 * @property {string} [stopped]  The error message, if its code has aborted.
 * @property {number} key  Equal nodes have the same key: see merge() in servers.js.
 */

/**
 * @typedef {{index: number, term: number, x?: string, members?: number[], next?: number[]}} Entry
 *   A log entry. It writes the value `x`, or is a configuration, or else a no-op.
 */

/**
 * @typedef {object} Packet  A waiting message.
 * @property {any} message  It has the fields of json_of() in ../as_json.h, and `from` and `to`. A
 *   response to a client has the number of its `call` instead, and no `to`. servers.js adds the
 *   `kind`, and a `key` that equal messages share.
 * @property {number} born  The state's `count` when it was sent.
 */

/**
 * @typedef {object} Move  It acts on a node, on a waiting message, or on the whole cluster.
 * @property {string} verb  A key of ON_NODES or ON_PACKETS in game.js.
 * @property {number} [id]
 * @property {number[]} [others]  Further nodes, for the verbs that players don't have.
 * @property {Packet} [packet]
 */

/**
 * @typedef {object} Past  The history of a game, which past.js keeps.
 * @property {Call[]} calls  Call N is calls[N - 1].
 * @property {(?string)[]} seen  The values that clients have saved or read; null is no value.
 * @property {(?string)[]} outdated  The values that clients know to be overwritten.
 * @property {Object<string, {id: number, term: number}>} applied  For each value, the node that
 *   applied it first, and its term then.
 * @property {number[][]} leaders  For each term, the nodes that have led it.
 */

/**
 * @typedef {object} Call  A client's request. Client A writes x = 1, B writes x = 2, and C reads.
 * @property {string} client
 * @property {boolean} [reads]
 * @property {?string} [x]  The value written or read.
 * @property {number} at  The node that was asked last.
 * @property {boolean} [retried]
 * @property {"waits" | "done" | "failed"} status
 * @property {(?string)[]} seen  That of the Past, when the call began.
 * @property {(?string)[]} outdated  That of the Past, when the call began.
 */

export {};
