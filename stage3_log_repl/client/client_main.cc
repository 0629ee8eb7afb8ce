// The client program: one command, its answer, an exit status; or a prompt.
#include "client.h"
#include "common/cli/client_options.h"
#include "common/cli/line_bench.h"
#include "common/cli/prompt.h"
#include "common/cli/show.h"
#include "common/program/output.h"

namespace raft {
namespace {

Reply run(Client& client, const ClientOptions& options) {
  const auto& words = options.command;
  if (words[0] == "get") return client.get(words[1]);
  if (words[0] == "put") return client.put(words[1], words[2]);
  if (words[0] == "delete") return client.remove(words[1]);
  if (words[0] == "status") return client.status();
  if (options.expect_absent) return client.cas(words[1], {}, words[2]);
  return client.cas(words[1], words[2], words[3]);
}

}  // namespace
}  // namespace raft

int main(int argc, char** argv) {
  using namespace raft;
  const auto options = parse_client_options(RAFT_STAGE, argc, argv);
  if (!options.command.empty() && options.command[0] == "bench") {
    return end_output(run_line_bench(options.bench, options.servers.front()));
  }
  Client client(options.servers.front(), options.timeout_ms);
  if (options.command.empty()) {
    return end_output(
        run_prompt(RAFT_STAGE, options, [&](const ClientOptions& line) {
          return show(run(client, line), line);
        }));
  }
  return end_output(show(run(client, options), options));
}
