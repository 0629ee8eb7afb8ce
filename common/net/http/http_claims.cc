#include "common/net/http/http_claims.h"

namespace raft {
namespace {

// The memory that a server needs for any request's bookkeeping and a small
// response.
constexpr std::size_t kOverheadBytes = 4096;

}  // namespace

HttpError overloaded_error() {
  return {.status = 503,
          .code = "overloaded",
          .message = "this server has no room for the request now"};
}

std::shared_ptr<HttpClaims> HttpClaims::of(const HttpRequest& request,
                                           bool overlaps,
                                           const HttpServerOptions& options,
                                           int socket,
                                           Clock::duration waited) {
  // A read's target and body do not count: it may wait for a minute, but the
  // server does not keep these bytes.
  std::size_t bytes =
      request.is_read() ? 0 : request.target.size() + request.body.size();
  const bool is_small = !overlaps && bytes <= MemoryBudget::kOwnBytes;
  bytes = is_small ? 0 : bytes + kOverheadBytes;
  const ResponseRoom room =
      options.room_for ? options.room_for(request) : ResponseRoom{};
  if (is_small && room.bytes == 0) return nullptr;
  return std::make_shared<HttpClaims>(options.budget,
                                      socket,
                                      bytes,
                                      room,
                                      options.budget->deadline() - waited,
                                      overlaps);
}

HttpClaims::HttpClaims(const std::shared_ptr<MemoryBudget>& budget,
                       int socket,
                       std::size_t request_bytes,
                       ResponseRoom room,
                       Deadline deadline,
                       bool overlaps)
    : request_bytes_(request_bytes),
      room_(room),
      deadline_(deadline),
      overlaps_(overlaps),
      request_(budget, MemoryBudget::kRequests, socket),
      result_(
          budget,
          room.is_slow ? MemoryBudget::kSlowResults : MemoryBudget::kResults,
          socket),
      response_(budget, MemoryBudget::kResponses, socket) {}

// A large result counts towards kResponses once it is built, and so do the
// small responses of pipelined requests. So such a request does not begin while
// kResponses has no room.
bool HttpClaims::take(const std::function<void()>& wake) {
  return request_.take(request_bytes_, wake, deadline_) &&
         result_.take(room_.bytes, wake, deadline_) &&
         response_.take(room_.bytes > 0 || overlaps_ ? kOverheadBytes : 0,
                        wake,
                        deadline_);
}

}  // namespace raft
