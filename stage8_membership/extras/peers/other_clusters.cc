#include "other_clusters.h"

#include <algorithm>

#include "common/cluster/cluster.h"
#include "common/logging.h"
#include "common/program/service.h"

namespace raft {
namespace {

// An error response ends with this text and the caller's cluster id, from which
// the caller learns that its cluster was replaced. Released nodes send and read
// it, so these words are a part of the protocol, and must not change.
constexpr char kRestored[] = ", which was restored from a backup of ";

constexpr char kDanger[] =
    ". Clients that know both clusters may write to either (split brain): stop "
    "the nodes of the one that you have given up";

}  // namespace

void OtherClusters::set_former(std::vector<std::string> former) {
  const std::lock_guard lock(mutex_);
  former_ = std::move(former);
}

bool OtherClusters::is_meant_by(const std::string& cluster_id) {
  if (cluster_id == own_) return true;
  const std::lock_guard lock(mutex_);
  return std::ranges::count(former_, cluster_id) > 0;
}

std::string OtherClusters::note_call(NodeId from, const std::string& other) {
  ++calls_;
  if (should_log(other)) {
    log_warning("node " + std::to_string(from) + " of cluster " + other +
                " calls this node, which belongs to cluster " + own_ + kDanger);
  }
  const std::lock_guard lock(mutex_);
  if (std::ranges::count(former_, other) == 0) return "";
  if (from <= kNodesMax) callers_[from] = other;
  return kRestored + other;
}

std::string OtherClusters::cluster_of(NodeId id) {
  const std::lock_guard lock(mutex_);
  const auto found = callers_.find(id);
  return found == callers_.end() ? "" : found->second;
}

void OtherClusters::note_error(NodeId id, const std::string& error) {
  if (!error.ends_with(kRestored + own_)) return;
  ++calls_;
  const std::string found = "another cluster has the address of node " +
                            std::to_string(id) + ": " + error;
  if (!is_in_use_) {
    refuse(found +
           ". This node stops, with its data unchanged. Keep it off or, if you "
           "have given up the other cluster, stop that one first");
  }
  if (should_log(error)) log_warning(found + kDanger);
}

// Whether to log `other`: once per cluster, and not once per call. Anyone who
// can connect may send any text, so its characters, size and count are limited.
bool OtherClusters::should_log(const std::string& other) {
  constexpr std::size_t kReportedMax = 10;
  constexpr std::size_t kBytesMax = 1000;
  const bool is_text = std::ranges::none_of(
      other, [](unsigned char c) { return c < ' ' || c == 0x7F; });
  const std::lock_guard lock(mutex_);
  return is_text && other.size() <= kBytesMax &&
         reported_.size() < kReportedMax && reported_.insert(other).second;
}

}  // namespace raft
