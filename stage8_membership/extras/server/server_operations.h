// A Server's features for operators: it logs or exits when the guard rejects a
// message (an Objection), tracks other clusters that call this one, completes a
// move to new addresses, and runs a user's program, the *machine*
// (docs/own_machine.md).
//
// The Server calls these functions on its event loop, unless a comment says
// otherwise.
#pragma once

#include <atomic>
#include <cstdint>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "common/threads/worker.h"
#include "known_data.h"
#include "operations/machine/own_machine.h"
#include "peers/transport.h"
#include "replica/replica.h"

namespace raft {

class Server;
struct ServerStatus;

// The operators' part of a ServerStatus. replica_extras.h explains the terms.
struct OperationsStatus {
  std::uint64_t data_bytes_max = 0;  // the limit that it enforces as leader
  std::size_t waiting_clients = 0;  // the number of open long polls
  bool is_stalled = false;
  // The founders that a new cluster awaits. Empty if there was no leader yet.
  std::vector<NodeId> unheard = {};
  std::string its_cluster = {};  // the old cluster that the first one runs in
  bool is_restored = false;  // the cluster began with a backup
};

class Operations {
 public:
  // The arguments must outlive this. `transport` and `snapshot_worker` are not
  // used before start(). Ends the process if the user's program does not start.
  Operations(Server& server,
             Replica& replica,
             Transport& transport,
             Trace& trace,
             Worker& snapshot_worker);

  // To be called when the store is loaded from disk, before the loop starts.
  void start();

  // May append to `events`, which the replica handles next.
  void before_run(std::vector<Event>& events);

  // To be called after each run of the replica, before any of `output` is sent
  // or stored, because the guard may demand that the process ends.
  void after_run(const ReplicaOutput& output);

  // Tells the program this node's role. Call it when the status is published.
  void before_answers();

  // Adds the state of the user's program to a new snapshot. The snapshot worker
  // does that, before any task that is posted to it later.
  void add_machine_state(std::shared_ptr<KvSnapshot> snapshot);

  // The thread that stops the server calls these three in order. After
  // prepare_stop(), the program's clients have `stop_ms` left.
  void prepare_stop(std::int64_t stop_ms);
  void save_machine();  // REQUIRES: the loop and the log writer still run
  void stop() { machine_.stop(); }

  OperationsStatus status() const;

  // For announce(). It does not change after start().
  const std::string& rejoin_notice() const { return rejoin_notice_; }

  // True if a stopping server must finish its snapshot. That is so if the
  // user's program dumps its state: its next version must begin with the dump.
  bool needs_snapshot_at_stop() const { return machine_.has_dump(); }

  // Any thread may call these three.
  OtherClusters& other_clusters() const { return transport_.other_clusters(); }
  KeptLists& kept_lists() { return replica_.kept_lists(); }
  OwnMachine& machine() { return machine_; }

 private:
  void report(const Objection& objection);
  void trim_kept_lists(bool is_store_replaced, TimePoint now);
  void check_members() const;
  void propose_moves(std::vector<Event>& events) const;
  MachineHost machine_host();
  void hand_over_to_next();  // transfers the leadership to the next node id
  void settle_machine();  // waits until the program has caught up

  Server& server_;
  Replica& replica_;
  Transport& transport_;
  Trace& trace_;
  Worker& snapshot_worker_;
  KnownData known_data_;
  OwnMachine machine_;
  std::string rejoin_notice_;
  std::set<NodeId> reported_;  // the nodes that report() has warned of
  bool has_named_founders_ = false;  // in a warning
  std::atomic<Index> stored_snapshot_ = 0;  // the log on disk begins after it
  std::atomic<bool> is_stopping_ = false;
  Worker list_worker_;  // destroys the states of lists, which may take long
};

// Returns a message that says which founders a new cluster awaits, and what to
// do about them.
std::string founders_warning(const OperationsStatus& status);

// Returns a message that says what to check in a cluster that commits nothing.
// REQUIRES: the cluster is stalled.
std::string stall_warning(const ServerStatus& status);

}  // namespace raft
