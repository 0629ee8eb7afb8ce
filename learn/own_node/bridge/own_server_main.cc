// A stage's server in which a learner's program replaces the RaftNode of some
// nodes (own_raft_node.cc). ./play starts it.
//
// $RAFT_OWN_PROGRAM is the program's command. $RAFT_OWN_NODE selects the nodes:
// an id, such as "3", or "all". The other nodes run the stage's server. With
// the value "relay", all nodes run the stage's server, and the program is a
// relay in front of each node's peer port (docs/own_network.md).
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <string>
#include <thread>
#include <unistd.h>
#include <vector>

#include "common/check.h"
#include "common/server/announce.h"
#include "common/server/launch.h"
#include "common/server/listening.h"
#include "common/server/server_options.h"
#include "common/server/stop_signal.h"
#include "learn/console/set_up_any_stage.h"
#include "server/api.h"
#include "server/server.h"

namespace {

// The text of learn/processes.py, which starts the relay, and kills it when the
// node ends.
constexpr const char* kWatchdog =
#include "learn/processes.inc"
    ;

// Replaces this process with the stage's ordinary server.
[[noreturn]] void become_stage_server(std::vector<char*> arguments) {
  arguments.push_back(nullptr);
  execv(raft::this_program().replace_filename("server").c_str(),
        arguments.data());
  raft::fatal("cannot start the stage's server");
}

// Starts the relay at the node's peer port. Returns the option that makes the
// node listen behind it, 100 ports higher.
std::string start_relay(const raft::NodeAddress& self) {
  const std::string port = self.peer.substr(self.peer.rfind(':') + 1);
  const std::string behind = std::to_string(std::stoi(port) + 100);
  const std::string command = std::getenv("RAFT_OWN_PROGRAM");
  setenv("RAFT_OWN_PROGRAM", (command + " " + port + " " + behind).c_str(), 1);
  // Passes the script in a variable, so that it needs no quoting for the shell.
  setenv("RAFT_OWN_GUARD", kWatchdog, /*overwrite=*/1);
  // The pipe stays open across exec. When it closes, because the node has
  // ended, processes.py kills the relay.
  if (popen(R"(exec python3 -Ic "$RAFT_OWN_GUARD" >&2)", "w") == nullptr) {
    raft::fatal("cannot start the relay");
  }
  return "--listen=" + self.client + ",127.0.0.1:" + behind;
}

}  // namespace

int main(int argc, char** argv) {
  raft::prepare_stop_signal();
  auto options = raft::parse_server_options(RAFT_STAGE, argc, argv);
  const char* const own = std::getenv("RAFT_OWN_NODE");
  if (own == nullptr || std::getenv("RAFT_OWN_PROGRAM") == nullptr) {
    raft::fatal("./play --node starts this");
  }
  const bool is_all = own == std::string("all");
  const bool is_relay = own == std::string("relay");
  if (!options.id) {
    if (!is_all && !is_relay &&
        !options.cluster.find(std::strtoull(own, nullptr, 10))) {
      raft::fatal("there is no node " + std::string(own) + " in the cluster");
    }
    // Without --id, this process becomes the launcher of a local cluster, which
    // runs this program again for each node.
    raft::set_up_any_stage(options);
    return raft::launch(options, argc, argv);
  }
  const std::string id = std::to_string(*options.id);
  std::vector<char*> arguments(argv, argv + argc);
  if (is_relay) {
    std::string listen = start_relay(*options.cluster.find(*options.id));
    arguments.push_back(listen.data());
    become_stage_server(arguments);
  }
  if (own != id && !is_all) become_stage_server(arguments);
  raft::set_up_any_stage(options);
  raft::check_addresses(options);
  // The program keeps its files in this directory, and the server keeps its
  // mirror of the program's state in a subdirectory.
  const auto directory =
      std::filesystem::absolute(options.data_dir) / ("node-" + id);
  options.data_dir = directory / "copy";
  if (!std::filesystem::create_directories(options.data_dir)) {
    // The directory exists, so own_raft_node.cc tells the program of a restart.
    setenv("RAFT_OWN_RESTART", "", 1);
  }
  setenv("RAFT_OWN_DIRECTORY", directory.c_str(), 1);
  // The program may hang and block the server, so a signal exits at once.
  std::thread([] {
    raft::wait_for_stop_signal();
    std::_Exit(0);
  }).detach();
  raft::Server server(options);
  raft::Api api(server, options.client_address);
  raft::announce(options);
  while (true) pause();
}
