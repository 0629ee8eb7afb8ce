#include "learn/console/access.h"

#include <algorithm>
#include <openssl/crypto.h>
#include <utility>

#include "common/check.h"

namespace raft {
namespace {

// The Content-Security-Policy: the page may load and contact only the console.
constexpr char kPolicy[] =
    "default-src 'none'; script-src 'self'; style-src 'self'; connect-src "
    "'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

// Compares in constant time, so that response times don't reveal the token byte
// by byte.
bool is_same_secret(const std::string& one, const std::string& other) {
  return one.size() == other.size() &&
         CRYPTO_memcmp(one.data(), other.data(), one.size()) == 0;
}

// Accepts any port, because a tunnel to the console may use another local port.
bool is_this_machine(std::string_view host) {
  const std::size_t colon = std::min(host.find(':'), host.size());
  const std::string_view name = host.substr(0, colon);
  return (name == "127.0.0.1" || name == "localhost") &&
         host.find_first_not_of("0123456789", colon + 1) == host.npos;
}

}  // namespace

ConsoleAccess::ConsoleAccess(std::string token) : token_(std::move(token)) {
  CHECK(!token_.empty());
}

std::optional<ApiError> ConsoleAccess::refusal_of(const HttpRequest& request,
                                                  bool needs_token) const {
  const std::string host = header_in(request.headers, "Host").value_or("");
  if (!is_this_machine(host)) {
    return ApiError{403, "the console accepts only requests for localhost"};
  }
  const auto origin = header_in(request.headers, "Origin");
  // The origin has https if the browser reaches the console through a proxy, as
  // in GitHub Codespaces.
  if (origin && *origin != "http://" + host && *origin != "https://" + host) {
    return ApiError{403, "cross-origin requests are not allowed"};
  }
  if (!needs_token) return std::nullopt;
  const auto token = header_in(request.headers, "X-Console-Token");
  if (token && is_same_secret(*token, token_)) return std::nullopt;
  return ApiError{401,
                  "the token is missing or wrong: open the address that the "
                  "launcher has printed"};
}

HttpHeaders ConsoleAccess::headers(const std::string& content_type) {
  return {{"Content-Type", content_type + "; charset=utf-8"},
          {"Content-Security-Policy", kPolicy},
          {"X-Content-Type-Options", "nosniff"},
          {"Referrer-Policy", "no-referrer"}};
}

}  // namespace raft
