#include "common/api/api_json.h"

namespace raft {
namespace {

constexpr std::size_t kValuesMax = 10'000;

tl::unexpected<Error> too_long(const std::string& name, std::size_t size) {
  return failure("field \"" + name +
                 "\" must have at most 1048576 bytes, not " +
                 std::to_string(size));
}

}  // namespace

Result<std::string> key_in(const JsonObject& request) {
  auto key = request.string("key");
  if (key && (key->empty() || key->size() > kKeyBytesMax)) {
    return failure("field \"key\" must have 1 to 1024 bytes, not " +
                   std::to_string(key->size()));
  }
  return key;
}

Result<std::string> value_in(const JsonObject& request) {
  auto value = request.string("value");
  if (value && value->size() > kValueBytesMax) {
    return too_long("value", value->size());
  }
  return value;
}

Result<std::optional<std::string>> expected_in(const JsonObject& request) {
  auto expected = request.string_or_null("expected");
  if (expected && *expected && (*expected)->size() > kValueBytesMax) {
    return too_long("expected", (*expected)->size());
  }
  return expected;
}

// Any letter may also be written as an escape, \u0061 to \u007a. And Poco ends
// a field's name at \u0000.
bool may_have_string(std::string_view request, const std::string& word) {
  const auto has = [&](std::string_view text) {
    return request.find(text) != request.npos;
  };
  return has('"' + word + '"') || has("\\u006") || has("\\u007") ||
         has("\\u0000");
}

// In a tree, "[]," takes fifty times its size.
Result<JsonObject> request_in(std::string_view text) {
  std::size_t values = 0;
  bool is_in_string = false;
  for (std::size_t at = 0; text.size() > kValuesMax && at < text.size(); ++at) {
    const char c = text[at];
    if (c == '\\') ++at;
    if (c == '"') is_in_string = !is_in_string;
    if (!is_in_string && (c == ',' || c == '[')) ++values;
  }
  if (values <= kValuesMax) return JsonObject::parse(text);
  return failure("a request may have 10000 JSON values");
}

std::size_t response_bytes_of(std::string_view line) {
  const bool may_return_value =
      may_have_string(line, "get") || may_have_string(line, "cas");
  return may_return_value ? kValueBytesMax : 0;
}

JsonWriter error(const std::string& code, const std::string& message) {
  JsonWriter body;
  body.add("ok", false).add("error", code).add("message", message);
  return body;
}

JsonWriter absent_key() {
  return error("not_found", "no such key").add_or_null("value", {});
}

}  // namespace raft
