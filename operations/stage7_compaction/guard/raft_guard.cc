// The Guard (raft_guard.h), and its check for another cluster with the same id.
//
// Raft compares entries only by index and term, so it would mix up the logs of
// two such clusters. For example, a backup is restored a second time, and node
// 3 comes back with its data from the first restore. So a new cluster's first
// leader picks a random number, which each request carries in its Origin. Until
// the first commit, a node has nothing to protect: it votes as in the paper,
// and adopts its leader's number. After that, the number is final, and the node
// rejects requests with a different number.
#include "raft_guard.h"

#include <utility>

namespace raft {
namespace {

// Completes "its log began ...", as in "with backup 3405691582, as cluster 17".
std::string text_of(const Origin& origin) {
  std::string text = "empty";
  if (origin.backup != 0) text = "with backup " + std::to_string(origin.backup);
  if (origin.number == 0) return text;
  return text + ", as cluster " + std::to_string(origin.number);
}

constexpr char kAdvice[] =
    ". Keep its data. If the others have lost theirs, this may be the only "
    "copy: see \"Lose a majority\" in operating.md. If not, start this "
    "node with the --data-dir that it had in that cluster, or with a new one";

}  // namespace

Guard::Guard(const GuardedOptions& options)
    : options_(options),
      origin_(options.memory.origin),
      saved_(options.memory) {}

bool Guard::admits(const Letter& letter,
                   const RaftNode& node,
                   std::vector<Letter>& answers) {
  // Only requests have a rejection. A result may carry a later term (§5.1).
  const auto rejection = rejection_of(letter.message, /*term=*/0);
  if (rejection && is_foreign(letter)) {
    // The sender waits for a result. A rejection with term 0 has no effect on
    // the sender, so it need not wait for a disk write.
    answers.push_back(mark({letter.to, letter.from, *rejection}));
    return false;
  }
  const auto* args = std::get_if<AppendEntries>(&letter.message);
  if (args != nullptr && args->term >= node.current_term()) {
    const bool has_origin = letter.origin != Origin();
    if (has_origin && !origin_.is_final) origin_ = letter.origin;
  }
  return true;
}

// A failed first leader has another number, which is not final. It gets no
// vote, but this node may need its vote. So while no leader is known, Raft
// reads a result without a vote, and adopts the candidate's term (§5.1).
std::optional<Message> Guard::stand_in(const Letter& letter,
                                       const RaftNode& node) const {
  const auto* args = std::get_if<RequestVote>(&letter.message);
  if (args == nullptr || node.leader() != kNoNode) return std::nullopt;
  const Origin& other = letter.origin;
  if (other.is_final || other.backup != origin_.backup) return std::nullopt;
  if (other.number == 0 || other.number == origin_.number) return std::nullopt;
  return RequestVoteResult{.term = args->term};
}

Letter Guard::mark(Envelope envelope) const {
  return {.from = envelope.from,
          .to = envelope.to,
          .message = std::move(envelope.message),
          .origin = origin_};
}

// Only the leader that wrote the log's first entry picks the cluster's random
// number. After a compaction, it does so only if the log began with a backup.
bool Guard::note_commit(const RaftNode& leader) {
  const RaftLog& log = leader.log();
  const Term term = leader.current_term();
  const bool is_new = log.base().index == 0 || origin_.backup != 0;
  if (is_new && origin_.number == 0 && log.matches(log.first_index(), term)) {
    origin_.number = options_.cluster_number;
  }
  const bool has_committed = log.matches(leader.commit_index(), term);
  if (!has_committed || origin_.number == 0) return false;
  return !std::exchange(origin_.is_final, true);
}

std::optional<GuardMemory> Guard::save() {
  if (memory() == saved_) return std::nullopt;
  return saved_ = memory();
}

std::optional<Objection> Guard::take_objection() {
  return std::exchange(objection_, std::nullopt);
}

// True if the sender has the data of another cluster. An empty node has no
// origin yet.
bool Guard::is_foreign(const Letter& request) {
  const Origin& other = request.origin;
  if (origin_ == Origin() || other == Origin()) return false;
  const bool has_same_number =
      !origin_.is_final || other.number == 0 || other.number == origin_.number;
  if (other.backup == origin_.backup && has_same_number) return false;
  // A first leader that has failed may still send. Its number is not final.
  const bool must_stop =
      other.is_final && std::holds_alternative<AppendEntries>(request.message);
  const std::string from = std::to_string(request.from);
  const bool may_be_first_leader =
      other.backup == origin_.backup && !other.is_final;
  const std::string doubt = may_be_first_leader
                                ? ", unless that node has only the uncommitted "
                                  "log of a failed first leader"
                                : "";
  return object(request.from,
                "node " + std::to_string(options_.id) +
                    " has the data of another cluster than node " + from +
                    doubt + ": its log began " + text_of(origin_) +
                    ", and that of node " + from + " began " + text_of(other) +
                    (must_stop ? kAdvice : ""),
                must_stop);
}

// Records why a message is rejected, unless a fatal objection is pending.
// Always returns true, so that a check can end with `return object(...)`.
bool Guard::object(NodeId from, std::string reason, bool must_stop) {
  const bool is_stopping = objection_ && objection_->must_stop;
  if (!is_stopping) objection_ = {from, std::move(reason), must_stop};
  return true;
}

}  // namespace raft
