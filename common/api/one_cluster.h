// Keeps a client with one cluster. An address proves nothing: a list may name
// two clusters by mistake, and a port may have another server tomorrow. A write
// that one cluster has acknowledged would then be missing in the other.
//
// So the client starts with a round of requests to all its addresses, and
// remembers the cluster that responds. From then on, it asks each new
// connection for the node's status before it sends anything else. It moves only
// to a cluster that was restored from its own, and has replaced it.
//
// Belongs to one thread at a time.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "../deadline.h"
#include "../net/http/http_connection.h"
#include "../result.h"
#include "reply.h"

namespace raft {

struct NodeStatus;
struct ServerChoice;
class Survey;

// The error of a Reply if the client's addresses belong to two clusters.
inline constexpr char kTwoClusters[] = "two_clusters";

class OneCluster {
 public:
  using Connections = std::map<std::string, HttpConnection>;  // by server

  // How the client connects to a server, and sends it a request.
  struct Line {
    std::function<Result<HttpConnection>()> connect = {};
    std::function<Result<HttpResponse>(HttpConnection&, const HttpRequest&)>
        exchange = {};
  };

  // Returns one that knows the same cluster, for another client.
  OneCluster copy() const;

  // Makes the round, unless the cluster is known or there is just one server.
  // The round's connections replace `connections`. Tells `on_choice` which
  // servers are best. Returns a refusal if they belong to two clusters.
  std::optional<Reply> meet(
      const std::vector<std::string>& servers,
      Connections& connections,
      Deadline deadline,
      const std::function<void(const ServerChoice&)>& on_choice = {});

  // Remembers the node's cluster, if the node is evidence of one, and tells
  // more than is known. True if it does. meet() does this for all nodes.
  bool learn_from(const NodeStatus& node);

  // Returns the ready nodes of this cluster that have responded to the round
  // after its end, and since the last call. Does not wait.
  std::vector<std::string> take_latecomers();

  // Returns the one of `connections` that leads to `server`, and makes it if
  // there is none. Fails with kNotExecuted if the server does not respond, or
  // is not of this cluster. May close other connections.
  std::expected<HttpConnection*, Reply> connection_to(const std::string& server,
                                                      Connections& connections,
                                                      const Line& line);

  // Closes those connections of the round that no request has used. Otherwise
  // each client would take a place at every node.
  void close_unused(Connections& connections);

  // Returns `request` with the cluster's id, if that is known. So a node can
  // refuse it even if a proxy spreads one connection over many nodes.
  HttpRequest named(HttpRequest request) const;

  // True if the node is of this cluster, or if no cluster is known yet.
  bool has(const NodeStatus& node) const;

 private:
  bool is_settled() const;
  bool is_successor(const NodeStatus& node) const;
  std::optional<Reply> admit(const HttpResponse& status,
                             const std::string& server,
                             Connections& connections);

  std::shared_ptr<const NodeStatus> known_;  // a node of the cluster, or null
  std::shared_ptr<Survey> round_;  // while it waits for latecomers
  std::vector<std::string> unused_;  // servers with a connection of the round
};

}  // namespace raft
