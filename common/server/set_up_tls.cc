#include "common/server/set_up_tls.h"

#include <map>
#include <string>

#include <Poco/String.h>

#include "common/check.h"
#include "common/logging.h"
#include "common/net/socket/socket.h"
#include "common/net/tls/tls.h"
#include "common/program/service.h"

namespace raft {
namespace {

// The certificate must be for the hosts by which others know this node.
TlsOptions tls_options_of(const ServerOptions& options) {
  TlsOptions tls = options.tls;
  if (!options.id) return tls;
  const NodeAddress& self = *options.cluster.find(*options.id);
  tls.host_for_clients = certified_host(self.client);
  const bool has_others = options.cluster.nodes.size() > 1;
  if (has_others) tls.host_for_nodes = certified_host(self.peer);
  return tls;
}

// The names of the clients that may not do everything, each with its option.
std::map<std::string, std::string> restricted_names(const TlsOptions& tls) {
  std::map<std::string, std::string> names;
  for (const auto& name : tls.user_names) names[name] = "--tls-user-names";
  for (const auto& name : tls.reader_names) names[name] = "--tls-reader-names";
  for (const auto& name : tls.viewer_names) names[name] = "--tls-viewer-names";
  return names;
}

// A certificate for a node's host may send RPCs, so no list can restrict it.
Result<void> check_that_no_node_is_restricted(const ServerOptions& options) {
  for (const auto& [name, option] : restricted_names(options.tls)) {
    for (const NodeAddress& node : options.cluster.nodes) {
      if (Poco::icompare(name, certified_host(node.peer)) != 0) continue;
      return failure(
          option + " has " + name + ", the host of node " +
          std::to_string(node.id) +
          ", whose certificate may do everything; give that client a "
          "certificate with a name of its own");
    }
  }
  return {};
}

void say_if_unlisted_clients_are_operators(const ServerOptions& options) {
  const auto restricted = restricted_names(options.tls);
  if (!options.id || restricted.empty()) return;
  if (!options.tls.client_names.empty()) return;
  log_warning(
      "a client whose certificate is in no list may do everything, so a typing "
      "error in " +
      restricted.begin()->second +
      " grants all rights; list the operators in --tls-client-names");
}

// A template such as "$HOST.corp.example" leaves such a name by mistake.
void say_if_a_name_matches_a_domain(const ServerOptions& options) {
  if (!options.id) return;
  auto names = restricted_names(options.tls);
  for (const auto& name : options.tls.client_names) {
    names.emplace(name, "--tls-client-names");
  }
  for (const auto& [name, option] : names) {
    if (!name.starts_with('.')) continue;
    log_warning(option + " has " + name +
                ", which begins with a dot, and so matches every host in that "
                "domain; if you mean one host, list its whole name");
  }
}

// Warns if TLS is optional, or if it is off and the node is open to other
// machines, because an operator may not know who can reach it.
void say_if_open(const ServerOptions& options) {
  if (!options.id) return;
  const NodeAddress& self = *options.cluster.find(*options.id);
  const bool is_open =
      is_open_to_others(self.client) || is_open_to_others(self.peer);
  if (tls_mode() == TlsMode::kOptional) {
    log_warning(
        "TLS is optional: start this node without --tls-optional when all "
        "nodes have TLS");
  } else if (tls_mode() == TlsMode::kOff && is_open) {
    log_warning(
        "without TLS, anyone who can connect to this node can read and change "
        "its data; see --tls-cert");
  }
}

}  // namespace

void set_up_tls(const ServerOptions& options) {
  if (options.tls.is_server) {
    or_refuse(check_that_no_node_is_restricted(options));
    const auto tls = init_tls(tls_options_of(options));
    // Use fatal(), not refuse(), because a restart may succeed: while a machine
    // boots, another service may still have to write the files.
    if (!tls) fatal(tls.error().message + "; nothing was changed");
  }
  say_if_open(options);
  say_if_unlisted_clients_are_operators(options);
  say_if_a_name_matches_a_domain(options);
}

}  // namespace raft
