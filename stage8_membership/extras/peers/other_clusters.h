// Detects two clusters that use the same address. For example, most machines of
// a cluster are lost, the cluster is restored from a backup, and then the lost
// machines come back. Clients that know both clusters would write to either
// (split brain).
//
// So a starting node exits if a member's address belongs to a cluster that was
// restored from its own. A node that already serves clients keeps running. Both
// clusters log and count such calls. A backup that is only restored as a test,
// while its cluster serves, replaces no cluster.
//
// Any thread may call.
#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>
#include <map>
#include <mutex>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "common/deadline.h"
#include "common/node_id.h"

namespace raft {

class OtherClusters {
 public:
  explicit OtherClusters(std::string own) : own_(std::move(own)) {}

  // Sets the ids of the clusters from whose backups this cluster was restored.
  void set_former(std::vector<std::string> former);

  // Whether a client that names `cluster_id` means this cluster: the id is this
  // cluster's, or that of a cluster that it has replaced.
  bool is_meant_by(const std::string& cluster_id);

  // Records that node `from` of the cluster `other` has called this node.
  // Returns text to append to the error response.
  std::string note_call(NodeId from, const std::string& other);

  // Returns the former cluster from which node `id` has called, or "" if there
  // was no such call.
  std::string cluster_of(NodeId id);

  // Call this when the address of member `id` has responded with `error`. If
  // the error shows that this cluster was replaced, it exits, or only warns if
  // the cluster is in use. Other errors are ignored.
  void note_error(NodeId id, const std::string& error);

  // Records that this node's cluster serves clients at `now`. It then counts as
  // in use, unless the node has just started.
  void note_service(TimePoint now) {
    if (!is_in_use_ && now > start_ + kStart) is_in_use_ = true;
  }

  // Returns the number of RPCs to and from other clusters so far.
  std::uint64_t calls() const { return calls_; }

 private:
  bool should_log(const std::string& other);

  static constexpr std::chrono::seconds kStart{10};

  const std::string own_;
  const TimePoint start_ = Clock::now();
  std::atomic<bool> is_in_use_ = false;
  std::atomic<std::uint64_t> calls_ = 0;
  std::mutex mutex_;  // guards the members below
  std::vector<std::string> former_;
  std::set<std::string> reported_;  // the cluster ids and errors logged
  std::map<NodeId, std::string> callers_;  // each caller's former cluster
};

}  // namespace raft
