// What leaders commit, and what they know of the others.
#include <algorithm>

#include "tests/sim/run/invariants_require.h"

namespace raft {
namespace {

// Whether the server has the entry, or has forgotten it.
bool holds(const SimServer& server, const Entry& entry) {
  const RaftLog& log = server.node().log();
  return entry.index < log.first_index() ||
         log.matches(entry.index, entry.term);
}

}  // namespace

void Invariants::note_committed(const SimServer& server, Seen& seen) {
  const RaftNode& node = server.node();
  const std::size_t known = committed_.size();
  const Index last = std::min(node.commit_index(), node.log().last_index());
  while (seen.committed < last) {
    const Index index = ++seen.committed;
    const Entry entry = server.entry_at(index);
    if (index > committed_.size()) {
      if (checks_rules_ && leads(server)) {
        check_majority(server, seen.members, entry);
      }
      if (const auto members = members_in(entry)) {
        members_ = *members;
        if (!members_.is_joint()) ++changes_;
      }
      committed_.push_back(entry);
      committed_in_.push_back(node.current_term());
      if (RAFT_HAS_SNAPSHOTS) {
        states_.push_back(state_after(entry, store_));
      }
    }
    if (entry != committed_[index - 1]) {
      violate(guarantees::kStateMachineSafety,
              node_name(server.id()) + " commits " + entry_name(index) +
                  " of " + term_name(entry.term) + ", but one of " +
                  term_name(committed_[index - 1].term) +
                  " was committed there",
              {.node = server.id(), .index = index});
    }
  }
  if (committed_.size() == known) return;
  for (const SimServer& other : servers_) {
    if (leads(other)) check_has_committed(other, known + 1);
  }
}

void Invariants::check_election(const SimServer& server) {
  if (!leads(server)) return;
  const Term term = server.node().current_term();
  const NodeId leader = leaders_.try_emplace(term, server.id()).first->second;
  if (leader != server.id()) {
    violate(guarantees::kElectionSafety,
            node_name(server.id()) + " leads " + term_name(term) + ", but " +
                node_name(leader) + " has won that term before",
            {.node = server.id(), .term = term});
  }
}

void Invariants::check_leader(const SimServer& server, Seen& seen) {
  const Term term = server.node().current_term();
  if (!leads(server)) {
    seen.leads_in = 0;
    return;
  }
  if (seen.leads_in == term) return;
  seen.leads_in = term;
  seen.match_index.clear();
  check_has_committed(server, 1);
}

// Of a leader of a later term than that in which they were committed, from
// `first` on.
void Invariants::check_has_committed(const SimServer& leader,
                                     Index first) const {
  const RaftNode& node = leader.node();
  for (Index index = first; index <= committed_.size(); ++index) {
    const Entry& entry = committed_[index - 1];
    const Term committed_in = committed_in_[index - 1];
    if (committed_in >= node.current_term() || holds(leader, entry)) continue;
    violate(guarantees::kLeaderCompleteness,
            node_name(leader.id()) + " leads " +
                term_name(node.current_term()) + " without " +
                entry_name(index) + " of " + term_name(entry.term) +
                ", which was committed in " + term_name(committed_in),
            {.node = leader.id(), .index = index});
  }
}

void Invariants::check_committed_is_durable() const {
  if (committed_.empty()) return;
  // Once C_old,new is committed, C_new may decide alone (Fig. 11).
  const Entry& last = committed_.back();
  require(
      have_majority(
          members_.is_joint() ? members_.new_members : members_.members, last),
      "a majority holds what is committed (§5.3)",
      servers_.front(),
      "too few disks have the last one,",
      last.index);
}

void Invariants::check_progress(const SimServer& leader, Seen& seen) const {
  const RaftNode& node = leader.node();
  const std::set<NodeId> non_voting = non_voting_of(node);
  const MemberSets members = latest_members(node).value_or(members_);
  for (const SimServer& server : servers_) {
    const bool is_peer =
        members.contains(server.id()) || non_voting.contains(server.id());
    if (server.id() == leader.id() || !is_peer) continue;
    const Index match_index = node.match_index(server.id());
    const Index next_index = node.next_index(server.id());
    require(
        match_index < next_index && next_index <= node.log().last_index() + 1,
        "matchIndex < nextIndex <= the log's end + 1 (Fig. 2)",
        server,
        "they are not, the second is",
        next_index);
    Index& before = seen.match_index[server.id()];
    // The leader begins anew with a server that has left, and joins again.
    require(before <= match_index || non_voting.contains(server.id()),
            "matchIndex increases monotonically (Fig. 2)",
            server,
            "it falls to",
            match_index);
    before = match_index;
    // Under a later leader it may hold something else by now.
    const bool is_current =
        server.durable().ballot.current_term <= node.current_term();
    if (match_index == 0 || !is_current || server.is_replaced()) continue;
    require(match_index <= node.log().last_index() &&
                has_stored(server, leader.entry_at(match_index)),
            "matchIndex is known to be replicated (Fig. 2)",
            server,
            "the leader counts what is not on its disk,",
            match_index);
  }
}

}  // namespace raft
