// What a story knows of a node at one moment. These are plain values.
#pragma once

#include <map>
#include <set>
#include <vector>

#include "tests/sim/server/sim_core.h"
#include "tests/sim/server/sim_members.h"

namespace raft {

// A configuration, and the index of its entry: 0 for the cluster's first one.
struct ConfigurationAt {
  Index index = 0;
  MemberSets sets = {};
  bool operator==(const ConfigurationAt&) const = default;
};

// While the node is down, this is what its disk holds.
struct NodeState {
  struct Peer {
    Index next_index = 0;
    Index match_index = 0;
    std::uint64_t acked_read_round = 0;
  };

  bool is_running = false;
  Role role = Role::kFollower;
  Ballot ballot = {};
  Index first_index = 1;
  Index last_index = 0;
  std::map<Index, Term> terms = {};  // of its log, each by its first index
  Index commit_index = 0;
  Index last_applied = 0;
  std::set<NodeId> votes = {};  // that it has counted
  std::map<NodeId, Peer> peers = {};  // of a leader
  Index snapshot_index = 0;
  ConfigurationAt configuration = {};  // that it uses; none while it is down
  // The latest one among its entries, including those behind its snapshot.
  ConfigurationAt logged_configuration = {};
  std::uint64_t read_round = 0;  // the last one that it has begun
  std::uint64_t read_index_id = 0;  // of its ReadIndex that is under way

  bool leads() const { return role == Role::kLeader; }
  Term term() const { return ballot.current_term; }
  // 0 if the log has no such entry, or has forgotten its term.
  Term term_at(Index index) const;
  // 0 unless it leads that peer.
  Index match_index(NodeId peer) const;
  std::uint64_t acked_read_round(NodeId peer) const;
  // False if it uses another configuration than the latest of its log.
  bool uses_logged_configuration() const;
};

// `committed` has the entries that the node's snapshot stands for. `earlier` is
// the node's last state, which saves a search of its log.
NodeState running_state(const RaftNode& node,
                        const std::vector<Entry>& committed,
                        const NodeState& earlier);

NodeState stored_state(const Durable& disk);

}  // namespace raft
