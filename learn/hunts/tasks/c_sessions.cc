// Hunt C: exactly once.
//
// A client numbers its writes 1, 2, 3, and a retry repeats its serial number.
// Each node keeps a table with a session for each client: the number and the
// result of its latest write, so that a retry is not applied again. If the
// table is full, the node evicts (forgets) the least recently used session.
//
// A session table can be right, and the server around it wrong. Four buggy
// implementations handle an ordinary retry well, and yet each breaks one of
// these promises:
//
//   1. While a client has its session, each of its writes takes effect at most
//      once, whenever a copy arrives, and whatever has crashed.
//   2. While node 1 and a follower run, node 1 refuses no write.
//   3. All nodes end up with the same values, whoever has asked them what.
//
// Node 1 of three leads. Each node has room for only two sessions, so a third
// client evicts one of them. You can call:
//
//   - call(node, put) sends a write, and returns the Response: kDone, kRefused,
//     kStale (the session has a higher number) or kExpired (no session).
//   - send(node, put) does not wait. The next call finds the write under way.
//   - get(node, key) returns that node's value.
//   - crash(node) and restart(node) do what they say.
#include "learn/hunts/session_cluster.h"

namespace raft::hunt {

TEST(a_retry_does_not_undo_a_later_write) {
  SessionCluster cluster;
  // The client, the serial number, the key and the value.
  const Put red{"alice", 1, "color", "red"};
  cluster.call(1, red);
  cluster.call(1, {"bob", 1, "color", "blue"});

  const Response retry = cluster.call(1, red);

  CPPUNIT_ASSERT(retry == Response::kDone);
  CPPUNIT_ASSERT(cluster.get(1, "color") == "blue");
}

// solution
const Put kRed{"alice", 1, "color", "red"};
const Put kBlue{"bob", 1, "color", "blue"};

TEST(a_session_survives_a_restart) {
  SessionCluster cluster;
  cluster.call(1, kRed);
  cluster.call(1, kBlue);

  cluster.restart(1);
  cluster.call(1, kRed);

  CPPUNIT_ASSERT(cluster.get(1, "color") == "blue");
}

TEST(a_refused_write_can_be_retried) {
  SessionCluster cluster;
  cluster.crash(2);
  cluster.crash(3);
  cluster.call(1, kRed);

  cluster.restart(2);

  CPPUNIT_ASSERT(cluster.call(1, kRed) == Response::kDone);
}

TEST(two_copies_in_the_log_take_effect_once) {
  SessionCluster cluster;
  cluster.send(1, kRed);
  cluster.send(1, kBlue);

  cluster.call(1, kRed);

  CPPUNIT_ASSERT(cluster.get(1, "color") == "blue");
}

TEST(a_retry_at_a_follower_does_not_change_whom_it_evicts) {
  SessionCluster cluster;
  cluster.call(1, kRed);
  cluster.call(1, kBlue);

  cluster.call(2, kRed);
  cluster.call(1, {"carol", 1, "shape", "round"});
  cluster.call(1, {"bob", 2, "color", "green"});

  CPPUNIT_ASSERT(cluster.get(2, "color") == cluster.get(1, "color"));
}

// end
}  // namespace raft::hunt
