// The Client's knowledge of its servers: which ones are best, and how long it
// waits for one.
#include <algorithm>
#include <poll.h>
#include <utility>

#include "common/api/server_choice.h"
#include "common/client/client.h"
#include "common/net/socket/tcp.h"

namespace raft {

Client Client::with_timeout(std::int64_t timeout_ms) const {
  Client other(servers_, timeout_ms);
  other.cluster_ = cluster_.copy();
  other.order_ = order_;
  other.leader_ = leader_;
  return other;
}

void Client::on_silence(ShouldLeave should_leave) {
  should_leave_ = std::move(should_leave);
}

Reply Client::ask_last_server(const HttpRequest& request, Deadline deadline) {
  return attempt(last_server_, request, deadline);
}

// Orders the servers by what the opening round has shown so far. Returns a
// refusal if they belong to two clusters.
std::optional<Reply> Client::meet_servers(Deadline deadline) {
  for (const auto& server : cluster_.take_latecomers()) {
    order_.note_success(server);
  }
  const auto adopt = [this](const ServerChoice& choice) {
    for (const auto& server : choice.preferred) order_.note_success(server);
    for (const auto& server : choice.last_resort) {
      order_.make_last_resort(server);
    }
    leader_ = choice.leader;
  };
  return cluster_.meet(servers_, connections_, deadline, adopt);
}

// Another cluster at one address proves nothing: the address may be out of
// date, while this cluster elects a leader at the others.
bool Client::is_replaced() const {
  bool has_met_another = false;
  for (const std::string& server : servers_) {
    const auto found = failures_.find(server);
    if (found == failures_.end()) return false;
    const Reply& failure = found->second;
    const bool has_reached_no_node =
        failure.error.empty() && failure.outcome == Outcome::kNotExecuted;
    if (has_reached_no_node) continue;
    if (failure.error != "other_cluster") return false;
    has_met_another = true;
  }
  return has_met_another;
}

Result<HttpResponse> Client::exchange(const std::string& server,
                                      HttpConnection& connection,
                                      const HttpRequest& request,
                                      Deadline deadline) {
  constexpr std::int64_t kLookMs = 1000;
  // One that is silent does not use up the time of the others.
  connection.set_silence_max(per_server_timeout_ms_);
  if (!should_leave_) return connection.exchange(request, deadline);
  const auto sent = connection.send(request, deadline);
  if (!sent) return std::unexpected(sent.error());
  const Deadline end =
      std::min(deadline, deadline_in_ms(per_server_timeout_ms_));
  const int socket = connection.descriptor();
  while (!wait_for(socket, POLLIN, std::min(end, deadline_in_ms(kLookMs)))) {
    if (Clock::now() >= end) {
      return failure("no response: timed out", ErrorCause::kTimeout);
    }
    const bool is_left = should_leave_(server, cluster_, deadline);
    // The response may have come during that call.
    if (!connection.is_quiet()) break;
    if (is_left) {
      return failure("no response, and the cluster goes on without this node");
    }
  }
  return connection.receive(deadline);
}

}  // namespace raft
