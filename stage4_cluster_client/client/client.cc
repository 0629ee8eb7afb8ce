#include "client.h"

#include <algorithm>
#include <utility>

#include "common/api/stamped_request.h"
#include "common/api/whole_list.h"
#include "common/backoff.h"
#include "common/check.h"
#include "common/json.h"
#include "common/random_token.h"

namespace raft {
namespace {

constexpr std::int64_t kFirstPauseMs = 10;
constexpr std::int64_t kLongestPauseMs = 1000;

// With less time than this no attempt begins: it would probably time out, and
// leave the outcome unknown.
constexpr std::chrono::milliseconds kMinAttemptTime(100);

// Servers that point at each other, as they can while the leader changes, are
// followed so far before a pause.
constexpr int kHopsMax = 5;

constexpr char kUnknownAdvice[] =
    "; a write may or may not have been applied: read the key before you write "
    "it again";

HttpRequest request(const char* method, const std::string& key) {
  return {.method = method, .target = "/v1/kv/" + percent_encode(key)};
}

HttpRequest request(const std::string& target) {
  return {.target = target};
}

// True if no other try can make it a better one.
bool is_final(const Reply& reply) {
  if (reply.error == kTwoClusters) return true;
  return reply.outcome != Outcome::kNotExecuted &&
         reply.outcome != Outcome::kUnknown;
}

// True if the cluster will execute no more of what this client numbers: it has
// forgotten the client, refuses its stamp, or somebody else uses its id.
bool is_session_over(const Reply& reply) {
  return reply.error == "session_expired" || reply.error == "stamp_too_high" ||
         reply.error == "stale_serial";
}

// What is left to say when the last try was not executed, or not for sure.
Reply as_unknown(Reply reply, bool may_be_executed) {
  if (!may_be_executed) return reply;
  // What the last server said of its try is not true of all of them.
  if (reply.outcome != Outcome::kUnknown) reply.json.clear();
  reply.outcome = Outcome::kUnknown;
  reply.message = without_claim_of_no_change(reply.message) + kUnknownAdvice;
  return reply;
}

}  // namespace

Client::Client(std::vector<std::string> servers, std::int64_t timeout_ms)
    : servers_(std::move(servers)),
      timeout_ms_(timeout_ms),
      per_server_timeout_ms_(timeout_ms /
                             static_cast<std::int64_t>(servers_.size())),
      random_(std::random_device{}()) {
  CHECK(!servers_.empty());
  begin_session();
}

Reply Client::get(const std::string& key) {
  return call(request("GET", key), Kind::kRead, deadline_in_ms(timeout_ms_));
}

Reply Client::put(const std::string& key, const std::string& value) {
  HttpRequest put = request("PUT", key);
  put.body = JsonWriter().add("value", value).text();
  return write(std::move(put));
}

Reply Client::remove(const std::string& key) {
  return write(request("DELETE", key));
}

Reply Client::cas(const std::string& key,
                  const std::optional<std::string>& expected,
                  const std::string& value) {
  HttpRequest cas = request("PUT", key);
  cas.body =
      JsonWriter().add_or_null("expected", expected).add("value", value).text();
  return write(std::move(cas));
}

Reply Client::list(const std::string& prefix) {
  const Deadline deadline = deadline_in_ms(timeout_ms_);
  const auto get_page = [&](const std::string& target, bool) {
    return call(request(target), Kind::kRead, deadline);
  };
  return read_whole_list(prefix, get_page, deadline);
}

Reply Client::status() {
  return call(request("/v1/status"), Kind::kRead, deadline_in_ms(timeout_ms_));
}

Reply Client::write(HttpRequest request) {
  const Deadline deadline = deadline_in_ms(timeout_ms_);
  while (true) {
    // One number for all tries of a write, another one for the next (§8).
    request.headers = {{"Raft-Client-Id", client_id_},
                       {"Raft-Serial", std::to_string(++serial_)}};
    const Reply reply = call(request, Kind::kWrite, deadline);
    if (!is_session_over(reply)) return reply;
    const bool was_new = serial_ == 1;
    begin_session();
    // Under a new id it would be another write, so only if the old one is none.
    if (reply.outcome != Outcome::kNotExecuted) return reply;
    // Another new session would be refused too, except with a better stamp.
    if (was_new && reply.fresh_stamp == kNoStamp) return reply;
    stamp_ = reply.fresh_stamp;
  }
}

Reply Client::call(const HttpRequest& request, Kind kind, Deadline deadline) {
  Backoff backoff(kFirstPauseMs, kLongestPauseMs);
  next_ = random_() % servers_.size();
  std::string server = kind == Kind::kWrite ? leader_ : "";
  if (server.empty()) server = next_server();
  bool may_be_executed = false;
  std::size_t tries = 0;
  int hops = 0;
  while (true) {
    Reply reply = attempt(server, request, deadline);
    if (is_final(reply)) {
      if (kind == Kind::kWrite) leader_ = server;
      return reply;
    }
    // A read has nothing to execute, so it can't have been executed halfway.
    if (kind == Kind::kRead) reply.outcome = Outcome::kNotExecuted;
    may_be_executed |= reply.outcome == Outcome::kUnknown;
    if (is_session_over(reply)) return as_unknown(reply, may_be_executed);
    const bool is_redirected = reply.error == "not_leader" && !leader_.empty();
    if (is_redirected && ++hops <= kHopsMax) {
      server = leader_;
      continue;
    }
    if (server == leader_) leader_.clear();
    server = next_server();
    hops = 0;
    // After one that is dead the next one is asked at once, up to the last.
    const bool must_pause =
        !reply.error.empty() || ++tries % servers_.size() == 0;
    const Deadline last_start = deadline - kMinAttemptTime;
    if (Clock::now() >= last_start ||
        (must_pause && !backoff.wait(last_start))) {
      reply.message +=
          "; gave up, the limit is " + std::to_string(timeout_ms_) + " ms";
      return as_unknown(reply, may_be_executed);
    }
  }
}

Reply Client::attempt(const std::string& server,
                      const HttpRequest& request,
                      Deadline deadline) {
  const auto refusal = cluster_.meet(servers_, connections_, deadline);
  if (refusal) return *refusal;
  const auto connect = [&] {
    return HttpConnection::connect(
        server, std::min(deadline, deadline_in_ms(per_server_timeout_ms_)));
  };
  const auto exchange = [&](HttpConnection& over, const HttpRequest& sent) {
    // One that is silent does not use up the time of the others.
    over.set_silence_max(per_server_timeout_ms_);
    return over.exchange(sent, deadline);
  };
  const auto connection =
      cluster_.connection_to(server, connections_, {connect, exchange});
  if (!connection) return connection.error();
  const auto answer = exchange(**connection, with_stamp(request, stamp_));
  if (answer && answer->status == 307) {
    leader_ = redirected_to(*answer);
    return {.outcome = Outcome::kNotExecuted,
            .error = "not_leader",
            .message = server + " says that the leader is " + leader_};
  }
  cluster_.close_unused(connections_);
  if (answer) return reply_to(*answer);
  // An answer that comes late must not be taken for the next one.
  connections_.erase(server);
  return {.outcome = Outcome::kUnknown,
          .message = server + ": " + answer.error().message};
}

void Client::begin_session() {
  client_id_ = random_token();
  serial_ = 0;
  stamp_ = kNoStamp;
}

const std::string& Client::next_server() {
  return servers_[next_++ % servers_.size()];
}

}  // namespace raft
