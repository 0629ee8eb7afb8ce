#include "operations/machine/json_program.h"

#include <cmath>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <system_error>
#include <utility>

#include <Poco/RegularExpression.h>

#include "common/check.h"
#include "common/json.h"
#include "common/logging.h"
#include "common/number.h"
#include "operations/machine/excerpt.h"

namespace raft {
namespace {

// Wait::expects_many is set while at least this many more responses are due.
constexpr std::uint64_t kManyResponses = 4;

// How much of an ignored line is examined and shown.
constexpr std::size_t kShownBytes = 200;

Response content_of(const std::string& path) {
  std::error_code error;
  const std::uintmax_t size = std::filesystem::file_size(path, error);
  std::string content(error ? 0 : size, '\0');
  std::ifstream file(path, std::ios::binary);
  if (file.read(content.data(), std::ssize(content)) && !error) return content;
  return failed(ProgramFailure::kDeclined, "the program did not write " + path);
}

// Some JSON libraries write each number as 1.0, or an id as "1".
Result<std::uint64_t> id_in(const JsonObject& response) {
  constexpr double kExactMax = 9e15;
  const double real = response.real("id").value_or(-1);
  if (0 <= real && real <= kExactMax && real == std::floor(real)) {
    return static_cast<std::uint64_t>(real);
  }
  const auto digits = number_in(response.string("id").value_or(""));
  return digits ? *digits : response.number("id");
}

// Returns the result or the error that `object`, the parsed `line`, holds.
// Fails if the object is no response, but for example a line of logging.
Result<Response> response_in(const JsonObject& object, std::string_view line) {
  const auto declined = [](const std::string& why) {
    return Result<Response>(std::in_place,
                            failed(ProgramFailure::kDeclined, why));
  };
  const auto error = object.string_or_null("error");
  if (object.has("error") && (!error || *error)) {
    if (error && !(*error)->empty()) {
      return declined("the program: " + excerpt(**error, 1000));
    }
    return declined(
        "the program's response has an \"error\" that is not null: " +
        excerpt(line, 1000));
  }
  const auto result = object.string_or_null("result");
  if (result) return Result<Response>(std::in_place, result->value_or(""));
  if (object.has("result")) {
    return declined("in the program's response, " + result.error().message);
  }
  // Go's omitempty leaves out an empty result.
  if (object.has_only("id error")) return Result<Response>(std::in_place, "");
  return std::unexpected(result.error());
}

// Whether `line` begins like a response, however malformed: it has one of its
// fields in some notation, and is no copy of a request.
bool resembles_response(std::string_view line) {
  const auto has_field = [&](const std::string& names) {
    const Poco::RegularExpression field("\\b(" + names + R"()["']? *[:=])",
                                        Poco::RegularExpression::RE_CASELESS);
    Poco::RegularExpression::Match match = {};
    return field.match(std::string(line.substr(0, kShownBytes)), match) > 0;
  };
  return has_field("result|error") || (has_field("id") && !has_field("kind"));
}

}  // namespace

bool is_json_greeting(std::string_view line) {
  const auto object = JsonObject::parse(line);
  return object && object->string("protocol") == "raft-state-machine/1";
}

JsonProgram::JsonProgram(std::unique_ptr<LineChannel> channel,
                         std::string file,
                         std::int64_t query_ms,
                         std::uint64_t first_id,
                         std::size_t bytes_per_call)
    : channel_(std::move(channel)),
      file_(std::move(file)),
      query_ms_(query_ms),
      bytes_per_call_(bytes_per_call),
      last_id_(first_id - 1) {}

std::vector<Response> JsonProgram::apply(
    const std::vector<std::string_view>& commands, CommandTurn turn) {
  const std::uint64_t first_id = resumed_id_.value_or(last_id_ + 1);
  if (!std::exchange(resumed_id_, std::nullopt)) send_commands(commands);
  CHECK(last_id_ - first_id < commands.size());
  Wait wait = {.what = "a command", .is_ahead = turn == CommandTurn::kAhead};
  std::vector<Response> responses;
  std::size_t bytes = 0;
  for (std::uint64_t id = first_id; id <= last_id_; ++id) {
    wait.expects_many = last_id_ - id >= kManyResponses;
    Response response = response_to(id, wait);
    // This response shows that the program has survived the previous command.
    if (response && bytes >= bytes_per_call_) {
      responses_.emplace(id, std::move(response));
      resumed_id_ = id;
      return responses;
    }
    if (response) bytes += response->size();
    responses.push_back(std::move(response));
    if (responses.back()) continue;
    ProgramFailure failure = responses.back().error();
    if (failure.cause == ProgramFailure::kDeclined) return responses;
    // The program reads requests ahead, so it may have exited because of the
    // previous command. Report the failure there.
    if (responses.size() > 1) responses.pop_back();
    if (commands.size() > 1 && failure.cause == ProgramFailure::kRequest) {
      failure.cause = ProgramFailure::kUnclear;
    }
    responses.back() = std::unexpected(std::move(failure));
    return responses;
  }
  if (auto failure = channel_->wait_until_idle(wait)) {
    responses.back() = std::unexpected(std::move(*failure));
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
    if (failure) response = std::unexpected(*failure);
  }
  std::remove(file_.c_str());
  return response;
}

void JsonProgram::send_commands(const std::vector<std::string_view>& commands) {
  std::string requests;
  for (const std::string_view command : commands) {
    requests += request("apply", "text", command);
  }
  channel_->send(requests);
}

std::string JsonProgram::request(const char* kind,
                                 const char* field,
                                 std::string_view value) {
  JsonWriter json;
  json.add("id", ++last_id_).add("kind", kind).add(field, value);
  return json.text() + "\n";
}

// A line that is no response may be logging, which the response still follows.
// So it fails the request only when the program goes on to wait for input.
Response JsonProgram::response_to(std::uint64_t id, Wait wait) {
  std::string flaw;  // of the ignored line that is closest to a response
  bool is_close = false;  // whether that line resembles a response
  // The time is short, because the client soon tries the next node, and would
  // otherwise never learn why its request has failed.
  wait.idle_ms = query_ms_ * 3 / 10;
  wait.has_tried_to_respond = [&is_close](std::string_view unfinished) {
    return is_close || resembles_response(unfinished);
  };
  while (!responses_.contains(id)) {
    Response line = channel_->receive(wait);
    if (!line) {
      if (line.error().cause == ProgramFailure::kDeclined && !flaw.empty()) {
        line.error().why += ". It has printed " + flaw;
      }
      return line;
    }
    const Result<void> taken = take_response(*line, id);
    if (taken || is_json_greeting(*line)) continue;
    const std::string ignored =
        excerpt(*line, kShownBytes) +
        ", which is no response: " + taken.error().message;
    log_information("ignoring the program's output " + ignored);
    if (!is_close) flaw = ignored;
    is_close = is_close || resembles_response(*line);
  }
  channel_->note_response();
  return std::move(responses_.extract(id).mapped());
}

// Adds the response that `line` holds to responses_. Fails, with the reason, if
// the line responds to no pending request from `first_id` on.
Result<void> JsonProgram::take_response(std::string_view line,
                                        std::uint64_t first_id) {
  const auto object = JsonObject::parse(line);
  if (!object) {
    return failure("it must be one JSON object on a line of its own (" +
                   object.error().message + ")");
  }
  const auto id = id_in(*object);
  if (!id) return std::unexpected(id.error());
  auto response = response_in(*object, line);
  if (!response) return std::unexpected(response.error());
  const bool is_pending = first_id <= *id && *id <= last_id_;
  if (is_pending && responses_.emplace(*id, std::move(*response)).second) {
    return {};
  }
  return failure("the request has the id " + std::to_string(first_id) +
                 ", not " + std::to_string(*id));
}

}  // namespace raft
