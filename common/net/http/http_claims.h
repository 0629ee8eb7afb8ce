// The memory that one HTTP request reserves in its server's MemoryBudget, from
// before the handler gets it until its response is built.
//
// Inside common/ only; belongs to one thread at a time.
#pragma once

#include <cstddef>
#include <functional>
#include <memory>

#include "common/net/http/http_request_reader.h"
#include "common/net/http/http_server.h"
#include "common/net/socket/memory_budget.h"

namespace raft {

// Returns the error 503, for a request that has waited too long for memory.
HttpError overloaded_error();

class HttpClaims {
 public:
  // Returns the claims that `request` needs, or null if the connection's own
  // allowance is enough. That holds for a small request with a small response,
  // unless it `overlaps` with other pipelined requests. The time that it has
  // already `waited` counts towards its deadline.
  static std::shared_ptr<HttpClaims> of(const HttpRequest& request,
                                        bool overlaps,
                                        const HttpServerOptions& options,
                                        int socket,
                                        Clock::duration waited = {});

  HttpClaims(const std::shared_ptr<MemoryBudget>& budget,
             int socket,
             std::size_t request_bytes,
             ResponseRoom room,
             Deadline deadline = Deadline::max(),
             bool overlaps = false);

  // Tries to reserve the memory, and returns true once all of it is reserved.
  // MemoryBudget::Claim::take() explains `wake`.
  bool take(const std::function<void()>& wake);

  // True if the request has waited for memory until its deadline.
  bool is_refused() const {
    return request_.is_refused() || result_.is_refused() ||
           response_.is_refused();
  }

  std::size_t room_bytes() const { return room_.bytes; }

 private:
  const std::size_t request_bytes_;
  const ResponseRoom room_;
  const Deadline deadline_;
  const bool overlaps_;
  MemoryBudget::Claim request_;
  MemoryBudget::Claim result_;
  MemoryBudget::Claim response_;
};

}  // namespace raft
