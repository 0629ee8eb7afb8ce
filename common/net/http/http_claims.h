// What one request holds of its server's MemoryBudget, from before the handler
// gets it until its response is made.
//
// Inside common/ only; belongs to one thread at a time.
#pragma once

#include <cstddef>
#include <functional>
#include <memory>

#include "common/net/http/http_server.h"
#include "common/net/socket/memory_budget.h"

namespace raft {

class HttpClaims {
 public:
  // Null if the connection's own bytes are enough: for a small request with a
  // small response, unless it `overlaps` with others.
  static std::shared_ptr<HttpClaims> of(const HttpRequest& request,
                                        bool overlaps,
                                        const HttpServerOptions& options,
                                        int socket);

  HttpClaims(const std::shared_ptr<MemoryBudget>& budget,
             int socket,
             std::size_t request_bytes,
             ResponseRoom room);

  // True once it holds all. See MemoryBudget::Claim::take().
  bool take(const std::function<void()>& wake);

  std::size_t room_bytes() const { return room_.bytes; }

 private:
  const std::size_t request_bytes_;
  const ResponseRoom room_;
  MemoryBudget::Claim request_;
  MemoryBudget::Claim result_;
  MemoryBudget::Claim response_;
};

}  // namespace raft
