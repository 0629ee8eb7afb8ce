#include "common/api/api_server.h"

#include <chrono>
#include <memory>
#include <utility>

#include "common/api/api_json.h"
#include "common/api/client_role.h"
#include "common/deadline.h"
#include "common/logging.h"
#include "common/net/http/http_syntax.h"

namespace raft {
namespace {

// For metrics: a client may send any method, but must not make up new labels.
std::string known_method(const HttpRequest& request) {
  // A watch takes long because nothing happens.
  const bool is_watch =
      request.query().find("changed_after=") != std::string::npos;
  if (is_watch) return "watch";
  const std::string& method = request.method;
  const bool is_known = method == "GET" || method == "HEAD" ||
                        method == "PUT" || method == "DELETE" ||
                        method == "POST";
  return is_known ? method : "other";
}

// Writes of a client enter the log in their order, so none has to wait until
// the one before is in it.
bool is_write_of_key(const HttpRequest& request) {
  return request.method != "GET" && request.method != "HEAD" &&
         request.target.starts_with("/v1/kv/");
}

// A failed compare-and-swap returns the key's value, and a user's program may
// return anything. A read finds out later: see when_there_is_room().
ResponseRoom room_for(const HttpRequest& request) {
  if (is_write_of_key(request)) {
    const bool may_conflict = may_have_string(request.body, "expected");
    return {.bytes = may_conflict ? kValueBytesMax : 0};
  }
  const bool is_for_program =
      request.path() == "/v1/run" || request.path() == "/v1/ask";
  return {.bytes = is_for_program ? kValueBytesMax : 0,
          .is_slow = is_for_program};
}

const std::shared_ptr<MemoryBudget>& budget_of_clients() {
  static const auto budget = std::make_shared<MemoryBudget>();
  return budget;
}

// Also logs who changes the members or the leader.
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
        count) {
  const auto handle_and_count =
      [handle = std::move(handle), count = std::move(count)](
          HttpRequest request, const HttpServerOptions::Respond& respond) {
        const auto encoding = header_in(request.headers, "Content-Encoding");
        const bool is_encoded = !request.body.empty() && encoding &&
                                !is_same_word(*encoding, "identity");
        if (is_encoded) return respond(unsupported_encoding(*encoding));
        const TimePoint start = Clock::now();
        const std::string method = known_method(request);
        // The answer is that to a GET; the server does not send its body.
        if (request.method == "HEAD") request.method = "GET";
        // Health checks are no requests of clients, and may well get 503.
        if (!request.path().starts_with("/v1/"))
          return handle(request, respond);
        handle(request, [count, start, method, respond](HttpResponse response) {
          const std::chrono::duration<double> seconds = Clock::now() - start;
          count(method, response.status, seconds.count());
          respond(std::move(response));
        });
      };
  return {.address = address,
          .handler = handle_and_count,
          .may_overlap = is_write_of_key,
          .room_for = room_for,
          .error_response =
              [](int status, std::string code, std::string message) {
                return status == 503 ? unavailable(message)
                                     : error_response(status, code, message);
              },
          .refusal_of = check_access,
          .budget = budget_of_clients()};
}

std::function<void()> when_there_is_room(std::function<void()> task) {
  return [task = std::move(task), budget = budget_of_clients()] {
    MemoryBudget::Claim claim(budget, MemoryBudget::kResponses);
    claim.wait(kValueBytesMax);
    task();
  };
}

HttpResponse answer_faults(const HttpRequest& request, Faults& faults) {
  if (request.method == "PUT") {
    if (!is_json(request)) return unsupported_media_type();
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
