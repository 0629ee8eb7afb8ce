// The Guard's check for two machines with the same node id, such as a cloned
// virtual machine (a *copy*) and its original: they could vote twice in a term.
// Only one is at the node's address, so a candidate gets a vote only if its own
// process answers there. Each process puts a random *process number* into its
// messages, and the leader passes on those of all members (processes_).
#include "raft_guard.h"

namespace raft {

// True if the candidate gets no vote, because it may be a copy. This node then
// probes the member's address, so a member that has only restarted gets the
// vote next time. Sets `suspect` to the process number for the rejection.
bool Guard::may_be_copy(const Letter& request,
                        const RaftNode& node,
                        std::uint32_t& suspect,
                        std::vector<Letter>& answers) {
  if (!std::holds_alternative<RequestVote>(request.message)) return false;
  suspect = request.guard.suspect;
  if (suspect != 0) return true;  // a probe; the rejection names this process
  const NodeId from = request.from;
  const std::uint32_t process = request.guard.process;
  // 0 turns this check off, and a new member's address may be unknown.
  if (process == 0 || process == processes_[from] ||
      !node.log().configuration().contains(from)) {
    return false;
  }
  Suspect& known = suspects_[from];
  if (known.process != process) known = {.process = process};
  if (known.is_copy) {
    suspect = process;
    const std::string id = std::to_string(from);
    return object(
        {.from = from,
         .kind = Objection::Kind::kDuplicateId,
         .finding = "two machines run as node " + id +
                    ". This is the one that is not at the address of node " +
                    id});
  }
  // A member that has moved may not answer at the address that this node knows.
  // So after this many unanswered probes, its request is let through.
  constexpr int kProbesMax = 20;
  if (++known.questions > kProbesMax) return false;
  const RequestVote probe{.candidate_id = options_.id, .pre_vote = true};
  answers.push_back(mark({request.to, from, probe}, node));
  answers.back().guard.suspect = process;
  return true;
}

// True if the letter is a vote for another process with this node's id: a
// voter responds to an id's oldest pending RPC, which may be a copy's. Also
// records a candidate's process. REQUIRES: all other checks have passed.
bool Guard::is_vote_for_other(const Letter& letter) {
  const GuardFields& fields = letter.guard;
  if (std::holds_alternative<RequestVote>(letter.message)) {
    candidates_[letter.from] = fields.process;
  }
  return fields.candidate != 0 && fields.candidate != options_.process;
}

// Returns the process that an outgoing vote is for; 0 for any other letter.
std::uint32_t Guard::candidate_of(const Letter& letter) const {
  const auto* vote = std::get_if<RequestVoteResult>(&letter.message);
  const bool is_vote = vote != nullptr && vote->vote_granted;
  return is_vote && candidates_.contains(letter.to) ? candidates_.at(letter.to)
                                                    : 0;
}

// Records what a result says about its sender. If a probe reached another
// process than the suspect, the suspect is a copy, or has exited since.
void Guard::note_result(const Letter& result) {
  const GuardFields& fields = result.guard;
  note_process(result.from, fields.process);
  if (std::holds_alternative<AppendEntriesResult>(result.message)) {
    formats_[result.from] = fields.format;
    data_limits_[result.from] = fields.data_bytes_max;
  }
  if (fields.suspect == 0 || fields.suspect == fields.process) return;
  if (fields.suspect == options_.process) {
    const std::string id = std::to_string(options_.id);
    const std::string finding =
        "another machine runs as node " + id +
        ", and the others reach that one at the address of node " + id;
    object({.from = result.from,
            .must_stop = true,
            .kind = Objection::Kind::kDuplicateId,
            .finding = finding},
           "Give this machine its own --id and data");
  } else if (fields.suspect == suspects_[result.from].process) {
    suspects_[result.from].is_copy = true;
  }
}

}  // namespace raft
