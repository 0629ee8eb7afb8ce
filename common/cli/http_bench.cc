#include "common/cli/http_bench.h"

#include <algorithm>
#include <cstdio>
#include <deque>
#include <map>
#include <sys/socket.h>
#include <utility>

#include "common/api/one_cluster.h"
#include "common/api/server_choice.h"
#include "common/cli/bench.h"
#include "common/json.h"
#include "common/net/http/http_connection.h"

namespace raft {
namespace {

constexpr int kRedirectionsMax = 5;  // of one request

class HttpBenchConnection : public BenchConnection {
 public:
  // Gets go to one of the preferred servers, by `number`.
  HttpBenchConnection(const ServerChoice& choice,
                      OneCluster cluster,
                      std::size_t number,
                      std::int64_t timeout_ms)
      : cluster_(std::move(cluster)),
        servers_(choice.preferred),
        leader_(choice.leader.empty() ? servers_.front() : choice.leader),
        timeout_ms_(timeout_ms) {
    const auto first = static_cast<std::ptrdiff_t>(number % servers_.size());
    std::ranges::rotate(servers_, servers_.begin() + first);
    servers_.insert(
        servers_.end(), choice.last_resort.begin(), choice.last_resort.end());
  }

  Result<void> send(const std::vector<BenchRequest>& requests) override {
    using Kind = BenchRequest::Kind;
    deadline_ = deadline_in_ms(timeout_ms_);
    std::vector<HttpRequest> messages;
    for (const BenchRequest& request : requests) {
      HttpRequest& message = messages.emplace_back();
      message.target = "/v1/kv/" + percent_encode(request.key);
      if (request.kind == Kind::kDelete) message.method = "DELETE";
      if (request.kind != Kind::kPut) continue;
      message.method = "PUT";
      message.body = JsonWriter().add("value", request.value).text();
    }
    const std::string& usual =
        requests.front().kind == Kind::kGet ? server() : leader_;
    auto sent = send_to(usual, messages);
    // If that server is dead, one of the others is asked.
    for (std::size_t i = 0; !sent && i < servers_.size(); ++i) {
      if (servers_[i] == usual && servers_.size() > 1) continue;
      number_ = i;
      sent = send_to(server(), messages);
    }
    return sent;
  }

  Result<void> receive() override {
    was_not_executed_ = false;
    for (int redirections = 0;; ++redirections) {
      const Waiting oldest = std::move(waiting_.front());
      waiting_.pop_front();
      const auto connection = connections_.find(oldest.server);
      if (connection == connections_.end()) {
        return failure("the connection has ended");
      }
      auto response = connection->second.receive(deadline_);
      if (!response) {
        connections_.clear();
        return std::unexpected(response.error());
      }
      if (is_done(*response, oldest.request)) return {};
      const std::string leader = redirected_to(*response);
      if (leader.empty() || redirections == kRedirectionsMax) {
        was_not_executed_ = says_not_executed(response->body);
        return failure("the server responded " +
                       std::to_string(response->status) + " " + response->body);
      }
      // Its turn comes after the others'.
      leader_ = leader;
      const auto sent = send_to(leader, {oldest.request});
      if (!sent) return sent;
    }
  }

  bool was_not_executed() const override { return was_not_executed_; }

  bool has_response() const override {
    const auto connection = connections_.find(waiting_.front().server);
    return connection == connections_.end() || connection->second.has_input();
  }

  int descriptor() const override {
    return connections_.at(waiting_.front().server).descriptor();
  }

 private:
  struct Waiting {
    HttpRequest request = {};
    std::string server = {};
  };

  const std::string& server() const { return servers_[number_]; }

  Result<HttpConnection> connect(const std::string& server) {
    // One that can't be reached does not use up the time of the others.
    const Deadline end =
        std::min(deadline_,
                 deadline_in_ms(timeout_ms_ /
                                static_cast<std::int64_t>(servers_.size())));
    const OneCluster::Line line{
        .connect = [&] { return HttpConnection::connect(server, end); },
        .exchange =
            [&](HttpConnection& over, const HttpRequest& request) {
              return over.exchange(request, end);
            }};
    Connections made;
    const auto connection = cluster_.connection_to(server, made, line);
    if (!connection) return failure(connection.error().message);
    return std::move(**connection);
  }

  Result<void> send_to(const std::string& server,
                       const std::vector<HttpRequest>& requests) {
    auto found = connections_.find(server);
    if (found == connections_.end()) {
      auto connection = connect(server);
      if (!connection) return std::unexpected(connection.error());
      found = connections_.emplace(server, std::move(*connection)).first;
    }
    auto sent = found->second.send_all(requests, deadline_);
    if (!sent && std::ranges::count(waiting_, server, &Waiting::server) == 0) {
      connections_.erase(found);
      return sent;
    }
    // Older requests need the connection: receive() fails them, and these.
    if (!sent) ::shutdown(found->second.descriptor(), SHUT_RDWR);
    for (const HttpRequest& request : requests) {
      waiting_.push_back({.request = request, .server = server});
    }
    return {};
  }

  // 404 is not an error: a follower may not have the key yet, and the put
  // before a delete may have failed.
  static bool is_done(const HttpResponse& response,
                      const HttpRequest& request) {
    return response.status == 200 ||
           (response.status == 404 && request.method != "PUT");
  }

  OneCluster cluster_;
  std::vector<std::string> servers_;  // in the order in which they are tried
  std::size_t number_ = 0;  // of the one that takes the gets
  std::string leader_;  // the last known one
  const std::int64_t timeout_ms_;
  bool was_not_executed_ = false;
  std::map<std::string, HttpConnection> connections_;  // by server
  std::deque<Waiting> waiting_;  // for responses, the oldest first
  Deadline deadline_ = {};
};

}  // namespace

int run_http_bench(const BenchOptions& options,
                   const std::vector<std::string>& servers) {
  const auto survey = [&] {
    Survey round(servers, Ask::kStatusAndReadiness);
    // A node that is left out would distort the result, so each gets more time.
    wait_for_round(round, options.timeout_ms, kStrangerWaitMs);
    return round.nodes();
  };
  const std::vector<NodeStatus> nodes = survey();
  auto choice = choose_among(nodes);
  if (!choice) {
    std::fprintf(stderr, "error: %s\n", choice.error().message.c_str());
    return exit_status(Outcome::kNotExecuted);
  }
  OneCluster cluster;
  for (const NodeStatus& node : nodes) cluster.learn_from(node);
  std::size_t next = 0;
  const BenchConnect connect = [&] {
    return std::make_unique<HttpBenchConnection>(
        *choice, cluster.copy(), next++, options.timeout_ms);
  };
  return run_bench(options, connect, [&] {
    if (auto newer = choose_among(survey())) choice = std::move(newer);
  });
}

}  // namespace raft
