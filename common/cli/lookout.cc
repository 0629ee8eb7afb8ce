#include "common/cli/lookout.h"

#include <algorithm>
#include <functional>
#include <memory>
#include <utility>

#include "common/api/server_choice.h"
#include "common/api/survey.h"

namespace raft {
namespace {

// Each idle watch costs its server one health check in this time.
constexpr std::int64_t kHealthyMs = 5000;

constexpr std::int64_t kCheckMsMax = 1000;

class Lookout {
 public:
  explicit Lookout(std::vector<std::string> servers)
      : servers_(std::move(servers)) {}

  bool is_left_behind(const std::string& server,
                      const OneCluster& cluster,
                      Deadline deadline) {
    std::vector<std::string> others = servers_;
    std::erase(others, server);
    if (others.empty()) return false;
    if (server == healthy_ && Clock::now() < next_check_) return false;
    NodeStatus own = ask({server}, Ask::kReadiness, deadline).front();
    if (own.is_ready) {
      healthy_ = server;
      next_check_ = deadline_in_ms(kHealthyMs);
      return false;
    }
    // Behind a proxy, only its id shows that the server is the others' leader.
    if (own.failure.empty())
      own = ask({server}, Ask::kStatus, deadline).front();
    std::vector<NodeStatus> nodes =
        ask(others, Ask::kStatusAndReadiness, deadline);
    std::erase_if(nodes, [&](const auto& node) { return !cluster.has(node); });
    const NodeStatus* best = best_informed(nodes);
    if (best == nullptr || !best->is_ready) return false;
    const bool still_leads =
        best->leader == own.id || best->leader_address == server;
    return !still_leads;
  }

 private:
  std::vector<NodeStatus> ask(const std::vector<std::string>& addresses,
                              Ask what,
                              Deadline deadline) {
    const std::int64_t left_ms = microseconds_until(deadline) / 1000;
    Survey survey(addresses, what, &connections_);
    survey.finish(deadline_in_ms(std::min(left_ms / 4, kCheckMsMax)));
    for (const std::string& address : addresses) {
      auto connection = survey.take_connection(address);
      if (connection) connections_.emplace(address, std::move(*connection));
    }
    return survey.nodes();
  }

  const std::vector<std::string> servers_;
  Connections connections_;  // kept, because each new one may cost a handshake
  std::string healthy_;  // the server that has last passed a check
  TimePoint next_check_ = {};  // of that server
};

}  // namespace

Client with_lookout(Client client, const std::vector<std::string>& servers) {
  client.on_silence(std::bind_front(&Lookout::is_left_behind,
                                    std::make_shared<Lookout>(servers)));
  return client;
}

}  // namespace raft
