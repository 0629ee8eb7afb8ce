#include "common/api/one_cluster.h"

#include <algorithm>
#include <utility>

#include "common/api/server_choice.h"
#include "common/api/survey.h"

namespace raft {
namespace {

std::unexpected<Reply> not_sent(const Error& why) {
  return std::unexpected(Reply{.outcome = Outcome::kNotExecuted,
                               .message = why.message,
                               .cause = why.cause});
}

}  // namespace

OneCluster OneCluster::copy() const {
  OneCluster other;
  other.known_ = known_;
  return other;
}

std::optional<Reply> OneCluster::meet(
    const std::vector<std::string>& servers,
    Connections& connections,
    Deadline deadline,
    const std::function<void(const ServerChoice&)>& on_choice) {
  if (known_ || servers.size() == 1) return std::nullopt;
  round_ =
      std::make_shared<Survey>(servers, Ask::kStatusAndReadiness, &connections);
  connections.clear();
  wait_for_round(*round_, microseconds_until(deadline) / 1000);
  const std::vector<NodeStatus> nodes = round_->nodes();
  const auto choice = choose_among(nodes);
  if (!choice) {
    round_.reset();
    return Reply{.outcome = Outcome::kNotExecuted,
                 .error = kTwoClusters,
                 .message = choice.error().message};
  }
  for (const NodeStatus& node : nodes) learn_from(node);
  for (const NodeStatus& node : nodes) {
    auto connection = round_->take_connection(node.address);
    if (!connection || !has(node)) continue;
    connections.emplace(node.address, std::move(*connection));
    unused_.push_back(node.address);
  }
  if (on_choice) on_choice(*choice);
  return std::nullopt;
}

std::vector<std::string> OneCluster::take_latecomers() {
  if (!round_) return {};
  const std::vector<std::string> late = round_->unfinished();
  round_->advance();
  std::vector<std::string> ready;
  for (const NodeStatus& node : round_->nodes()) {
    const bool is_late = std::ranges::count(late, node.address) > 0;
    if (is_late && node.is_ready && has(node)) ready.push_back(node.address);
  }
  if (round_->unfinished().empty()) round_.reset();
  return ready;
}

std::expected<HttpConnection*, Reply> OneCluster::connection_to(
    const std::string& server, Connections& connections, const Line& line) {
  std::erase(unused_, server);
  // A server that restarted has ended the connection: that is better noticed
  // before the request is sent than after, when its outcome is unknown.
  auto kept = connections.extract(server);
  const bool is_open = kept && kept.mapped().is_quiet();
  if (is_open && is_settled()) {
    return &connections.insert(std::move(kept)).position->second;
  }
  auto connection = is_open ? std::move(kept.mapped()) : line.connect();
  if (!connection) return not_sent(connection.error());
  const auto status =
      line.exchange(*connection, named({.target = "/v1/status"}));
  if (!status) return not_sent(failure(server, status.error()).error());
  if (auto refusal = admit(*status, server, connections)) {
    return std::unexpected(std::move(*refusal));
  }
  // A proxy may close the connection after each response (RFC 9112 §9.6).
  if (!connection->is_quiet()) connection = line.connect();
  if (!connection) return not_sent(connection.error());
  return &connections.emplace(server, std::move(*connection)).first->second;
}

void OneCluster::close_unused(Connections& connections) {
  for (const std::string& server : std::exchange(unused_, {})) {
    connections.erase(server);
  }
}

HttpRequest OneCluster::named(HttpRequest request) const {
  if (!known_) return request;
  request.headers.emplace_back("Raft-Cluster",
                               percent_encode(known_->cluster_id));
  return request;
}

bool OneCluster::has(const NodeStatus& node) const {
  if (!known_) return true;
  if (!node.failure.empty() || node.is_of_other_cluster) return false;
  // A node whose log has no origin yet can still become part of any cluster.
  if (node.log_origin.empty() && !known_->log_origin.empty()) return false;
  return are_of_one_cluster(*known_, node);
}

// Until an entry is committed, a new leader may give the log another origin.
bool OneCluster::is_settled() const {
  return known_ && known_->commit_index > 0;
}

// REQUIRES: `node` has responded to a request that named the known cluster.
bool OneCluster::is_successor(const NodeStatus& node) const {
  // A server without a version ignores that name. Any other accepts only the
  // name of its own cluster, or of one that it has replaced.
  if (node.version.empty() || !is_in_a_cluster(node)) return false;
  if (node.cluster_id == known_->cluster_id) return false;
  // The backup may be that of any built-in cluster, since they share their id.
  return known_->cluster_id != kBuiltInClusterId ||
         share_a_member(*known_, node);
}

bool OneCluster::learn_from(const NodeStatus& node) {
  if (is_settled() || !is_in_a_cluster(node) || !has(node)) return false;
  if (known_ && node.commit_index == 0) return false;
  NodeStatus known = node;
  if (node.commit_index == 0) known.log_origin.clear();
  known_ = std::make_shared<const NodeStatus>(std::move(known));
  return true;
}

// Returns a refusal unless the client may send requests to the server that has
// sent this `status`. While no cluster is known, each server may say for itself
// why it does not serve.
std::optional<Reply> OneCluster::admit(const HttpResponse& status,
                                       const std::string& server,
                                       Connections& connections) {
  const NodeStatus node = status_in(status, server);
  if (known_ && is_successor(node)) known_.reset();
  // The other connections were admitted when less was known.
  if (learn_from(node)) connections.clear();
  if (has(node)) return std::nullopt;
  if (!node.failure.empty()) {
    Reply reply = reply_to(status);
    if (reply.error.empty()) reply.message = server + ": " + node.failure;
    if (reply.error != "forbidden") reply.outcome = Outcome::kNotExecuted;
    return reply;
  }
  if (node.is_empty) {
    return Reply{.outcome = Outcome::kNotExecuted,
                 .message = server + " has no data yet"};
  }
  return Reply{.outcome = Outcome::kNotExecuted,
               .error = "other_cluster",
               .message = server + " does not have the data of the cluster " +
                          known_->cluster_id + " that this client has met at " +
                          known_->address +
                          ". To use another cluster, start the client again"};
}

}  // namespace raft
