// The frequent events of trace.h, each as a sentence for --log-level debug and
// trace. decision_text.h has the rare ones, which need more than one event.
//
//   node 1 applies entry 2: put "greeting" "hello"
//
// Any thread may call.
#pragma once

#include <string>
#include <string_view>

#include "common/json_writer.h"
#include "common/node_id.h"

namespace raft {

// For the events append, commit, apply, send, receive and drop of `node`. Empty
// for any other event.
std::string sentence_of(NodeId node,
                        std::string_view event,
                        const JsonWriter& fields);

// As "node 3".
std::string node_name(NodeId id);

// As "entry 4", or "entries 4 to 7".
std::string entries_name(std::uint64_t first, std::uint64_t last);

}  // namespace raft
