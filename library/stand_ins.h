// Result and logging, in place of those of the course's common/, which need
// other libraries.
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

// Gets what an operator should know. A program may set another function. It is
// called on the thread that calls Disk. One variable serves a program and its
// shared libraries.
[[gnu::visibility("default")]] inline void (*log_warning)(const std::string&) =
    [](const std::string& line) {
      std::fprintf(stderr, "warning: %s\n", line.c_str());
    };

}  // namespace raft
