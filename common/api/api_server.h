// How the HTTP API of a stage takes requests: it gives each one to the function
// for its method and path, and counts it.
//
//   const ApiRoute<Api> Api::kRoutes[] = {
//       {"GET", "/healthz", &Api::handle_health}};
//
//   const auto handler = handler_for(request, kRoutes);
//   if (!handler) return respond(handler.error());
//   (this->*handler.value())(request, respond);
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "common/api/api_request.h"
#include "common/api/api_response.h"
#include "common/api/http_budget.h"
#include "common/api/large_values.h"
#include "common/cluster/faults.h"
#include "common/net/http/http_server.h"

namespace raft {

template <typename Api>
struct ApiRoute {
  using Handler = void (Api::*)(const HttpRequest&,
                                const HttpServerOptions::Respond&);

  std::string_view method;
  std::string_view path;  // one that ends in "/" stands for all below it
  Handler handler;
  // The allowed query parameters. Any other is refused, because it could be a
  // condition that would be ignored. Without a list, the route reads no query.
  std::optional<std::string_view> parameters = {};
};

// Returns the handler of the matching route, or else the error response.
template <typename Api, std::size_t kSize>
std::expected<typename ApiRoute<Api>::Handler, HttpResponse> handler_for(
    const HttpRequest& request, const ApiRoute<Api> (&routes)[kSize]) {
  const std::string_view path = request.path();
  std::string allowed;
  for (const ApiRoute<Api>& route : routes) {
    const bool is_there = route.path.ends_with('/')
                              ? path.starts_with(route.path)
                              : path == route.path;
    if (!is_there) continue;
    if (route.method == request.method) {
      const auto known = check_query(request, route.parameters);
      if (known) return route.handler;
      return std::unexpected(bad_request(known.error().message));
    }
    if (!allowed.empty()) allowed += ", ";
    allowed += route.method == "GET" ? "GET, HEAD" : route.method;
  }
  return std::unexpected(allowed.empty()
                             ? no_such_path()
                             : method_not_allowed(request.method, allowed));
}

// The options of a server at `address`. `handle` gets its requests, HEAD as
// GET. `count` learns how each request of a client was answered, and how many
// seconds that took. Without `value_bytes`, each value counts as large.
HttpServerOptions api_server(
    const std::string& address,
    std::function<void(const HttpRequest&, const HttpServerOptions::Respond&)>
        handle,
    std::function<void(const std::string& method, int status, double seconds)>
        count,
    ValueBytes value_bytes = {});

// Responds with the injected faults. A PUT sets them first, and a DELETE clears
// them.
HttpResponse answer_faults(const HttpRequest& request, Faults& faults);

}  // namespace raft
