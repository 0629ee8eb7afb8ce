// A node of another cluster with the same name.
//
// Raft compares entries by index and term only. So without a further rule, the
// entries of one of the two clusters would be lost. A backup is restored for
// the second time, for example, and node 3 comes back with the data of the
// first time.
//
// So the first leader of a new cluster draws a number, and each request carries
// it. Until something is committed, a node has nothing to protect: it votes as
// in the paper, and takes over the number of its leader. Then the number is for
// ever, and the node refuses requests with another one.
#include "raft_guard.h"

#include <utility>

namespace raft {
namespace {

// As in: "its log began with backup 3405691582, as cluster 17".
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
  // A result may bring a later term, which a leader must hear of (§5.1).
  const auto rejection = rejection_of(letter.message, 0);
  if (rejection && is_foreign(letter)) {
    // Of term 0, it says nothing, and need not wait for the disk. But the
    // sender waits for a result.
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

// The first leader has begun the log. (That of an older program may have
// forgotten its beginning. It gets no number.)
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
  return object(request.from,
                "node " + std::to_string(options_.id) +
                    " has the data of another cluster than node " + from +
                    ": its log began " + text_of(origin_) +
                    ", and that of node " + from + " began " + text_of(other) +
                    (must_stop ? kAdvice : ""),
                must_stop);
}

// One that must stop has no other reason from then on.
bool Guard::object(NodeId from, std::string reason, bool must_stop) {
  const bool stops = objection_ && objection_->must_stop;
  if (!stops) objection_ = {from, std::move(reason), must_stop};
  return true;
}

}  // namespace raft
