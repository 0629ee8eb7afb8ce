// Asynchronous RPC between three nodes, over real TCP connections. A slow node
// keeps only its own sender waiting (§5.5).
#include <chrono>
#include <condition_variable>
#include <deque>
#include <map>
#include <mutex>

#include "peers/transport.h"
#include "raft/raft_node.h"
#include "tests/support/equal.h"
#include "tests/support/reserved_port.h"
#include "tests/support/test.h"

namespace raft::rpc_test {

// A heartbeat from node 1. Its commit index tells it from the others.
Envelope heartbeat(NodeId to, Index commit_index) {
  const AppendEntries request{
      .term = 1, .leader_id = 1, .leader_commit = commit_index};
  return {.from = 1, .to = to, .message = request};
}

Envelope result(NodeId from) {
  return {.from = from,
          .to = 1,
          .message = AppendEntriesResult{.term = 1, .success = true}};
}

// The transports of three nodes. The test plays their cores. Each test gets a
// new Fixture, and uses its members as its own.
struct Fixture : Test {
  void setUp() override {
    for (const NodeId id : {1U, 2U, 3U}) restart(id);
  }

  void restart(NodeId id) {
    constexpr std::int64_t kCallTimeoutMs = 3'600'000;  // No call times out.
    const auto receiver = [this](const Envelope& message) {
      const std::lock_guard lock(mutex);
      inboxes[message.to].push_back(message);
      has_arrived.notify_all();
    };
    transports.erase(id);
    transports.try_emplace(
        id, id, "test", members, receiver, no_trace, no_faults, kCallTimeoutMs);
  }

  void send(const Envelope& message) {
    transports.at(message.from).send(message);
  }

  // Waits for the node's next message. The test fails after a minute.
  Envelope receive(NodeId id) {
    std::unique_lock lock(mutex);
    std::deque<Envelope>& inbox = inboxes[id];
    CPPUNIT_ASSERT(has_arrived.wait_for(
        lock, std::chrono::minutes(1), [&] { return !inbox.empty(); }));
    Envelope message = inbox.front();
    inbox.pop_front();
    return message;
  }

  ReservedPort ports[3];  // free ports, which the kernel picks
  const Members members{{{.id = 1, .peer = ports[0].address()},
                         {.id = 2, .peer = ports[1].address()},
                         {.id = 3, .peer = ports[2].address()}}};
  Trace no_trace{"", 1};
  Faults no_faults;
  std::mutex mutex;  // for the inboxes: messages arrive on other threads
  std::condition_variable has_arrived;
  std::map<NodeId, std::deque<Envelope>> inboxes;
  std::map<NodeId, Transport> transports;
};

TEST(entries_arrive_as_they_were_sent) {
  const AppendEntries request{
      .term = 1,
      .leader_id = 1,
      .entries = {{.term = 1, .index = 1, .command = "a"}}};

  send({.from = 1, .to = 2, .message = request});

  ASSERT_EQUAL(request, std::get<AppendEntries>(receive(2).message));
}

// send() has returned long before, so the result is a message of its own.
TEST(a_result_comes_back_as_a_message) {
  send(heartbeat(2, 0));
  receive(2);

  send(result(2));

  ASSERT_EQUAL(result(2), receive(1));
}

TEST(a_follower_that_never_responds_delays_no_other_one) {
  send(heartbeat(2, 0));
  receive(2);  // Node 2 sends no result.

  send(heartbeat(3, 0));
  receive(3);
  send(result(3));

  ASSERT_EQUAL(result(3), receive(1));
}

// So no queue grows while a follower is slow. Raft tolerates the loss (§5.5).
TEST(a_newer_request_replaces_the_one_that_waits) {
  send(heartbeat(2, 10));
  receive(2);
  send(heartbeat(2, 11));
  send(heartbeat(2, 12));

  send(result(2));

  ASSERT_EQUAL(heartbeat(2, 12), receive(2));
}

TEST(a_sender_connects_again_after_a_restart_5_5) {
  send(heartbeat(2, 10));
  receive(2);
  send(result(2));
  receive(1);

  restart(2);
  send(heartbeat(2, 11));

  ASSERT_EQUAL(heartbeat(2, 11), receive(2));
}

// Still wrong: the leader is fixed, so nobody takes over when it dies.
TEST(a_follower_waits_for_its_leader_forever) {
  RaftNode follower({.id = 2, .members = {1, 2, 3}, .leader = 1});

  for (int i = 0; i < 1000; ++i) follower.tick();

  CPPUNIT_ASSERT(follower.take_output().empty());
  ASSERT_EQUAL(std::nullopt, follower.propose("a"));
}

}  // namespace raft::rpc_test
