#include "common/api/api_server.h"

#include <memory>
#include <utility>

#include "common/api/api_json.h"
#include "common/api/client_role.h"
#include "common/api/request_meter.h"
#include "common/logging.h"
#include "common/net/http/http_syntax.h"

namespace raft {
namespace {

// Returns why the client's role forbids the request, if it does. Also logs who
// asks to change the members or the leader.
std::optional<std::string> check_access(const HttpRequest& request,
                                        const HttpClient& client) {
  auto refusal = refusal_of_role(client.role, request);
  if (!refusal && changes_members(request)) {
    log_information(client.name() + " asks for " + request.method + " " +
                    request.target);
  }
  return refusal;
}

}  // namespace

HttpServerOptions api_server(
    const std::string& address,
    std::function<void(const HttpRequest&, const HttpServerOptions::Respond&)>
        handle,
    std::function<void(const std::string& method, int status, double seconds)>
        count,
    ValueBytes value_bytes) {
  if (!value_bytes) value_bytes = [](const auto&) { return kValueBytesMax; };
  const auto large = std::make_shared<LargeValues>(std::move(value_bytes));
  const auto handle_and_count =
      [handle = std::move(handle), count = std::move(count), large](
          HttpRequest request, const HttpServerOptions::Respond& respond) {
        const auto encoding = header_in(request.headers, "Content-Encoding");
        const bool is_encoded = !request.body.empty() && encoding &&
                                !is_same_word(*encoding, "identity");
        if (is_encoded) return respond(unsupported_encoding(*encoding));
        const RequestMeter meter(request);
        // HEAD is handled as GET; the HTTP server omits the response's body.
        request.was_head = request.method == "HEAD";
        if (request.was_head) request.method = "GET";
        // Don't count health checks as client requests: 503 is normal for them.
        if (!request.path().starts_with("/v1/"))
          return handle(request, respond);
        const BudgetedRequest budgeted(request, *large);
        handle(request,
               [count, meter, budgeted, respond](HttpResponse response) {
                 budgeted.drop_if_overdrawn(response);
                 count(meter.label(), response.status, meter.seconds());
                 respond(std::move(response));
               });
      };
  return {.address = address,
          .handler = handle_and_count,
          // Writes of a client enter the log in their order, so none has to
          // wait until the one before is in it.
          .may_overlap = is_write_of_key,
          .room_for =
              [large](const HttpRequest& request) {
                return room_for(request, *large);
              },
          .error_response = error_response,
          .refusal_response = early_refusal,
          .refusal_of = check_access,
          .budget = budget_of_clients()};
}

HttpResponse answer_faults(const HttpRequest& request, Faults& faults) {
  if (request.method == "PUT") {
    if (!is_json(request)) return unsupported_media_type(request);
    const auto document = JsonObject::parse(request.body);
    if (!document) return bad_request(document.error().message);
    const auto done = faults.set(*document);
    if (!done) return bad_request(done.error().message);
  } else if (request.method == "DELETE") {
    faults.clear();
  }
  return {.headers = {{"Content-Type", "application/json"}},
          .body = faults.document()};
}

}  // namespace raft
