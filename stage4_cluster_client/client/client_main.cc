// The client program: one command, its answer, an exit status; or a prompt.
#include "client.h"
#include "common/cli/client_options.h"
#include "common/cli/http_bench.h"
#include "common/cli/node_table.h"
#include "common/cli/prompt.h"
#include "common/cli/set_up_http.h"
#include "common/cli/show.h"
#include "common/cli/stage_hint.h"
#include "common/program/output.h"

namespace raft {
namespace {

// Who leads, and how far the others are.
Reply all_nodes(const ClientOptions& options) {
  const auto table = node_table(options.servers, options.timeout_ms);
  if (table) return {.outcome = Outcome::kDone, .value = *table};
  return {.outcome = Outcome::kNotExecuted, .message = table.error().message};
}

Reply run(Client& client, const ClientOptions& options) {
  const auto& words = options.command;
  if (words[0] == "get") return client.get(words[1]);
  if (words[0] == "put") return client.put(words[1], words[2]);
  if (words[0] == "delete") return client.remove(words[1]);
  if (words[0] == "list") return client.list(words.size() > 1 ? words[1] : "");
  if (words[0] == "status" && options.table) return all_nodes(options);
  if (words[0] == "status") return client.status();
  if (options.expect_absent) return client.cas(words[1], {}, words[2]);
  return client.cas(words[1], words[2], words[3]);
}

}  // namespace
}  // namespace raft

int main(int argc, char** argv) {
  using namespace raft;
  const auto options = parse_client_options(RAFT_STAGE, argc, argv);
  set_up_http(options);
  if (!options.command.empty() && options.command[0] == "bench") {
    return end_output(run_http_bench(options.bench, options.servers));
  }
  Client client(options.servers, options.timeout_ms);
  if (options.command.empty()) {
    return end_output(
        run_prompt(RAFT_STAGE, options, [&](const ClientOptions& line) {
          return show(with_stage_hint(run(client, line), line), line);
        }));
  }
  const Reply reply = with_stage_hint(run(client, options), options);
  return end_output(show(reply, options));
}
