// Implements the SessionCluster of hunt C.
#include "learn/hunts/session_cluster.h"

#include <array>
#include <deque>
#include <utility>
#include <vector>

#include "learn/hunts/calls.h"
#include "replica/replica.h"

namespace raft::hunt {
namespace {

using calls::literal;

constexpr NodeId kLeaderId = 1;
constexpr NodeId kNodes = 3;
constexpr std::size_t kSessionsMax = 2;
// More than ten heartbeats: by then a leader knows which followers are down.
constexpr int kSettleTicks = 60;
constexpr std::array kResponses = {"kDone", "kRefused", "kStale", "kExpired"};

Response response_of(const WriteResult& result) {
  if (result.status != WriteStatus::kApplied) return Response::kRefused;
  const ApplyStatus status = result.applied.status;
  if (status == ApplyStatus::kDone) return Response::kDone;
  return status == ApplyStatus::kStaleSerial ? Response::kStale
                                             : Response::kExpired;
}

std::string arguments_of(NodeId id, const Put& put) {
  return "(" + std::to_string(id) + ", {" + literal(put.client) + ", " +
         std::to_string(put.serial) + ", " + literal(put.key) + ", " +
         literal(put.value) + "})";
}

}  // namespace

struct SessionCluster::Nodes {
  struct Node {
    std::optional<Replica> replica = {};  // nothing while the node is down
    RaftLog disk = {};
  };

  Node& at(NodeId id) {
    if (id < 1 || id > kNodes) {
      end_test("There is no node " + std::to_string(id) +
               ": they are 1, 2 and 3.");
    }
    return all.at(id - 1);
  }

  void start(NodeId id) {
    const Replica& replica = at(id).replica.emplace(
        RaftOptions{.id = id, .members = {1, 2, 3}, .leader = kLeaderId},
        at(id).disk);
    // A Replica has no option for the size of its session table, so replace its
    // store in place.
    auto* store = const_cast<KvStore*>(&replica.store());
    std::destroy_at(store);
    std::construct_at(store, KvStoreLimits{.sessions_max = kSessionsMax});
  }

  // Runs the node's replica on these events, and acts on its output as a server
  // does. A fixed leader replaces no entry, so the disk only grows.
  void run(NodeId id, std::vector<Event> events) {
    Node& node = at(id);
    for (TimePoint next = now; node.replica && next <= now;) {
      const auto output = node.replica->run(std::exchange(events, {}), now);
      next = output.next_run;
      for (const auto& [done, result] : output.answers) done(result);
      if (!output.write) continue;
      for (const Entry& entry : output.write->entries) node.disk.append(entry);
      for (const Envelope& sent : output.write->messages)
        network.push_back(sent);
    }
  }

  void propose(NodeId id, const Put& put, WriteDone done) {
    if (put.serial == 0) end_test("Serial numbers begin at 1.");
    calls::add_value(put.value);
    const Command command{.key = put.key,
                          .value = put.value,
                          .client_id = put.client,
                          .serial = put.serial};
    const TimePoint no_deadline = TimePoint::max();
    run(id, {Proposal{command, no_deadline, std::move(done)}});
    moment = new_moment();
  }

  // Lets kSettleTicks pass, and delivers all messages after each tick.
  void settle() {
    for (int i = 0; i < kSettleTicks; ++i) {
      now += kTick;
      run(kLeaderId, {});
      for (; !network.empty(); network.pop_front()) {
        run(network.front().to, {network.front()});
      }
    }
  }

  std::array<Node, kNodes> all = {};
  std::deque<Envelope> network = {};
  TimePoint now = {};
  Response response = {};  // to the latest call()
  // Each write and each restart begins a new Moment.
  Moment moment = new_moment();
};

SessionCluster::SessionCluster() : nodes_(std::make_shared<Nodes>()) {
  for (NodeId id = 1; id <= kNodes; ++id) nodes_->start(id);
  nodes_->settle();
}

Response SessionCluster::call(NodeId id, const Put& put) {
  Response& response = nodes_->response;
  response = Response::kRefused;  // unless the node responds
  nodes_->propose(id, put, [&](const WriteResult& result) {
    response = response_of(result);
  });
  nodes_->settle();
  calls::note("call" + arguments_of(id, put) + " returns " +
              kResponses.at(static_cast<std::size_t>(response)));
  std::optional<Random> liar = liar_for(nodes_->moment, /*query=*/0);
  if (!liar || liar->below(2) == 0) return response;
  return static_cast<Response>(liar->below(kResponses.size()));
}

void SessionCluster::send(NodeId id, const Put& put) {
  calls::note("send" + arguments_of(id, put));
  nodes_->propose(id, put, [](const WriteResult&) {});
}

std::optional<std::string> SessionCluster::get(NodeId id,
                                               const std::string& key) const {
  nodes_->settle();
  const std::optional<Replica>& replica = nodes_->at(id).replica;
  const std::string name = std::to_string(id);
  if (!replica) {
    end_test("Node " + name + " is down. Restart it, or ask another node.");
  }
  if (!replica->is_ready()) {
    end_test("Node " + name +
             " has restarted, and can't know yet which puts are committed.\n"
             "For that, node 1 and one follower must run.");
  }
  const std::optional<std::string> value = replica->store().get(key);
  calls::note("get(" + name + ", " + literal(key) + ") returns " +
              literal(value));
  return calls::observed(value, nodes_->moment, name + key);
}

void SessionCluster::crash(NodeId id) {
  calls::note("crash(" + std::to_string(id) + ")");
  nodes_->at(id).replica.reset();
  nodes_->settle();
}

void SessionCluster::restart(NodeId id) {
  calls::note("restart(" + std::to_string(id) + ")");
  nodes_->start(id);
  nodes_->settle();
  nodes_->moment = new_moment();
}

}  // namespace raft::hunt
