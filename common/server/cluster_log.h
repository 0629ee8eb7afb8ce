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
  // Of the server with these options.
  explicit ClusterLog(const ServerOptions& options);

  // To be called again and again. `leader` is kNoNode while this node knows
  // none that has a majority. Each leader of a term has one line, and a second
  // one if it ends a warning.
  void note_leader(NodeId leader, std::uint64_t term, TimePoint now);

  // In place of that: there is a leader, and it commits nothing, for `why`.
  void note_stall(const std::string& why);

  // This node is no member, and needs no leader.
  void note_no_member();

  // A change of the members is complete.
  void note_members(const std::vector<NodeId>& members);

  // So large the data may become. It is more than the server's options say if
  // an earlier leader has allowed that.
  void note_data_limit(std::uint64_t bytes_max);

 private:
  const NodeId self_;
  const bool can_be_removed_;  // its stage has members that change
  const std::uint64_t safe_data_bytes_;
  std::uint64_t data_bytes_max_ = safe_data_bytes_;
  bool is_member_ = true;
  NodeId leader_ = kNoNode;  // the last one
  std::uint64_t term_ = 0;  // of that leader
  std::optional<TimePoint> lost_at_;  // nothing: there is a leader
  bool has_warned_ = false;  // since then
};

}  // namespace raft
