// Implements the KvCluster of hunt B. The file is compiled for stage 2 and for
// stage 3.
#include "learn/hunts/kv_cluster.h"

#include <array>
#include <cstdio>
#include <deque>
#include <set>
#include <utility>
#include <vector>

#include "learn/hunts/calls.h"
#include "raft/raft_node.h"

namespace raft::hunt {
namespace {

using calls::literal;

constexpr NodeId kLeaderId = 1;
constexpr NodeId kNodes = 3;
// More than ten heartbeats: by then a leader knows which followers are down.
constexpr int kSettleTicks = 60;

// One node: the RaftNode of stage 2 or 3, and a stand-in for the server, which
// acts on the RaftNode's Output.
struct KvNode {
  std::optional<RaftNode> core = {};  // nothing while the node is down
  std::vector<Entry> applied = {};  // since it last started
  std::vector<Entry> disk = {};

#if RAFT_HAS_LOG
  void start(const RaftOptions& options) {
    RaftLog log;
    for (const Entry& entry : disk) log.append(entry);
    core.emplace(options, std::move(log));
  }

  void tick() {
    core->tick();
  }

  // Writes the output's entries to the disk, and returns the messages to send.
  // The fixed leader never replaces an entry, so the disk only grows.
  std::vector<Envelope> messages_of(const Output& output) {
    if (!output.write) return {};
    for (const Entry& entry : output.write->entries) disk.push_back(entry);
    core->written();
    return output.write->messages;
  }
#else
  // Stage 2's RaftNode has no disk and no timer.
  void start(const RaftOptions& options) {
    core.emplace(options);
  }
  void tick() {}
  std::vector<Envelope> messages_of(const Output& output) {
    return output.messages;
  }
#endif

  // Applies the entries that the RaftNode has committed, and sends its
  // messages.
  void process(std::deque<Envelope>& network) {
    for (Output output = core->take_output(); !output.empty();
         output = core->take_output()) {
      for (const Entry& entry : output.committed) applied.push_back(entry);
      for (const Envelope& sent : messages_of(output)) network.push_back(sent);
    }
  }
};

// Returns the start of a put's command for this key. The value follows it.
std::string prefix_of(const std::string& key) {
  return std::to_string(key.size()) + ":" + key;
}

}  // namespace

struct KvCluster::Nodes {
  // Prints a note for the learner. The verdict shows it if the test finds no
  // bug. The promise is that of the task: no acknowledged put is lost.
  ~Nodes() {
    if (has_acknowledged) return;
    std::puts(
        "The leader has acknowledged no put, so the promise never applied. An "
        "assertion that waits for a put to return true was never reached.");
  }

  KvNode& at(NodeId id) {
    if (id < 1 || id > kNodes) {
      end_test("There is no node " + std::to_string(id) +
               ": they are 1, 2 and 3.");
    }
    return all.at(id - 1);
  }

  void start(NodeId id) {
    at(id).applied.clear();
    at(id).start({.id = id, .members = {1, 2, 3}, .leader = kLeaderId});
    uninformed.insert(id);
  }

  void settle() {
    std::deque<Envelope> network;
    for (int i = 0; i < kSettleTicks && at(kLeaderId).core; ++i) {
      at(kLeaderId).tick();
      at(kLeaderId).process(network);
      for (; !network.empty(); network.pop_front()) {
        KvNode& receiver = at(network.front().to);
        if (!receiver.core) continue;
        receiver.core->receive(network.front());
        receiver.process(network);
      }
    }
    if (at(kLeaderId).core && (at(2).core || at(3).core)) uninformed.clear();
    moment = new_moment();
  }

  std::array<KvNode, kNodes> all = {};
  // The nodes that have restarted, and can't know yet what is committed.
  std::set<NodeId> uninformed = {};
  Moment moment = {};
  bool has_acknowledged = false;
};

KvCluster::KvCluster() : nodes_(std::make_shared<Nodes>()) {
  for (NodeId id = 1; id <= kNodes; ++id) nodes_->start(id);
  nodes_->settle();
}

bool KvCluster::put(const std::string& key, const std::string& value) {
  KvNode& leader = nodes_->at(kLeaderId);
  const std::size_t applied_before = leader.applied.size();
  if (leader.core) leader.core->propose(prefix_of(key) + value);
  nodes_->settle();
  // The leader acknowledges a put when it applies it. Earlier puts were applied
  // as soon as a majority was running, so a newly applied entry belongs to this
  // put.
  const bool is_acknowledged = leader.applied.size() > applied_before;
  nodes_->has_acknowledged |= is_acknowledged;
  calls::note("put(" + literal(key) + ", " + literal(value) + ") returns " +
              (is_acknowledged ? "true" : "false"));
  calls::add_value(value);
  std::optional<Random> liar = liar_for(nodes_->moment, /*query=*/0);
  return liar ? liar->below(2) == 0 : is_acknowledged;
}

std::optional<std::string> KvCluster::get(NodeId id,
                                          const std::string& key) const {
  const KvNode& node = nodes_->at(id);
  const std::string name = std::to_string(id);
  if (!node.core) {
    end_test("Node " + name + " is down. Restart it, or ask another node.");
  }
  if (nodes_->uninformed.contains(id)) {
    end_test("Node " + name +
             " has restarted, and can't know yet which puts are committed.\n"
             "For that, node 1 and one follower must run.");
  }
  const std::string prefix = prefix_of(key);
  std::optional<std::string> value;
  for (const Entry& entry : node.applied) {
    if (!entry.command.starts_with(prefix)) continue;
    value = entry.command.substr(prefix.size());
  }
  calls::note("get(" + name + ", " + literal(key) + ") returns " +
              literal(value));
  return calls::observed(value, nodes_->moment, name + key);
}

void KvCluster::crash(NodeId id) {
  calls::note("crash(" + std::to_string(id) + ")");
  nodes_->at(id).core.reset();
  nodes_->settle();
}

void KvCluster::restart(NodeId id) {
  calls::note("restart(" + std::to_string(id) + ")");
  nodes_->start(id);
  nodes_->settle();
}

}  // namespace raft::hunt
