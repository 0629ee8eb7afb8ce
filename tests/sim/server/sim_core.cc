// Adapts the simulator to a stage's Raft core: one that elects its leaders and
// serves reads on any node, or one whose leader and term are fixed.
#include "tests/sim/server/sim_core.h"

#include <algorithm>
#include <utility>

#include "common/check.h"

namespace raft {

#if RAFT_HAS_ELECTIONS

namespace {

bool is_pre_vote([[maybe_unused]] const RequestVote& args) {
#if RAFT_HAS_PRE_VOTE
  return args.pre_vote;
#else
  return false;
#endif
}

// A node is a pure function of its inputs, so a copy shows what it would do.
bool next_tick_begins_election(const RaftNode& node) {
  RaftNode copy = node;
  copy.tick();
  if (copy.current_term() != node.current_term()) return true;
  // A pre-vote changes no term.
  return std::ranges::any_of(copy.take_output().messages, [](const auto& one) {
    return std::holds_alternative<RequestVote>(one.message);
  });
}

}  // namespace

int election_ticks_max() {
  return CoreSpec().election_ticks_max;
}

int ticks_without_election(const RaftNode& node) {
  if (node.idle_ticks() > 0) return node.idle_ticks();
  if (node.role() == Role::kLeader) return 1;
  return next_tick_begins_election(node) ? 0 : 1;
}

std::vector<Letter> take_messages(ReplicaOutput& output) {
  return std::move(output.messages);
}

void add_written(std::vector<Event>& events) {
  events.emplace_back(Written{});
}

void add_read(std::vector<Event>& events,
              const Replica& replica,
              ReadAnswer done) {
  events.emplace_back(
      Read{.done = [&replica, done = std::move(done)](ReadStatus status) {
        done(status == ReadStatus::kReady
                 ? std::optional(replica.store().last_applied())
                 : std::nullopt);
      }});
}

Ballot ballot_of(const RaftNode& node) {
  return {node.current_term(), node.voted_for()};
}

Claims claims_in(const Message& message, NodeId to) {
  Claims claims;
  std::visit([&](const auto& any) { claims.term = any.term; }, message);
  if (const auto* args = std::get_if<RequestVote>(&message)) {
    claims.is_pre_vote = is_pre_vote(*args);
    if (!claims.is_pre_vote) claims.vote = args->candidate_id;
  }
  const auto* vote = std::get_if<RequestVoteResult>(&message);
  if (vote != nullptr && vote->vote_granted) claims.vote = to;
  const auto* result = std::get_if<AppendEntriesResult>(&message);
  if (result != nullptr && result->success) {
    claims.acknowledged = result->match_index;
    claims.acknowledged_term = result->match_term;
  }
  return claims;
}

#else

int election_ticks_max() {
  return 0;
}

int ticks_without_election(const RaftNode&) {
  return 1;
}

std::vector<Letter> take_messages(ReplicaOutput&) {
  return {};
}

void add_written(std::vector<Event>&) {}

void add_read(std::vector<Event>&, const Replica&, ReadAnswer) {
  CHECK(kHasReads);
}

Ballot ballot_of(const RaftNode& node) {
  return {node.current_term(), kFixedLeader};
}

Claims claims_in(const Message& message, NodeId) {
  if (const auto* args = std::get_if<AppendEntries>(&message)) {
    return {.term = args->term};
  }
  const auto& result = std::get<AppendEntriesResult>(message);
  if (!result.success) return {.term = result.term};
  return {.term = result.term,
          .acknowledged = result.match_index,
          .acknowledged_term = result.match_term};
}

#endif

}  // namespace raft
