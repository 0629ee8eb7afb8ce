// The shell around a RaftNode: it owns the parts and connects them.
//
// Clients' writes and the other nodes' messages come on many threads. Each is
// posted as an event to loop_, whose thread handles them one by one: it gives
// the event to the node, sends and applies what the node puts out, and answers
// the client. What only that thread uses needs no lock.
//
//   Server server(options);  // serves its peers from here on
//   Api api(server, options.client_address);
//   wait_for_stop_signal();
//   api.stop();
//   server.stop();
#pragma once

#include <future>
#include <map>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "common/cluster/members.h"
#include "common/deadline.h"
#include "common/node_id.h"
#include "common/server/server_options.h"
#include "common/threads/event_loop.h"
#include "common/trace/trace.h"
#include "peers/transport.h"
#include "raft/raft_node.h"
#include "store/kv_store.h"
#include "store/write_result.h"

namespace raft {

// What a server says of itself.
struct ServerStatus {
  std::string stage = {};
  NodeId id = kNoNode;
  Role role = Role::kFollower;
  NodeId leader = kNoNode;
  std::string leader_client_address = {};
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
  const KvStore& store() const { return store_; }

 private:
  struct Proposal {
    Command command = {};
    Deadline deadline = {};  // after it the client waits no longer
    std::promise<WriteResult> result = {};
  };

  using Event = std::variant<Proposal, Envelope>;

  // All of these run on the loop's thread.
  void handle(Proposal proposal);
  void handle(const Envelope& request);
  bool process(Output output);
  void apply(const Entry& entry);
  bool deliver(const Envelope& envelope);
  void log_unconfirmed(Index index);

  const ServerOptions options_;
  const Members members_;
  Trace trace_;
  KvStore store_;
  RaftNode node_;
  std::map<Index, std::promise<WriteResult>> pending_writes_;  // by their entry
  TimePoint next_warning_ = {};  // the earliest, for an unconfirmed write
  EventLoop<Event> loop_;
  Transport transport_;
};

}  // namespace raft
