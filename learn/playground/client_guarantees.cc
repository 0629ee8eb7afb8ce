// Finds stale reads and duplicate writes in the playground's reports: see
// client_guarantees.h.
#include "learn/playground/client_guarantees.h"

#include "learn/playground/english.h"

namespace raft::playground {
namespace {

// Returns the text that a read gets after this write.
std::string value_after(const Action& write) {
  return write.verb == Verb::kDelete ? kNoSuchKey : write.value;
}

}  // namespace

std::string ClientGuarantees::breach_in(const Action& action,
                                        const ClusterView& before,
                                        const Report& report) {
  const std::size_t now = moves_.size();
  moves_.push_back({action});
  for (const Answer& answer : report.answers) {
    // An `age` above `now` means that the request was made before these checks
    // began.
    if (answer.age > now) continue;
    Move& move = moves_[now - answer.age];
    move.answer = answer;
    if (answer.outcome != Outcome::kDone) continue;
    move.done_at = now;
    // Without elections, any node answers a read from its own store.
    if (move.action.verb == Verb::kGet && before.has_elections) {
      const std::string breach = breach_by_read(now - answer.age);
      if (!breach.empty()) return breach;
    }
  }
  return breach_by_retry(before, report.cluster);
}

// A read is stale if a write was acknowledged before the read began, and the
// value that was read comes neither from that write nor from a write that may
// have followed it.
std::string ClientGuarantees::breach_by_read(std::size_t read) const {
  const Move& get = moves_[read];
  const auto writes_same_key = [&](std::size_t i) {
    return is_write(moves_[i].action.verb) &&
           moves_[i].action.key == get.action.key;
  };
  for (std::size_t write = read; write-- > 0;) {
    if (!writes_same_key(write) || !is_surely_applied(write)) continue;
    if (*moves_[write].done_at >= read) continue;
    bool is_explained = false;
    for (std::size_t other = 0; other < moves_.size(); ++other) {
      is_explained = is_explained ||
                     (writes_same_key(other) && may_follow(other, write) &&
                      value_after(moves_[other].action) == get.answer.text);
    }
    if (is_explained) continue;
    return "Linearizability is broken: \"" + moves_[write].answer.command +
           "\" got ok, and yet a later read has answered \"" + get.answer.text +
           "\".";
  }
  return "";
}

// A write in a session, which names its `client`, is never sure, because a
// retry also gets "ok" without being applied again.
bool ClientGuarantees::is_surely_applied(std::size_t write) const {
  const Move& move = moves_[write];
  return move.answer.text == "ok" && move.action.client.empty();
}

// Returns whether `write` may have taken effect after the move `earlier`. A
// write counts as following itself.
bool ClientGuarantees::may_follow(std::size_t write,
                                  std::size_t earlier) const {
  const Move& move = moves_[write];
  if (move.answer.outcome == Outcome::kFailed) return false;
  return !move.done_at || *move.done_at >= earlier;
}

// If the last move repeats a write of a session, checks that the store has not
// changed, and that the answer is the same as the first time.
std::string ClientGuarantees::breach_by_retry(const ClusterView& before,
                                              const ClusterView& after) const {
  const Move& retry = moves_.back();
  if (retry.action.client.empty() || !retry.done_at) return "";
  const Move* first = nullptr;
  for (const Move& move : moves_) {
    if (&move == &retry || !is_write(move.action.verb)) continue;
    if (move.answer.outcome == Outcome::kFailed) continue;
    // Another write may have changed the store meanwhile, so nothing is proved.
    if (!move.done_at || move.done_at == retry.done_at) return "";
    if (first == nullptr && move.action.client == retry.action.client &&
        move.action.serial == retry.action.serial) {
      first = &move;
    }
  }
  if (first == nullptr) return "";
  const std::string breach = "Exactly-once is broken: the retry of " +
                             retry.action.client + "'s write " +
                             text_of(retry.action.serial);
  // A node that has applied its whole log has nothing else to catch up on.
  const NodeView* node = before.leader();
  const NodeView* later = node == nullptr ? nullptr : after.find(node->id);
  if (later != nullptr && later->is_running && node->has_applied_all() &&
      later->commit_index == node->commit_index + 1 &&
      later->store != node->store) {
    return breach + " has changed the store.";
  }
  if (retry.answer.text == first->answer.text) return "";
  return breach + " has got \"" + retry.answer.text +
         "\", but the write had \"" + first->answer.text + "\".";
}

}  // namespace raft::playground
