#include "tests/chaos/client_connection.h"

#include <poll.h>
#include <utility>

namespace raft {
namespace {

constexpr std::int64_t kConnectMs = 1'000;
constexpr int kServersMax = 3;  // ask_leader() tries at most this many

}  // namespace

void ClientConnection::go_to(const std::string& server) {
  server_ = server;
  connection_.reset();
}

std::optional<HttpResponse> ClientConnection::ask(const HttpRequest& request,
                                                  std::int64_t timeout_ms) {
  if (!connection_ || !connection_->is_quiet()) {
    connection_.reset();
    auto connected =
        HttpConnection::connect(server_, deadline_in_ms(kConnectMs));
    if (!connected) return std::nullopt;
    connection_ = std::move(*connected);
  }
  sent_ = Clock::now();
  const Deadline deadline = deadline_in_ms(timeout_ms);
  if (connection_->send(request, deadline) && has_input(deadline)) {
    auto answer = connection_->receive(deadline);
    if (answer) return std::move(*answer);
  }
  connection_.reset();
  return std::nullopt;
}

bool ClientConnection::has_input(Deadline deadline) const {
  pollfd input = {connection_->descriptor(), POLLIN, 0};
  while (!is_ending_ && Clock::now() < deadline) {
    if (::poll(&input, 1, 100) > 0) return true;
  }
  return false;
}

std::optional<HttpResponse> ClientConnection::ask_leader(
    const HttpRequest& request) {
  for (int servers = 0; servers < kServersMax; ++servers) {
    auto answer = ask(request);
    const std::string leader = answer ? redirected_to(*answer) : "";
    if (leader.empty()) return answer;
    go_to(leader);
  }
  return std::nullopt;
}

}  // namespace raft
