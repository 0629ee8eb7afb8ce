#include "common/api/api_lines.h"

#include <utility>

#include "common/api/api_json.h"
#include "common/api/line_budget.h"
#include "common/logging.h"

namespace raft {
namespace {

std::string not_executed(const std::string& code, const std::string& message) {
  return error(code, message).add("outcome", "not_executed").text();
}

// As in: a client sends put "greeting" "hello", and the response is ok
void log_request(std::string_view line, const std::string& response) {
  const auto request = JsonObject::parse(line);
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
  const auto handler = [answer = std::move(answer)](std::string_view line) {
    std::string response = answer(line);
    if (is_logging_debug()) log_request(line, response);
    return response;
  };
  return within_budget(
      {.address = address,
       .handler = handler,
       .too_long_answer = not_executed(
           "too_large",
           "a line may have 2097152 bytes; nothing was changed and the "
           "connection is closed"),
       .too_many_answer =
           not_executed("unavailable",
                        "too many connections; nothing was changed, try again"),
       .overloaded_answer =
           not_executed("overloaded",
                        "this server has no room for the request now; nothing "
                        "was changed, try again")},
      std::move(value_bytes));
}

}  // namespace raft
