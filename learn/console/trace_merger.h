// Merges the lines that the nodes write to their trace pipes into one list of
// events, ordered by time, which the console's page then plays.
//
// It drops an AppendEntries request or result that equals the previous one on
// its link. The page needs only the arrival of such a repeated heartbeat, to
// draw the follower's election timer, so that arrival is shortened to
//
//   {"event":"again","node":3,"time_us":…,"from":1}
//
// So an idle cluster of five has 80 events a second instead of 320. It compares
// text, and parses nothing.
//
// It does no I/O. Use it from one thread only.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "common/json.h"
#include "common/node_id.h"

namespace raft {

class TraceMerger {
 public:
  // Takes the text that `node` has written since the last call. It may end in
  // the middle of a line.
  void read(NodeId node, std::string_view text);

  // Adds an event of the launcher itself.
  void add(const char* event, std::uint64_t time_us, const JsonWriter& fields);

  // Discards the node's partial line, and the last messages on its links. Call
  // it when the node restarts.
  void forget(NodeId node);

  // Removes and returns the events before `time_us`, ordered by time. Pass a
  // time before the pipes were read. Every older event was in its pipe by then,
  // so no effect is returned before its cause.
  std::vector<std::string> take_before(std::uint64_t time_us);

 private:
  struct Event {
    std::uint64_t time_us = 0;
    std::string text = {};
  };
  // A node, its peer, and a text for the kind of event (such as send or
  // receive) and the kind of message (request or result).
  using Link = std::tuple<NodeId, NodeId, std::string>;

  void read_line(NodeId node, std::string_view line);

  std::map<NodeId, std::string> partial_lines_;  // each node's unfinished line
  std::map<Link, std::string>
      last_messages_;  // the latest AppendEntries or result
  std::vector<Event> events_;
};

}  // namespace raft
