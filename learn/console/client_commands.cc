#include "learn/console/client_commands.h"

#include <algorithm>
#include <chrono>
#include <csignal>
#include <filesystem>
#include <optional>
#include <string_view>
#include <system_error>
#include <utility>

#include "common/cli/client_options.h"
#include "common/cli/commands.h"
#include "common/deadline.h"
#include "common/program/child_process.h"
#include "common/program/options.h"
#include "common/trace/json_excerpt.h"

namespace raft {
namespace {

constexpr std::size_t kRunningMax = 8;

// The page may not run a command that uses a file, runs a program, or never
// ends.
bool is_for_page(const std::string& name) {
  return name != "set-members" && name != "lock" && name != "watch";
}

bool is_for_page(const ClientOptions& options) {
  return is_for_page(options.command.front()) && options.value_file.empty() &&
         options.output_file.empty();
}

// Returns the value of --server. In a stage without client sessions, a retry
// is not safe. There the client takes only the first address, the leader's.
std::string servers_of(const std::vector<NodeAddress>& servers,
                       const std::string& stage) {
  std::string list;
  for (const NodeAddress& server : servers) {
    if (!list.empty()) list += ',';
    list += server.client;
    if (!stage_has(stage, "sessions")) break;
  }
  return list;
}

// Completes "add-member 6" with the client and peer addresses of node 6.
void add_addresses(std::vector<std::string>& words,
                   const std::vector<NodeAddress>& servers) {
  if (words.size() != 2 || words.front() != "add-member") return;
  for (const NodeAddress& server : servers) {
    if (std::to_string(server.id) != words[1]) continue;
    words.insert(words.end(), {server.client, server.peer});
    return;
  }
}

// Returns the duration in "bench [SECONDS]", or "" unless it is 1 to 10.
std::string bench_seconds(const std::vector<std::string>& words) {
  constexpr char kDefault[] = "3";
  if (words.size() == 1) return kDefault;
  if (words.size() > 2) return "";
  const std::string& text = words[1];
  const bool is_number =
      text == "10" || (text.size() == 1 && '1' <= text[0] && text[0] <= '9');
  return is_number ? text : "";
}

ClientCommands::Finished run_client(const std::vector<std::string>& command,
                                    const std::atomic<bool>& is_stopping) {
  constexpr std::size_t kOutputBytesMax = 4 << 20;
  constexpr std::int64_t kPollMs = 100;
  // The client's exit status for a write that may or may not have happened.
  constexpr int kOutcomeUnknown = 4;
  const TimePoint begin = Clock::now();
  ChildProcess client(
      {.command = command, .captures_stdout = true, .captures_stderr = true});
  std::string output;
  std::string error;
  std::optional<ExitStatus> status;
  while (!status) {
    if (is_stopping || output.size() > kOutputBytesMax) {
      client.send_signal(SIGKILL);
    }
    // Returns early when there is output, or when the client has ended.
    while (client.read_output(output, deadline_in_ms(kPollMs)) &&
           output.size() <= kOutputBytesMax && !is_stopping) {
    }
    while (client.read_error(error, Clock::now())) {
    }
    status = client.wait(deadline_in_ms(1));
  }
  // Reads the output that the client wrote just before it ended.
  while (client.read_output(output, Clock::now())) {
  }
  while (client.read_error(error, Clock::now())) {
  }
  const auto passed = std::chrono::duration_cast<std::chrono::milliseconds>(
      Clock::now() - begin);
  std::string& text = output.empty() ? error : output;
  if (text.ends_with('\n')) text.pop_back();
  return {.output = text.starts_with('{') ? json_excerpt(text)
                                          : text.substr(0, kExcerptBytesMax),
          .status = status->signal == 0 ? status->code : kOutcomeUnknown,
          .ms = static_cast<std::uint64_t>(passed.count())};
}

}  // namespace

std::vector<JsonWriter> commands_for_page(const std::string& stage) {
  std::vector<JsonWriter> commands;
  for (const CommandSpec& command : client_commands(stage)) {
    if (!is_for_page(command.name)) continue;
    std::string usage = command.name;
    if (!command.argument.empty()) usage += " " + command.argument;
    commands.push_back(
        JsonWriter().add("usage", usage).add("help", command.help));
  }
  return commands;
}

ClientCommands::ClientCommands(std::string client, std::string stage)
    : client_(std::move(client)), stage_(std::move(stage)) {}

ClientCommands::~ClientCommands() {
  is_stopping_ = true;
  for (Running& one : running_) one.thread.join();
}

ApiResult<std::vector<std::string>> ClientCommands::command_line(
    const std::vector<std::string>& given,
    const std::vector<NodeAddress>& servers) const {
  std::vector<std::string> line = {
      client_, "--server", servers_of(servers, stage_)};
  if (!given.empty() && given.front() == "bench") {
    const std::string seconds = bench_seconds(given);
    if (seconds.empty()) return refusal(400, "usage: bench [1 to 10 seconds]");
    line.insert(line.end(), {"--seconds", seconds, "bench"});
    return line;
  }
  std::vector<std::string> words = given;
  add_addresses(words, servers);
  words = typed_words(stage_, words);
  const auto command = parse_command(stage_, words);
  if (!command) return refusal(400, command.error().message);
  const std::string& name = command->command.front();
  if (!is_for_page(*command)) {
    return refusal(400,
                   "this works in a terminal only: it uses a file, runs a "
                   "program, or never ends");
  }
  // A membership change lasts until the new member has caught up with the log.
  const bool is_change = name.ends_with("-member");
  line.insert(line.end(), {"--timeout-ms", is_change ? "60000" : "10000"});
  if (!command->json) line.push_back("--json");
  line.insert(line.end(), words.begin(), words.end());
  return line;
}

ApiResult<void> ClientCommands::run(const std::vector<std::string>& command,
                                    OnFinished on_finished) {
  std::error_code ignored;
  if (!std::filesystem::exists(client_, ignored)) {
    return refusal(503, "the client is not built; ./play builds it");
  }
  remove_finished();
  if (running_.size() >= kRunningMax) {
    return refusal(503, "eight clients are already waiting; try again later");
  }
  Running& one = running_.emplace_back();
  one.thread =
      std::thread([this, &one, command, on_finished = std::move(on_finished)] {
        on_finished(run_client(command, is_stopping_));
        one.is_over = true;
      });
  return {};
}

void ClientCommands::remove_finished() {
  for (Running& one : running_) {
    if (one.is_over) one.thread.join();
  }
  std::erase_if(running_,
                [](const Running& one) { return !one.thread.joinable(); });
}

}  // namespace raft
