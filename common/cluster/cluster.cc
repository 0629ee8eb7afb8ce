#include "common/cluster/cluster.h"

#include <algorithm>
#include <arpa/inet.h>
#include <set>

#include "common/check.h"
#include "common/files/text_file.h"
#include "common/json.h"
#include "common/number.h"

namespace raft {
namespace {

// However it is written: 0 is 0.0.0.0, and [0::0] is [::].
bool is_any_host(const std::string& host) {
  in_addr ipv4 = {};
  if (inet_aton(host.c_str(), &ipv4) == 1) return ipv4.s_addr == INADDR_ANY;
  if (!host.starts_with('[')) return false;
  in6_addr ipv6 = {};
  const std::string inner = host.substr(1, host.size() - 2);
  return inet_pton(AF_INET6, inner.c_str(), &ipv6) == 1 &&
         IN6_IS_ADDR_UNSPECIFIED(&ipv6);
}

// The line, from 1 on, where `text` stops being JSON. Poco does not tell it.
// But each longer beginning of the text has the same error.
std::size_t line_of(const Error& error, std::string_view text) {
  const auto has_error = [&error](std::string_view beginning) {
    const auto json = JsonObject::parse(beginning);
    return !json && json.error().message == error.message;
  };
  std::size_t good = 0;  // bytes before the error
  std::size_t bad = text.size();
  while (bad - good > 1) {
    const std::size_t middle = good + (bad - good) / 2;
    (has_error(text.substr(0, middle)) ? bad : good) = middle;
  }
  if (has_error("{")) good = text.size();  // the rest is missing
  return 1 + static_cast<std::size_t>(
                 std::ranges::count(text.substr(0, good), '\n'));
}

}  // namespace

const NodeAddress* Cluster::find(NodeId id) const {
  const auto found = std::ranges::find(nodes, id, &NodeAddress::id);
  return found == nodes.end() ? nullptr : &*found;
}

Result<void> check_announced(const std::string& address) {
  const std::string host = address.substr(0, address.rfind(':'));
  if (!is_any_host(host)) return {};
  return failure("no other machine can connect to " + address +
                 ". Give the node the address that others use, and --listen " +
                 host + " to its server");
}

Cluster built_in_cluster(std::uint64_t nodes, std::uint64_t base_port) {
  CHECK(1 <= nodes);
  CHECK(nodes <= kNodesMax);
  Cluster cluster{.cluster_id = kBuiltInClusterId, .leader = 1};
  for (NodeId id = 1; id <= nodes; ++id) {
    const std::string host = "127.0.0.1:";
    cluster.nodes.push_back(
        {.id = id,
         .client = host + std::to_string(base_port + id),
         .peer = host + std::to_string(base_port + 100 + id)});
  }
  return cluster;
}

Result<NodeAddress> node_in(const JsonObject& json) {
  const auto id = json.number("id");
  if (!id) return std::unexpected(id.error());
  if (*id == kNoNode) return failure("a node's id must be 1 or more");
  const auto client = json.string("client");
  if (!client) return std::unexpected(client.error());
  const auto peer = json.string("peer");
  if (!peer) return std::unexpected(peer.error());
  for (const std::string& address : {*client, *peer}) {
    if (!is_address(address)) {
      return failure(
          "\"" + address +
          "\" is not a valid address: expected HOST:PORT or [IPV6]:PORT");
    }
  }
  return NodeAddress{.id = *id, .client = *client, .peer = *peer};
}

JsonWriter json_of(const NodeAddress& node) {
  return JsonWriter()
      .add("id", node.id)
      .add("client", node.client)
      .add("peer", node.peer);
}

std::vector<JsonWriter> json_of(const std::vector<NodeAddress>& nodes) {
  std::vector<JsonWriter> objects;
  for (const NodeAddress& node : nodes) objects.push_back(json_of(node));
  return objects;
}

Result<std::vector<NodeAddress>> nodes_in(const JsonObject& json,
                                          const std::string& name) {
  const auto objects = json.objects(name);
  if (!objects) return std::unexpected(objects.error());
  if (objects->empty()) return failure("\"" + name + "\" is empty");
  std::vector<NodeAddress> nodes;
  for (const JsonObject& object : *objects) {
    const auto node = node_in(object);
    if (!node) return std::unexpected(node.error());
    nodes.push_back(*node);
  }
  const auto checked = check_nodes(nodes);
  if (!checked) return std::unexpected(checked.error());
  std::ranges::sort(nodes, {}, &NodeAddress::id);
  return nodes;
}

Result<void> check_nodes(const std::vector<NodeAddress>& nodes) {
  if (nodes.empty()) return failure("a cluster needs a node");
  if (nodes.size() > kNodesMax) {
    return failure("a cluster has at most " + std::to_string(kNodesMax) +
                   " nodes");
  }
  std::set<NodeId> ids;
  std::set<std::string> addresses;
  for (const NodeAddress& node : nodes) {
    if (!ids.insert(node.id).second) {
      return failure("id " + std::to_string(node.id) + " appears twice");
    }
    for (const std::string& address : {node.client, node.peer}) {
      if (!addresses.insert(address).second) {
        return failure("address " + address + " appears twice");
      }
      // A node without others may have it: clients know another one.
      const auto announced = check_announced(address);
      if (!announced && nodes.size() > 1) return announced;
    }
  }
  return {};
}

bool is_local_host(const std::string& host) {
  return host.starts_with("localhost") || host.starts_with("127.") ||
         host == "[::1]";
}

Result<void> check_local_hosts(const std::vector<NodeAddress>& nodes) {
  const auto is_local = [](const std::string& address) {
    return is_local_host(address.substr(0, address.rfind(':')));
  };
  const auto here = std::ranges::find_if(nodes, is_local, &NodeAddress::peer);
  if (here == nodes.end() ||
      std::ranges::all_of(nodes, is_local, &NodeAddress::peer)) {
    return {};
  }
  return failure("node " + std::to_string(here->id) + " is at " + here->peer +
                 ", a loopback address, which the other machines cannot reach. "
                 "Give it the address that they use, and --listen to its "
                 "server if it can't listen there");
}

Result<Cluster> parse_cluster(const std::string& text) {
  const auto json = JsonObject::parse(text);
  if (!json) return std::unexpected(json.error());
  const auto cluster_id = json->string("cluster_id");
  if (!cluster_id) return std::unexpected(cluster_id.error());
  if (cluster_id->empty()) return failure("\"cluster_id\" is empty");
  const auto nodes = nodes_in(*json, "nodes");
  if (!nodes) return std::unexpected(nodes.error());
  Cluster cluster{.cluster_id = *cluster_id, .nodes = *nodes};
  cluster.leader = cluster.nodes.front().id;
  if (json->has("leader")) {
    const auto leader = json->number("leader");
    if (!leader) return std::unexpected(leader.error());
    if (cluster.find(*leader) == nullptr) {
      return failure("\"leader\" is " + std::to_string(*leader) +
                     ", which is not among the nodes");
    }
    cluster.leader = *leader;
  }
  return cluster;
}

Result<Cluster> read_cluster(const std::string& file) {
  const auto text = read_text_file(file);
  if (!text) {
    return failure("cannot read the cluster file " + text.error().message);
  }
  const auto json = JsonObject::parse(*text);
  if (!json) {
    return failure("cluster file " + file + ", line " +
                   std::to_string(line_of(json.error(), *text)) + ": " +
                   json.error().message);
  }
  auto cluster = parse_cluster(*text);
  if (!cluster) {
    return failure("cluster file " + file + ": " + cluster.error().message);
  }
  return cluster;
}

}  // namespace raft
