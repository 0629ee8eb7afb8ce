// Diego Ongaro's formal specification of Raft, as the judge of each call of a
// node: github.com/ongardie/raft.tla (CC BY 4.0), written anew by hand.
//
// Beside each node stands a model, with the specification's variables. What the
// node does in a call, the model does by the specification's rules. Then both
// must be the same. So a wrong decision is noticed where it is made, also if
// nothing bad comes of it. docs/paper.md says what the course does, and the
// specification can't.
#include <algorithm>
#include <utility>

#include "tests/sim/run/invariants.h"
#include "tests/sim/run/message_words.h"
#include "tests/support/message_fields.h"

namespace raft {
#if RAFT_HAS_ELECTIONS
namespace {

enum State { kFollows, kStands, kLeads };
constexpr const char* kRoleNames[] = {"follower", "candidate", "leader"};

struct Model {
  std::uint64_t life = 0;  // the server's number of crashes, plus 1
  Term current_term = 0;
  NodeId voted_for = kNoNode;
  State state = kFollows;
  Index commit_index = 0;
  std::vector<Term> log = {};  // the term of each entry
  std::set<NodeId> votes_granted = {};  // to a candidate
  std::map<NodeId, Index> match_index = {};  // on a leader

  // If a snapshot has replaced the whole log, all entries that it covers have
  // the term of its last entry.
  Term term_at(Index index) const {
    return index == 0 || index > log.size() ? 0 : log[index - 1];
  }
  Term last_term() const { return term_at(log.size()); }
};

// Returns the quorum of the configuration as of the entry at `index`.
Quorum quorum_of(const RaftNode& node, [[maybe_unused]] Index index) {
#if RAFT_HAS_MEMBERS
  const Configuration& latest = node.log().configuration_at(index);
  return Quorum(ids_of(latest.members), ids_of(latest.new_members));
#else
  return Quorum(node.options_.members);
#endif
}

// Applies one call of a node to its model, and compares the two. Where the
// specification leaves a choice, the model follows the node.
class Step {
 public:
  Step(Model& model, const NodeCall& call)
      : its_(model), node_(call.node), call_(call) {
    if (node_.role() == Role::kLeader) state_ = kLeads;
    if (node_.role() == Role::kCandidate) state_ = kStands;
    if (call.received != nullptr) receive(call.received->message);
    if (call.output != nullptr) advance_commit_index();
    follow_snapshot();  // first, because an election uses its configuration
    follow_node();
    check();
  }

 private:
  bool has_same_log() const {
    return its_.commit_index == node_.commit_index() &&
           its_.log.size() == log_.last_index() &&
           its_.last_term() == log_.last_term();
  }

  void receive(const Message& message) {
    // Not in the specification: a node may refuse a request because it hears
    // its leader. Then the request is as good as lost.
    const bool is_lost = RAFT_HAS_PRE_VOTE && !is_result(message) &&
                         its_.current_term == term_ &&
                         its_.voted_for == node_.voted_for() &&
                         its_.state == state_ && has_same_log();
    // The specification has no pre-votes. A node may learn only the term from
    // one.
    const Claims claims = claims_in(message, call_.received->to);
    if (is_lost || (claims.is_pre_vote && claims.term != term_)) return;
    const auto handle_it = [&](const auto& any) {
      if (any.term > its_.current_term) {
        its_.current_term = any.term;
        its_.voted_for = kNoNode;
        its_.state = kFollows;
      }
      if (any.term == its_.current_term && !claims.is_pre_vote) handle(any);
    };
    std::visit(handle_it, message);
  }

  void handle(const RequestVote& args) {
    const bool is_free =
        its_.voted_for == kNoNode || its_.voted_for == args.candidate_id;
    const bool is_up_to_date =
        std::pair(args.last_log_term, args.last_log_index) >=
        std::pair(its_.last_term(), Index{its_.log.size()});
    if (is_free && is_up_to_date) its_.voted_for = args.candidate_id;
  }

  void handle(const RequestVoteResult& result) {
    if (result.vote_granted) its_.votes_granted.insert(call_.received->from);
  }

  void handle(const AppendEntries& args) {
    its_.state = kFollows;
    // Compacted entries are committed, so they match the leader's.
    const Index base = log_.first_index() - 1;
    Index last = args.prev_log_index;
    const bool has_prev =
        last <= its_.log.size() && its_.term_at(last) == args.prev_log_term;
    if (last >= base && !has_prev) return;
    // A node may ignore a message that begins among its compacted entries, as
    // if it were lost.
    if (last < base && has_same_log()) return;
    for (const Entry& entry : args.entries) {
      if (++last <= base || its_.term_at(last) == entry.term) continue;
      its_.log.resize(last - 1);
      its_.log.push_back(entry.term);
    }
    // commitIndex may decrease in the specification, but not in Figure 2.
    its_.commit_index =
        std::max(its_.commit_index, std::min(args.leader_commit, last));
  }

  // The leader may ignore a result, as if that were lost.
  void handle(const AppendEntriesResult& result) {
    const auto found = node_.progress_.find(call_.received->from);
    const bool is_taken = found != node_.progress_.end() &&
                          found->second.match_index == result.match_index;
    Index& index = its_.match_index[call_.received->from];
    if (result.success && is_taken) index = std::max(index, result.match_index);
  }

  // Not in the specification: a read tells a follower what is committed.
  void handle(const ReadIndexResult& result) {
    const Index n = result.read_index;
    const bool is_known = its_.term_at(n) == result.term;
    if (is_known && n == node_.commit_index()) {
      its_.commit_index = std::max(its_.commit_index, n);
    }
  }

  // The specification has no other messages. Only a leader sends a snapshot.
#if RAFT_HAS_SNAPSHOTS
  void handle(const InstallSnapshot&) {
    its_.state = kFollows;
  }
#endif
  void handle(const auto&) {}

  // The node may commit less: its own copy counts once it is durable.
  void advance_commit_index() {
    const Index n = node_.commit_index();
    if (its_.state != kLeads || n <= its_.commit_index) return;
    std::map<NodeId, Index> match_index = its_.match_index;
    match_index[node_.options_.id] = its_.log.size();
    const Quorum quorum = quorum_of(node_, its_.log.size());
    const bool is_own = its_.term_at(n) == its_.current_term;
    if (is_own && n <= quorum.reached_by_majority(match_index)) {
      its_.commit_index = n;
    }
  }

  // Mirrors the node's actions that need no message, such as starting an
  // election. They may happen at any time.
  void follow_node() {
    const NodeId id = node_.options_.id;
    const bool is_late = its_.current_term < term_;
    if (state_ == kStands && (its_.state == kFollows || is_late)) {
      its_.state = kStands;
      its_.voted_for = id;
      its_.votes_granted.clear();
      ++its_.current_term;
    }
    if (its_.state == kStands) {
      // A candidate's own vote counts once it is durable. A winner may have
      // cleared its votes already.
      const bool has_own_vote = node_.votes_.contains(id) ||
                                (state_ == kLeads && node_.is_vote_durable());
      if (has_own_vote) its_.votes_granted.insert(id);
      const Quorum quorum = quorum_of(node_, its_.log.size());
      if (state_ == kLeads && quorum.is_majority(its_.votes_granted)) {
        its_.state = kLeads;
        its_.match_index.clear();
      }
    }
    // Not in the specification: a leader that nobody answers steps down.
    if (RAFT_HAS_CHECK_QUORUM && state_ == kFollows) its_.state = kFollows;
    while (its_.state == kLeads && its_.log.size() < log_.last_index()) {
      its_.log.push_back(its_.current_term);
    }
  }

  // Not in the specification: a snapshot replaces a prefix of the log, or all
  // of it.
  void follow_snapshot() {
    const Index base = log_.first_index() - 1;
    if (its_.state == kLeads || base <= its_.commit_index) return;
    const Term term = log_.term_at(base);
    if (its_.term_at(base) != term) its_.log.assign(base, term);
    its_.commit_index = base;
  }

  void check() {
    check("All servers 2", "currentTerm", its_.current_term, term_);
    check("RequestVote 2", "votedFor", its_.voted_for, node_.voted_for());
    if (its_.state == kStands) {
      const std::size_t votes = its_.votes_granted.size();
      check("Candidates 2", "the number of votes", votes, node_.votes_.size());
    }
    if (its_.state != state_) {
      depart(its_.state == kLeads ? "Leaders 1" : "Candidates 2",
             "its role",
             kRoleNames[its_.state],
             kRoleNames[state_]);
    }
    check("AppendEntries 3", "last index", its_.log.size(), log_.last_index());
    check("AppendEntries 3", "last term", its_.last_term(), log_.last_term());
    check(state_ == kLeads ? "Leaders 4" : "AppendEntries 5",
          "commitIndex",
          its_.commit_index,
          node_.commit_index());
    for (const auto& [peer, progress] : node_.progress_) {
      Index& index = its_.match_index[peer];
      // Not in the specification: a server that joins begins anew.
      const bool is_less = progress.match_index < index;
      if (is_less && non_voting_of(node_).contains(peer)) index = 0;
      check("Leaders 3", "matchIndex", index, progress.match_index);
    }
  }

  // The rules have the names of docs/paper.md.
  void check(const char* rule,
             const char* variable,
             std::uint64_t wanted,
             std::uint64_t there) const {
    if (wanted == there) return;
    depart(rule, variable, std::to_string(wanted), std::to_string(there));
  }

  void depart(const char* rule,
              const char* variable,
              const std::string& wanted,
              const std::string& there) const {
    std::string text = "server " + std::to_string(node_.options_.id) + ": " +
                       variable + " should be " + wanted + ", and is " + there;
    if (call_.received != nullptr) {
      const Message& message = call_.received->message;
      text += ", after " + kind_name(message) +
              fields_text(message, /*shows_read_round=*/false) + " from " +
              node_name(call_.received->from);
    }
    throw Violation{
        .property = rule + std::string(" (Fig. 2), by Ongaro's raft.tla"),
        .detail = text};
  }

  Model& its_;
  const RaftNode& node_;
  const NodeCall& call_;
  const RaftLog& log_ = node_.log();
  const Term term_ = node_.current_term();
  State state_ = kFollows;  // the node's role; a pre-candidate is a follower
};

struct Specification final : NodeWatcher {
  explicit Specification(const std::vector<SimServer>& all) : servers(all) {
    node_judge = this;
  }
  ~Specification() { node_judge = nullptr; }

  // Since its last call, a node may have written, or taken a command or a
  // snapshot. A leader may step down in the next tick, so its model takes these
  // commands before.
  void before(const NodeCall& call) override {
    if (!call.is_tick || call.node.is_leader()) after({.node = call.node});
  }

  void after(const NodeCall& call) override {
    const RaftNode& node = call.node;
    const SimServer& server = servers[node.options_.id - 1];
    // Skip a clone (sim_copy.cc), which runs with the same id as the server.
    if (!server.is_running() || &server.node() != &node) return;
    Model& model = models[server.id()];
    if (model.life != server.crashes() + 1) {
      model = {.life = server.crashes() + 1,
               .current_term = node.current_term(),
               .voted_for = node.voted_for(),
               .commit_index = node.commit_index()};
      for (Index index = 1; index <= server.last_index(); ++index) {
        model.log.push_back(server.entry_at(index).term);
      }
    }
    Step(model, call);
  }

  const std::vector<SimServer>& servers;
  std::map<NodeId, Model> models = {};
};

}  // namespace

std::shared_ptr<NodeWatcher> specification_of(
    const std::vector<SimServer>& servers) {
  return std::make_shared<Specification>(servers);
}
#else
// The specification does not cover a stage with a fixed leader.
std::shared_ptr<NodeWatcher> specification_of(const std::vector<SimServer>&) {
  return nullptr;
}
#endif
}  // namespace raft
