// Replacements for common/result.h and common/logging.h, which need third-party
// libraries. amalgamate.py includes this header in their place.
#pragma once

#include <cstdint>
#include <cstdio>
#include <optional>
#include <string>
#include <type_traits>
#include <utility>
#include <variant>

namespace raft {

struct Error {
  std::string message = {};
};

inline Error failure(std::string message) {
  return {std::move(message)};
}

template <typename T>
using ValueOf = std::conditional_t<std::is_void_v<T>, std::monostate, T>;

// A value, or an error that says why there is none.
template <typename T>
class [[nodiscard]] Result : public std::optional<ValueOf<T>> {
 public:
  Result(ValueOf<T> value = {}) : std::optional<ValueOf<T>>(std::move(value)) {}
  Result(Error error) : error_(std::move(error)) {}
  const Error& error() const { return error_; }

 private:
  Error error_ = {};
};

// Receives warnings for the operator. A program may assign another function,
// which is called on the thread that calls Disk. The visibility makes a program
// and its shared libraries share this variable.
[[gnu::visibility("default")]] inline void (*log_warning)(const std::string&) =
    [](const std::string& line) {
      std::fprintf(stderr, "warning: %s\n", line.c_str());
    };

}  // namespace raft
