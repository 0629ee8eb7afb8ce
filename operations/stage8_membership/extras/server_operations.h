// What a Server does for operators, beside Raft: it acts on the guard's
// objections, keeps track of other clusters that call this one, completes a
// move to new addresses, and runs a user's program (docs/own_machine.md).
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

#include "common/guard/known_data.h"
#include "common/machine/own_machine.h"
#include "common/threads/worker.h"
#include "peers/transport.h"
#include "replica/replica.h"

namespace raft {

class Server;
struct ServerStatus;

// The operators' part of a ServerStatus. Extras explains most of these.
struct OperationsStatus {
  std::uint64_t data_bytes_max = 0;  // that this node allows as the leader
  std::size_t waiting_clients = 0;  // in long polls
  bool is_stalled = false;
  NodeId unheard_member = kNoNode;  // it may have data that others have lost
  std::vector<NodeId> all_unheard = {};  // if there is such a member
  std::string its_cluster = {};  // if that member still runs in a former one
  bool may_be_outdated = false;
};

class Operations {
 public:
  // All must outlive this. `transport` and `snapshot_worker` need not be
  // constructed before start(). Ends the process if the user's program does not
  // start.
  Operations(Server& server,
             Replica& replica,
             Transport& transport,
             Trace& trace,
             Worker& snapshot_worker);

  // To be called when the store is restored, before the loop starts.
  void start();

  // May add events to those that the replica gets next.
  void before_run(std::vector<Event>& events);

  // To be called before anything of `output` is sent or stored, because the
  // guard may demand that the process ends.
  void after_run(const ReplicaOutput& output);

  // To be called when the server's status is published.
  void before_answers();

  // Adds the state of the user's program to a new snapshot. The snapshot worker
  // does that, before any task that is posted to it later.
  void add_machine_state(std::shared_ptr<KvSnapshot> snapshot);

  // The steps of the server's stop, in their order, on the thread that stops
  // it. After the first one, the program's clients have `stop_ms` left.
  void prepare_stop(std::int64_t stop_ms);
  void save_machine();  // REQUIRES: the loop and the log writer still run
  void stop();

  OperationsStatus status() const;

  // True if a stopping server must finish its snapshot. That is so if the
  // user's program dumps its state: its next version must begin with the dump.
  bool needs_snapshot_at_stop() const { return machine_.has_dump(); }

  // Any thread may call these two.
  OtherClusters& other_clusters() const { return transport_.other_clusters(); }
  OwnMachine& machine() { return machine_; }

 private:
  void report(const Objection& objection);
  void check_members() const;
  void propose_moves(std::vector<Event>& events) const;
  MachineHost machine_host();
  void hand_over_to_next();
  void settle_machine();

  Server& server_;
  Replica& replica_;
  Transport& transport_;
  Trace& trace_;
  Worker& snapshot_worker_;
  KnownData known_data_;
  OwnMachine machine_;
  std::set<NodeId> reported_;  // the nodes that report() has warned of
  bool was_outdated_ = false;  // after the last run
  std::atomic<Index> stored_snapshot_ = 0;  // after which the stored log begins
  std::atomic<bool> is_stopping_ = false;
};

// Keeps no more of the log for followers than the data may take.
SnapshotOptions within_data_limit(SnapshotOptions snapshots,
                                  const ServerOptions& options);

// For clients and operators: why the node does not serve, and what to do.
// REQUIRES: there is an unheard member.
std::string unheard_member_warning(const OperationsStatus& status);

// The same for a stalled cluster. REQUIRES: it is stalled.
std::string stall_warning(const ServerStatus& status);

}  // namespace raft
