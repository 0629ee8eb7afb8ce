// Access control for the console. Its page can kill processes and run a
// program, and any page in the same browser can send requests to this machine.
//
// - The server listens on 127.0.0.1, and accepts only that address or localhost
//   in the Host header. So another site can't reach it under a name of its own
//   (DNS rebinding).
// - Cross-origin requests are rejected, and no CORS header allows another
//   origin to read a response.
// - Every request, except for the page's own files, must carry the token from
//   the URL that the launcher has printed.
//
// It does no I/O, and any thread may call it.
#pragma once

#include <optional>
#include <string>

#include "common/net/http/http.h"
#include "learn/console/api_error.h"

namespace raft {

class ConsoleAccess {
 public:
  // REQUIRES: `token` is not empty.
  explicit ConsoleAccess(std::string token);

  // Returns why `request` is rejected, or nothing if it is allowed. The page's
  // own files need no token: a browser loads them before a script can send it.
  std::optional<ApiError> refusal_of(const HttpRequest& request,
                                     bool needs_token) const;

  // Returns the headers of every response: its type, and the security policies.
  static HttpHeaders headers(const std::string& content_type);

 private:
  const std::string token_;
};

}  // namespace raft
