#include "tests/sim/run/invariants.h"

#include <algorithm>

#include "tests/sim/run/invariants_require.h"

namespace raft {
namespace {

// Whether a log that was being written when its server crashed is found as it
// was before, or with a part of the batch, from its first entry on.
bool is_recovery_of(const std::vector<Entry>& found,
                    std::vector<Entry> log,
                    const std::vector<Entry>& batch) {
  if (found == log) return true;
  if (!batch.empty()) log.resize(batch.front().index - 1);
  for (const Entry& entry : batch) {
    log.push_back(entry);
    if (found == log) return true;
  }
  return false;
}

// The same for all that the disk holds. A log begins anew behind a snapshot in
// one piece, or not at all.
bool is_recovery_of(const Durable& found,
                    const Durable& before,
                    const DiskWrite& doubt) {
  const EntryId base = base_in(doubt);
  if (base.index == 0 || found.base != base) {
    return found.base == before.base &&
           is_recovery_of(
               found.entries,
               before.entries,
               base.index > 0 ? std::vector<Entry>() : doubt.entries);
  }
  const auto behind =
      found.entries.begin() + static_cast<std::ptrdiff_t>(found.base.index);
  return std::equal(
      behind, found.entries.end(), doubt.entries.begin(), doubt.entries.end());
}

}  // namespace

void Invariants::lose_majority() {
  has_lost_majority_ = true;
  for (const SimServer& server : servers_) {
    if (server.is_replaced()) continue;
    kept_[server.id()] = server.durable().entries;
    kept_[server.id()].resize(std::min<std::size_t>(
        kept_[server.id()].size(), server.remembers(server.id())));
  }
}

void Invariants::check_kept(const SimServer& server) const {
  const auto kept = kept_.find(server.id());
  if (kept == kept_.end()) return;
  for (const Entry& entry : kept->second) {
    require(server.last_index() >= entry.index &&
                server.entry_at(entry.index) == entry,
            "who has its own disk keeps what it knows to be committed",
            server,
            "it follows a majority that has lost data, and deletes",
            entry.index);
  }
}

void Invariants::check_start(const SimServer& server) {
  if (has_lost_majority_) return check_kept(server);
  seen_.erase(server.id());
  const Durable& found = server.durable();
  const Durable& before = server.durable_before();
  const DiskWrite& doubt = server.in_doubt();
  // A fixed leader may commit in its first step.
  seen_[server.id()].members = latest_members(server.node()).value_or(members_);
  if (!checks_rules_) return;
  require(server.is_replaced() || is_recovery_of(found, before, doubt),
          "the log outlives a crash (Fig. 2, persistent state)",
          server,
          "recovery found another log, whose end is",
          found.entries.size());
  require(server.is_replaced() || found.ballot == before.ballot ||
              found.ballot == ballot_in(doubt),
          "term and vote outlive a crash (Fig. 2, persistent state)",
          server,
          "recovery found another vote, or another term:",
          found.ballot.current_term);
}

void Invariants::check_message(const SimServer& server,
                               const Letter& envelope) {
  if (has_lost_majority_ || !checks_rules_) return;
  const char* stable =
      "updated on stable storage before responding to RPCs (Fig. 2)";
  const Claims claims = claims_in(envelope.message, envelope.to);
  const Ballot& ballot = server.durable().ballot;
  if (claims.is_pre_vote) pre_votes_.emplace(server.id(), claims.term);
  // The answer to a request for a pre-vote looks like a vote.
  const bool is_pre_vote = pre_votes_.contains({claims.vote, claims.term}) &&
                           ballot != Ballot{claims.term, claims.vote};
  require(claims.term <= ballot.current_term || is_pre_vote,
          stable,
          server,
          "it speaks of a term that is not durable,",
          claims.term);
  // What was promised in an earlier term binds nobody in a later one: a server
  // that has gone there, in the same write, need not keep it on its disk.
  const bool is_bygone = claims.term < ballot.current_term;
  if (claims.vote != kNoNode && !is_pre_vote) {
    require(is_bygone || ballot == Ballot{claims.term, claims.vote},
            stable,
            server,
            "it tells of a vote that is not durable, for",
            claims.vote);
    NodeId& told = votes_[{server.id(), claims.term}];
    // With a new disk, it may have forgotten one. That does harm only if both
    // candidates win, and then another property does not hold.
    require(told == kNoNode || told == claims.vote || server.is_replaced(),
            "one vote a term (§5.2)",
            server,
            "it votes for two in term",
            claims.term);
    told = claims.vote;
  }
  if (claims.acknowledged == 0 || is_bygone) return;
  const std::vector<Entry>& stored = server.durable().entries;
  require(claims.acknowledged <= stored.size() &&
              stored[claims.acknowledged - 1].term == claims.acknowledged_term,
          stable,
          server,
          "it acknowledges what is not durable, entry",
          claims.acknowledged);
}

void Invariants::check_step(SimServer& server) {
  if (has_lost_majority_) return check_kept(server);
  if (!server.is_running()) {
    seen_.erase(server.id());
    return;
  }
  Seen& seen = seen_[server.id()];
  // First, because a second leader of a term also breaks Log Matching.
  check_election(server);
  if (checks_rules_) check_forgotten(server, seen);
  check_log(server, seen);
  if (checks_rules_) check_indexes(server, seen);
  const MemberSets latest = latest_members(server.node()).value_or(members_);
  // A fixed leader may commit in its first step.
  if (seen.members.members.empty()) seen.members = latest;
  note_committed(server, seen);
  if (checks_rules_) check_configurations(server, seen);
  check_applied(server, seen);
  check_restored(server, seen);
  check_leader(server, seen);
  seen.members = latest;
  if (!checks_rules_) return;
  check_committed_is_durable();
  for (const SimServer& each : servers_) {
    if (leads(each)) check_progress(each, seen_[each.id()]);
  }
}

bool Invariants::may_agree() const {
  std::size_t leaders = 0;
  std::set<Term> terms;
  for (const SimServer& server : servers_) {
    if (leads(server)) ++leaders;
    if (leads(server) && !is_settled(server.node())) return false;
    if (!is_member(server) || !server.end().empty()) continue;
    if (!server.is_running()) return false;
    const bool has_all = server.applied().size() == committed_.size() &&
                         server.node().log().last_index() == committed_.size();
    if (!has_all) return false;
    terms.insert(server.node().current_term());
  }
  return leaders == 1 && terms.size() == 1 && !members_.is_joint();
}

const SimServer* Invariants::member_behind(Index index) const {
  for (const SimServer& server : servers_) {
    if (!is_member(server) || !server.end().empty()) continue;
    if (!server.is_running() || server.applied().size() < index) return &server;
  }
  return nullptr;
}

void Invariants::check_agreement() const {
  const char* rule = "an idle cluster has one leader and one log (§5.2, §5.3)";
  for (const SimServer& server : servers_) {
    if (!is_member(server) || !server.end().empty()) continue;
    require(server.is_running() && server.applied() == committed_ &&
                server.node().log().last_index() == committed_.size(),
            rule,
            server,
            "the faults have ended, but its log differs from the committed "
            "one, which ends at entry",
            committed_.size());
  }
  if (may_agree()) return;
  throw Violation{.property = rule,
                  .detail =
                      "the faults have ended, but the nodes have not settled "
                      "on one leader"};
}

void Invariants::check_indexes(const SimServer& server, Seen& seen) const {
  const RaftNode& node = server.node();
  require(node.last_applied() <= node.commit_index() &&
              node.commit_index() <= node.log().last_index(),
          "lastApplied <= commitIndex <= the log's end (Fig. 2)",
          server,
          "they are not at",
          node.commit_index());
  require(seen.commit_index <= node.commit_index() &&
              seen.last_applied <= node.last_applied(),
          "indexes increase monotonically (Fig. 2, volatile state)",
          server,
          "one falls to",
          node.commit_index());
  const bool has_committed = leads(server) && seen.leads_in != 0 &&
                             seen.leads_in == node.current_term() &&
                             seen.commit_index < node.commit_index();
  require(!has_committed ||
              node.log().term_at(node.commit_index()) == node.current_term(),
          "only entries of the leader's term are committed by counting "
          "(§5.4.2, Fig. 8)",
          server,
          "it commits one of another term,",
          node.commit_index());
  seen.commit_index = node.commit_index();
  seen.last_applied = node.last_applied();
}

void Invariants::check_log(const SimServer& server, Seen& seen) const {
  const RaftNode& node = server.node();
  const RaftLog& log = node.log();
  require(!checks_rules_ || log.last_term() <= node.current_term(),
          "no entry is of a later term than its holder (§5.1)",
          server,
          "one is of term",
          log.last_term());
  const bool has_same_end =
      seen.log.size() == log.last_index() &&
      (seen.log.empty() ||
       seen.log.back() == server.entry_at(log.last_index()));
  if (has_same_end) return;
  // Whatever is new or another is behind the common part.
  Index common = std::min<Index>(seen.log.size(), log.last_index());
  while (common > 0 && seen.log[common - 1] != server.entry_at(common))
    --common;
  const bool still_leads =
      leads(server) && seen.leads_in == node.current_term();
  if (still_leads && common < seen.log.size()) {
    violate(guarantees::kLeaderAppendOnly,
            node_name(server.id()) + " leads, and deletes or overwrites its " +
                entry_name(common + 1),
            {.node = server.id(), .index = common + 1});
  }
  seen.committed = std::min(seen.committed, common);
  seen.log.resize(common);
  std::erase_if(seen.configurations, [&](Index at) { return at > common; });
  for (Index index = common + 1; index <= log.last_index(); ++index) {
    seen.log.push_back(server.entry_at(index));
    if (members_in(seen.log.back())) seen.configurations.push_back(index);
  }
  for (const SimServer& other : servers_) {
    check_log_matching(server, other, common);
  }
}

void Invariants::check_log_matching(const SimServer& a,
                                    const SimServer& b,
                                    Index checked) const {
  if (a.is_foreign() || b.is_foreign()) return;
  Index same_term = 0;  // the last index at which both have the same term
  for (Index index = std::min(a.last_index(), b.last_index()); index > 0;
       --index) {
    const Entry our = a.entry_at(index);
    const Entry their = b.entry_at(index);
    const bool has_same_term = our.term == their.term;
    if (has_same_term) same_term = std::max(same_term, index);
    if (same_term != 0 && our != their) {
      violate(guarantees::kLogMatching,
              node_name(a.id()) + " and " + node_name(b.id()) +
                  " have the same term in " + entry_name(same_term) +
                  ", but differ in " + entry_name(index),
              {.node = a.id(), .index = index, .other_node = b.id()});
    }
    if (has_same_term && index <= checked) return;
  }
}

void Invariants::check_applied(const SimServer& server, Seen& seen) const {
  const std::vector<Entry>& applied = server.applied();
  for (; seen.applied < applied.size(); ++seen.applied) {
    const Entry& entry = applied[seen.applied];
    const auto fail = [&](const auto& guarantee, const std::string& but) {
      violate(guarantee,
              node_name(server.id()) + " applies " + entry_name(entry.index) +
                  " of " + term_name(entry.term) + ", but " + but,
              {.node = server.id(),
               .index = entry.index,
               .is_about_applying = true});
    };
    if (entry.index != seen.applied + 1) {
      fail(guarantees::kAppliedInOrder,
           entry_name(seen.applied + 1) + " is next");
    }
    if (entry.index > committed_.size()) {
      fail(guarantees::kStateMachineSafety, "no node has committed it");
    }
    if (entry != committed_[entry.index - 1]) {
      fail(guarantees::kStateMachineSafety, "another one was committed there");
    }
  }
}

}  // namespace raft
