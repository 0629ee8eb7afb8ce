// Runs the stage's client program for the console's page: only a fixed list of
// commands, without a shell, and with a time limit.
//
// Each command runs in a thread of its own, so that the learner can kill a node
// while a client waits.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <list>
#include <string>
#include <thread>
#include <vector>

#include "common/cluster/cluster.h"
#include "common/json_writer.h"
#include "learn/console/api_error.h"

namespace raft {

// Returns the "usage" and the "help" of each command that the page may run in
// `stage`.
std::vector<JsonWriter> commands_for_page(const std::string& stage);

class ClientCommands {
 public:
  struct Finished {
    std::string output = {};  // its stdout, or else its stderr; shortened
    int status = 0;  // the client's exit status
    std::uint64_t ms = 0;  // how long it ran
  };
  using OnFinished = std::function<void(Finished)>;

  // `client` is the path of the stage's client program.
  ClientCommands(std::string client, std::string stage);

  // Kills the clients that are still running.
  ~ClientCommands();

  // Returns the command line that runs the client command `words`. Fails if the
  // command is invalid, uses a file, runs a program, or never ends.
  ApiResult<std::vector<std::string>> command_line(
      const std::vector<std::string>& words,
      const std::vector<NodeAddress>& servers) const;

  // Runs a command line; `on_finished` is called once, from another thread. At
  // most eight run at the same time.
  ApiResult<void> run(const std::vector<std::string>& command,
                      OnFinished on_finished);

 private:
  struct Running {
    std::thread thread = {};
    std::atomic<bool> is_over = false;
  };

  void remove_finished();

  const std::string client_;
  const std::string stage_;
  std::atomic<bool> is_stopping_ = false;
  std::list<Running> running_;
};

}  // namespace raft
