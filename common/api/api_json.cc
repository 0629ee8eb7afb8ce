#include "common/api/api_json.h"

#include "common/number.h"

namespace raft {
namespace {

std::unexpected<Error> too_long(const std::string& name, std::size_t size) {
  return failure("field \"" + name +
                 "\" must have at most 1048576 bytes, not " +
                 std::to_string(size));
}

// Returns the UTF-8 size of the escape \uXXXX with these digits. A surrogate
// counts as two bytes, so a pair has four.
std::size_t bytes_of_escape(std::string_view digits) {
  const std::uint64_t code = number_in(digits, 0, 0xFFFF, 16).value_or(0);
  if (code < 0x80) return 1;
  const bool is_surrogate = 0xD800 <= code && code <= 0xDFFF;
  return code < 0x800 || is_surrogate ? 2 : 3;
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

bool has_longer_string(std::string_view request, std::size_t bytes_max) {
  if (request.size() <= bytes_max) return false;
  std::size_t bytes = 0;  // since the last quote
  for (std::size_t at = 0; at < request.size() && bytes <= bytes_max; ++at) {
    if (request[at] != '\\') {
      bytes = request[at] == '"' ? 0 : bytes + 1;
    } else if (request.substr(++at).starts_with('u')) {
      bytes += bytes_of_escape(request.substr(at + 1, 4));
      at += 4;
    } else {
      ++bytes;
    }
  }
  return bytes > bytes_max;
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

std::string conflict_message(const std::optional<std::string>& value) {
  const std::string found = value ? "holds another value" : "is absent";
  return "the key " + found + "; nothing was changed";
}

}  // namespace raft
