#include "common/server/set_up_tls.h"

#include <map>
#include <string>

#include <Poco/String.h>

#include "common/check.h"
#include "common/logging.h"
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

void say_if_optional(const ServerOptions& options) {
  if (!options.id || !options.tls.is_optional) return;
  log_warning(
      "TLS is optional: start this node without --tls-optional when all nodes "
      "have TLS");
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
  say_if_optional(options);
  say_if_a_name_matches_a_domain(options);
}

}  // namespace raft
