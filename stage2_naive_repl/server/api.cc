#include "api.h"

#include <functional>

#include "common/api/api_json.h"
#include "common/api/api_lines.h"
#include "common/check.h"
#include "common/logging.h"
#include "server.h"

namespace raft {
namespace {

// For a write that was surely not executed.
std::string refusal(const std::string& code, const std::string& message) {
  return error(code, message).add("outcome", "not_executed").text();
}

std::string bad_line(const std::string& message) {
  return refusal("bad_request", message + "; nothing was changed");
}

Result<Command> command_of(const JsonObject& request, const std::string& op) {
  const auto key = key_in(request);
  if (!key) return std::unexpected(key.error());
  if (op == "delete") {
    return Command{.operation = Operation::kDelete, .key = *key};
  }
  const auto value = value_in(request);
  if (!value) return std::unexpected(value.error());
  if (op == "put") {
    return Command{.operation = Operation::kPut, .key = *key, .value = *value};
  }
  const auto expected = expected_in(request);
  if (!expected) return std::unexpected(expected.error());
  return Command{.operation = Operation::kCas,
                 .key = *key,
                 .value = *value,
                 .expected = *expected};
}

std::string answer_to(const ApplyResult& applied) {
  switch (applied.status) {
    case ApplyStatus::kDone:
      return JsonWriter().add("ok", true).text();
    case ApplyStatus::kNotFound:
      return refusal("not_found", "no such key; nothing was changed");
    case ApplyStatus::kConflict:
      return error("conflict", conflict_message(applied.value))
          .add_or_null("value", applied.value)
          .add("outcome", "not_executed")
          .text();
  }
  CHECK(false);
}

std::string not_leader(const ServerStatus& status) {
  const std::string message =
      "node " + std::to_string(status.id) +
      " is a follower and changed nothing; send writes to the leader at " +
      status.leader_client_address;
  return error("not_leader", message)
      .add("leader", status.leader_client_address)
      .add("outcome", "not_executed")
      .text();
}

std::string unconfirmed() {
  const std::string message =
      "no majority confirmed the write in time; some nodes may hold it";
  return error("timeout", message).add("outcome", "unknown").text();
}

}  // namespace

Api::Api(Server& server, const std::string& address)
    : server_(server),
      lines_(
          api_lines(address,
                    std::bind_front(&Api::answer, this),
                    std::bind_front(&KvStore::value_bytes, &server.store()))) {
  log_information("serving clients at " + address);
}

void Api::stop() {
  log_information("stopping");
  lines_.stop();
}

std::string Api::answer(std::string_view line) {
  const auto request = JsonObject::parse(line);
  if (!request) return bad_line(request.error().message);
  const auto op = request->string("op");
  if (!op) return bad_line(op.error().message);
  if (*op == "get") return get(*request);
  if (*op == "put" || *op == "delete" || *op == "cas") {
    return write(*request, *op);
  }
  if (*op == "status") return status();
  return bad_line("unknown op; use get, put, delete, cas or status");
}

std::string Api::write(const JsonObject& request, const std::string& op) {
  const auto command = command_of(request, op);
  if (!command) return bad_line(command.error().message);
  const WriteResult result = server_.write(*command);
  switch (result.status) {
    case WriteStatus::kApplied:
      return answer_to(result.applied);
    case WriteStatus::kNotLeader:
      return not_leader(server_.status());
    case WriteStatus::kUnavailable:
      return refusal("unavailable",
                     "no majority can be reached; nothing was changed");
    case WriteStatus::kTimeout:
      return unconfirmed();
  }
  CHECK(false);
}

std::string Api::get(const JsonObject& request) {
  const auto key = key_in(request);
  if (!key) return bad_line(key.error().message);
  const auto value = server_.read(*key);
  if (!value) return error("not_found", "no such key").text();
  return JsonWriter().add("ok", true).add("value", *value).text();
}

std::string Api::status() {
  const ServerStatus status = server_.status();
  return JsonWriter()
      .add("ok", true)
      .add("stage", status.stage)
      .add("id", status.id)
      .add("role", status.role == Role::kLeader ? "leader" : "follower")
      .add("leader", status.leader)
      .add("leader_client_address", status.leader_client_address)
      .add("keys", status.keys)
      .text();
}

}  // namespace raft
