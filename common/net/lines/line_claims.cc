#include "common/net/lines/line_claims.h"

namespace raft {
namespace {

constexpr std::size_t kOwnBytes = MemoryBudget::kOwnBytes;

}  // namespace

LineClaims::LineClaims(const LineServerOptions& options, int socket)
    : options_(options),
      input_(options.budget, MemoryBudget::kInput, socket),
      request_(options.budget, MemoryBudget::kRequests),
      output_(options.budget, MemoryBudget::kResponses, socket) {
  options_.budget->count_connection(+1);
}

LineClaims::~LineClaims() {
  options_.budget->count_connection(-1);
}

// A long line reserves the maximum line size, because its length is not known
// in advance.
std::size_t LineClaims::room_for_input(std::string& input) {
  is_refused_ = false;
  if (input.size() >= kOwnBytes) {
    const Deadline deadline = options_.budget->deadline();
    return input_.wait(options_.line_bytes_max, deadline) ? kOwnBytes : 0;
  }
  if (input_.bytes() > 0) input.shrink_to_fit();
  input_.set(0);
  return kOwnBytes - input.size();
}

bool LineClaims::take(std::string_view line,
                      const std::function<void()>& flush) {
  const auto take_for = [&](MemoryBudget::Claim& claim, std::size_t bytes) {
    if (claim.take(bytes)) return true;
    flush();
    const Clock::duration waited = input_.waited() + request_.waited();
    return claim.wait(bytes, options_.budget->deadline() - waited);
  };
  const auto& response_bytes = options_.response_bytes;
  is_refused_ =
      is_refused_ ||
      !take_for(request_, line.size() > kOwnBytes ? line.size() : 0) ||
      !take_for(output_, response_bytes ? response_bytes(line) : 0);
  return !is_refused_;
}

void LineClaims::finish(const std::string& answers,
                        const std::function<void()>& flush) {
  request_.set(0);
  if (answers.size() >= kOwnBytes) {
    output_.set(answers.size());
    flush();
  }
  output_.set(0);
}

void LineClaims::set_awaited(int events) {
  input_.await_client(events, moved_bytes_);
  output_.await_client(events, moved_bytes_);
}

}  // namespace raft
