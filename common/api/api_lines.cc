#include "common/api/api_lines.h"

#include <memory>
#include <utility>

#include "common/api/api_json.h"
#include "common/logging.h"

namespace raft {
namespace {

// JSON has six bytes for a control character.
constexpr std::size_t kResponseBytesMax = 6 * kValueBytesMax;

std::string not_executed(const std::string& code, const std::string& message) {
  return error(code, message).add("outcome", "not_executed").text();
}

std::string no_memory() {
  return not_executed("overloaded",
                      "this server has no room for the request now; nothing "
                      "was changed, try again");
}

// The key of a request that is valid. To parse each line twice would be slow,
// and most lines have no escape, and only one string "key": the field's name.
std::string key_of(std::string_view line) {
  constexpr std::string_view kName = "\"key\"";
  const std::size_t name = line.find(kName);
  if (line.find('\\') != line.npos || name != line.rfind(kName)) {
    const auto request = request_in(line);
    return request ? key_in(*request).value_or("") : "";
  }
  if (name == line.npos) return "";
  const std::string_view rest =
      line.substr(line.find('"', name + kName.size()) + 1, kKeyBytesMax);
  return std::string(rest.substr(0, rest.find('"')));
}

// As in: a client sends put "greeting" "hello", and the response is ok
void log_request(std::string_view line, const std::string& response) {
  const auto request = request_in(line);
  const std::string op = request ? request->string("op").value_or("") : "";
  std::string text = quoted_for_log(line);
  if (op == "get" || op == "put" || op == "delete" || op == "cas" ||
      op == "status") {
    text = op;
    for (const char* const field : {"key", "expected", "value"}) {
      const auto word = request->string(field);
      if (word) text += " " + quoted_for_log(*word);
    }
  }
  const auto fields = JsonObject::parse(response);
  log_debug("a client sends " + text + ", and the response is " +
            (fields ? fields->string("error").value_or("ok") : "no JSON"));
}

}  // namespace

LineServerOptions api_lines(const std::string& address,
                            std::function<std::string(std::string_view)> answer,
                            ValueBytes value_bytes) {
  const auto large = std::make_shared<LargeValues>(std::move(value_bytes));
  const auto budget = std::make_shared<MemoryBudget>();
  const auto handler = [=, answer = std::move(answer)](std::string_view line) {
    const auto write = has_longer_string(line, kSmallBytesMax)
                           ? large->announce(key_of(line))
                           : nullptr;
    std::string response = answer(line);
    if (is_logging_debug()) log_request(line, response);
    // Only a get and a conflict are large, and they have changed nothing.
    const bool is_large = response.size() > MemoryBudget::kOwnBytes;
    if (!is_large || !budget->is_overdrawn()) return response;
    ++memory_shortages.refusals;
    return no_memory();
  };
  const auto response_bytes = [large](std::string_view line) {
    const bool is_large =
        response_bytes_of(line) > 0 && large->may_be_large(key_of(line));
    return is_large ? kResponseBytesMax : 0;
  };
  return {.address = address,
          .handler = handler,
          .response_bytes = response_bytes,
          .too_long_answer = not_executed(
              "too_large",
              "a line may have 2097152 bytes; nothing was changed and the "
              "connection is closed"),
          .too_many_answer = not_executed(
              "unavailable",
              "too many connections; nothing was changed, try again"),
          .overloaded_answer = no_memory(),
          .budget = budget};
}

}  // namespace raft
