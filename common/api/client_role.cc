#include "common/api/client_role.h"

#include <algorithm>
#include <string_view>

namespace raft {
namespace {

// The paths that show a node's state. Every role may read them.
constexpr std::string_view kViews[] = {
    "/healthz", "/leaderz", "/metrics", "/readyz", "/v1/members", "/v1/status"};

bool is_read(const HttpRequest& request) {
  return request.method == "GET" || request.method == "HEAD";
}

bool is_view(const HttpRequest& request) {
  return is_read(request) && std::ranges::count(kViews, request.path()) > 0;
}

bool is_about_keys(const HttpRequest& request) {
  const std::string_view path = request.path();
  return path == "/v1/kv" || path.starts_with("/v1/kv/") || path == "/v1/run" ||
         path == "/v1/ask";
}

}  // namespace

std::optional<std::string> refusal_of_role(ClientRole role,
                                           const HttpRequest& request) {
  if (role == ClientRole::kOperator || is_view(request)) return std::nullopt;
  if (role == ClientRole::kViewer) {
    return "the name in this client's certificate is one of "
           "--tls-viewer-names, which may only see status and metrics";
  }
  const bool may_use = role == ClientRole::kUser || is_read(request);
  if (is_about_keys(request) && may_use) return std::nullopt;
  if (role == ClientRole::kReader) {
    return "the name in this client's certificate is one of "
           "--tls-reader-names, which may only read keys";
  }
  return "the name in this client's certificate is one of --tls-user-names, "
         "which may only use keys";
}

bool changes_members(const HttpRequest& request) {
  const std::string_view path = request.path();
  return !is_view(request) &&
         (path.starts_with("/v1/members") || path == "/v1/leadership");
}

}  // namespace raft
