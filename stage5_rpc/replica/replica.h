// What a server decides, apart from its threads: what it puts into the log,
// when the store changes, and what each client is told.
//
// A Replica is a RaftNode, the store that the log replicates, and the clients
// that wait. Like the node, it does no I/O, owns no thread and reads no clock.
// The Server around it (run_iteration) brings it events and the time.
//
// Not thread-safe, but for store(): one thread at a time.
#pragma once

#include <utility>
#include <variant>
#include <vector>

#include "common/deadline.h"
#include "common/observer/observed_node.h"
#include "pending_writes.h"
#include "raft/raft_node.h"
#include "store/kv_store.h"
#include "store/write_result.h"

namespace raft {

// The node counts time in ticks of this length.
inline constexpr std::int64_t kTickMs = 10;
inline constexpr std::chrono::milliseconds kTick(kTickMs);

// A client's write. `done` is called once.
struct Proposal {
  Command command = {};
  Deadline deadline = {};  // after it the client waits no longer
  WriteDone done = {};
};

// What can happen to a server.
using Event = std::variant<Proposal, Envelope>;

// All that the server must do after a run, in this order.
struct ReplicaOutput {
  std::vector<Entry> applied = {};  // write to the trace
  // Publish the status, then tell the clients: they may look for their writes
  // there next.
  std::vector<std::pair<WriteDone, WriteResult>> answers = {};
  std::optional<Write> write = {};  // store the entries, then send the messages
  TimePoint next_run = {};  // call run() again, if no event comes before
};

class Replica {
 public:
  // `log` is what stable storage held when the server last stopped.
  Replica(const RaftOptions& options, RaftLog log);

  // `observer` sees each input of the node, and each applied entry. To be
  // called before the first run(), if at all.
  void set_observer(NodeObserver& observer) { node_.set_observer(observer); }

  // Gives the events to the node, and applies what is committed.
  // REQUIRES: the write before is durable.
  ReplicaOutput run(std::vector<Event> events, TimePoint now);

  // Whether reads and writes make sense. A node that has just started doesn't
  // know yet which entries of its log are committed: it would deny writes that
  // were acknowledged.
  bool is_ready() const { return node_.last_applied() >= recovered_index_; }

  const KvStore& store() const { return store_; }
  const RaftNode& node() const { return node_; }

 private:
  void handle(Proposal proposal);
  void handle(const Envelope& message);
  void apply(const Entry& entry);
  void answer(WriteDone done, WriteResult result);

  ObservedNode node_;
  const Index recovered_index_;  // the last entry of the log at the start
  KvStore store_;
  TimePoint now_ = {};
  TimePoint next_tick_ = {};
  PendingWrites pending_writes_;
  std::vector<std::pair<WriteDone, WriteResult>> answers_;
};

}  // namespace raft
