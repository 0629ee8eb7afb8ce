// Messages and commands in words, for --log-level debug and trace:
//
//   node 1 sends RequestVoteResult (term 7, vote_granted true) to node 3
//
// Any thread may call.
#pragma once

#include <string>
#include <string_view>

#include "common/json_writer.h"
#include "common/node_id.h"

namespace raft {

// For the events send, receive and drop of `node` (trace.h). Empty for any
// other event.
std::string sentence_of(NodeId node,
                        std::string_view event,
                        const JsonWriter& fields);

// An entry's command as a user would type it, as in: cas "color" "old" "new".
// Its session is left out.
std::string command_text(const std::string& command);

// As "node 3".
std::string node_name(NodeId id);

// As "entry 4", or "entries 4 to 7".
std::string entries_name(std::uint64_t first, std::uint64_t last);

}  // namespace raft
