// The shell around a Replica: its threads, its disk and its connections.
//
// Clients' writes and the other nodes' messages come on many threads. Each is
// posted as an event to loop_, whose thread gives them to the replica, a batch
// at a time. It writes to the disk and sends what the replica puts out. What
// only that thread uses needs no lock.
//
//   Server server(options);  // serves its peers from here on
//   Api api(server, options.client_address);
//   wait_for_stop_signal();
//   api.stop();
//   server.stop();
#pragma once

#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "common/cluster/members.h"
#include "common/decisions/decision_log.h"
#include "common/node_id.h"
#include "common/observer/decision_recorder.h"
#include "common/server/server_options.h"
#include "common/threads/event_loop.h"
#include "common/trace/trace.h"
#include "disk/storage.h"
#include "peers/transport.h"
#include "replica/replica.h"

namespace raft {

// What a server says of itself.
struct ServerStatus {
  std::string stage = {};
  NodeId id = kNoNode;
  Role role = Role::kFollower;
  NodeId leader = kNoNode;
  std::string leader_client_address = {};
  Index commit_index = 0;
  Index last_applied = 0;
  Index last_log_index = 0;
  std::size_t keys = 0;
};

class Server {
 public:
  // Serves peers at once. Ends the process when their port is taken.
  explicit Server(const ServerOptions& options);

  // Stops serving peers. REQUIRES: no client waits any more.
  void stop();

  // For Api, from any thread. write() returns when the write is done, rejected,
  // or late.
  WriteResult write(const Command& command);
  std::optional<std::string> read(const std::string& key) const;
  ServerStatus status() const;
  const KvStore& store() const { return replica_.store(); }

 private:
  // All of these run on the loop's thread.
  TimePoint run_iteration(std::vector<Event> events);
  void trace_applied(const Entry& entry);
  void deliver(const Envelope& envelope);
  void publish_status();

  const ServerOptions options_;
  const Members members_;
  const std::unique_ptr<Storage> storage_;
  Trace trace_;
  DecisionRecorder recorder_{/*records_writes=*/is_logging_debug()};
  DecisionLog decision_log_{*options_.id, options_.data_dir};
  Replica replica_;
  mutable std::mutex mutex_;
  ServerStatus status_;  // after the last iteration
  EventLoop<Event> loop_;
  Transport transport_;
};

}  // namespace raft
