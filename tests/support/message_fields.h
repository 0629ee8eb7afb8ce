// Which fields a message between nodes has in a trace, for the simulator and
// traces of ./practice. Servers write those that are on the wire.
//
// Each stage has its own message types, so `requires` detects their fields.
#pragma once

#include <string>
#include <variant>
#include <vector>

#include "common/json_writer.h"
#include "tests/support/message_types.h"

namespace raft {

// The message's own fields. //tools:timeline knows them by their names.
template <typename... Types>
JsonWriter trace_fields_of(const std::variant<Types...>& any) {
  return std::visit(
      [](const auto& message) {
        JsonWriter fields;
        fields.add("type", trace_type_of(message));
#define ADD(name) \
  if constexpr (requires { message.name; }) fields.add(#name, message.name)
        ADD(term);
        ADD(leader_id);
        ADD(candidate_id);
        ADD(request_id);
        if constexpr (requires { message.entry; }) {
          fields.add("index", message.entry.index);
        }
        ADD(index);
        ADD(success);
        ADD(vote_granted);
        ADD(prev_log_index);
        ADD(prev_log_term);
        if constexpr (requires { message.entries; }) {
          std::vector<JsonWriter> entries;
          for (const auto& entry : message.entries) {
            entries.push_back(JsonWriter()
                                  .add("term", entry.term)
                                  .add("index", entry.index)
                                  .add("command", entry.command));
          }
          fields.add_objects("entries", entries);
        }
        ADD(leader_commit);
        ADD(match_index);
        ADD(match_term);
        ADD(read_round);
        ADD(read_index);
        ADD(last_log_index);
        ADD(last_log_term);
        ADD(pre_vote);
        ADD(leadership_transfer);
        ADD(last_included_index);
        ADD(last_included_term);
        ADD(offset);
        if constexpr (requires { message.data; }) {
          fields.add("bytes", message.data.size());
        }
        ADD(done);
#undef ADD
        return fields;
      },
      any);
}

}  // namespace raft
