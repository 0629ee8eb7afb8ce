#include "common/server/launch.h"

#include <cerrno>
#include <cstring>
#include <string>
#include <system_error>
#include <unistd.h>
#include <vector>

#include "common/check.h"
#include "common/json.h"

namespace raft {
namespace {

// The launcher's path relative to the server: in Bazel's output, and in the
// installed package.
constexpr const char* kPlaces[] = {"../learn/console/launcher",
                                   "../lib/raft-kv/console/launcher"};

std::string launcher_beside(const std::filesystem::path& server) {
  for (const char* place : kPlaces) {
    const auto file = (server.parent_path() / place).lexically_normal();
    std::error_code error;  // on an error, the file counts as missing
    if (std::filesystem::exists(file, error)) return file;
  }
  const auto file = (server.parent_path() / kPlaces[0]).lexically_normal();
  fatal("a local cluster needs " + file.string() +
        ", which is missing; nothing was changed. Build or install the server "
        "again, or start a single node with --id");
}

}  // namespace

std::filesystem::path this_program() {
  // argv[0] would not do, because it may be relative to another directory.
  std::error_code error;
  auto file = std::filesystem::read_symlink("/proc/self/exe", error);
  if (error) {
    fatal("cannot find this program by /proc/self/exe: " + error.message() +
          "; nothing was changed. Mount /proc");
  }
  return file;
}

// This definition is weak, so that the one in learn/console/launch_here.cc
// replaces it.
[[gnu::weak]] int launch(const ServerOptions& options, int argc, char** argv) {
  std::string server = this_program();
  const std::string launcher = launcher_beside(server);
  // Pass the launcher what the arguments don't tell it: which stage this is,
  // and which members are in the data directory.
  JsonWriter more = JsonWriter().add("stage", options.stage);
  if (options.has_stored_addresses) {
    more.add("join", options.join)
        .add_objects("members", json_of(options.cluster.nodes));
  }
  std::string text = more.text();
  std::vector<char*> command = {server.data(), text.data()};
  command.insert(command.end(), argv + 1, argv + argc + 1);
  execv(launcher.c_str(), command.data());
  fatal("cannot start " + launcher + ": " + std::strerror(errno) +
        "; nothing was changed");
}

}  // namespace raft
