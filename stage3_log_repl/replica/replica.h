// What a server decides, apart from its threads: what it puts into the log,
// when the store changes, and what each client is told.
//
// A Replica is a RaftNode, the store that the log replicates, and the clients
// that wait. Like the node, it does no I/O, owns no thread and reads no clock.
// The Server around it (run_iteration) brings it events and the time.
//
// Not thread-safe, but for store(): one thread at a time.
#pragma once

#include <future>
#include <map>
#include <optional>
#include <variant>
#include <vector>

#include "common/deadline.h"
#include "common/observer/observed_node.h"
#include "raft/raft_node.h"
#include "store/kv_store.h"
#include "store/write_result.h"

namespace raft {

// The node counts time in ticks of this length.
inline constexpr std::int64_t kTickMs = 10;
inline constexpr std::chrono::milliseconds kTick(kTickMs);

// A client's write.
struct Proposal {
  Command command = {};
  Deadline deadline = {};  // after it the client waits no longer
  std::promise<WriteResult> result = {};
};

// What can happen to a server.
using Event = std::variant<Proposal, Envelope>;

// All that the server must do after a run, in this order.
struct ReplicaOutput {
  std::vector<Entry> applied = {};  // write to the trace
  // Publish the status, then tell the clients: they may look for their writes
  // there next.
  std::vector<std::pair<std::promise<WriteResult>, WriteResult>> answers = {};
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

  const KvStore& store() const { return store_; }
  const RaftNode& node() const { return node_; }

 private:
  void handle(Proposal proposal);
  void handle(const Envelope& message);
  void apply(const Entry& entry);
  void answer(std::promise<WriteResult> client, WriteResult result);

  ObservedNode node_;
  KvStore store_;
  TimePoint now_ = {};
  TimePoint next_tick_ = {};
  std::map<Index, std::promise<WriteResult>> pending_writes_;  // by their entry
  std::vector<std::pair<std::promise<WriteResult>, WriteResult>> answers_;
};

}  // namespace raft
