#include "common/server/listening.h"

#include <algorithm>
#include <vector>

#include "common/deadline.h"
#include "common/logging.h"
#include "common/net/socket/resolve.h"
#include "common/net/socket/socket.h"
#include "common/program/options.h"
#include "common/program/service.h"

namespace raft {
namespace {

std::string host_of(const std::string& address) {
  return address.substr(0, address.rfind(':'));
}

std::string port_of(const std::string& address) {
  return address.substr(address.rfind(':'));
}

Result<void> listen_at(const std::string& place, const std::string& announced) {
  const std::string own =
      is_address(place) ? place : place + port_of(announced);
  if (!is_address(own)) {
    return failure(
        "--listen must be HOST or HOST:PORT, and after a comma the same for "
        "the other nodes, with brackets around an IPv6 address, not \"" +
        place + "\"");
  }
  listen_elsewhere(announced, own);
  return {};
}

// Debian's installer gives the machine's own name the address 127.0.1.1, where
// no other machine can connect. A server would listen there only, often even if
// another line of /etc/hosts has the name's real address.
void listen_where_others_connect(const std::string& address, bool has_others) {
  constexpr std::int64_t kLookUpMs = 10'000;
  const std::string host = host_of(address);
  if (is_local_host(host)) return;
  const auto found = resolve(address, deadline_in_ms(kLookUpMs));
  if (!found) return;  // the server will say why
  const std::string first = found->front().host().toString();
  if (!found->front().host().isLoopback()) return;
  const std::string why =
      "on this machine " + host + " is " + first +
      ", where no other machine can connect (see /etc/hosts)";
  if (!has_others) return log_information(why + "; --listen can change this");
  constexpr auto kIpv6 = Poco::Net::SocketAddress::IPv6;
  // resolve() lists IPv4 addresses first, so the first one is IPv6 only if the
  // name has no IPv4 address.
  const bool is_ipv6 = found->front().family() == kIpv6 ||
                       std::ranges::any_of(*found, [](const auto& one) {
                         return one.family() == kIpv6 &&
                                !one.host().isLoopback() &&
                                !one.host().isLinkLocal();
                       });
  const std::string own = (is_ipv6 ? "[::]" : "0.0.0.0") + port_of(address);
  listen_elsewhere(address, own);
  log_information(why + "; so this node listens at " + own +
                  ", unless --listen chooses another place");
}

// The nodes that a server runs: without an `id`, it starts all of them.
std::vector<NodeAddress> own_nodes(const Cluster& cluster,
                                   std::optional<NodeId> id) {
  return id ? std::vector{*cluster.find(*id)} : cluster.nodes;
}

void listen_at_own_addresses(const NodeAddress& self, const Cluster& cluster) {
  const bool has_others =
      std::ranges::any_of(cluster.nodes, [&](const NodeAddress& node) {
        const std::string host = host_of(node.peer);
        return host != host_of(self.peer) && !is_local_host(host);
      });
  listen_where_others_connect(self.client, has_others);
  if (has_others) listen_where_others_connect(self.peer, has_others);
}

// Says how a server with these options gets mutual TLS.
std::string way_to_mutual_tls(const ServerOptions& options) {
  if (!stage_has(options.stage, "tls")) {
    return "Use mutual TLS, which stage " +
           std::to_string(first_with().at("tls")) + " adds";
  }
  return "Require mutual TLS (--tls-cert, --tls-ca and --tls-client-names, "
         "without --tls-optional: see \"Secure\" in operating.md)";
}

// From now on, this process ends before it listens beyond loopback.
void keep_to_loopback(const ServerOptions& options) {
  guard_open_addresses([way = way_to_mutual_tls(options)](const auto& address) {
    refuse("will not listen on " + address +
           ", which is not a loopback address: anyone who can connect could "
           "read and change all data; nothing was changed. " +
           way + ", or accept that with the option --insecure");
  });
  for (const NodeAddress& node : own_nodes(options.cluster, options.id)) {
    consult_guard(node.client);
    consult_guard(node.peer);
  }
}

}  // namespace

Result<void> choose_listening(const std::optional<std::string>& listen,
                              const Cluster& cluster,
                              std::optional<NodeId> id) {
  if (!listen) {
    for (const NodeAddress& node : own_nodes(cluster, id)) {
      listen_at_own_addresses(node, cluster);
    }
    return {};
  }
  const std::size_t comma = listen->find(',');
  const std::string for_clients = listen->substr(0, comma);
  std::string for_nodes = for_clients;
  if (comma != std::string::npos) {
    for_nodes = listen->substr(comma + 1);
  } else if (is_address(for_clients)) {
    for_nodes = host_of(for_clients);  // two servers can't share a port
  }
  if (!id && (is_address(for_clients) || is_address(for_nodes))) {
    return failure("--listen with a port needs --id: each node has its own");
  }
  for (const NodeAddress& node : own_nodes(cluster, id)) {
    const auto clients = listen_at(for_clients, node.client);
    if (!clients) return clients;
    const auto nodes = listen_at(for_nodes, node.peer);
    if (!nodes) return nodes;
  }
  return {};
}

void set_up_listening(const ServerOptions& options) {
  or_refuse(choose_listening(options.listen, options.cluster, options.id));
  if (options.tls.is_mutual()) return;
  if (!options.is_insecure) return keep_to_loopback(options);
  if (!options.id) return;  // each node warns
  log_warning(
      "with --insecure, anyone who can connect to this node can read and "
      "change all data");
}

void check_addresses(const ServerOptions& options) {
  const NodeAddress* self = options.cluster.find(*options.id);
  check_address(self->client);
  check_address(self->peer);
}

bool are_one_endpoint(const std::string& one, const std::string& other) {
  const Deadline deadline = deadline_in_ms(1'000);
  const auto first = resolve(one, deadline);
  const auto second = resolve(other, deadline);
  return first && second &&
         std::ranges::find_first_of(*first, *second) != first->end();
}

}  // namespace raft
