#include "common/net/rpc/connect.h"

#include <google/protobuf/message.h>
#include <google/protobuf/stubs/common.h>
#include <google/protobuf/util/json_util.h>
#include <map>

#include <Poco/String.h>

#include "common/check.h"
#include "common/json.h"
#include "common/net/rpc/connect_checks.h"

namespace raft {
namespace {

namespace json = google::protobuf::util;

constexpr char kProtoType[] = "application/proto";
constexpr char kJsonType[] = "application/json";

#if GOOGLE_PROTOBUF_VERSION < 4022000  // Later ones have no log of their own.
// A body that does not decode is an error of its sender, and is told to it;
// protobuf would write it to our stderr as well.
const auto kFormerLogHandler = google::protobuf::SetLogHandler(nullptr);
#endif

struct Code {
  const char* name = "";
  int status = 0;
};

const std::map<ConnectCode, Code> kCodes = {
    {ConnectCode::kInvalidArgument, {"invalid_argument", 400}},
    {ConnectCode::kDeadlineExceeded, {"deadline_exceeded", 504}},
    {ConnectCode::kResourceExhausted, {"resource_exhausted", 429}},
    {ConnectCode::kFailedPrecondition, {"failed_precondition", 400}},
    {ConnectCode::kPermissionDenied, {"permission_denied", 403}},
    {ConnectCode::kUnimplemented, {"unimplemented", 501}},
    {ConnectCode::kUnavailable, {"unavailable", 503}}};

// Protobuf quotes what it complains about, whatever bytes that are.
std::string printable(std::string text) {
  constexpr std::size_t kBytesMax = 200;
  if (text.size() > kBytesMax) text = text.substr(0, kBytesMax) + "...";
  for (char& c : text) {
    if (c == '\n') c = ' ';
    if (c < ' ' || c > '~') c = '?';
  }
  return text;
}

Result<void> decode_binary(std::string_view body,
                           google::protobuf::Message& message) {
  const auto checked = check_binary_body(body, *message.GetDescriptor());
  if (!checked) {
    return failure("protobuf's encoding: " + checked.error().message);
  }
  const auto size = static_cast<int>(body.size());
  if (message.ParseFromArray(body.data(), size)) return {};
  return failure("protobuf's encoding");
}

Result<void> decode_json(std::string_view body,
                         google::protobuf::Message& message) {
  const auto checked = check_json_body(body, *message.GetDescriptor());
  if (!checked) return failure("JSON: " + checked.error().message);
  json::JsonParseOptions options;
  options.ignore_unknown_fields = true;
  const auto status =
      json::JsonStringToMessage({body.data(), body.size()}, &message, options);
  if (status.ok()) return {};
  return failure("JSON: " + printable(std::string(status.message())));
}

}  // namespace

std::string content_type_of(ConnectEncoding encoding) {
  return encoding == ConnectEncoding::kProto ? kProtoType : kJsonType;
}

std::optional<ConnectEncoding> encoding_of(std::string_view content_type) {
  const std::string type = Poco::toLower(
      Poco::trim(std::string(content_type.substr(0, content_type.find(';')))));
  if (type == kProtoType) return ConnectEncoding::kProto;
  if (type == kJsonType) return ConnectEncoding::kJson;
  return std::nullopt;
}

std::string encode_message(const google::protobuf::Message& message,
                           ConnectEncoding encoding) {
  std::string body;
  if (encoding == ConnectEncoding::kProto) {
    CHECK(message.SerializeToString(&body));
  } else {
    CHECK(json::MessageToJsonString(message, &body).ok());
  }
  return body;
}

Result<void> decode_message(std::string_view body,
                            ConnectEncoding encoding,
                            google::protobuf::Message& message) {
  const auto decoded = encoding == ConnectEncoding::kProto
                           ? decode_binary(body, message)
                           : decode_json(body, message);
  if (decoded) return {};
  return failure("the body is not a valid " +
                 std::string(message.GetDescriptor()->name()) + " in " +
                 decoded.error().message);
}

HttpResponse error_response(const ConnectError& error) {
  const Code& code = kCodes.at(error.code);
  return {.status = code.status,
          .headers = {{"Content-Type", kJsonType}},
          .body = JsonWriter()
                      .add("code", code.name)
                      .add("message", error.message)
                      .text()};
}

std::string describe_error(const HttpResponse& answer) {
  const std::string status = "status " + std::to_string(answer.status);
  const auto error = JsonObject::parse(answer.body);
  if (!error) return status;
  const auto code = error->string("code");
  const auto message = error->string("message");
  return code.value_or(status) + ": " + message.value_or("no reason given");
}

}  // namespace raft
