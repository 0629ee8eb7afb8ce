#include "common/server/cluster_log.h"

#include <chrono>
#include <string>
#include <utility>

#include "common/logging.h"
#include "common/program/options.h"
#include "common/program/service.h"

namespace raft {
namespace {

// Warn after this long without a leader. No election takes so long, unless most
// nodes are dead or can't be reached.
constexpr std::chrono::seconds kWarnAfter(10);

// A leader that returns again within this time gets no further line.
constexpr std::chrono::seconds kBetweenReturns(10);

std::string name_of(NodeId id) {
  return "node " + std::to_string(id);
}

}  // namespace

ClusterLog::ClusterLog(const ServerOptions& options)
    : self_(options.id.value_or(kNoNode)),
      can_be_removed_(stage_has(options.stage, "members")),
      safe_data_bytes_(options.data_bytes_max) {}

void ClusterLog::note_leader(NodeId leader, std::uint64_t term, TimePoint now) {
  is_member_ = true;
  if (leader == kNoNode) {
    if (!lost_at_) lost_at_ = now;
    if (has_warned_ || now < *lost_at_ + kWarnAfter) return;
    has_warned_ = true;
    notify_status("no leader with a majority");
    return log_warning(
        "this node has known no leader with a majority for 10 s" +
        (leader_ == kNoNode ? "" : "; the last one was " + name_of(leader_)) +
        ". If the other nodes have one, they can't reach this node" +
        (can_be_removed_ ? ", or have removed it" : ""));
  }
  const bool is_known = leader == leader_ && term == term_ && !has_warned_;
  if (is_known && lost_at_ && leader != self_) note_return_of_leader(now);
  lost_at_.reset();
  has_warned_ = false;
  leader_ = leader;
  term_ = term;
  if (is_known) return;
  const std::string in_term = "term " + std::to_string(term);
  log_information(name_of(leader) + " leads " + in_term);
  notify_status(leader == self_
                    ? "leads " + in_term
                    : "follows " + name_of(leader) + " in " + in_term);
}

// With pre-votes, a follower may lose its leader and find it in the same term.
void ClusterLog::note_return_of_leader(TimePoint now) {
  if (now < std::exchange(last_return_, now) + kBetweenReturns) return;
  log_information("this node follows " + name_of(leader_) + " again, in term " +
                  std::to_string(term_));
}

void ClusterLog::note_stall(const std::string& why) {
  if (std::exchange(has_warned_, true)) return;
  notify_status("commits nothing");
  log_warning(why);
}

void ClusterLog::note_no_member() {
  if (!std::exchange(is_member_, false)) return;
  lost_at_.reset();
  has_warned_ = false;
  leader_ = kNoNode;
  notify_status("no member of the cluster");
}

void ClusterLog::note_members(const std::vector<NodeId>& members) {
  std::string list;
  for (const NodeId id : members) {
    const bool is_last = id == members.back();
    list += (list.empty() ? "" : is_last ? " and " : ", ") + std::to_string(id);
  }
  log_information("the members are now " + list);
}

void ClusterLog::note_data_limit(std::uint64_t bytes_max) {
  if (bytes_max <= data_bytes_max_) return;
  data_bytes_max_ = bytes_max;
  log_warning("the data is larger than " + std::to_string(safe_data_bytes_) +
              " bytes, the safe limit here. It may grow to " +
              std::to_string(bytes_max) +
              " bytes. Set max-data-bytes: see \"Memory\" in operating.md");
}

}  // namespace raft
