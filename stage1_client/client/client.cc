#include "client.h"

#include <utility>

#include "common/backoff.h"

namespace raft {
namespace {

constexpr std::int64_t kFirstPauseMs = 10;
constexpr std::int64_t kLongestPauseMs = 1000;

// With less time than this no attempt begins: it would probably time out, and
// leave the outcome unknown.
constexpr std::chrono::milliseconds kMinAttemptTime(100);

constexpr char kUnknownAdvice[] =
    "; a write may or may not have been applied: read the key before you write "
    "it again";

JsonWriter request(const char* op, const std::string& key) {
  JsonWriter writer;
  writer.add("op", op).add("key", key);
  return writer;
}

// True if sending the request again can succeed, and can't do harm.
bool is_worth_another_try(const Reply& reply) {
  if (reply.outcome != Outcome::kNotExecuted) return false;
  if (reply.json.empty()) return true;  // nobody answered
  return reply.error == "unavailable";
}

// Tells the user what to do about a write that got no response.
Reply with_advice(Reply reply) {
  if (reply.outcome == Outcome::kUnknown && reply.json.empty()) {
    reply.message += kUnknownAdvice;
  }
  return reply;
}

}  // namespace

Client::Client(std::string server, std::int64_t timeout_ms)
    : server_(std::move(server)), timeout_ms_(timeout_ms) {}

Reply Client::get(const std::string& key) {
  return call(request("get", key), Kind::kRead);
}

Reply Client::put(const std::string& key, const std::string& value) {
  return with_advice(
      call(request("put", key).add("value", value), Kind::kWrite));
}

Reply Client::remove(const std::string& key) {
  return with_advice(call(request("delete", key), Kind::kWrite));
}

Reply Client::cas(const std::string& key,
                  const std::optional<std::string>& expected,
                  const std::string& value) {
  return with_advice(call(
      request("cas", key).add_or_null("expected", expected).add("value", value),
      Kind::kWrite));
}

Reply Client::status() {
  return call(JsonWriter().add("op", "status"), Kind::kRead);
}

Reply Client::call(const JsonWriter& request, Kind kind) {
  const Deadline deadline = deadline_in_ms(timeout_ms_);
  Backoff backoff(kFirstPauseMs, kLongestPauseMs);
  while (true) {
    Reply reply = attempt(request, deadline);
    // A read has nothing to execute, so it can't have been executed halfway.
    if (kind == Kind::kRead && reply.outcome == Outcome::kUnknown) {
      reply.outcome = Outcome::kNotExecuted;
    }
    if (!is_worth_another_try(reply)) return reply;
    if (!backoff.wait(deadline - kMinAttemptTime)) {
      reply.message +=
          "; gave up, the limit is " + std::to_string(timeout_ms_) + " ms";
      return reply;
    }
  }
}

Reply Client::attempt(const JsonWriter& request, Deadline deadline) {
  // A server that restarted has ended the connection: that is better noticed
  // before the request is sent than after, when its outcome is unknown.
  if (connection_ && !connection_->is_quiet()) connection_.reset();
  if (!connection_) {
    auto connection = LineConnection::connect(server_, deadline);
    if (!connection) {
      return {.outcome = Outcome::kNotExecuted,
              .message = connection.error().message};
    }
    connection_ = std::move(*connection);
  }
  const auto sent = connection_->send(request.text(), deadline);
  const auto line =
      sent ? connection_->receive(deadline) : std::unexpected(sent.error());
  if (line) return reply_to(*line);
  // An answer that comes late must not be taken for the next one.
  connection_.reset();
  return {.outcome = Outcome::kUnknown, .message = line.error().message};
}

}  // namespace raft
