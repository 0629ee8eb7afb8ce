// Keeps the large values of the HTTP API within the clients' MemoryBudget. It
// changes nothing for a small value, so no lesson needs this file.
//
// Any thread may call.
#pragma once

#include <functional>
#include <memory>

#include "common/api/large_values.h"
#include "common/net/http/http_server.h"

namespace raft {

// The one budget of this process's clients.
const std::shared_ptr<MemoryBudget>& budget_of_clients();

// How much room the response to `request` needs before the request may begin.
ResponseRoom room_for(const HttpRequest& request, const LargeValues& large);

// Accompanies a request, from its handler's start to its response.
class BudgetedRequest {
 public:
  BudgetedRequest(const HttpRequest& request, LargeValues& large);

  // Replaces a large response by an error if the budget is overdrawn.
  void drop_if_overdrawn(HttpResponse& response) const;

 private:
  bool is_command_ = false;  // for a program of one's own
  std::shared_ptr<void> large_write_;  // see LargeValues::announce()
};

// For a task that makes a large response, on a thread that may wait: the same
// task, which first waits until the node's clients have left room for that.
// If none has come within the request timeout, or the server stops, the request
// gets "overloaded" instead. So it does, with another message, if the thread
// comes to the task only after that timeout.
std::function<void()> when_there_is_room(
    const HttpServerOptions::Respond& respond, std::function<void()> task);

// The same for a part of a response that has begun: it waits as long as it
// takes. So its thread must not have tasks of the other kind.
std::function<void()> when_there_is_room(std::function<void()> task);

}  // namespace raft
