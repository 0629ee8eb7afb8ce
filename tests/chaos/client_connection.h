// A client's HTTP connection to one server at a time. It does not retry.
// Another thread can cancel the wait for a response, by setting `is_ending`.
//
// For one thread.
#pragma once

#include <atomic>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "common/deadline.h"
#include "common/net/http/http_connection.h"

namespace raft {

class ClientConnection {
 public:
  // Connects at the first request. Waits for responses only until `is_ending`
  // is true.
  ClientConnection(std::string server, const std::atomic<bool>& is_ending)
      : server_(std::move(server)), is_ending_(is_ending) {}

  // Sends further requests to this server.
  void go_to(const std::string& server);

  // Sends the request. Returns nothing if no response comes in time; the
  // request may or may not have taken effect then.
  std::optional<HttpResponse> ask(const HttpRequest& request,
                                  std::int64_t timeout_ms = 1'000);

  // Like ask(), but follows redirects to the leader.
  std::optional<HttpResponse> ask_leader(const HttpRequest& request);

  // Returns the time just before the latest request was sent.
  TimePoint sent() const { return sent_; }

 private:
  bool has_input(Deadline deadline) const;

  std::string server_;
  const std::atomic<bool>& is_ending_;
  std::optional<HttpConnection> connection_;
  TimePoint sent_ = {};
};

}  // namespace raft
