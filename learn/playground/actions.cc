// Checks and carries out the playground's commands: see actions.h.
#include "learn/playground/actions.h"

#include "common/check.h"
#include "learn/playground/english.h"

namespace raft::playground {
namespace {

// The simulated time that passes after a command, for its messages.
constexpr std::uint64_t kSettleMs = 1000;

// --- Mistakes ---------------------------------------------------------------

std::optional<Mistake> mistake_about(const NodeView& node, Verb verb) {
  const std::string name = subject(node.id);
  const bool must_run = verb == Verb::kNominate || verb == Verb::kKill ||
                        verb == Verb::kHangDisk || verb == Verb::kSnapshot;
  if (must_run && !node.is_running) {
    return Mistake{name + " does not run. To start it: restart " +
                   text_of(node.id)};
  }
  if (verb == Verb::kSnapshot && node.is_disk_hung) {
    return Mistake{name + " can't write a snapshot, because its disk hangs."};
  }
  return std::nullopt;
}

#if RAFT_HAS_ELECTIONS
std::optional<Mistake> mistake_in_nomination(const NodeView& node,
                                             const Cluster& cluster) {
  const std::string name = subject(node.id);
  if (cluster.has_timers()) {
    return Mistake{"This cluster's nodes time out by themselves. Try: wait 1s"};
  }
  if (node.role == "leader") {
    return Mistake{name + " leads, and a leader has no election timer."};
  }
  if (cluster.waits_for_disk(node.id)) {
    return Mistake{name + " waits for its disk, so its timer stands still."};
  }
  return std::nullopt;
}
#endif

std::optional<Mistake> mistake_in_change(const Action& action,
                                         const NodeView& leader) {
  // During a change, the leader itself refuses another one.
  if (!leader.new_members.empty()) return std::nullopt;
  const bool adds = action.verb == Verb::kAdd;
  for (const NodeId id : action.nodes) {
    if (leader.members.contains(id) != adds) continue;
    return Mistake{subject(id) +
                   (adds ? " is a member already." : " is no member.")};
  }
  if (!adds && action.nodes.size() == leader.members.size()) {
    return Mistake{"A cluster needs at least one member."};
  }
  return std::nullopt;
}

// --- Effects ----------------------------------------------------------------

#if RAFT_HAS_ELECTIONS
// Makes the node's election timer run out.
void nominate(NodeId id, Cluster& cluster) {
  constexpr std::uint64_t kTimeoutMs = 300;
  // A real timeout takes time, in which the voters stop trusting a silent
  // leader.
  cluster.wait(kTimeoutMs);
  cluster.time_out(id);
  cluster.wait(kSettleMs);
  // In stage 8, a voter checks the identity of a process that it doesn't know
  // before it votes for it. So the candidate needs a second timeout. That check
  // protects against duplicate node ids, and is not part of Raft.
  if (cluster.role_story().forget_attempt_with_identity_check(id)) {
    cluster.time_out(id);
    cluster.wait(kSettleMs);
  }
  if (cluster.is_running(id) && !cluster.role_story().has_tried(id)) {
    cluster.role_story().add(subject(id) + " starts no election.");
  }
}
#endif

// A client reads or writes at `node`: the one that the command names, or else
// the leader. It is null if there is neither.
void use_store(const Action& action,
               const std::string& command,
               const NodeView* node,
               Cluster& cluster) {
  if (node == nullptr) return cluster.fail(command, kNoLeader);
  cluster.use_store(action, command, node->id);
}

#if RAFT_HAS_MEMBERS
void change_members(const Action& action,
                    const std::string& command,
                    const ClusterView& view,
                    Cluster& cluster) {
  const NodeView* leader = view.leader();
  if (leader == nullptr) return cluster.fail(command, kNoLeader);
  if (!leader->new_members.empty()) {
    return cluster.fail(command, kChangeUnderWay);
  }
  std::set<NodeId> members = leader->members;
  for (const NodeId id : action.nodes) {
    if (action.verb == Verb::kRemove) {
      members.erase(id);
      continue;
    }
    members.insert(id);
    if (view.find(id) == nullptr) cluster.restart(id);
  }
  const bool is_asked = cluster.ask(leader->id, [&](SimServer& server) {
    cluster.clients().change_members(command, server, members);
  });
  if (!is_asked) cluster.fail(command, is_down(leader->id));
}
#endif

// Returns the directed links that a "cut", "heal" or "delay" names. They
// include the links of nodes that may be added later.
std::vector<Link> links_of(const Action& action) {
  const std::vector<NodeId>& ids = action.nodes;
  const auto is_named = [&](NodeId from, NodeId to) {
    return (ids.empty() || ids[0] == from) && (ids.size() < 2 || ids[1] == to);
  };
  std::vector<Link> links;
  for (NodeId from = 1; from <= kNodesMax; ++from) {
    for (NodeId to = 1; to <= kNodesMax; ++to) {
      const bool is_meant =
          is_named(from, to) || (!action.is_one_way && is_named(to, from));
      if (is_meant && from != to) links.emplace_back(from, to);
    }
  }
  return links;
}

void delay(const Action& action, Links& links) {
  if (action.nodes.empty()) return links.delay_all(action.time_ms);
  for (const Link& link : links_of(action)) links.delay(link, action.time_ms);
}

}  // namespace

std::optional<Mistake> mistake_in(const Action& action,
                                  [[maybe_unused]] const Cluster& cluster,
                                  const ClusterView& view) {
  for (const NodeId id : action.nodes) {
    const NodeView* node = view.find(id);
    if (node == nullptr) {
      if (action.verb == Verb::kAdd) continue;
      return Mistake{"There is no node " + text_of(id) + "."};
    }
    if (auto mistake = mistake_about(*node, action.verb)) return mistake;
  }
#if RAFT_HAS_ELECTIONS
  if (action.verb == Verb::kNominate) {
    return mistake_in_nomination(*view.find(action.nodes[0]), cluster);
  }
#endif
  const bool is_change =
      action.verb == Verb::kAdd || action.verb == Verb::kRemove;
  const NodeView* leader = view.leader();
  if (is_change && leader != nullptr) return mistake_in_change(action, *leader);
  return std::nullopt;
}

void carry_out(const Action& action,
               const std::string& command,
               Cluster& cluster,
               const ClusterView& view) {
  switch (action.verb) {
    case Verb::kKill:
      for (const NodeId id : action.nodes) cluster.kill(id);
      return;
    case Verb::kCut:
      for (const Link& link : links_of(action)) cluster.links().cut(link);
      return;
    case Verb::kDelay:
      return delay(action, cluster.links());
    case Verb::kWait:
      return cluster.wait(action.time_ms);
    case Verb::kCluster:
      // The action has an initial log for each node of the new cluster.
      for (NodeId id = 1; id <= action.logs.size(); ++id) cluster.restart(id);
      break;
    case Verb::kRestart:
      for (const NodeId id : action.nodes) cluster.restart(id);
      break;
    case Verb::kHeal:
      for (const Link& link : links_of(action)) cluster.links().heal(link);
      break;
    case Verb::kPut:
    case Verb::kGet:
    case Verb::kDelete:
    case Verb::kCas:
      use_store(action, command, view.addressee_of(action), cluster);
      break;
#if RAFT_HAS_LOG
    case Verb::kWipe:
      for (const NodeId id : action.nodes) cluster.wipe(id);
      break;
#endif
#if RAFT_HAS_ELECTIONS
    case Verb::kHangDisk:
      return cluster.hang_disk(action.nodes[0]);
    case Verb::kNominate:
      return nominate(action.nodes[0], cluster);
#endif
#if RAFT_HAS_SNAPSHOTS
    case Verb::kSnapshot:
      for (const NodeId id : action.nodes) {
        cluster.ask(id, [](SimServer& server) {
          server.push_event(SnapshotRequest{.done = [](auto) {}});
        });
      }
      break;
#endif
#if RAFT_HAS_MEMBERS
    case Verb::kAdd:
    case Verb::kRemove:
      change_members(action, command, view, cluster);
      break;
#endif
    default:
      CHECK(false);
  }
  cluster.wait(kSettleMs);
}

}  // namespace raft::playground
