#include "common/api/api_response.h"

#include "common/logging.h"

namespace raft {
namespace {

constexpr int kRetryAfterS = 1;

constexpr char kMethods[] =
    "GET HEAD POST PUT DELETE CONNECT OPTIONS TRACE PATCH";

void add_retry_after(HttpResponse& response) {
  response.headers.emplace_back("Retry-After", std::to_string(kRetryAfterS));
}

HttpResponse session_refusal(int status,
                             const std::string& code,
                             const std::string& reason,
                             Stamp fresh) {
  const std::string message =
      reason +
      ", so this attempt changed nothing. If an earlier attempt may have been "
      "applied, read the key. Continue with a new Raft-Client-Id, and the "
      "header Raft-Since: " +
      std::to_string(fresh);
  return json(status,
              error(code, message)
                  .add("outcome", "unknown")
                  .add("attempt", "refused")
                  .add("since", fresh));
}

}  // namespace

HttpResponse json(int status, const JsonWriter& body) {
  return {.status = status,
          .headers = {{"Content-Type", "application/json"}},
          .body = body.text()};
}

HttpResponse error_response(int status,
                            const std::string& code,
                            const std::string& message) {
  return json(status, error(code, message).add("outcome", "not_executed"));
}

// An earlier attempt may have been applied, and only the session could tell
// (§8). A client that knows of no such attempt goes by the field "attempt".
HttpResponse early_refusal(int status,
                           const std::string& code,
                           const std::string& reason,
                           const HttpHeaders* headers) {
  const bool may_be_retry =
      headers == nullptr || header_in(*headers, "Raft-Serial");
  const std::string advice = status == 503 ? ", try again" : "";
  HttpResponse response =
      may_be_retry
          ? json(status,
                 error(code, reason + "; this attempt changed nothing" + advice)
                     .add("outcome", "unknown")
                     .add("attempt", "refused"))
          : error_response(
                status, code, reason + "; nothing was changed" + advice);
  if (code == "unavailable") add_retry_after(response);
  return response;
}

HttpResponse bad_request(const std::string& message) {
  return error_response(400, "bad_request", message + "; nothing was changed");
}

HttpResponse no_such_path() {
  return error_response(
      404,
      "not_found",
      "no such path; keys are at /v1/kv/KEY. Nothing was changed");
}

HttpResponse method_not_allowed(const std::string& method,
                                const std::string& allowed) {
  // A method that HTTP does not define gets 501, not 405 (RFC 9110 §15.6.2).
  const bool is_known = check_name(method, kMethods, "method").has_value();
  HttpResponse answer = error_response(
      is_known ? 405 : 501,
      "method_not_allowed",
      "this path allows " + allowed + " only; nothing was changed");
  answer.headers.emplace_back("Allow", allowed);
  return answer;
}

HttpResponse unavailable(const std::string& message) {
  HttpResponse answer = error_response(503, "unavailable", message);
  add_retry_after(answer);
  return answer;
}

HttpResponse to_leader(std::uint64_t id,
                       const std::string& leader,
                       const std::string& target) {
  HttpResponse answer =
      json(307,
           error("not_leader",
                 "node " + std::to_string(id) +
                     " is a follower and changed nothing; the leader is at " +
                     leader)
               .add("leader", leader)
               .add("outcome", "not_executed"));
  answer.redirect = leader + target;
  return answer;
}

HttpResponse executed(std::uint64_t index, std::uint64_t term) {
  return json(
      200, JsonWriter().add("ok", true).add("index", index).add("term", term));
}

HttpResponse key_not_found() {
  return json(404, absent_key().add("outcome", "not_executed"));
}

HttpResponse conflict(const std::optional<std::string>& value,
                      std::uint64_t index) {
  JsonWriter last;
  if (index != 0) last.add("index", index);
  return json(409,
              error("conflict", conflict_message(value))
                  .add_or_null("value", value)
                  .add("outcome", "not_executed")
                  .add_fields(last));
}

HttpResponse state_gone() {
  return error_response(410,
                        "state_gone",
                        "the store has changed since the list's first page, "
                        "and this node does not have that state; start the "
                        "list over");
}

HttpResponse stale_serial() {
  return json(409,
              error("stale_serial",
                    "a write with a higher Raft-Serial came first, so this one "
                    "changed nothing. An earlier attempt may have been "
                    "applied: read the key to find out")
                  .add("outcome", "unknown"));
}

HttpResponse session_expired(Stamp fresh) {
  return session_refusal(
      409,
      "session_expired",
      "the cluster has no session for this client, and may have evicted it",
      fresh);
}

HttpResponse stamp_too_high(Stamp fresh) {
  return session_refusal(
      409,
      "stamp_too_high",
      "Raft-Since is over a second ahead of this server's clock",
      fresh);
}

HttpResponse overloaded() {
  return error_response(
      503,
      "overloaded",
      "too many writes are under way; nothing was changed, try again");
}

HttpResponse data_full(std::uint64_t bytes_max) {
  return error_response(
      507,
      "data_full",
      "the data would become larger than the servers allow, " +
          std::to_string(bytes_max) +
          " bytes (--max-data-bytes). Nothing was changed. Deletes and writes "
          "that shrink a key still succeed; a program's command needs a higher "
          "limit");
}

HttpResponse old_member() {
  return unavailable(
      "a node may have an older version, which cannot apply such a write; "
      "nothing was changed. If this persists, upgrade all nodes, and remove "
      "those that are dead");
}

HttpResponse leadership_lost() {
  return json(503,
              error("leadership_lost",
                    "this node is no longer the leader; the next leader "
                    "decides whether the write is applied. With Raft-Client-Id "
                    "and Raft-Serial a retry is safe: the write is never "
                    "applied twice")
                  .add("outcome", "unknown"));
}

HttpResponse timeout(const std::optional<std::string>& why_not_ready) {
  const std::string cause =
      why_not_ready ? ". Not ready: " + *why_not_ready : "";
  return json(
      504,
      error("timeout",
            "no majority confirmed the write in time; it may still be applied. "
            "With Raft-Client-Id and Raft-Serial a retry is safe: the write is "
            "never applied twice" +
                cause)
          .add("outcome", "unknown"));
}

HttpResponse response_dropped() {
  return json(503,
              error("overloaded",
                    "this server has no memory for the program's response now. "
                    "With Raft-Client-Id and Raft-Serial, send the command "
                    "again to get its response")
                  .add("outcome", "unknown"));
}

HttpResponse unsupported_encoding(const std::string& encoding) {
  HttpResponse response = error_response(
      415,
      "unsupported_media_type",
      "the body is encoded (Content-Encoding: " + encoding +
          "); send it as it is, without that header. Nothing was changed");
  response.headers.emplace_back("Accept-Encoding", "identity");
  return response;
}

// `curl -d` sends a form's Content-Type, which its user has never typed.
HttpResponse unsupported_media_type(const HttpRequest& request) {
  const auto type = header_in(request.headers, "Content-Type");
  return error_response(
      415,
      "unsupported_media_type",
      "the Content-Type is " + quoted_for_log(type.value_or("")) +
          ", but must be application/json, or absent; nothing was changed. "
          "With curl, add -H 'Content-Type: application/json', or use --json "
          "instead of -d (curl 7.82 or later)");
}

}  // namespace raft
