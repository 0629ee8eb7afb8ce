// What a server's log output says of its cluster: who leads, since when nobody
// does, and who the members are. `systemctl status` says who leads, too.
//
//   Information node 2 leads term 7
//   Information the members are now 1, 2 and 4
//   Warning this node has known no leader with a majority for 10 s; ...
//
// Not thread-safe.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "common/deadline.h"
#include "common/node_id.h"
#include "common/server/server_options.h"

namespace raft {

class ClusterLog {
 public:
  // `options` are those of the server that logs.
  explicit ClusterLog(const ServerOptions& options);

  // Call this periodically. `leader` is kNoNode while this node knows no leader
  // with a majority. Logs each term's leader once, and again after an outage.
  void note_leader(NodeId leader, std::uint64_t term, TimePoint now);

  // Call this instead of note_leader() while the leader can't commit. Logs
  // `why` once.
  void note_stall(const std::string& why);

  // This node is no member, and needs no leader.
  void note_no_member();

  // A change of the members is complete.
  void note_members(const std::vector<NodeId>& members);

  // Warns if the data limit `bytes_max` has risen above the one in the server's
  // options, which happens if an earlier leader has allowed more.
  void note_data_limit(std::uint64_t bytes_max);

 private:
  void note_return_of_leader(TimePoint now);

  const NodeId self_;
  const bool can_be_removed_;  // its stage has members that change
  const std::uint64_t safe_data_bytes_;
  std::uint64_t data_bytes_max_ = safe_data_bytes_;
  bool is_member_ = true;
  NodeId leader_ = kNoNode;  // the last known leader
  std::uint64_t term_ = 0;  // of that leader
  std::optional<TimePoint> lost_at_;  // since when no leader is known
  TimePoint last_return_ = TimePoint::min();  // of a leader in its term
  bool has_warned_ = false;  // of the present outage or stall
};

}  // namespace raft
