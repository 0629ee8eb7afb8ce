// Two machines that run as one node: a copied virtual machine, for example, or
// the id of the installation on two of them. Together they would vote twice in
// a term, and two leaders could win.
//
// The others call a node at its address, and a copy is at another one. So a
// candidate gets a vote only if its own process answers at that address. Each
// process draws a number when it starts, and its results have that number. The
// leader tells its followers the numbers of all members.
#include "raft_guard.h"

namespace raft {

// True if the candidate gets no vote. Then this node asks at the address of the
// member. A process that has just started gets the vote at its next candidacy.
bool Guard::may_be_copy(const Letter& request,
                        const RaftNode& node,
                        std::uint32_t& suspect,
                        std::vector<Letter>& answers) {
  if (!std::holds_alternative<RequestVote>(request.message)) return false;
  suspect = request.guard.suspect;
  if (suspect != 0)
    return true;  // such a question: the result says who runs here
  const NodeId from = request.from;
  const std::uint32_t process = request.guard.process;
  // An older program has no number, and a new member's address may be unknown.
  if (process == 0 || process == processes_[from] ||
      !node.log().configuration().contains(from)) {
    return false;
  }
  Suspect& known = suspects_[from];
  if (known.process != process) known = {.process = process};
  if (known.is_copy) {
    suspect = process;
    const std::string id = std::to_string(from);
    return object(from,
                  "two machines run as node " + id +
                      ". This is the one that is not at the address of node " +
                      id);
  }
  // A member that has moved may not answer at the address that this node knows.
  // After so many candidacies without an answer, it may have the vote.
  constexpr int kQuestionsMax = 20;
  if (++known.questions > kQuestionsMax) return false;
  const RequestVote question{.candidate_id = options_.id, .pre_vote = true};
  answers.push_back(mark({request.to, from, question}, node));
  answers.back().guard.suspect = process;
  return true;
}

// A result goes to the oldest call that has come from a node's number, and that
// may be a copy's. So a vote says which process it is for. REQUIRES: Raft reads
// the letter otherwise.
bool Guard::is_vote_for_other(const Letter& letter) {
  const GuardFields& said = letter.guard;
  if (std::holds_alternative<RequestVote>(letter.message))
    candidates_[letter.from] = said.process;
  return said.candidate != 0 && said.candidate != options_.process;
}

// 0 if the letter is no vote.
std::uint32_t Guard::candidate_of(const Letter& letter) const {
  const auto* vote = std::get_if<RequestVoteResult>(&letter.message);
  const bool is_vote = vote != nullptr && vote->vote_granted;
  return is_vote && candidates_.contains(letter.to) ? candidates_.at(letter.to)
                                                    : 0;
}

// At the address of the member, another process may have answered than the one
// that was asked about. Both were alive then, or the other has ended by now.
void Guard::note_result(const Letter& result) {
  const GuardFields& said = result.guard;
  note_process(result.from, said.process);
  if (std::holds_alternative<AppendEntriesResult>(result.message)) {
    formats_[result.from] = said.format;
    data_limits_[result.from] = said.data_bytes_max;
  }
  if (said.suspect == 0 || said.suspect == said.process) return;
  if (said.suspect == options_.process) {
    const std::string id = std::to_string(options_.id);
    object(result.from,
           "another machine runs as node " + id +
               ", and the others reach that one at the address of node " + id +
               ". Give this machine its own --id and data",
           true);
  } else if (said.suspect == suspects_[result.from].process) {
    suspects_[result.from].is_copy = true;
  }
}

}  // namespace raft
