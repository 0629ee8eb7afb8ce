// What must hold in a simulated cluster after every step, with its place in the
// paper: Figure 3's properties, what follows from Figure 2 for one server, and
// that a snapshot is worth the entries that it replaces (§7). A check that
// fails throws a Violation. guarantees.h says which checks are guarantees.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "tests/sim/run/node_calls.h"
#include "tests/sim/run/violation.h"
#include "tests/sim/server/sim_members.h"
#include "tests/sim/server/sim_server.h"

namespace raft {

// The judge of each call of their nodes; null where the leader is fixed.
std::shared_ptr<NodeWatcher> specification_of(
    const std::vector<SimServer>& servers);

class Invariants {
 public:
  // `servers` must outlive this. The first `founders` of them are the members
  // of the cluster, until others are. Unless `checks_rules`, only the
  // guarantees are checked. `sessions_max` is that of the servers' stores.
  Invariants(const std::vector<SimServer>& servers,
             NodeId founders,
             bool checks_rules,
             std::optional<std::size_t> sessions_max)
      : servers_(servers),
        checks_rules_(checks_rules),
        specification_(checks_rules ? specification_of(servers) : nullptr),
        members_(first_servers(founders)),
        store_(empty_store(sessions_max)) {}

  // To be called when a server has started, when it is about to send a message,
  // and after everything that it did.
  void check_start(const SimServer& server);
  void check_message(const SimServer& server, const Letter& envelope);
  void check_step(SimServer& server);
  void check_snapshot(const SimServer& server, const SnapshotWork& work);

  bool checks_rules() const { return checks_rules_; }

  // A member that has not applied entry `index`. Null if all have.
  const SimServer* member_behind(Index index) const;

  // The rule that in the end, all have the same log and follow one leader. To
  // be called when all had the time to agree.
  void check_agreement() const;

  // The same, without looking at what is in the logs: whether it may hold.
  bool may_agree() const;

  // To be called when a majority has got old disks. From then on, only this is
  // checked: who has its own disk keeps what it knows to be committed.
  void lose_majority();
  bool has_lost_majority() const { return has_lost_majority_; }

  // What was ever committed, by index from 1.
  const std::vector<Entry>& committed() const { return committed_; }

  // The store after each of these entries. Empty in a stage without snapshots.
  const std::vector<StoreText>& stores() const { return states_; }

  // Of the largest snapshot.
  std::size_t snapshot_bytes() const { return snapshot_bytes_; }

  // The latest configuration that is committed.
  const MemberSets& members() const { return members_; }
  bool is_member(const SimServer& server) const {
    return members_.contains(server.id());
  }

  // How often others became the members.
  std::uint64_t changes() const { return changes_; }

  // How many terms had a leader.
  std::size_t leaders() const { return leaders_.size(); }

  // The latest of them. 0 if there is none.
  Term last_won_term() const {
    return leaders_.empty() ? 0 : leaders_.rbegin()->first;
  }

 private:
  // A running server as of its last step.
  struct Seen {
    Term leads_in = 0;  // 0: it does not
    Index commit_index = 0;
    Index last_applied = 0;
    std::size_t applied = 0;  // that were looked at
    Index first_index = 0;  // of its log
    Index restored = 0;
    Index committed = 0;  // up to which they were looked at
    std::vector<Entry> log = {};
    std::map<NodeId, Index> match_index = {};  // on a leader
    std::vector<Index> configurations = {};  // in its log
    MemberSets members = {};  // in the latest of them
  };

  static MemberSets first_servers(NodeId count);

  void check_kept(const SimServer& server) const;
  void check_indexes(const SimServer& server, Seen& seen) const;
  void check_log(const SimServer& server, Seen& seen) const;
  // Up to `checked`, the logs were compared before.
  void check_log_matching(const SimServer& a,
                          const SimServer& b,
                          Index checked) const;
  void check_applied(const SimServer& server, Seen& seen) const;
  void check_forgotten(const SimServer& server, Seen& seen) const;
  void check_restored(SimServer& server, Seen& seen) const;
  void check_configurations(const SimServer& server, const Seen& seen) const;
  void check_majority(const SimServer& leader,
                      const MemberSets& sets,
                      const Entry& entry) const;
  bool have_majority(const std::set<NodeId>& members, const Entry& entry) const;
  void note_committed(const SimServer& server, Seen& seen);
  void check_election(const SimServer& server);
  void check_leader(const SimServer& server, Seen& seen);
  void check_has_committed(const SimServer& leader, Index first) const;
  void check_committed_is_durable() const;
  void check_progress(const SimServer& leader, Seen& seen) const;

  const std::vector<SimServer>& servers_;
  const bool checks_rules_;
  const std::shared_ptr<NodeWatcher> specification_;
  MemberSets members_;  // the latest that are committed
  std::uint64_t changes_ = 0;
  bool has_lost_majority_ = false;
  std::map<NodeId, std::vector<Entry>> kept_;  // since then
  std::map<NodeId, Seen> seen_;
  std::map<Term, NodeId> leaders_;
  std::map<std::pair<NodeId, Term>, NodeId> votes_;  // that messages told of
  std::set<std::pair<NodeId, Term>> pre_votes_;  // that were asked for
  std::vector<Entry> committed_;
  std::vector<Term> committed_in_;  // of the leader that did
  KvStore store_;  // of a server that applies each entry when it is committed
  std::vector<std::string> states_;  // after each entry, from index 1
  // Files, by the index and term of their last entry.
  std::map<std::pair<Index, Term>, std::string> snapshots_;
  std::size_t snapshot_bytes_ = 0;
};

}  // namespace raft
