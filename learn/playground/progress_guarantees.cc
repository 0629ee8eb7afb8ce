// Checks liveness on the playground's reports: see progress_guarantees.h.
#include "learn/playground/progress_guarantees.h"

#include <algorithm>
#include <utility>

#include "learn/playground/english.h"

namespace raft::playground {
namespace {

bool keeps_it_plain(const Action& action) {
  const Verb verb = action.verb;
  return !action.has_timers && verb != Verb::kDelay &&
         verb != Verb::kHangDisk && verb != Verb::kWipe && verb != Verb::kAdd &&
         verb != Verb::kRemove;
}

// Returns how many running nodes can exchange messages with node `id`,
// including itself. Returns 0 if it is down.
std::size_t reachable_count(NodeId id, const ClusterView& view) {
  if (!view.find(id)->is_running) return 0;
  return static_cast<std::size_t>(
      std::ranges::count_if(view.nodes, [&](const NodeView& other) {
        return other.is_running && !view.cuts.contains({id, other.id}) &&
               !view.cuts.contains({other.id, id});
      }));
}

bool reaches_majority(NodeId id, const ClusterView& view) {
  return 2 * reachable_count(id, view) > view.nodes.size();
}

bool has_latest_term(const NodeView& node, const ClusterView& view) {
  return std::ranges::all_of(
      view.nodes, [&](const auto& other) { return other.term <= node.term; });
}

// Compares the node's log with those of all running nodes (§5.4.1). Returns
// false if a snapshot hides the last entry of one of these logs.
bool has_most_up_to_date_log(const NodeView& node, const ClusterView& view) {
  const auto last_term_and_index = [](const NodeView& owner) {
    return owner.log.empty()
               ? std::pair<std::uint64_t, std::uint64_t>()
               : std::pair(owner.log.back().term, owner.log.back().index);
  };
  return std::ranges::all_of(view.nodes, [&](const NodeView& other) {
    const bool is_hidden = other.log.empty() && other.snapshot_index > 0;
    return !other.is_running || (!is_hidden && last_term_and_index(other) <=
                                                   last_term_and_index(node));
  });
}

std::string breach_by_request(const Action& action,
                              const ClusterView& before,
                              const Report& report) {
  const NodeView* leader = before.leader();
  const bool must_answer = leader != nullptr &&
                           before.addressee_of(action) == leader &&
                           has_latest_term(*leader, before) &&
                           reaches_majority(leader->id, report.cluster);
  // Skip writes in a session, which name a `client`: the store may refuse their
  // serial numbers, and client_guarantees.cc checks their retries.
  if (!must_answer || !action.client.empty()) return "";
  for (const Answer& answer : report.answers) {
    // A late answer belongs to an earlier command, whose conditions were
    // different.
    if (answer.age > 0 || answer.outcome == Outcome::kDone) continue;
    return "Availability is broken: " + named({leader->id}) +
           " led and could reach a majority, yet it did not carry out \"" +
           answer.command + "\".";
  }
  return "";
}

std::string breach_by_election(const NodeView& candidate,
                               const ClusterView& before,
                               const ClusterView& after) {
  const NodeView* leader = before.leader();
  if (leader == nullptr) {
    const bool must_win = has_latest_term(candidate, before) &&
                          has_most_up_to_date_log(candidate, before) &&
                          reaches_majority(candidate.id, after);
    if (!must_win || after.find(candidate.id)->role == "leader") return "";
    return "Availability is broken: " + named({candidate.id}) +
           " had the best log and could reach a majority without a leader, "
           "yet it was not elected.";
  }
  // Only the stage with membership changes has voters that refuse a vote while
  // they hear from a leader (§6). Only in that stage does a node list
  // `members`.
  const bool must_stay =
      !leader->members.empty() && has_latest_term(*leader, before) &&
      reachable_count(leader->id, after) == after.nodes.size();
  if (!must_stay || after.find(leader->id)->role == "leader") return "";
  return "Stable leadership is broken: all nodes heard from " +
         named({leader->id}) + ", yet one timeout has deposed it.";
}

}  // namespace

std::string ProgressGuarantees::breach_in(const Action& action,
                                          const ClusterView& before,
                                          const Report& report) {
  is_plain_ = is_plain_ && keeps_it_plain(action);
  if (!is_plain_) return "";
  if (action.verb == Verb::kNominate) {
    return breach_by_election(
        *before.find(action.nodes[0]), before, report.cluster);
  }
  const bool is_request = is_write(action.verb) || action.verb == Verb::kGet;
  return is_request ? breach_by_request(action, before, report) : "";
}

}  // namespace raft::playground
