// A value, or an error that says why there is none. A function returns
// Result<T> when its caller must handle a failure. Exceptions stay inside
// common/.
#pragma once

#include <expected>
#include <string>
#include <utility>

namespace raft {

// The failures that a caller treats apart. It never searches the message.
enum class ErrorCause {
  kOther,
  kTimeout,  // the other end of a connection was silent
  kCertificate,  // one end of a TLS connection has not accepted the other
  kOtherProtocol,  // a server responds to HTTP with a JSON line
};

struct Error {
  std::string message = {};  // part of a line: no capital, no full stop
  ErrorCause cause = ErrorCause::kOther;
};

template <typename T>
using Result = std::expected<T, Error>;

inline std::unexpected<Error> failure(std::string message,
                                      ErrorCause cause = ErrorCause::kOther) {
  return std::unexpected(Error{std::move(message), cause});
}

// Passes an error on, with `context` before its message.
inline std::unexpected<Error> failure(const std::string& context,
                                      const Error& error) {
  return failure(context + ": " + error.message, error.cause);
}

}  // namespace raft
