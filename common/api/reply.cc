#include "common/api/reply.h"

#include "common/json.h"

namespace raft {
namespace {

// The outcome that an error of the server stands for; `otherwise` if it does
// not say whether a write was executed.
Outcome outcome_of(const JsonObject& answer, Outcome otherwise) {
  const auto code = answer.string("error");
  if (code == "bad_request" || code == "too_large" || code == "forbidden") {
    return Outcome::kBadRequest;
  }
  if (code == "not_found" || code == "conflict" || code == "state_gone") {
    return Outcome::kNotFoundOrMismatch;
  }
  // Report only this attempt: the client knows the outcomes of its earlier
  // ones.
  if (answer.string("attempt") == "refused") return Outcome::kNotExecuted;
  const auto outcome = answer.string("outcome");
  if (outcome == "not_executed") return Outcome::kNotExecuted;
  return outcome == "unknown" ? Outcome::kUnknown : otherwise;
}

Reply nonsense(const std::string& answer) {
  return {.outcome = Outcome::kUnknown,
          .message = "invalid response from the server: " + answer};
}

// Builds a Reply from the response `json`. `answer` is its parsed form.
Reply reply_of(const std::string& json,
               const JsonObject& answer,
               Outcome outcome) {
  Reply reply{.outcome = outcome, .json = json};
  const auto value = answer.string("value");
  if (value) reply.value = *value;
  reply.index = answer.number("index").value_or(0);
  if (outcome != Outcome::kDone) {
    reply.error = answer.string("error").value_or("");
    reply.message = answer.string("message").value_or(json);
    reply.fresh_stamp = answer.number("since").value_or(kNoStamp);
  }
  return reply;
}

}  // namespace

Reply reply_to(const std::string& line) {
  if (line.starts_with("HTTP/")) {
    return nonsense("HTTP instead of a JSON line (does it run another stage?)");
  }
  const auto answer = JsonObject::parse(line);
  const auto ok = answer ? answer->boolean("ok") : failure("");
  if (!ok) return nonsense(line);
  // An error without an outcome answers a read: nothing was to be executed.
  return reply_of(
      line,
      *answer,
      *ok ? Outcome::kDone : outcome_of(*answer, Outcome::kNotExecuted));
}

Reply reply_to(const HttpResponse& answer) {
  const auto json = JsonObject::parse(answer.body);
  if (!json) {
    return nonsense("status " + std::to_string(answer.status) + " " +
                    answer.body);
  }
  const bool is_done = answer.status == 200;
  return reply_of(
      answer.body,
      *json,
      is_done ? Outcome::kDone : outcome_of(*json, Outcome::kUnknown));
}

// A response has no field with the reason alone, so this removes the words that
// the servers add to it.
std::string without_claim_of_no_change(std::string message) {
  for (const char* claim :
       {"nothing was changed", "Nothing was changed", "changed nothing"}) {
    const std::size_t at = message.find(claim);
    if (at == std::string::npos) continue;
    const std::size_t begin = message.find_last_of(";.,", at);
    const std::size_t end = message.find_first_of(";.:", at);
    if (begin == std::string::npos) {
      message.replace(0, end, "an attempt was refused");
    } else {
      message.erase(begin, end - begin);
    }
  }
  return message;
}

Result<bool> take_page(const std::string& json,
                       std::vector<ListEntry>& entries) {
  const auto page = JsonObject::parse(json);
  if (!page) return std::unexpected(page.error());
  JsonFields fields(*page);
  const auto objects = fields.objects("entries");
  for (const JsonObject& object : objects) {
    JsonFields entry(object);
    entries.push_back(
        {.key = entry.string("key"), .value = entry.string("value")});
    fields.note(entry.error());
  }
  const bool has_more = fields.boolean("more") && !objects.empty();
  if (fields.error()) return std::unexpected(*fields.error());
  return has_more;
}

std::string json_of(const std::vector<ListEntry>& entries) {
  std::vector<JsonWriter> objects;
  for (const auto& [key, value] : entries) {
    objects.push_back(JsonWriter().add("key", key).add("value", value));
  }
  return JsonWriter().add_objects("entries", objects).add("more", false).text();
}

}  // namespace raft
