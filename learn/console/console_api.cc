#include "learn/console/console_api.h"

#include <algorithm>
#include <utility>

#include <Poco/JSONString.h>
#include <Poco/StringTokenizer.h>

#include "common/number.h"
#include "common/trace/trace.h"
#include "learn/console/access.h"
#include "learn/console/page_files.h"

namespace raft {
namespace {

constexpr char kJson[] = "application/json";
constexpr std::int64_t kStartTimeoutMs = 10'000;  // for nodes to get ready

// The election timeout for "never", in ms: so long that no election starts.
constexpr char kNoElectionTimeout[] = "50000:60000";

ApiResult<std::uint64_t> read_number(const std::string& text) {
  if (const auto number = number_in(text)) return *number;
  return refusal(400, "\"" + text + "\" is not a number");
}

std::unexpected<ApiError> no_such_request() {
  return refusal(404, "there is no such request");
}

// Returns the election timeout in `body` as MIN:MAX, or "" if it has none.
ApiResult<std::string> election_timeout_in(const JsonObject& body) {
  if (!body.has("election_timeout_ms")) return "";
  const auto text = body.string("election_timeout_ms");
  if (!text) return refusal(400, text.error().message);
  if (*text == "never") return kNoElectionTimeout;
  if (range_in(*text, /*max=*/60'000)) return *text;
  return refusal(400, "election_timeout_ms must be MIN:MAX or never");
}

ApiResult<void> respond_with(const ApiResult<std::string>& command,
                             const ConsoleApi::Respond& respond) {
  if (!command) return std::unexpected(command.error());
  respond(console_response(
      200, JsonWriter().add("command", *command).text(), kJson));
  return {};
}

// Returns the words as a JSON array of strings.
std::string json_list(const std::vector<std::string>& words) {
  std::string list;
  for (const std::string& word : words) {
    if (!list.empty()) list += ',';
    list += Poco::toJSON(word);
  }
  return "[" + list + "]";
}

// Returns all files of scenes/ as one JSON array.
std::string scenes() {
  std::string list;
  for (const auto& [name, text] : page_files()) {
    if (!name.starts_with("scenes/")) continue;
    if (!list.empty()) list += ',';
    list += text;
  }
  return "[" + list + "]";
}

}  // namespace

HttpResponse console_response(int status,
                              std::string body,
                              const std::string& content_type) {
  return {.status = status,
          .headers = ConsoleAccess::headers(content_type),
          .body = std::move(body)};
}

HttpResponse console_error(int status, const std::string& message) {
  return console_response(
      status, JsonWriter().add("error", message).text(), kJson);
}

ConsoleApi::ConsoleApi(ClusterControl& control,
                       ClientCommands& clients,
                       TraceMerger& events,
                       Recording& recording,
                       Post post)
    : control_(control),
      clients_(clients),
      events_(events),
      recording_(recording),
      post_(std::move(post)) {}

void ConsoleApi::handle(const HttpRequest& request, const Respond& respond) {
  const auto done = dispatch(request, respond);
  if (!done) respond(console_error(done.error().status, done.error().message));
}

ApiResult<void> ConsoleApi::dispatch(const HttpRequest& request,
                                     const Respond& respond) {
  constexpr std::string_view kPrefix = "/api/";
  const std::string_view whole = request.path();
  if (!whole.starts_with(kPrefix)) return no_such_request();
  if (request.method == "GET") return get(request, respond);
  const auto body =
      JsonObject::parse(request.body.empty() ? "{}" : request.body);
  if (!body) return refusal(400, "the body is " + body.error().message);
  const std::string path(whole.substr(kPrefix.size()));
  const Poco::StringTokenizer parts(path, "/");
  if (request.method == "POST" && path == "client") {
    return run_client(request, respond);
  }
  if (request.method == "POST" && path == "cluster") {
    return renew(*body, respond);
  }
  if (parts.count() == 3 && parts[0] == "nodes") {
    return act_on_node(request, parts[1], parts[2], *body, respond);
  }
  if (request.method == "PUT" && parts.count() == 2 && parts[0] == "links") {
    return set_link(parts[1], *body, respond);
  }
  return no_such_request();
}

ApiResult<void> ConsoleApi::get(const HttpRequest& request,
                                const Respond& respond) {
  const std::string_view path = request.path();
  if (path == "/api/cluster") {
    respond(console_response(200, control_.description().text(), kJson));
  } else if (path == "/api/scenes") {
    respond(console_response(200, scenes(), kJson));
  } else if (path == "/api/trace") {
    respond(console_response(200, recording_.lines(), "application/x-ndjson"));
  } else if (path == "/api/events") {
    constexpr std::string_view kAfter = "after=";
    const std::string query(request.query());
    if (!query.starts_with(kAfter)) return refusal(400, "after=N is missing");
    const auto after = read_number(query.substr(kAfter.size()));
    if (!after) return std::unexpected(after.error());
    Poll poll{.after = *after, .since = Clock::now(), .respond = respond};
    if (!answer_poll(poll)) polls_.push_back(std::move(poll));
  } else {
    return no_such_request();
  }
  return {};
}

// Responds to a long poll if it is time to, and returns whether it did: at once
// if many events wait, after a short delay if few do, and after a timeout if
// none do. The delay batches events, because many small responses are slow.
bool ConsoleApi::answer_poll(const Poll& poll) {
  constexpr std::uint64_t kManyEvents = 1000;
  constexpr auto kDelay = std::chrono::milliseconds(50);
  constexpr auto kTimeout = std::chrono::seconds(20);
  const auto waited = Clock::now() - poll.since;
  const bool has_events = recording_.end() != poll.after;
  const bool has_many =
      has_events && (poll.after > recording_.end() ||
                     recording_.end() - poll.after > kManyEvents);
  if (!has_many && waited < (has_events ? kDelay : kTimeout)) return false;
  const Recording::Batch batch = recording_.after(poll.after);
  poll.respond(
      console_response(200,
                       JsonWriter()
                           .add("next", batch.next)
                           .add("has_more", batch.next < recording_.end())
                           .add("lost", batch.lost)
                           .add("now_us", wall_clock_us())
                           .add_json("events", "[" + batch.events + "]")
                           .text(),
                       kJson));
  return true;
}

// Replaces the cluster with a new, empty one. Responds once its nodes are
// ready.
ApiResult<void> ConsoleApi::renew(const JsonObject& body,
                                  const Respond& respond) {
  const auto timeout = election_timeout_in(body);
  if (!timeout) return std::unexpected(timeout.error());
  NewCluster wanted{.election_timeout_ms = *timeout};
  JsonFields fields(body);
  if (body.has("nodes")) wanted.nodes = fields.number("nodes");
  if (body.has("snapshot_log_bytes")) {
    wanted.snapshot_log_bytes = fields.number("snapshot_log_bytes");
  }
  if (fields.error()) return refusal(400, fields.error()->message);
  const auto command = control_.renew(wanted);
  if (!command) return std::unexpected(command.error());
  PendingStart start{.deadline = deadline_in_ms(kStartTimeoutMs),
                     .command = *command,
                     .respond = respond};
  for (NodeId id = 1; id <= wanted.nodes; ++id) start.nodes.push_back(id);
  starts_.push_back(std::move(start));
  return {};
}

// Runs the stage's client program with the query's words as its arguments, and
// responds when it has finished.
ApiResult<void> ConsoleApi::run_client(const HttpRequest& request,
                                       const Respond& respond) {
  const auto query = split_query(request.query());
  if (!query) return refusal(400, "the query can't be decoded");
  std::vector<std::string> words;
  for (const auto& [name, value] : *query) {
    if (name == "word") words.push_back(value);
  }
  const auto command = clients_.command_line(words, control_.addresses());
  if (!command) return std::unexpected(command.error());
  JsonWriter event;
  event.add("id", ++commands_started_).add_json("arguments", json_list(words));
  const auto on_finished = [this, post = post_, event, respond](
                               const ClientCommands::Finished& finished) {
    post([this, event, respond, finished] {
      const JsonWriter result =
          JsonWriter()
              .add("output", finished.output)
              .add("status", static_cast<std::uint64_t>(finished.status))
              .add("ms", finished.ms);
      events_.add(
          "client", wall_clock_us(), JsonWriter(event).add_fields(result));
      respond(console_response(200, result.text(), kJson));
    });
  };
  const auto begun = clients_.run(*command, on_finished);
  if (!begun) return begun;
  events_.add("client", wall_clock_us(), event);
  return {};
}

ApiResult<void> ConsoleApi::act_on_node(const HttpRequest& request,
                                        const std::string& node,
                                        const std::string& what,
                                        const JsonObject& body,
                                        const Respond& respond) {
  const auto id = read_number(node);
  if (!id) return std::unexpected(id.error());
  if (request.method == "PUT") {
    if (what == "faults") {
      return respond_with(control_.set_faults(*id, body), respond);
    }
    if (what == "log") {
      return respond_with(control_.preset_log(*id, body), respond);
    }
    return no_such_request();
  }
  if (request.method != "POST") return no_such_request();
  if (what == "kill") return respond_with(control_.kill(*id), respond);
  if (what == "pause") return respond_with(control_.pause(*id), respond);
  if (what == "continue") return respond_with(control_.resume(*id), respond);
  if (what != "restart" && what != "join") return no_such_request();
  const auto timeout = election_timeout_in(body);
  if (!timeout) return std::unexpected(timeout.error());
  const auto command =
      what == "join" ? control_.join(*id) : control_.restart(*id, *timeout);
  if (!command) return std::unexpected(command.error());
  starts_.push_back({.nodes = {*id},
                     .deadline = deadline_in_ms(kStartTimeoutMs),
                     .command = *command,
                     .respond = respond});
  return {};
}

ApiResult<void> ConsoleApi::set_link(const std::string& ends,
                                     const JsonObject& body,
                                     const Respond& respond) {
  const Poco::StringTokenizer ids(ends, "-");
  if (ids.count() != 2) return refusal(400, "invalid link: expected A-B");
  const auto one = read_number(ids[0]);
  if (!one) return std::unexpected(one.error());
  const auto other = read_number(ids[1]);
  if (!other) return std::unexpected(other.error());
  const auto is_cut = body.boolean("cut");
  if (!is_cut) return refusal(400, is_cut.error().message);
  return respond_with(control_.set_link(*one, *other, *is_cut), respond);
}

void ConsoleApi::run_iteration() {
  std::erase_if(polls_, [this](const Poll& poll) { return answer_poll(poll); });
  std::erase_if(starts_, [this](PendingStart& start) {
    std::erase_if(start.nodes,
                  [this](NodeId id) { return control_.is_ready(id); });
    if (!start.nodes.empty() && Clock::now() < start.deadline) return false;
    start.respond(
        console_response(200,
                         JsonWriter()
                             .add("command", start.command)
                             .add_json("cluster", control_.description().text())
                             .text(),
                         kJson));
    return true;
  });
}

}  // namespace raft
