// Checks a body before protobuf parses it. Protobuf limits only a body's bytes,
// although two bytes can become an object of seventy, and its JSON parser
// passes over some mistakes.
//
// Pure; any thread may call.
#pragma once

#include <string_view>

#include "common/result.h"

namespace google::protobuf {
class Descriptor;
}

namespace raft {

// Fails if `body`, a message of this type in the binary encoding, may have more
// than kBatchValuesMax values, counting those of nested messages and of unknown
// fields. It may also fail for a malformed body.
Result<void> check_binary_body(std::string_view body,
                               const google::protobuf::Descriptor& type);

// Fails unless JsonObject::parse() accepts `body` with kBatchValuesMax. Also
// fails if a field stands under both of its names, such as "leader_id" and
// "leaderId", or if an enumeration does not have a value's name.
Result<void> check_json_body(std::string_view body,
                             const google::protobuf::Descriptor& type);

}  // namespace raft
