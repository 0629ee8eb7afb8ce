#include "common/server/announce.h"

#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <unistd.h>

#include "common/logging.h"
#include "common/program/options.h"
#include "common/program/read_tls_options.h"
#include "common/program/service.h"
#include "common/program/version.h"
#include "common/server/stop_signal.h"

namespace raft {
namespace {

// True if this is the installed package's server, which has a name of its own.
bool is_installed() {
  return std::string(program_invocation_short_name) == "raft-server";
}

// The options with which a client finds all servers of `cluster`.
std::string servers_option(const Cluster& cluster) {
  std::string options;
  if (const auto base_port = base_port_of(cluster)) {
    if (cluster.nodes.size() != kNodesDefault) {
      options += "--nodes " + std::to_string(cluster.nodes.size()) + " ";
    }
    if (*base_port != kBasePortDefault) {
      options += "--base-port " + std::to_string(*base_port) + " ";
    }
    return options;
  }
  for (const NodeAddress& node : cluster.nodes) {
    options += (options.empty() ? "--server " : ",") + node.client;
  }
  return options + " ";
}

// A client's command line, up to its subcommand.
std::string client_with_options(const ServerOptions& options,
                                const std::string& server) {
  const bool is_default =
      server == built_in_cluster(1, kBasePortDefault).nodes.front().client;
  return (is_installed() ? "raft-client" : bazel_run(options.stage, "client")) +
         " " + tls_options_for_clients(options.tls) +
         (stage_has(options.stage, "sessions") ? servers_option(options.cluster)
          : is_default                         ? ""
                                               : "--server " + server + " ");
}

// Such a node refuses writes, and its stage's client does not follow a
// redirect.
bool is_follower_without_redirect(const ServerOptions& options) {
  return stage_has(options.stage, "peers") &&
         !stage_has(options.stage, "sessions") && options.id &&
         *options.id != options.cluster.leader;
}

std::string example_command(const ServerOptions& options) {
  if (is_follower_without_redirect(options)) return "status";
  if (!options.join || !options.id) return "put greeting hello";
  const NodeAddress* self = options.cluster.find(*options.id);
  return "add-member " + std::to_string(self->id) + " " + self->client + " " +
         self->peer;
}

// Whether one of the kernel's lists of ports has `port`: "7001,8000-8009", or
// a range with a tab.
bool is_listed(const std::string& setting, int port) {
  std::ifstream file("/proc/sys/net/ipv4/" + setting);
  for (std::string range; std::getline(file, range, ',');) {
    int first = 0;
    int last = 0;
    const int count = std::sscanf(range.c_str(), "%d%*c%d", &first, &last);
    if (count == 1) last = first;
    if (count >= 1 && first <= port && port <= last) return true;
  }
  return false;
}

void warn_if_ephemeral(const std::string& address) {
  const int port = std::atoi(address.c_str() + address.rfind(':') + 1);
  if (!is_listed("ip_local_port_range", port)) return;
  if (is_listed("ip_local_reserved_ports", port)) return;
  log_warning("port " + std::to_string(port) +
              " is in the ephemeral range: while this node is down, an "
              "outgoing connection may take it and prevent a restart. Choose "
              "a port outside net.ipv4.ip_local_port_range, or add it to "
              "net.ipv4.ip_local_reserved_ports");
}

}  // namespace

void announce(const ServerOptions& options, const std::string& rejoin_notice) {
  warn_if_ephemeral(options.client_address);
  if (stage_has(options.stage, "peers")) {
    warn_if_ephemeral(options.cluster.find(*options.id)->peer);
  }
  if (std::getenv(kLauncherVariable) != nullptr) return;
  notify_ready();
  if (is_service()) return;
  if (!rejoin_notice.empty()) std::puts(rejoin_notice.c_str());
  const std::string command =
      client_with_options(options, options.client_address) +
      (rejoin_notice.empty() ? example_command(options) : "members");
  std::printf(
      "node %s serves clients at %s (pid %d); Ctrl-C stops it. "
      "Try, in another terminal:\n  %s\n",
      std::to_string(*options.id).c_str(),
      options.client_address.c_str(),
      getpid(),
      command.c_str());
  std::fflush(stdout);
}

void log_version(const ServerOptions& options) {
  if (!options.id || std::getenv(kLauncherVariable) != nullptr) return;
  log_information("node " + std::to_string(*options.id) + " starts, version " +
                  short_version());
}

std::string bazel_run(const std::string& stage, const std::string& program) {
  // How to call Bazel from outside of the container of tools/setup.sh.
  const char* bazel = std::getenv("RAFT_BAZEL");
  return std::string(bazel ? bazel : "bazel") + " run //" + stage + ":" +
         program + " --";
}

std::string client_command(const ServerOptions& options,
                           const std::string& server) {
  return client_with_options(options, server) + example_command(options);
}

}  // namespace raft
