// Generates the random steps of a Run: see random_run.h. Independent random
// steps rarely get as far as a second leader. So the generator picks "moves" of
// several steps, such as a whole election, and each seed gives the moves other
// weights. random_.happens(n) is true in n of 1000 cases, and random_.below(n)
// is in [0, n).
//
// A Run is a simulated cluster, and a Step is one event in it: {kind, node,
// other, skipped, entries_cut}. kRequest and kResponse deliver a message from
// `node` to `other`: the latest such message, or the one `skipped` before it.
// kCall delivers a request, and then its response.
#include <algorithm>
#include <array>
#include <vector>

#include "learn/hunts/random_run.h"
#include "tests/sim/parts/sim_random.h"

namespace raft::hunt::random_run {
namespace {

class Moves {
 public:
  Moves(std::uint64_t seed,
        const Run& run,
        const std::function<void(const Step&)>& take)
      : random_({seed}), run_(run), take_(take) {}

  void make_all() {
    std::vector<void (Moves::*)()> weighted_moves = {&Moves::elect_any,
                                                     &Moves::replicate_any};
    for (const auto move : {&Moves::elect_any,
                            &Moves::replicate_any,
                            &Moves::depose_slow_node,
                            &Moves::take_turns,
                            &Moves::time_out,
                            &Moves::propose_any,
                            &Moves::broadcast,
                            &Moves::restart,
                            &Moves::deliver_old_message}) {
      const auto weight = random_.happens(500) ? 1 + random_.below(2) : 0;
      weighted_moves.insert(weighted_moves.end(), weight, move);
    }
    while (steps_ < kStepsMax) {
      const auto move = weighted_moves[random_.below(weighted_moves.size())];
      (this->*move)();
    }
  }

 private:
  using enum Step::Kind;

  struct Replication {
    std::size_t followers = 0;  // how many get the leader's entries
    std::size_t entries_cut = 0;  // how many of the last entries don't arrive
    Step::Kind kind = kCall;  // with kRequest, their responses are delayed
  };

  void elect_any() {
    elect(any_node(), random_.happens(850) ? kCall : kRequest);
  }

  void replicate_any() {
    replicate(any_with(Role::kLeader),
              {.followers = 1 + random_.below(run_.size() - 1),
               .entries_cut = random_.below(3) / 2});
  }

  void propose_any() { propose(any_with(Role::kLeader)); }

  // A node is cut off while votes or acknowledgements are on their way to it.
  // They arrive when the others have a new leader, which may have committed.
  void depose_slow_node() {
    const NodeId slow = any_node();
    if (random_.happens(500)) {
      elect(slow, kRequest);
    } else {
      elect(slow, kCall);
      if (random_.happens(500)) replicate(slow, {.followers = run_.size()});
      propose(slow);
      replicate(slow,
                {.followers = 1 + random_.below(run_.size() / 2),
                 .kind = random_.happens(500) ? kCall : kRequest});
    }
    isolated_ = slow;
    const NodeId next = any_node();
    elect(next, kCall);
    if (random_.happens(800)) replicate(next, {.followers = run_.size()});
    if (random_.happens(300)) broadcast();
    isolated_ = kNoNode;
    for (NodeId other : others(slow, run_.size()))
      take({kResponse, other, slow});
  }

  // Two nodes lead in turn, and neither hears of the other. One of them
  // replicates its log without the last entry. Then a majority may store an
  // entry that is not committed, and that the other leader replaces (Fig. 8).
  void take_turns() {
    const std::vector<NodeId> rivals = others(kNoNode, /*count=*/2);
    for (std::size_t turn = 0; turn < 4; ++turn) {
      const NodeId id = rivals[turn % 2];
      isolated_ = rivals[1 - turn % 2];
      elect(id, kCall);
      if (turn < 2 && random_.happens(300)) propose(id);
      if (turn == 2)
        replicate(id, {.followers = run_.size() / 2, .entries_cut = 1});
      if (turn == 3) replicate(id, {.followers = run_.size()});
    }
    isolated_ = kNoNode;
  }

  // The node asks just enough voters, in a term that none of them has seen.
  void elect(NodeId id, Step::Kind kind) {
    if (run_.state(id).role == Role::kLeader) take({kRestart, id});
    const std::vector<NodeId> voters = others(id, run_.size() / 2);
    Term highest_term = run_.state(id).current_term;
    for (NodeId voter : voters) {
      highest_term = std::max(highest_term, run_.state(voter).current_term);
    }
    for (Term term = run_.state(id).current_term; term <= highest_term;
         ++term) {
      take({kTimeOut, id});
    }
    for (NodeId voter : voters) take({kind, id, voter});
  }

  void replicate(NodeId id, const Replication& replication) {
    for (NodeId follower : others(id, replication.followers)) {
      // A follower may reject a request, so kCall gets up to three round trips.
      for (int trips = replication.kind == kCall ? 3 : 1; trips > 0; --trips) {
        const NodeState& leader = run_.state(id);
        if (leader.role != Role::kLeader) return;
        const Index match = leader.match_index.at(follower);
        if (match + replication.entries_cut >= leader.log.size()) break;
        take({replication.kind,
              id,
              follower,
              /*skipped=*/0,
              replication.entries_cut});
      }
    }
  }

  void broadcast() {
    const NodeId id = any_with(Role::kLeader);
    take({kHeartbeat, id});
    for (NodeId follower : others(id, 1 + random_.below(run_.size()))) {
      take({kCall, id, follower});
    }
  }

  void propose(NodeId id) {
    for (auto left = 1 + random_.below(3); left > 0; --left) {
      take({kPropose, id});
    }
  }

  void time_out() { take({kTimeOut, any_node()}); }
  void restart() { take({kRestart, any_node()}); }

  void deliver_old_message() {
    const NodeId id = any_node();
    for (NodeId other : others(id, 1)) {
      const Step::Kind kind = random_.happens(600) ? kRequest : kResponse;
      take({kind, id, other, random_.below(1 + random_.below(6))});
    }
  }

  NodeId any_node() { return others(kNoNode, 1).front(); }

  // Returns a random node with this role, or any random node if none has it.
  NodeId any_with(Role role) {
    for (NodeId id : others(kNoNode, run_.size())) {
      if (run_.state(id).role == role) return id;
    }
    return any_node();
  }

  // Returns at most `count` nodes other than `id` and `isolated_`, in a random
  // order.
  std::vector<NodeId> others(NodeId id, std::size_t count) {
    std::vector<NodeId> ids;
    for (NodeId other = 1; other <= run_.size(); ++other) {
      if (other == id || other == isolated_) continue;
      ids.push_back(other);
      std::swap(ids.back(), ids[random_.below(ids.size())]);
    }
    ids.resize(std::min(count, ids.size()));
    return ids;
  }

  void take(const Step& step) {
    if (++steps_ <= kStepsMax) take_(step);
  }

  Random random_;
  const Run& run_;
  const std::function<void(const Step&)>& take_;
  NodeId isolated_ = kNoNode;  // the node that the current move leaves out
  std::size_t steps_ = 0;
};

}  // namespace

// Three nodes come first, because their failures are the easiest to read.
NodeId size_of(std::uint64_t seed) {
  constexpr std::array<NodeId, 10> kSizes = {3, 3, 3, 3, 3, 3, 3, 5, 5, 4};
  return kSizes[seed / 10 % kSizes.size()];
}

void draw_steps(std::uint64_t seed,
                const Run& run,
                const std::function<void(const Step&)>& take) {
  Moves(seed, run, take).make_all();
}

}  // namespace raft::hunt::random_run
