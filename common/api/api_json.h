// The JSON that both client protocols share, lines and HTTP: the fields of a
// request, and the body of an error.
//
// Pure; any thread may call.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "common/json.h"
#include "common/result.h"

namespace raft {

// The largest key and value that a client can write.
inline constexpr std::size_t kKeyBytesMax = 1024;
inline constexpr std::size_t kValueBytesMax = 1024 * 1024;

// Each returns one field of a JSON request, and fails if it is invalid, for
// example too long.
Result<std::string> key_in(const JsonObject& request);
Result<std::string> value_in(const JsonObject& request);
Result<std::optional<std::string>> expected_in(const JsonObject& request);

// False if the text of a request surely lacks the JSON string `word`.
bool may_have_string(std::string_view request, const std::string& word);

// True if a string in the text of a request has more than `bytes_max` bytes
// once it is decoded. This is much quicker than parsing.
bool has_longer_string(std::string_view request, std::size_t bytes_max);

// For a line server: returns the largest size that a value in the response to
// `line` may have, before JSON escaping. Returns 0 if there can be no value.
std::size_t response_bytes_of(std::string_view line);

// Returns the fields that every error has: "ok", "error" and "message".
JsonWriter error(const std::string& code, const std::string& message);

// Returns the error for an absent key, with "value":null. A program can send
// that null as `expected`; without it, JavaScript would omit the condition.
JsonWriter absent_key();

// The message for a compare-and-swap that has found an unexpected `value`.
std::string conflict_message(const std::optional<std::string>& value);

}  // namespace raft
