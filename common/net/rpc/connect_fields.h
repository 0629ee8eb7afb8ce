// Converts a protobuf message to JSON, for a trace.
#pragma once

#include "common/json_writer.h"

namespace google::protobuf {
class Message;
}  // namespace google::protobuf

namespace raft {

// Returns the fields of `message` as JSON under their own names, from the field
// named `first` on, except for maps. A top-level bytes field appears only as
// its size, under "bytes"; an entry's command appears in full. The added field
// "type" is "append_entries" for an AppendEntriesRequest, and
// "append_entries_result" for its response.
JsonWriter fields_from(const char* first,
                       const google::protobuf::Message& message);

}  // namespace raft
