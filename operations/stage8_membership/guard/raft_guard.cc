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

#include <algorithm>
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
      stored_(options.memory.stored.begin(), options.memory.stored.end()),
      saved_(options.memory) {
  note_process(options.id, options.process);
}

bool Guard::admits(const Letter& letter,
                   const RaftNode& node,
                   std::vector<Letter>& answers) {
  // A result may bring a later term, which a leader must hear of (§5.1).
  const auto rejection = rejection_of(letter.message, 0);
  std::uint32_t suspect = 0;
  const bool is_other = rejection && is_foreign(letter);
  // A copy of a first leader that has failed has another number, too.
  if (is_other && !letter.origin.is_final)
    may_be_copy(letter, node, suspect, answers);
  if (rejection && (is_other || has_lost_data(letter, node) ||
                    leader_has_lost_data(letter, node) ||
                    may_be_copy(letter, node, suspect, answers) ||
                    candidate_has_lost_data(letter))) {
    // Of term 0, it says nothing, and need not wait for the disk. But the
    // sender waits for a result.
    answers.push_back(mark({letter.to, letter.from, *rejection}, node));
    answers.back().guard.suspect = suspect;
    return false;
  }
  const auto* args = std::get_if<AppendEntries>(&letter.message);
  if (args != nullptr && args->term >= node.current_term()) {
    const bool has_origin = letter.origin != Origin();
    if (has_origin && !origin_.is_final) origin_ = letter.origin;
    const GuardFields& said = letter.guard;
    is_leader_stalled_ = said.is_stalled;
    take_stored(said.stored);
    for (const auto& [id, process] : said.processes) note_process(id, process);
    for (const auto& [id, format] : said.formats) formats_[id] = format;
  }
  if (!rejection) note_result(letter);
  return !is_vote_for_other(letter);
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

Letter Guard::mark(Envelope envelope, const RaftNode& node) const {
  Letter letter{.from = envelope.from,
                .to = envelope.to,
                .message = std::move(envelope.message),
                .origin = origin_};
  GuardFields& fields = letter.guard;
  fields.process = options_.process;
  fields.format = options_.format;
  fields.data_bytes_max = condition_.data_bytes_max;
  fields.is_stalled = condition_.is_stalled;
  fields.candidate = candidate_of(letter);
  const NodeId to = letter.to;
  if (const auto* args = std::get_if<AppendEntries>(&letter.message)) {
    fields.stored = stored_;
    // A server that joins may lose its disk: it starts again.
    if (stored_.contains(to)) {
      fields.acked_index = std::max(node.match_index(to), stored_by(to));
    }
    if (args->entries.empty()) {
      fields.processes = processes_;
      fields.formats = formats_;
    }
  }
  if (std::holds_alternative<RequestVote>(letter.message)) {
    fields.acked_index = stored_by(to);
    const Index common = std::min(fields.acked_index, committed_index(node));
    if (common >= node.log().base().index) {
      fields.common_index = common;
      fields.common_term = node.log().term_at(common);
    }
  }
  return letter;
}

// The first leader has begun the log. (That of an older program may have
// forgotten its beginning. It gets no number.)
bool Guard::note_commit(const RaftNode& leader) {
  const RaftLog& log = leader.log();
  std::map<NodeId, Index> stored;
  for (const NodeAddress& member : log.configuration().all()) {
    const bool is_self = member.id == options_.id;
    const Index index =
        is_self ? leader.durable_index() : leader.match_index(member.id);
    // This never leaves a log. So it stays true, whoever leads next.
    stored[member.id] = std::min(index, leader.commit_index());
  }
  take_stored(std::move(stored));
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
  ticks_since_save_ = 0;
  if (memory() == saved_) return std::nullopt;
  return saved_ = memory();
}

// What members have stored changes with each commit, and goes to the disk with
// the next entries. If none come, it has a write of its own.
bool Guard::must_save() const {
  if (origin_ != saved_.origin) return true;
  if (ticks_since_save_ <= options_.election_ticks_min) return false;
  return memory() != saved_;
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
  // The leader of another cluster may want to add this server, by a mistyped
  // address. And a first leader that has failed may still send: its number is
  // not final.
  const bool must_stop =
      other.is_final && request.guard.stored.contains(options_.id);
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

// 0 of a program that was never heard: it may be an older one that stands
// still.
std::uint32_t Guard::common_format(const RaftNode& leader) const {
  std::uint32_t format = options_.format;
  const Configuration& latest = leader.log().configuration();
  for (const auto* servers :
       {&latest.members, &latest.new_members, &leader.non_voting()}) {
    for (const NodeAddress& server : *servers) {
      if (server.id == options_.id) continue;
      const auto known = formats_.find(server.id);
      format = std::min(format, known == formats_.end() ? 0 : known->second);
    }
  }
  return format;
}

std::uint64_t Guard::common_data_bytes_max(const RaftNode& leader) const {
  std::uint64_t least = UINT64_MAX;
  for (const auto& [id, bytes] : data_limits_) {
    const bool is_member = leader.log().configuration().contains(id);
    if (is_member && bytes != 0) least = std::min(least, bytes);
  }
  return least;
}

}  // namespace raft
