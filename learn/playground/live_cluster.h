// A cluster in virtual time that a person controls. Its servers are those of
// the simulator in tests/sim: the stage's own Replica on its own Storage, with
// a simulated disk. But here a learner chooses the faults, and not a random
// seed.
//
// A subclass creates the servers, and provides their network and their clients.
// There are two subclasses: the web site's (book/live/) and the playground's
// (cluster.h).
//
// Not thread-safe.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "learn/web/driver.h"
#include "tests/sim/parts/fault_plan.h"
#include "tests/sim/parts/sim_schedule.h"
#include "tests/sim/server/sim_server.h"

namespace raft {

inline constexpr int kLiveHeartbeatTicks = 5;  // as on a real server

class LiveCluster {
 public:
  // Called when a node reads a message, or when the message finds it down.
  using Receipt = std::function<void(const Letter&, bool is_read)>;

  // How the network carries one message.
  struct Trip {
    Microseconds time = 0;  // until the message arrives
    Receipt receipt = {};
    // If set, it is called at the time of arrival. True drops the message.
    std::function<bool()> is_lost = {};
  };

  struct Arrival {
    Letter letter = {};
    Receipt receipt = {};
  };

  struct Node {
    std::unique_ptr<SimServer> server = {};
    bool is_paused = false;
    bool is_disk_held = false;  // if true, the disk finishes no write
    // The messages that a paused node reads when it resumes, as a real process
    // finds them in its sockets.
    std::vector<Arrival> unread = {};
  };

  virtual ~LiveCluster() = default;

  // Starts a new node, or one that is down.
  void start(NodeId id) {
    Node& node = nodes[id];
    node.is_paused = node.is_disk_held = false;
    if (!node.server) {
      node.server = make_server(id);
      keep_ticking(node);
    }
    boot(*node.server);
    run(node);
  }

  void kill(NodeId id) {
    nodes.at(id).server->crash();
    nodes.at(id).unread.clear();
  }

  // Runs a node until it is idle. Its disk takes no time.
  void run(Node& node) {
    if (node.is_paused) return;
    SimServer& server = *node.server;
    before_run(server);
    for (const auto& [letter, receipt] : std::exchange(node.unread, {})) {
      receipt(letter, /*is_read=*/true);
      server.push(letter);
    }
    run_until_idle(server, node.is_disk_held, [&](SimServer::Done done) {
      for (Letter& letter : done.messages) send(letter);
      after_iteration(server, done);
    });
  }

  SimSchedule schedule = {};  // Call its run_until() to advance the time.
  std::map<NodeId, Node> nodes = {};

 private:
  // A paused node keeps this many messages, and drops further ones. It reads
  // them all at once, and its trace (trace_pipe.h) would skip the events of a
  // larger burst.
  static constexpr std::size_t kUnreadMax = 20;

  virtual std::unique_ptr<SimServer> make_server(NodeId id) = 0;

  // Returns how the message travels, or std::nullopt if it is lost. The
  // subclass may shorten the message.
  virtual std::optional<Trip> trip_of(Letter& letter) = 0;

  // boot() starts the server. tick() advances its clock, and is also called
  // while the server is down.
  virtual void boot(SimServer& server) = 0;
  virtual void tick(SimServer& server) { server.tick(); }

  // These hooks let a subclass observe a server, and kill it.
  virtual void before_run(SimServer&) = 0;
  virtual void after_iteration(SimServer&, const SimServer::Done&) = 0;

  // Ticks the node's clock now, and again after each kSimTick.
  void keep_ticking(Node& node) {
    schedule.at(kSimTick, [this, &node] { keep_ticking(node); });
    tick(*node.server);
    run(node);
  }

  void send(Letter& letter) {
    std::optional<Trip> trip = trip_of(letter);
    if (!trip) return;
    const Arrival arrival{std::move(letter), std::move(trip->receipt)};
    schedule.at(trip->time, [this, arrival, is_lost = trip->is_lost] {
      if (!is_lost || !is_lost()) deliver(arrival);
    });
  }

  void deliver(const Arrival& arrival) {
    Node& node = nodes.at(arrival.letter.to);
    if (!node.server->is_running()) {
      return arrival.receipt(arrival.letter, /*is_read=*/false);
    }
    if (node.unread.size() < kUnreadMax) node.unread.push_back(arrival);
    run(node);
  }
};

}  // namespace raft
