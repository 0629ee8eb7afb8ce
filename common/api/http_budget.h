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

// The memory budget that all clients of this process share.
const std::shared_ptr<MemoryBudget>& budget_of_clients();

// How much room the response to `request` needs before the request may begin.
ResponseRoom room_for(const HttpRequest& request, const LargeValues& large);

// A request's state for the budget, from its handler's start to its response.
class BudgetedRequest {
 public:
  BudgetedRequest(const HttpRequest& request, LargeValues& large);

  // Replaces a large response by an error if the budget is overdrawn.
  void drop_if_overdrawn(HttpResponse& response) const;

 private:
  bool is_command_ = false;  // a command to the user's program
  std::shared_ptr<void> large_write_;  // see LargeValues::announce()
};

// Wraps a task that builds a large response, so that it first waits for room in
// the budget. Run it on a thread that may block. If no room is free within the
// request timeout, or the server stops, the request gets "overloaded" instead.
// It also gets that error, with another message, if the thread reaches the task
// only after that timeout.
std::function<void()> when_there_is_room(
    const HttpServerOptions::Respond& respond, std::function<void()> task);

// Wraps a task that builds a further part of a response. It waits for room
// without a timeout, so its thread must not run tasks that have one.
std::function<void()> when_there_is_room(std::function<void()> task);

}  // namespace raft
