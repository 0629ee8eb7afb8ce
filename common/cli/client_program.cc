#include "common/cli/client_program.h"

#include <csignal>

#include "common/cli/client_lock.h"
#include "common/cli/client_members.h"
#include "common/cli/client_watch.h"
#include "common/cli/http_bench.h"
#include "common/cli/lookout.h"
#include "common/cli/node_table.h"
#include "common/cli/prompt.h"
#include "common/cli/set_up_http.h"
#include "common/cli/show.h"
#include "common/program/output.h"

namespace raft {
namespace {

// Returns the status table, which shows the leader and each node's progress.
Reply all_nodes(const ClientOptions& options) {
  const auto table = node_table(options.servers, options.timeout_ms);
  if (table) return {.outcome = Outcome::kDone, .value = *table};
  return {.outcome = Outcome::kNotExecuted, .message = table.error().message};
}

// Joins the command's arguments, without its name, into one line.
std::string line_of(const std::vector<std::string>& words) {
  std::string line = words[1];
  for (std::size_t i = 2; i < words.size(); ++i) line += " " + words[i];
  return line;
}

Reply run(Client& client,
          const ClientOptions& options,
          const ClientCommand& snapshot) {
  const auto& words = options.command;
  if (words[0] == "get") return client.get(words[1]);
  if (words[0] == "put") return client.put(words[1], words[2], options.ttl_s);
  if (words[0] == "delete") return client.remove(words[1]);
  if (words[0] == "list") return client.list(words.size() > 1 ? words[1] : "");
  if (words[0] == "run") return client.run(line_of(words));
  if (words[0] == "ask") return client.ask(line_of(words));
  if (words[0] == "status" && options.table) return all_nodes(options);
  if (words[0] == "status") return client.status();
  if (words[0] == "snapshot") {
    return snapshot ? snapshot(client, options) : client.snapshot();
  }
  if (words[0] == "members") return list_members(client, options);
  if (words[0] == "watch" || words[0] == "lock") {
    return {.outcome = Outcome::kBadRequest,
            .message = words[0] + " works in a shell, and not at this prompt"};
  }
  if (changes_cluster(options)) return change_cluster(client, options);
  if (options.expect_absent) {
    return client.cas(words[1], {}, words[2], options.ttl_s);
  }
  return client.cas(words[1], words[2], words[3], options.ttl_s);
}

}  // namespace

int run_client(const std::string& stage,
               int argc,
               char** argv,
               const ClientCommand& snapshot) {
  const auto options = parse_client_options(stage, argc, argv);
  set_up_http(options);
  if (!options.command.empty() && options.command[0] == "bench") {
    return end_output(run_http_bench(options.bench, options.servers));
  }
  if (!options.command.empty() && options.command[0] == "lock") {
    return end_output(run_locked(options));
  }
  if (!options.command.empty() && options.command[0] == "watch") {
    return run_watch(options);
  }
  // Ignore SIGXFSZ, so that exceeding the file size limit (ulimit -f) is an
  // ordinary write error.
  std::signal(SIGXFSZ, SIG_IGN);
  Client client = with_lookout(Client(options.servers, options.timeout_ms),
                               options.servers);
  if (options.command.empty()) {
    return end_output(
        run_prompt(stage, options, [&](const ClientOptions& line) {
          return show(run(client, line, snapshot), line);
        }));
  }
  return end_output(show(run(client, options, snapshot), options));
}

}  // namespace raft
