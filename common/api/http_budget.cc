#include "common/api/http_budget.h"

#include <utility>

#include "common/api/api_json.h"
#include "common/api/api_request.h"
#include "common/api/api_response.h"
#include "common/api/late_reads.h"
#include "common/deadline.h"
#include "common/net/http/http_claims.h"
#include "common/net/http/refusal_log.h"

namespace raft {
namespace {

// Returns the key in the write's path, or "" if the key is invalid.
std::string written_key(const HttpRequest& write) {
  return key_in(write.path().substr(kKeysPath.size())).value_or("");
}

HttpResponse no_memory() {
  const auto [status, code, message] = overloaded_error();
  return error_response(
      status, code, message + "; nothing was changed, try again");
}

// Refuses a read that has timed out, although there is memory for its response.
HttpResponse refuse_late_read() {
  ++late_reads;
  log_now_and_then(
      "refused a large read: it has waited behind other large reads for the "
      "whole --request-timeout-ms. Spread such reads over the nodes, or list "
      "with a smaller limit");
  return error_response(503,
                        "overloaded",
                        "this server was busy with other large reads for the "
                        "whole request timeout; try again");
}

}  // namespace

const std::shared_ptr<MemoryBudget>& budget_of_clients() {
  static const auto budget = std::make_shared<MemoryBudget>();
  return budget;
}

// A failed compare-and-swap returns the key's value. A read finds out later:
// see when_there_is_room(). A large request may wait before it begins, and
// meanwhile the value may grow.
ResponseRoom room_for(const HttpRequest& request, const LargeValues& large) {
  if (!is_write_of_key(request)) return {};
  if (!may_have_string(request.body, "expected")) return {};
  const bool is_large =
      request.target.size() + request.body.size() > MemoryBudget::kOwnBytes ||
      large.may_be_large(written_key(request));
  return {.bytes = is_large ? kValueBytesMax : 0};
}

BudgetedRequest::BudgetedRequest(const HttpRequest& request, LargeValues& large)
    : is_command_(request.path() == "/v1/run" || request.path() == "/v1/ask") {
  if (has_longer_string(request.body, kSmallBytesMax) &&
      is_write_of_key(request)) {
    large_write_ = large.announce(written_key(request));
  }
}

// Nobody knows in advance how large a program's response is. A command, or a
// query with plain lines, may have changed something, so its error must not say
// "nothing was changed". No other request with a large response has changed
// anything.
void BudgetedRequest::drop_if_overdrawn(HttpResponse& response) const {
  if (response.body.size() <= MemoryBudget::kOwnBytes) return;
  if (!budget_of_clients()->is_overdrawn()) return;
  ++memory_shortages.refusals;
  response = is_command_ ? response_dropped() : no_memory();
}

std::function<void()> when_there_is_room(
    const HttpServerOptions::Respond& respond, std::function<void()> task) {
  const auto& budget = budget_of_clients();
  return [respond, task = std::move(task), budget, end = budget->deadline()] {
    const bool is_late = Clock::now() >= end;
    MemoryBudget::Claim claim(budget, MemoryBudget::kResponses);
    const bool has_room = claim.wait(kValueBytesMax, end);
    if (has_room && !is_late) return task();
    HttpResponse refusal = has_room ? refuse_late_read() : no_memory();
    // Close the connection: its later requests would only wait again.
    refusal.is_last = true;
    respond(std::move(refusal));
  };
}

std::function<void()> when_there_is_room(std::function<void()> task) {
  return [task = std::move(task), budget = budget_of_clients()] {
    MemoryBudget::Claim claim(budget, MemoryBudget::kResponses);
    claim.wait(kValueBytesMax);
    task();
  };
}

}  // namespace raft
