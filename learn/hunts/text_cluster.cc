// Implements the TextCluster of hunts D and E. The file is compiled for stage 7
// and for stage 8.
#include "learn/hunts/text_cluster.h"

#include <cstdio>
#include <functional>
#include <utility>
#include <vector>

#include "learn/hunts/calls.h"
#include "tests/paper/compactions.h"
#if RAFT_HAS_MEMBERS
#include "tests/paper/changing_cluster.h"
#endif

namespace raft::hunt {
namespace {

constexpr NodeId kNodesMax = 7;
// A follower may need one heartbeat to be heard by the leader, two for a
// snapshot to begin, one when the snapshot is installed, and one for each
// commit that it must learn of.
constexpr int kHeartbeatsMax = 10;

// Returns the entry's command, "no-op", or a configuration such as "[1 2 3]".
std::string text_of(const Entry& entry) {
  if (entry.type == EntryType::kCommand) return entry.command;
#if RAFT_HAS_MEMBERS
  if (entry.type == EntryType::kConfiguration) {
    return "[" + raft::text_of(*decode_configuration(entry.command)) + "]";
  }
#endif
  return "no-op";
}

bool is_changing([[maybe_unused]] const RaftNode& node) {
#if RAFT_HAS_MEMBERS
  return node.log().configuration().index > node.commit_index();
#else
  return false;
#endif
}

}  // namespace

class TextCluster::Nodes final : public Compactions {
 public:
  // The base class starts all nodes as members. So restart them with start()
  // below, which makes only the nodes up to `first_members` members.
  explicit Nodes(NodeId first_members)
      : Compactions({.logs = std::vector<std::vector<Term>>(
                         RAFT_HAS_MEMBERS ? kNodesMax : first_members)}),
        first_members_(first_members) {
    for (NodeId id = 1; id <= size(); ++id) restart(id);
    picture() = [this] { return draw(); };
  }
  ~Nodes() { picture() = nullptr; }

  void require_node(NodeId id) const {
    if (id < 1 || id > size()) {
      end_test("There is no node " + std::to_string(id) + ".");
    }
  }

  // These three end the test if there is no such node. running() also ends it
  // if the node is down. existing() and running() return `id`.
  NodeId existing(NodeId id) const {
    require_node(id);
    return id;
  }
  bool leads(NodeId id) {
    return is_running(existing(id)) && role(id) == Role::kLeader;
  }
  NodeId running(NodeId id) const {
    if (is_running(existing(id))) return id;
    end_test("Node " + std::to_string(id) + " is down. Restart it first.");
  }

  // Delivers the waiting messages, and then their responses.
  void round_trip() {
    for (int way = 0; way < 2; ++way) {
      for (std::size_t left = on_the_wire(); left > 0; --left) deliver_next();
    }
  }

  // The leader sends heartbeats until `goal` is true, at most kHeartbeatsMax
  // times. If `leader` is kNoNode, all leaders do. Returns whether the goal is
  // reached, so false without a goal.
  bool send_heartbeats_until(NodeId leader,
                             const std::function<bool()>& goal = nullptr) {
    const auto is_reached = [&] { return goal && goal(); };
    for (int beats = 0; beats < kHeartbeatsMax && !is_reached(); ++beats) {
      for (NodeId id = 1; id <= size(); ++id) {
        if (!leads(id) || (leader != kNoNode && leader != id)) continue;
        node(id).send_heartbeats();
        process(id);
      }
      while (on_the_wire() > 0 && !is_reached()) round_trip();
    }
    drop_all();
    return is_reached();
  }

  bool commit(NodeId leader) {
    const Index last = node(leader).log().last_index();
    return send_heartbeats_until(leader, [&, before = term(leader)] {
      return term(leader) == before && node(leader).commit_index() >= last;
    });
  }

  // These two return `truth`, except in the "lie" mode of trial.h.
  // observed_result() ends an action of the test, so it begins a new Moment.
  bool observed_result(bool truth) {
    moment = new_moment();
    std::optional<Random> liar = liar_for(moment, /*query=*/0);
    return liar && liar->below(2) == 0 ? !truth : truth;
  }
  std::string observed_text(const std::string& truth,
                            const std::string& query) {
    calls::add_value(truth);
    return calls::observed(truth, moment, query).value_or("");
  }

  std::string draw() {
    std::string text;
    for (NodeId id = 1; id <= size(); ++id) {
      const bool waits_to_join =
          id > first_members_ && disk(id).empty() && stored_base(id).index == 0;
      if (waits_to_join) continue;
      text += "node " + std::to_string(id) +
              (is_running(id) ? describe(id) : "  down") +
              (side.contains(id) ? "  (partitioned)\n" : "\n");
    }
    return text;
  }

  std::set<NodeId> side;  // the nodes on one side of the partition
  Moment moment = new_moment();

 private:
  std::string describe(NodeId id) {
    const RaftLog& log = node(id).log();
    std::string text = leads(id)                     ? "  leader   "
                       : role(id) == Role::kFollower ? "  follower "
                                                     : "  candidate";
    text += "  term " + std::to_string(term(id));
#if RAFT_HAS_MEMBERS
    text += "  members \"" + raft::text_of(log.configuration()) + '"';
#endif
    text += "  applied \"" + state(id) + "\"  log";
    if (log.base().index > 0) {
      text += " (snapshot up to " + std::to_string(log.base().index) + ")";
    }
    for (const Entry& entry : entries_in(log)) text += " " + text_of(entry);
    return text;
  }

  RaftNode start(NodeId id, const Disk& disk, const NodeSpec& spec) override {
    NodeSpec own = spec;
    // The first members are the nodes 1 to `nodes`; with 0, a node waits to
    // join.
    own.nodes = id <= first_members_ ? first_members_ : 0;
    return Compactions::start(id, disk, own);
  }

  void send(Envelope envelope) override {
    if (side.contains(envelope.from) != side.contains(envelope.to)) return;
    Compactions::send(std::move(envelope));
  }

  const NodeId first_members_;
};

TextCluster::TextCluster(NodeId size) {
  if (size < 1 || size > kNodesMax) end_test("A cluster has 1 to 7 members.");
  nodes_ = std::make_shared<Nodes>(size);
  elect(1);
  settle();
}

bool TextCluster::write(NodeId leader, const std::string& command) {
  if (command.empty()) end_test("A command must not be empty.");
  if (nodes_->leads(leader) && !is_changing(nodes_->node(leader))) {
    nodes_->send_heartbeats_until(leader);
  }
  return nodes_->observed_result(nodes_->leads(leader) &&
                                 nodes_->node(leader).propose(command) &&
                                 nodes_->commit(leader));
}

bool TextCluster::elect(NodeId id) {
  // If the node is a deposed leader, this makes it step down.
  nodes_->send_heartbeats_until(nodes_->running(id));
  // The refusals in the first attempt may tell the node of a later term.
  for (int attempt = 0; attempt < 2 && !nodes_->leads(id); ++attempt) {
    const Term before = nodes_->term(id);
    for (int i = 0; i < kElectionTicksMax && nodes_->term(id) == before; ++i) {
      nodes_->tick(id);
    }
    nodes_->round_trip();
    nodes_->drop_all();
  }
  return nodes_->observed_result(nodes_->leads(id));
}

void TextCluster::settle() {
  nodes_->send_heartbeats_until(kNoNode);
  nodes_->moment = new_moment();
}

void TextCluster::snapshot(NodeId id) {
  nodes_->take_snapshot(nodes_->running(id));
  nodes_->drop_all();
}

void TextCluster::partition(const std::set<NodeId>& side) {
  for (NodeId id : side) nodes_->require_node(id);
  nodes_->side = side;
}

void TextCluster::crash(NodeId id) {
  nodes_->crash(nodes_->existing(id));
}

void TextCluster::restart(NodeId id) {
  nodes_->restart(nodes_->existing(id));
  nodes_->moment = new_moment();
}

std::string TextCluster::applied(NodeId id) const {
  return nodes_->observed_text(nodes_->state(nodes_->running(id)),
                               std::to_string(id));
}

void TextCluster::show() const {
  std::printf("%s\n", nodes_->draw().c_str());
}

#if RAFT_HAS_MEMBERS
bool TextCluster::change(NodeId leader, const std::set<NodeId>& members) {
  if (members.empty()) end_test("A cluster needs at least one member.");
  for (NodeId id : members) nodes_->require_node(id);
  nodes_->send_heartbeats_until(nodes_->existing(leader));
  if (!nodes_->leads(leader)) return nodes_->observed_result(false);
  RaftNode& node = nodes_->node(leader);
  const Index last = node.log().last_index();
  return nodes_->observed_result(node.change_members(servers_of(members)) &&
                                 nodes_->send_heartbeats_until(leader, [&] {
                                   return node.log().configuration().index >
                                          last;
                                 }));
}

bool TextCluster::commit(NodeId leader) {
  return nodes_->observed_result(nodes_->leads(leader) &&
                                 nodes_->commit(leader));
}

std::string TextCluster::members(NodeId id) const {
  const RaftLog& log = nodes_->node(nodes_->running(id)).log();
  return nodes_->observed_text(raft::text_of(log.configuration()),
                               "members " + std::to_string(id));
}
#endif

}  // namespace raft::hunt
