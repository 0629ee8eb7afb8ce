// Reads without an entry in the log, on any node (§8, diss. §6.4).
//
// A read is linearizable if the leader still leads after the read has come, and
// if the node has applied all that was committed by then. The leader asks a
// majority in a round: it numbers the round, sends the number with each
// AppendEntries, and followers give it back. One round serves all reads that
// have queued up.
//
// A follower asks its leader for the read index, by one ReadIndex request for
// all of its reads that wait.
#include <map>
#include <utility>

#include "common/check.h"
#include "raft_node.h"

namespace raft {
namespace {

// A follower has no rounds: its reads wait, or they are in a ReadIndex request.
constexpr std::uint64_t kInRequest = 1;

}  // namespace

void RaftNode::read(ReadId id) {
  // No leader calls a server that has left the cluster, so a read would wait in
  // vain.
  if (is_outside() && leader_ == kNoNode) return fail({{.id = id}});
  reads_.add(kNoNode, id, options_.read_ticks_max);
}

void RaftNode::tick_reads() {
  reads_.tick();
  fail(reads_.take_late());
  // A ReadIndex without a result by now may be lost.
  if (pending_read_index_ != 0 && --read_index_ticks_left_ <= 0) {
    send_read_index();
  }
}

// All reads that wait join a new round.
void RaftNode::start_read_round() {
  CHECK(is_leader());
  if (!reads_.has_waiting()) return;
  // Leaders: a new one does not know which entries are committed before an
  // entry of its own term is (§8).
  if (log_.term_at(commit_index_) != hard_state_.current_term) return;
  reads_.start(++read_round_, commit_index_);
}

void RaftNode::confirm_reads() {
  CHECK(is_leader());
  // Leaders: a follower that returned this round's number had not voted in a
  // later term. If a majority returned it, no later leader existed when the
  // round began (§8).
  std::map<NodeId, std::uint64_t> rounds = {{options_.id, read_round_}};
  for (const auto& [peer, progress] : progress_) {
    rounds[peer] = progress.acked_read_round;
  }
  reads_.confirm(log_.configuration().quorum().reached_by_majority(rounds));
}

// All reads of a follower that wait share a request.
void RaftNode::request_read_index() {
  if (role_ != Role::kFollower || leader_ == kNoNode) return;
  if (pending_read_index_ != 0 || !reads_.has_waiting()) return;
  // The request's id is drawn at random: a result may outlive this process, and
  // must not answer a request of the next one.
  pending_read_index_ = random_() | 1;  // not 0
  reads_.start(kInRequest, 0);
  send_read_index();
}

// A repeat has the same id, so that a late result to the first request serves
// as well: on a slow network the result may take longer than this node waits.
void RaftNode::send_read_index() {
  read_index_ticks_left_ = options_.heartbeat_ticks;
  const ReadIndex args{.term = hard_state_.current_term,
                       .request_id = pending_read_index_};
  // It claims only the term. Once that is durable, the request needs no disk.
  const bool is_durable = is_vote_durable();
  is_durable ? send_at_once(leader_, args) : send(leader_, args);
}

void RaftNode::handle(NodeId from, const ReadIndex& args) {
  if (!is_leader() || args.term != hard_state_.current_term) {
    return reject(from, args);
  }
  // The request says that its sender had not voted in a later term when the
  // reads had come. In a cluster of three, the sender and the leader are a
  // majority. A new leader must commit an entry of its own first (§8).
  const bool is_confirmed =
      log_.configuration().quorum().is_majority({options_.id, from}) &&
      log_.term_at(commit_index_) == args.term;
  if (!is_confirmed) {
    return reads_.add(from, args.request_id, options_.read_ticks_max);
  }
  send_at_once(from,
               ReadIndexResult{.term = args.term,
                               .request_id = args.request_id,
                               .success = true,
                               .read_index = commit_index_});
}

void RaftNode::handle(NodeId, const ReadIndexResult& result) {
  if (pending_read_index_ == 0) return;
  if (result.request_id != pending_read_index_) return;
  // After a failure the follower waits for the next attempt. Without a pause
  // the two nodes would do nothing else.
  if (!result.success || result.term != hard_state_.current_term) return;
  pending_read_index_ = 0;
  // What the leader has committed. Only its entries are of this term.
  const Index committed = result.read_index;
  if (log_.matches(committed, result.term)) commit_to(committed);
  reads_.confirm(kInRequest, committed);
}

// The shell answers its own reads, and a follower gets the read index for its
// reads.
std::vector<ReadResult> RaftNode::take_reads() {
  if (is_leader() && !reads_.is_empty()) confirm_reads();
  std::vector<ReadResult> results = std::exchange(failed_reads_, {});
  for (const QueuedRead& read : reads_.take_done(last_applied_)) {
    if (read.from == kNoNode) {
      results.push_back({.id = read.id, .ok = true});
      continue;
    }
    send_at_once(read.from,
                 ReadIndexResult{.term = hard_state_.current_term,
                                 .request_id = read.id,
                                 .success = true,
                                 .read_index = read.read_index});
  }
  return results;
}

void RaftNode::fail(const std::vector<QueuedRead>& reads) {
  for (const QueuedRead& read : reads) {
    if (read.from == kNoNode) {
      failed_reads_.push_back({.id = read.id, .ok = false});
    } else {
      reject(read.from, ReadIndex{.request_id = read.id});
    }
  }
}

}  // namespace raft
