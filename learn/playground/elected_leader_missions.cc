// Judges the playground's missions for the stages that have elections.
// missions/NAME.md states each one's goal and rules.
#include <algorithm>
#include <map>

#include "learn/playground/english.h"
#include "learn/playground/mission.h"

namespace raft::playground {
namespace {

// The goal: three nodes are leaders at the same time.
class ThreeLeaders : public Mission {
 public:
  ThreeLeaders() : Mission({Verb::kNominate, Verb::kCut, Verb::kHeal}) {}

 private:
  // A candidate does not repeat its requests, and no message is slow. So the
  // election is over when its command is.
  Verdict judge(const Action& action, const Report& report) override {
    std::set<NodeId> leaders;
    for (const NodeView& node : report.cluster.nodes) {
      if (node.role == "leader") leaders.insert(node.id);
    }
    const std::string who =
        leaders.empty() ? "No node leads." : subject(leaders, "lead") + ".";
    if (leaders.size() >= 3) return won(who);
    // The mission begins with these two as leaders, and both must remain so.
    for (const NodeId id : {1U, 3U}) {
      if (leaders.contains(id)) continue;
      return lost(subject(id) +
                  " has heard of a later term, and stepped down.");
    }
    if (action.verb == Verb::kNominate) {
      return lost("Your candidate got no majority, and it won't ask again.");
    }
    return open(who);
  }
};

// The goal: an acknowledged write is lost, with the help of one wiped disk.
// The key "color" begins as "red", and the write makes it "blue".
class LostWrite : public Mission {
 public:
  LostWrite()
      : Mission({Verb::kPut,
                 Verb::kNominate,
                 Verb::kKill,
                 Verb::kRestart,
                 Verb::kWipe,
                 Verb::kCut,
                 Verb::kHeal},
                {{Verb::kWipe,
                  "wipe N",
                  "starts node N again, with an empty disk"}}) {}

 private:
  std::string rule_against(const Action& action,
                           const ClusterView&) const override {
    if (action.verb == Verb::kPut &&
        (action.key != "color" || action.value != "blue")) {
      return "The only write here is: put color blue";
    }
    if (action.verb == Verb::kWipe && (has_wiped_ || action.nodes.size() > 1)) {
      return "You may wipe only one disk, once.";
    }
    return "";
  }

  Verdict judge(const Action& action, const Report& report) override {
    if (action.verb == Verb::kWipe) has_wiped_ = true;
    if (moves_since_ok_) ++*moves_since_ok_;
    for (const Answer& answer : report.answers) {
      if (answer.outcome != Outcome::kDone) continue;
      if (answer.command.starts_with("put") && !moves_since_ok_) {
        moves_since_ok_ = 0;
      }
      // A read that began before the ok may return the old value.
      const bool is_later = moves_since_ok_ && answer.age < *moves_since_ok_;
      if (is_later && answer.command.starts_with("get") &&
          answer.text == "red") {
        return won("A client got ok for blue, and a later one has read red.");
      }
    }
    if (has_wiped_ && moves_since_ok_ && is_blue_safe(report.cluster)) {
      return lost(
          "Your wipe is used up, and a majority still stores blue. So each "
          "later leader will have it.");
    }
    return open(status_text(report.cluster) +
                (has_wiped_ ? " Your wipe is used up." : ""));
  }

  // Returns whether the entry with "blue" can no longer be lost: either all
  // three nodes have it, or two have it and the third can't win their votes
  // without it (§5.4.1).
  static bool is_blue_safe(const ClusterView& view) {
    // The number of copies of each blue entry, by its term and index.
    std::map<std::pair<std::uint64_t, std::uint64_t>, int> copies;
    std::uint64_t last_term = 0;  // of any log
    for (const NodeView& node : view.nodes) {
      for (const EntryView& entry : node.log) {
        if (entry.value == "blue") ++copies[{entry.term, entry.index}];
        last_term = std::max(last_term, entry.term);
      }
    }
    for (const auto& [term_and_index, count] : copies) {
      const bool has_last_term = term_and_index.first == last_term;
      if (count == 3 || (count == 2 && has_last_term)) return true;
    }
    return false;
  }

  std::string status_text(const ClusterView& view) const {
    if (!moves_since_ok_) return "No client has got ok for blue yet.";
    std::set<NodeId> holders;
    for (const NodeView& node : view.nodes) {
      if (std::ranges::count(node.log, "blue", &EntryView::value) > 0) {
        holders.insert(node.id);
      }
    }
    return "A client has got ok for blue. " +
           (holders.empty() ? "No node stores" : subject(holders, "store")) +
           " it.";
  }

  // The number of moves since the put was acknowledged; nothing before that.
  std::optional<std::size_t> moves_since_ok_;
  bool has_wiped_ = false;
};

// The goal: no log and no snapshot contains the password any more.
class ErasePassword : public Mission {
 public:
  ErasePassword()
      : Mission({Verb::kDelete,
                 Verb::kSnapshot,
                 Verb::kNominate,
                 Verb::kKill,
                 Verb::kRestart,
                 Verb::kCut,
                 Verb::kHeal}) {}

 private:
  static constexpr char kKey[] = "password";

  std::string rule_against(const Action& action,
                           const ClusterView&) const override {
    if (action.verb == Verb::kDelete && action.key != kKey) {
      return "The only write here is: delete password";
    }
    if (action.verb == Verb::kSnapshot &&
        action.nodes.size() > snapshots_left_) {
      return "You may order only two snapshots, and each node counts as one.";
    }
    return "";
  }

  Verdict judge(const Action& action, const Report& report) override {
    if (action.verb == Verb::kSnapshot) snapshots_left_ -= action.nodes.size();
    std::set<NodeId> holders;
    // The index of the latest snapshot without the password.
    std::uint64_t clean_index = 0;
    for (const NodeView& node : report.cluster.nodes) {
      const bool is_in_snapshot = node.snapshot.contains(kKey);
      const bool is_in_log =
          std::ranges::any_of(node.log, [](const auto& entry) {
            return entry.kind == "put" && entry.key == kKey;
          });
      if (is_in_snapshot || is_in_log) holders.insert(node.id);
      if (!is_in_snapshot) {
        clean_index = std::max(clean_index, node.snapshot_index);
      }
    }
    if (holders.empty()) return won("No log and no snapshot has the password.");
    // A node does not install a leader's snapshot if it has already committed
    // the snapshot's last index.
    for (const NodeId id : holders) {
      if (snapshots_left_ == 0 &&
          report.cluster.find(id)->commit_index >= clean_index) {
        return lost("Your snapshots are used up, and " + named({id}) +
                    " will never be sent one without the password.");
      }
    }
    return open(subject(holders, "store") + " the password. Snapshots left: " +
                text_of(snapshots_left_) + ".");
  }

  std::size_t snapshots_left_ = 2;
};

// The goal: nodes 4, 5 and 6 replace all members, and no write fails. After
// each change, the mission kills an old node, if one is left to fail, and then
// makes a client write.
class NewMachines : public Mission {
 public:
  NewMachines() : Mission({Verb::kAdd, Verb::kRemove}) {}

  std::string forced_move() const override { return forced_move_; }

 private:
  static constexpr std::size_t kMembersMax = 5;
  static constexpr NodeId kFirstNew = 4;
  static constexpr NodeId kLastNew = 6;

  std::string rule_against(const Action& action,
                           const ClusterView& view) const override {
    if (action.verb != Verb::kAdd || view.leader() == nullptr) return "";
    std::set<NodeId> members = view.leader()->members;
    for (const NodeId id : action.nodes) {
      if (id < kFirstNew || id > kLastNew) {
        return "You may add only the new machines: nodes 4, 5 and 6.";
      }
      members.insert(id);
    }
    return members.size() > kMembersMax
               ? "The cluster may have at most five members."
               : "";
  }

  Verdict judge(const Action& action, const Report& report) override {
    const NodeView* leader = report.cluster.leader();
    if (action.verb == Verb::kPut) {
      forced_move_.clear();
      if (!has_outcome(report, Outcome::kDone)) {
        return lost("The write has got no ok. " +
                    running_members_text(report.cluster));
      }
      if (members_ == std::set<NodeId>{4, 5, 6}) {
        return won("The members are nodes 4, 5 and 6. Each write got ok.");
      }
    } else if (!forced_move_.empty() ||
               (leader != nullptr && note_change(*leader))) {
      forced_move_ = move_after(action, report.cluster);
    }
    return open(running_members_text(report.cluster) +
                (next_to_fail_ == kNoNode
                     ? ""
                     : " " + subject(next_to_fail_) +
                           " will fail after the next change."));
  }

  // Saves the leader's members, and returns whether they have changed.
  bool note_change(const NodeView& leader) {
    return std::exchange(members_, leader.members) != leader.members;
  }

  // Returns the mission's next own command: a kill, then a wait if there is no
  // leader, and then a put.
  std::string move_after(const Action& action, const ClusterView& view) {
    if (forced_move_.empty() && next_to_fail_ != kNoNode) {
      const NodeId victim = next_to_fail_;
      --next_to_fail_;  // After node 1, this is kNoNode.
      return "kill " + text_of(victim);
    }
    const bool needs_election =
        view.leader() == nullptr && action.verb != Verb::kWait;
    return needs_election ? "wait 2s" : "put color blue";
  }

  static bool has_outcome(const Report& report, Outcome outcome) {
    return std::ranges::count(report.answers, outcome, &Answer::outcome) > 0;
  }

  std::string running_members_text(const ClusterView& view) const {
    const auto running =
        std::ranges::count_if(view.nodes, [&](const auto& node) {
          return node.is_running && members_.contains(node.id);
        });
    return "Members that run: " + text_of(static_cast<std::size_t>(running)) +
           " of " + text_of(members_.size()) + ".";
  }

  std::set<NodeId> members_ = {1, 2, 3};
  NodeId next_to_fail_ = 2;
  std::string forced_move_;
};

}  // namespace

std::unique_ptr<Judge> three_leaders() {
  return std::make_unique<ThreeLeaders>();
}

std::unique_ptr<Judge> lost_write() {
  return std::make_unique<LostWrite>();
}

std::unique_ptr<Judge> erase_password() {
  return std::make_unique<ErasePassword>();
}

std::unique_ptr<Judge> new_machines() {
  return std::make_unique<NewMachines>();
}

}  // namespace raft::playground
