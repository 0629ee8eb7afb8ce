// The Connect protocol, as far as client and server share it: protobuf messages
// as bodies, and errors. Only unary calls are supported, each a POST over
// HTTP/1.1: https://connectrpc.com/docs/protocol.
//
// Plain values and pure functions.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "common/net/http/http.h"
#include "common/result.h"

namespace google::protobuf {
class Message;
}

namespace raft {

enum class ConnectEncoding { kProto, kJson };

// "application/proto" or "application/json".
std::string content_type_of(ConnectEncoding encoding);

// The inverse, in upper or lower case and with any parameters; nothing for
// another type.
std::optional<ConnectEncoding> encoding_of(std::string_view content_type);

// A message as the body of a request or a response.
std::string encode_message(const google::protobuf::Message& message,
                           ConnectEncoding encoding);

// Fills `message` from a body. Fails when the body does not decode, or when
// connect_checks.h refuses it; `message` is then unspecified. Unknown fields
// are ignored.
Result<void> decode_message(std::string_view body,
                            ConnectEncoding encoding,
                            google::protobuf::Message& message);

// Why a call failed. The protocol has more codes, which are not used here.
enum class ConnectCode {
  kInvalidArgument,
  kDeadlineExceeded,
  kResourceExhausted,
  kFailedPrecondition,
  kPermissionDenied,
  kUnimplemented,
  kUnavailable,
};

struct ConnectError {
  ConnectCode code = ConnectCode::kUnavailable;
  std::string message = {};  // for a person
};

// The error response, with the HTTP status of the error's code.
HttpResponse error_response(const ConnectError& error);

// What a response with a status other than 200 says, for a person.
std::string describe_error(const HttpResponse& response);

}  // namespace raft
