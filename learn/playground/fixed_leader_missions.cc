// The missions of the stages in which node 1 always leads.
#include <algorithm>
#include <vector>

#include "learn/playground/english.h"
#include "learn/playground/mission.h"

namespace raft::playground {
namespace {

const NodeView& fixed_leader(const Report& report) {
  return report.cluster.nodes.front();
}

class TwoOwners : public Mission {
 public:
  TwoOwners()
      : Mission({Verb::kCas, Verb::kCut, Verb::kHeal, Verb::kRestart}) {}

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
    if (winners_.size() < 2) {
      return open((winners_.empty()
                       ? "Nobody has won the lock yet."
                       : "Only " + *winners_.begin() + " has won the lock.") +
                  (has_restarted_ ? " Your restart is used up." : ""));
    }
    std::set<std::string> without_witness = winners_;
    for (const NodeView& node : report.cluster.nodes) {
      if (node.role == "follower") without_witness.erase(node.value_of("lock"));
    }
    if (without_witness.empty()) {
      return won("Both have won the lock, and a follower confirms each.");
    }
    return open("Both have won the lock, but no follower names " +
                *without_witness.begin() + " as its owner.");
  }

  std::set<std::string> winners_;
  bool has_restarted_ = false;
};

class Ahead : public Mission {
 public:
  Ahead() : Mission({Verb::kKill, Verb::kRestart}) {}

 private:
  Verdict judge(const Action&, const Report& report) override {
    const NodeView& leader = fixed_leader(report);
    if (!leader.is_running) return open("The leader does not run.");
    if (!leader.store.empty()) return open("The leader's store has red.");
    std::set<NodeId> ids;
    for (const NodeView& node : report.cluster.nodes) {
      if (!node.store.empty()) ids.insert(node.id);
    }
    if (ids.empty()) {
      return open("The leader's store is empty, but no follower's has red.");
    }
    return won(subject(ids, "serve") + " red, and the leader has no color.");
  }
};

// Without "delay", a leader that can't commit an entry refuses the next write.
// So each entry is the last one when it is committed, and the leader's store
// shows what it has done.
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
    if (is_red && reds_in(view.nodes.front()).size() == 2) {
      return "Alice's put is in the log twice already.";
    }
    return "";
  }

  Verdict judge(const Action& action, const Report& report) override {
    if (hears_result_of_red(action, report)) {
      return lost("Alice has got an answer, so she knows what has happened.");
    }
    const NodeView& leader = fixed_leader(report);
    const std::vector<EntryView> reds = reds_in(leader);
    if (reds.empty()) return open("Alice's put is not in the log yet.");
    if (reds.size() == 1) return after_first(reds[0], leader);
    if (!has_overwritten_first_) {
      return lost("No put of Bob's has taken effect between Alice's two.");
    }
    if (!reds[1].is_committed) {
      return open("Alice's second put is in the log, but not committed.");
    }
    if (leader.value_of("color") == "red") {
      return lost("Alice's second put has taken effect: Bob's blue is gone.");
    }
    return won("The log ends with red, and yet the store has blue.");
  }

  Verdict after_first(const EntryView& red, const NodeView& leader) {
    const bool is_last = red.index == leader.log.size();
    has_committed_first_ = has_committed_first_ || red.is_committed;
    if (!has_committed_first_) {
      return open("Alice's first put is in the log, but not committed.");
    }
    if (!leader.log.back().is_committed) {
      return open("The leader's last entry is not committed at present.");
    }
    const bool is_red = leader.value_of("color") == "red";
    if (is_last && !is_red) {
      return lost("Alice's first put is committed, without effect.");
    }
    has_overwritten_first_ = !is_red;
    return open(is_red ? "Alice's first put has taken effect. Bob is next."
                       : "Bob's put has taken effect. Alice is next.");
  }

  // A refusal is no result, and neither is the death of the leader.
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

  static std::vector<EntryView> reds_in(const NodeView& node) {
    std::vector<EntryView> reds;
    for (const EntryView& entry : node.log) {
      if (entry.value == "red") reds.push_back(entry);
    }
    return reds;
  }

  bool has_committed_first_ = false;
  bool has_overwritten_first_ = false;
};

class NeverCommitted : public Mission {
 public:
  NeverCommitted()
      : Mission({Verb::kPut, Verb::kCut, Verb::kHeal, Verb::kDelay}) {}

 private:
  static constexpr std::size_t kCutsMax = 3;
  static constexpr std::uint64_t kDelayMsMax = 1000;
  static constexpr std::uint64_t kProofMs = 10'000;  // five round trips

  std::string rule_against(const Action& action,
                           const ClusterView& view) const override {
    if (action.verb == Verb::kDelay && action.time_ms > kDelayMsMax) {
      return "A message may take at most 1s.";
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
    if (is_new && view.cuts.size() / 2 == kCutsMax) {
      return "At most three links may be cut at a time.";
    }
    return "";
  }

  Verdict judge(const Action& action, const Report& report) override {
    const NodeView& leader = fixed_leader(report);
    if (leader.log.empty()) return open("No write is in the log yet.");
    if (leader.log.back().is_committed) {
      return open("All writes are committed. Undo, or try with another one.");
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
    if (action.verb != Verb::kWait || action.time_ms < kProofMs) {
      return open("All nodes store " + entry +
                  ", and it is not committed. Will that last for wait 10s?");
    }
    return won("All nodes store " + entry + ", and it stays uncommitted.");
  }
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
