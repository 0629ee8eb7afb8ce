// The Client's knowledge of its servers, for commands that last long or that
// administer the cluster: which ones are healthy, and which ones are members.
#include <algorithm>
#include <atomic>
#include <string_view>
#include <sys/socket.h>

#include "common/api/server_choice.h"
#include "common/client/client.h"
#include "common/client/periodic_task.h"
#include "common/number.h"

namespace raft {
namespace {

constexpr std::chrono::seconds kBetweenChecks(2);

// Returns the node that the request removes; kNoNode for any other request.
NodeId removed_by(const HttpRequest& request) {
  constexpr std::string_view kPath = "/v1/members/";
  if (request.method != "DELETE" || !request.path().starts_with(kPath)) {
    return kNoNode;
  }
  return number_in(request.path().substr(kPath.size())).value_or(kNoNode);
}

// True if the node is in this response to GET /v1/members.
bool is_listed(NodeId id, const std::string& response) {
  const auto json = JsonObject::parse(response);
  const auto is_in = [&](const char* list) {
    const auto nodes = nodes_in(*json, list);
    return nodes && std::ranges::count(*nodes, id, &NodeAddress::id) > 0;
  };
  return json && (is_in("members") || is_in("new_members"));
}

}  // namespace

Reply Client::choose_servers() {
  const TimePoint began = Clock::now();
  const auto choice = raft::choose_servers(servers_, timeout_ms_);
  if (!choice) {
    return {.outcome = Outcome::kNotExecuted,
            .message = choice.error().message};
  }
  for (const auto& server : choice->preferred) order_.note_success(server);
  for (const auto& server : choice->last_resort)
    order_.make_last_resort(server);
  leader_ = choice->leader;
  checks_silent_servers_ = true;
  time_for_choice_ = Clock::now() - began;
  return {.outcome = Outcome::kDone, .value = leader_};
}

Client Client::with_timeout(std::int64_t timeout_ms) const {
  Client other(servers_, timeout_ms);
  other.order_ = order_;
  other.leader_ = leader_;
  other.checks_silent_servers_ = checks_silent_servers_;
  return other;
}

Reply Client::ask_last_server(const HttpRequest& request, Deadline deadline) {
  return attempt(last_server_, request, deadline);
}

Reply Client::members() {
  return members(deadline_in_ms(timeout_ms_));
}

Reply Client::members(Deadline deadline) {
  return call({.target = "/v1/members"}, Kind::kReadAtLeader, deadline);
}

Reply Client::ask_leader(const HttpRequest& request) {
  const Deadline deadline =
      deadline_in_ms(timeout_ms_) - std::exchange(time_for_choice_, {});
  // The retry of a removal finds no such member, but neither does that of a
  // mistyped one. Only a look beforehand tells them apart.
  const NodeId removed = removed_by(request);
  bool was_member = false;
  if (removed != kNoNode) {
    Reply before = members(deadline);
    if (before.outcome == Outcome::kNotExecuted) return before;
    was_member = is_listed(removed, before.json);
  }
  Reply reply = call(request, Kind::kWrite, deadline);
  if (was_member && reply.is_repeat && reply.error == "not_found") {
    return {.outcome = Outcome::kDone, .json = R"({"ok":true})"};
  }
  if (reply.outcome == Outcome::kUnknown && reply.error != "transfer_timeout") {
    reply.message =
        "no leader has confirmed the change in time, and it may still happen; "
        "members and status show it";
  }
  return reply;
}

// A healthy server is also silent during a long poll, or while new members
// catch up. So no timeout can tell it from a frozen one, but its status can.
Result<HttpResponse> Client::receive(const std::string& server,
                                     Deadline deadline) {
  HttpConnection& connection = connections_.at(server);
  if (!checks_silent_servers_) return connection.receive(deadline);
  std::atomic<bool> is_given_up = false;
  const int descriptor = connection.descriptor();
  const PeriodicTask check(kBetweenChecks, [&] {
    const std::int64_t left_ms = microseconds_until(deadline) / 1000;
    if (!is_left_behind(server, servers_, left_ms)) return;
    is_given_up = true;
    ::shutdown(descriptor, SHUT_RDWR);  // This ends the wait below.
  });
  auto response = connection.receive(deadline);
  if (response || !is_given_up) return response;
  return failure("no response, and the cluster goes on without this node");
}

}  // namespace raft
