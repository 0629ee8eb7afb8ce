#include "operations/machine/json_program.h"

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <system_error>
#include <utility>

#include "common/json.h"
#include "common/logging.h"
#include "common/number.h"
#include "operations/machine/excerpt.h"

namespace raft {
namespace {

// Wait::expects_many is set while at least this many more responses are due.
constexpr std::uint64_t kManyResponses = 4;

Response content_of(const std::string& path) {
  std::error_code error;
  const std::uintmax_t size = std::filesystem::file_size(path, error);
  std::string content(error ? 0 : size, '\0');
  std::ifstream file(path, std::ios::binary);
  if (file.read(content.data(), std::ssize(content)) && !error) return content;
  return failed(ProgramFailure::kDeclined, "the program did not write " + path);
}

// The fast path for the usual response, which has only an id and a result
// without escapes. A JSON parser would cost more than all other work on a
// command. Returns nothing for any other line.
std::optional<std::pair<std::uint64_t, std::string_view>> usual_response_in(
    std::string_view line) {
  const auto skip = [&](std::string_view text) {
    if (line.starts_with(' ')) line.remove_prefix(1);
    if (!line.starts_with(text)) return false;
    line.remove_prefix(text.size());
    return true;
  };
  if (!skip("{\"id\":") || !skip("")) return std::nullopt;
  const std::string_view digits = line.substr(0, line.find(','));
  const auto id = number_in(digits);
  if (!id || !skip(digits) || !skip(",") || !skip("\"result\":") ||
      !skip("\"") ||
      line.substr(std::min(line.find_first_of("\"\\"), line.size())) != "\"}") {
    return std::nullopt;
  }
  return std::pair(*id, line.substr(0, line.size() - 2));
}

}  // namespace

bool is_json_greeting(std::string_view line) {
  // .NET may begin its output with a byte order mark.
  if (line.starts_with("\xEF\xBB\xBF")) line.remove_prefix(3);
  const auto object = JsonObject::parse(line);
  return object &&
         '"' + object->string("protocol").value_or("") + '"' == kJsonProtocol;
}

JsonProgram::JsonProgram(std::unique_ptr<LineChannel> channel,
                         std::string file,
                         std::int64_t query_ms,
                         std::uint64_t first_id)
    : channel_(std::move(channel)),
      file_(std::move(file)),
      query_ms_(query_ms),
      last_id_(first_id - 1) {}

std::vector<Response> JsonProgram::apply(
    const std::vector<std::string_view>& commands, CommandTurn turn) {
  const std::uint64_t first_id = last_id_ + 1;
  std::string requests;
  for (const std::string_view command : commands) {
    requests += request("apply", "text", command);
  }
  channel_->send(requests);
  Wait wait = {.what = "a command", .is_ahead = turn == CommandTurn::kAhead};
  std::vector<Response> responses;
  for (std::uint64_t id = first_id; id <= last_id_; ++id) {
    wait.expects_many = last_id_ - id >= kManyResponses;
    responses.push_back(response_to(id, wait));
    if (responses.back()) continue;
    ProgramFailure failure = responses.back().error();
    if (failure.cause == ProgramFailure::kDeclined) return responses;
    // The program reads requests ahead, so it may have exited because of the
    // previous command. Report the failure there.
    if (responses.size() > 1) responses.pop_back();
    if (commands.size() > 1 && failure.cause == ProgramFailure::kRequest) {
      failure.cause = ProgramFailure::kUnclear;
    }
    responses.back() = tl::make_unexpected(std::move(failure));
    return responses;
  }
  if (auto failure = channel_->wait_until_idle(wait)) {
    responses.back() = tl::make_unexpected(std::move(*failure));
  }
  return responses;
}

Response JsonProgram::query(const std::string& text) {
  channel_->send(request("query", "text", text));
  return response_to(last_id_, {.what = "a query", .limit_ms = query_ms_});
}

Response JsonProgram::snapshot(std::string_view /*earlier*/) {
  std::remove(file_.c_str());
  channel_->send(request("snapshot", "file", file_));
  Response response =
      response_to(last_id_, {.what = "its snapshot", .outlasts_stop = true});
  if (response) response = content_of(file_);
  std::remove(file_.c_str());
  return response;
}

Response JsonProgram::restore(const std::string& dump,
                              std::optional<Deadline> trial_end) {
  std::ofstream file(file_, std::ios::binary);
  file.write(dump.data(), std::ssize(dump));
  file.close();
  Response response =
      failed(ProgramFailure::kDeclined, "cannot write " + file_);
  if (file) {
    channel_->send(request("restore", "file", file_));
    const Wait wait = {.what = "loading its state",
                       .deadline = trial_end.value_or(Deadline::max()),
                       .outlasts_stop = trial_end.has_value()};
    response = response_to(last_id_, wait);
    const auto failure =
        response ? channel_->wait_until_idle(wait) : std::nullopt;
    if (failure) response = tl::make_unexpected(*failure);
  }
  std::remove(file_.c_str());
  return response;
}

std::string JsonProgram::request(const char* kind,
                                 const char* field,
                                 std::string_view value) {
  JsonWriter json;
  json.add("id", ++last_id_).add("kind", kind).add(field, value);
  return json.text() + "\n";
}

Response JsonProgram::response_to(std::uint64_t id, const Wait& wait) {
  while (!responses_.contains(id)) {
    const Response line = channel_->receive(wait);
    if (!line) return line;
    if (take_response(*line, id) || is_json_greeting(*line)) continue;
    const bool has_id = line->find(std::to_string(id)) != line->npos;
    log_information("ignoring output of the program: " + excerpt(*line, 200) +
                    (has_id ? ". A response must be a whole line" : ""));
  }
  channel_->note_response();
  return std::move(responses_.extract(id).mapped());
}

// Adds the response that `line` holds to responses_. Returns false if the line
// responds to no pending request from `first_id` on.
bool JsonProgram::take_response(std::string_view line, std::uint64_t first_id) {
  if (const auto usual = usual_response_in(line)) {
    const auto [id, result] = *usual;
    return first_id <= id && id <= last_id_ &&
           responses_.emplace(id, std::string(result)).second;
  }
  const auto object = JsonObject::parse(line);
  const std::uint64_t id = object ? object->number("id").value_or(0) : 0;
  if (id < first_id || id > last_id_) return false;
  if (object->has("error")) {
    const auto error = object->string_or_null("error");
    if (!error || *error) {
      const std::string why = excerpt(error ? **error : line, 1000);
      const auto declined =
          failed(ProgramFailure::kDeclined, "the program: " + why);
      return responses_.emplace(id, declined).second;
    }
  }
  if (!object->has("result")) return false;
  const auto result = object->string_or_null("result");
  const Response response =
      result ? Response(result->value_or(""))
             : failed(ProgramFailure::kDeclined,
                      "in the program's response, " + result.error().message);
  return responses_.emplace(id, response).second;
}

}  // namespace raft
