// The one way into Poco's JSON parser, for every port and file. Most code uses
// it through JsonObject, in json.h.
//
// Poco's own tree is not used, because it needs 850 bytes for the text "{}",
// and silently keeps the last of two fields with one name. Here a value needs
// about 128 bytes at most, besides its strings, and the caller limits the
// number of values.
//
// Any thread may call.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "common/result.h"

namespace raft {

struct JsonTree {
  using Null = std::monostate;
  using Negative = std::int64_t;  // any other integer is a std::uint64_t
  using Array = std::vector<JsonTree>;
  using Object = std::map<std::string, JsonTree>;

  // Returns the value if it is a T, and otherwise null.
  template <typename T>
  const T* as() const {
    return std::get_if<T>(&value);
  }

  std::variant<Null,
               bool,
               std::uint64_t,
               Negative,
               double,
               std::string,
               Array,
               Object>
      value = {};
};

// Parses `text`, which must be exactly one JSON object, as JsonObject::parse()
// describes. The tree's root is then an Object.
Result<JsonTree> parse_json_tree(std::string_view text, std::size_t values_max);

// Returns the beginning of `text` in printable ASCII, for an error message. A
// sender chooses a name, and Poco quotes even the half of a character.
std::string printable_excerpt(std::string text);

}  // namespace raft
