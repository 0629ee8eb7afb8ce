// Asks a server for a snapshot (§7). All of it happens on one server: each has
// snapshots of its own.
#include "common/client/client.h"
#include "common/json.h"

namespace raft {

Reply Client::snapshot() {
  const Deadline deadline = deadline_in_ms(timeout_ms_);
  Reply ready = find_current_server(deadline);
  if (ready.outcome != Outcome::kDone) return ready;
  Reply reply = take_snapshot("/v1/snapshot", deadline);
  if (reply.outcome == Outcome::kUnknown) {
    reply.message += "; try again, with a longer --timeout-ms if it timed out";
  }
  return reply;
}

// A server that can list the keys knows all of them. It becomes `last_server_`.
Reply Client::find_current_server(Deadline deadline) {
  return call({.target = "/v1/kv?limit=1"}, Kind::kRead, deadline);
}

// Posts to `target` at `last_server_`. The reply's value is the snapshot's last
// index.
Reply Client::take_snapshot(const std::string& target, Deadline deadline) {
  const auto connection = connection_to(last_server_, deadline);
  if (!connection) return connection.error();
  // The server is silent while it writes the snapshot. No other server can take
  // over from here on, so it gets the whole timeout, even if it seems sick.
  (*connection)->set_silence_max(timeout_ms_);
  const auto response =
      (*connection)->exchange({.method = "POST", .target = target}, deadline);
  if (!response) {
    connections_.erase(last_server_);
    return {.outcome = Outcome::kUnknown,
            .message = last_server_ + ": " + response.error().message};
  }
  Reply reply = reply_to(*response);
  if (reply.outcome != Outcome::kDone) {
    if (reply.outcome != Outcome::kUnknown) reply.message += "; try again";
    return reply;
  }
  const auto json = JsonObject::parse(reply.json);
  reply.value = std::to_string(json->number("snapshot_index").value_or(0));
  return reply;
}

}  // namespace raft
