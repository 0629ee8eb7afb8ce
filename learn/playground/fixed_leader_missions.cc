// Judges the playground's missions for the stages in which node 1 always leads.
// missions/NAME.md states each one's goal and rules.
#include <algorithm>

#include "learn/playground/english.h"
#include "learn/playground/mission.h"

namespace raft::playground {
namespace {

const NodeView& fixed_leader(const Report& report) {
  return report.cluster.nodes.front();
}

// The goal: two clients win the same lock, and for each of them a follower
// names it as the owner.
class TwoOwners : public Mission {
 public:
  TwoOwners()
      : Mission({Verb::kCas, Verb::kCut, Verb::kHeal, Verb::kRestart},
                {{Verb::kRestart,
                  "restart N",
                  "kills node N, and starts it again"}}) {}

 private:
  std::string rule_against(const Action& action,
                           const ClusterView&) const override {
    if (action.verb == Verb::kCas &&
        (action.key != "lock" || action.expected)) {
      return "The only write here is: cas lock absent NAME";
    }
    if (action.verb == Verb::kRestart &&
        (has_restarted_ || action.nodes.size() > 1)) {
      return "You may restart only one node, once.";
    }
    return "";
  }

  Verdict judge(const Action& action, const Report& report) override {
    if (action.verb == Verb::kRestart) has_restarted_ = true;
    if (action.verb == Verb::kCas && report.answers.at(0).text == "ok") {
      winners_.insert(action.value);
    }
    std::set<std::string> named_owners;  // "" for a follower without the lock
    for (const NodeView& node : report.cluster.nodes) {
      if (node.role == "follower") named_owners.insert(node.value_of("lock"));
    }
    if (winners_.size() == 2 && named_owners == winners_) {
      return won("Both have won the lock, and a follower confirms each.");
    }
    // Without a restart, a node that has the lock keeps it.
    const bool is_settled = has_restarted_ && !named_owners.contains("");
    if (winners_.size() == 2) {
      const std::string& first = *winners_.begin();
      const std::string text =
          "Both have won the lock, but no follower names " +
          (named_owners.contains(first) ? *winners_.rbegin() : first) +
          " as its owner.";
      return is_settled ? lost(text) : open(text);
    }
    const std::string text =
        winners_.empty() ? "Nobody has won the lock yet."
                         : "Only " + *winners_.begin() + " has won the lock.";
    if (!has_restarted_) return open(text);
    if (winners_.empty() || !fixed_leader(report).store.empty()) {
      return lost(text +
                  " Your restart is used up, so the leader will grant the lock "
                  "only once.");
    }
    return open(text + " The leader has forgotten that.");
  }

  std::set<std::string> winners_;
  bool has_restarted_ = false;
};

// The goal: a follower has applied the write "color red", while a read at the
// leader finds no such key.
class Ahead : public Mission {
 public:
  Ahead()
      : Mission({Verb::kKill, Verb::kRestart},
                {{Verb::kKill, "kill N", "ends node N, as kill -9 does"}}) {}

 private:
  std::string rule_against(const Action& action,
                           const ClusterView&) const override {
    const bool is_too_many = has_killed_ || action.nodes.size() > 1;
    return action.verb == Verb::kKill && is_too_many
               ? "You may kill only one node, once."
               : "";
  }

  Verdict judge(const Action& action, const Report& report) override {
    if (action.verb == Verb::kKill) has_killed_ = true;
    const NodeView& leader = fixed_leader(report);
    if (action.verb == Verb::kKill || action.verb == Verb::kRestart) {
      if (std::ranges::count(action.nodes, leader.id) > 0) {
        leader_remembers_victim_ = false;
      } else if (action.verb == Verb::kKill) {
        leader_remembers_victim_ = true;
      }
    }
    std::size_t followers = 0;  // that are running
    std::set<NodeId> with_red;
    for (const NodeView& node : report.cluster.nodes) {
      if (node.role != "follower") continue;
      ++followers;
      if (!node.store.empty()) with_red.insert(node.id);
    }
    if (followers >= (has_killed_ ? 2U : 3U)) {
      return lost(
          "Too many followers run: the leader can always learn from a majority "
          "that red is committed.");
    }
    if (with_red.empty()) {
      // The dead follower's copy still counts, so one more follower would make
      // a majority.
      const bool can_commit = followers == 0 && leader_remembers_victim_;
      return has_killed_ && !can_commit
                 ? lost("No follower has red, and your kill is used up.")
                 : open("No follower has red in its store.");
    }
    const std::string text = subject(with_red, "serve") + " red";
    if (!leader.is_running) return open(text + ". The leader does not run.");
    if (!leader.store.empty()) return open(text + ", and so does the leader.");
    // Whether this command is a get of that key at the leader.
    const bool is_read = action.verb == Verb::kGet && action.key == "color" &&
                         report.cluster.addressee_of(action) == &leader;
    return is_read ? won(text + ", yet the leader knows no such key.")
                   : open(text + ", and the leader's store is empty. Ask it.");
  }

  bool has_killed_ = false;
  // The killed node is a follower, and the leader has not restarted since.
  bool leader_remembers_victim_ = false;
};

// The goal: Alice puts red and gets no answer, Bob puts blue, and Alice's retry
// also gets no answer, but does not overwrite blue.
//
// This mission forbids "delay", so a leader that can't commit an entry refuses
// the next write. Therefore each entry is the last one when it is committed,
// and the leader's store shows that entry's effect.
class TwoUnknowns : public Mission {
 public:
  TwoUnknowns()
      : Mission({Verb::kPut,
                 Verb::kKill,
                 Verb::kRestart,
                 Verb::kCut,
                 Verb::kHeal}) {}

 private:
  std::string rule_against(const Action& action,
                           const ClusterView& view) const override {
    if (action.verb != Verb::kPut) return "";
    const bool is_red = action.value == "red";
    if (action.key != "color" || (!is_red && action.value != "blue")) {
      return "The only writes here are Alice's put color red, and Bob's put "
             "color blue.";
    }
    if (!action.client.empty() && action.client != (is_red ? "alice" : "bob")) {
      return "Red belongs in the session alice, and blue in the session bob.";
    }
    const std::size_t entries = view.nodes.front().log.size();
    if (entries > 2 || is_red == (entries == 1)) {
      return "The log must become red, blue, red, in that order.";
    }
    return "";
  }

  Verdict judge(const Action& action, const Report& report) override {
    if (hears_result_of_red(action, report)) {
      return lost("Alice has got an answer, but in this story she gets none.");
    }
    const NodeView& leader = fixed_leader(report);
    const std::size_t entries = leader.log.size();
    if (entries == 0) return open("Alice's put is not in the log yet.");
    if (entries == 1 && action.verb == Verb::kPut && action.value == "red") {
      has_session_ = !action.client.empty();
    }
    if (!leader.log.back().is_committed) {
      return open("Entry " + text_of(entries) +
                  " is in the leader's log, but not known to be committed.");
    }
    const std::string color = leader.value_of("color");
    if (entries == 3 && color == "red") {
      return lost(
          "The store took Alice's retry for a new write, so Bob's blue is "
          "gone.");
    }
    if (entries == 3 && has_session_) {
      return won("The store has skipped entry 3 and kept blue.");
    }
    if (color != leader.log.back().value) {
      return lost("Entry " + text_of(entries) +
                  " has no effect: a session must begin with serial number 1.");
    }
    return open(entries == 1
                    ? "Alice's first put has taken effect. Bob is next."
                    : "Bob's put has taken effect. Alice is next.");
  }

  // Returns whether Alice learns the result of her put. A refusal is no result,
  // and neither is the death of the leader.
  static bool hears_result_of_red(const Action& action, const Report& report) {
    const bool is_death =
        action.verb == Verb::kKill || action.verb == Verb::kRestart;
    return std::ranges::any_of(report.answers, [&](const Answer& answer) {
      return answer.command.starts_with("put color red") &&
             (answer.outcome == Outcome::kDone ||
              (answer.outcome == Outcome::kUnknown &&
               !(is_death && answer.text.ends_with(kHasDied))));
    });
  }

  bool has_session_ = false;  // whether Alice's first put used a session
};

// The goal: all nodes store an entry, and yet it stays uncommitted.
class NeverCommitted : public Mission {
 public:
  NeverCommitted()
      : Mission({Verb::kPut, Verb::kCut, Verb::kHeal, Verb::kDelay},
                {{Verb::kCut, "cut N M", "cuts the link between nodes N and M"},
                 {Verb::kHeal,
                  "heal [N [M]]",
                  "repairs all links, or those named"}}) {}

 private:
  static constexpr std::size_t kCutsMax = 3;
  static constexpr std::uint64_t kDelayMsMax = 2000;
  // The entry must stay uncommitted this long, which is over two round trips.
  static constexpr std::uint64_t kRequiredMs = 10'000;

  std::string rule_against(const Action& action,
                           const ClusterView& view) const override {
    if (action.verb == Verb::kDelay && action.time_ms > kDelayMsMax) {
      return "A message may take at most 2s.";
    }
    if (action.verb != Verb::kCut && action.verb != Verb::kHeal) return "";
    if (action.is_one_way) {
      return "In this mission, a link works in both directions or in neither.";
    }
    if (action.verb == Verb::kHeal) return "";
    if (action.nodes.size() == 1) {
      return "That would cut four links. Cut them one by one: cut N M";
    }
    const bool is_new = !view.cuts.contains({action.nodes[0], action.nodes[1]});
    // `cuts` has both directions of each link.
    if (is_new && view.cuts.size() / 2 == kCutsMax) {
      return "At most three links may be cut at a time.";
    }
    return "";
  }

  Verdict judge(const Action& action, const Report& report) override {
    const NodeView& leader = fixed_leader(report);
    // The time counts only while the player does nothing but wait or read.
    const std::optional<std::uint64_t> before = std::exchange(lasted_ms_, {});
    if (leader.log.empty()) return open("No write is in the log yet.");
    if (leader.log.back().is_committed) {
      return open(
          "A majority has responded to each write, so all are committed. Undo, "
          "or try with another one.");
    }
    const std::uint64_t index = leader.commit_index + 1;
    const std::string entry = "entry " + text_of(index);
    std::set<NodeId> lacking;
    for (const NodeView& node : report.cluster.nodes) {
      if (node.log.size() < index) lacking.insert(node.id);
    }
    if (!lacking.empty()) {
      return open(subject(lacking, "lack") + " " + entry + ".");
    }
    const bool goes_on =
        before && (action.verb == Verb::kWait || action.verb == Verb::kGet);
    lasted_ms_ = goes_on ? *before + action.time_ms : 0;
    if (*lasted_ms_ >= kRequiredMs) {
      return won("All nodes store " + entry + ", and it stays uncommitted.");
    }
    const std::uint64_t seconds_left = (kRequiredMs - *lasted_ms_ + 999) / 1000;
    return open("All nodes store " + entry +
                ", but the leader has not heard that from a majority. Will "
                "that last? Then wait " +
                text_of(seconds_left) + "s.");
  }

  // The time for which all nodes have stored the uncommitted entry.
  std::optional<std::uint64_t> lasted_ms_;
};

}  // namespace

std::unique_ptr<Judge> two_owners() {
  return std::make_unique<TwoOwners>();
}

std::unique_ptr<Judge> ahead() {
  return std::make_unique<Ahead>();
}

std::unique_ptr<Judge> two_unknowns() {
  return std::make_unique<TwoUnknowns>();
}

std::unique_ptr<Judge> never_committed() {
  return std::make_unique<NeverCommitted>();
}

}  // namespace raft::playground
