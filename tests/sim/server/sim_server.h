// One server of a simulated cluster: the real Replica on the real Storage, on a
// simulated disk. It does what the threads of a Server do: brings the replica
// what has happened, carries out its output, and answers; and it dies in the
// middle of that when it is told to.
//
// A write has three moments, so that a crash can come between them: its entries
// are durable, its messages are sent, and the replica hears of it.
#pragma once

#include <deque>
#include <functional>
#include <future>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "common/store/state_machine.h"
#include "tests/sim/parts/sim_disk.h"
#include "tests/sim/parts/sim_network.h"
#include "tests/sim/server/sim_core.h"
#include "tests/sim/server/sim_request.h"
#include "tests/sim/server/sim_snapshots.h"

namespace raft {

class SimServer;

// Sees each replica that a server starts, and each run() of it.
class ReplicaWitness {
 public:
  virtual ~ReplicaWitness() = default;

  // The witness may give the replica an observer.
  virtual void on_start(const SimServer&, Replica&) {}
  virtual void before_run(const SimServer&) {}
  virtual void after_run(const SimServer&) {}
  virtual void on_output(const SimServer&, const ReplicaOutput&) {}
};

class SimServer {
 public:
  // What the server did. After a crash, what it did before.
  struct Done {
    std::vector<Letter> messages = {};
    std::vector<ClientAnswer> answers = {};
    bool is_idle = false;  // it sleeps until something happens
    std::string fault = {};  // what an operator was told, and is not so
  };

  struct Spec {
    CoreSpec core = {};
    std::size_t clients = 0;
    std::uint64_t file_bytes = 64 * 1024;
    std::size_t chunk_bytes_max = 1024 * 1024;
    std::uint64_t power_loss = 0;  // of 1000 crashes, which are the machine's
    std::uint64_t seed = 0;
    // What the cluster has committed, from index 1: what snapshots stand for.
    // Without it, they stand for empty entries.
    const std::vector<Entry>* committed = nullptr;
    // Sees what the replica puts out before any of it is done, if it is there.
    std::function<void(const RaftNode&, const ReplicaOutput&)> watch = {};
    // Changes what a life has drawn, if it is there.
    std::function<void(CoreSpec&)> adjust = {};
    StateMachine* machine = nullptr;  // beside the store's map
    std::optional<std::size_t> sessions_max = {};  // see empty_store()
  };

  // Down, with `durable` on its disk.
  SimServer(Spec spec, const Durable& durable);

  // `witness` may be null. REQUIRES: the server is down.
  void set_witness(ReplicaWitness* witness) { witness_ = witness; }

  // Recovers. Down again if the disk was to crash, or refuses what it holds:
  // then refusal() says why.
  void start();

  NodeId id() const { return spec_.core.id; }
  bool is_running() const { return replica_ != nullptr; }
  bool is_writing() const { return write_.has_value(); }
  const std::string& refusal() const { return refusal_; }

  // Why it has stopped for good; empty as long as it has not.
  const std::string& end() const { return end_; }

  // Gives it another disk, which its next start finds: one with `durable` on
  // it, or the one of which the last copy was made. REQUIRES: it is down.
  void replace_disk(const Durable& durable);
  void restore_copy();
  void copy_disk() { copy_.emplace(disk_, durable_); }
  const Durable* copied() const { return copy_ ? &copy_->second : nullptr; }
  void take_copy_of(const SimServer& other) {
    copy_ = other.copy_;
    restore_copy();
  }
  void end_for_good() { end_ = "it is dead"; }  // REQUIRES: it is down
  bool is_replaced() const { return is_replaced_; }
  bool is_foreign() const { return is_foreign_; }
  bool has_lost(const Entry& entry) const {
    return entry.index <= lost_.size() && lost_[entry.index - 1] == entry;
  }

  // Up to which entry the member has stored the log, as far as this server will
  // still know after a crash.
  Index remembers(NodeId member) const;

  // REQUIRES: it runs.
  const RaftNode& node() const { return replica_->node(); }
  const KvStore& kv_store() const { return replica_->store(); }

  // What is durable, for the Storage has said so or has recovered it.
  const Durable& durable() const { return durable_; }

  // The same at the time of the last crash, and what was being written, which
  // recovery may find whole, in part, or not at all.
  const Durable& durable_before() const { return durable_before_; }
  const DiskWrite& in_doubt() const { return in_doubt_; }

  // What made its state, with the entries that a snapshot stands for.
  const std::vector<Entry>& applied() const { return applied_; }

  // What it holds: in memory, or on its disk while it is down. What its log has
  // forgotten, it has applied. REQUIRES: 1 <= index <= last_index()
  Index last_index() const;
  Entry entry_at(Index index) const;

  // Of the entries in its state, how many came with snapshots.
  Index restored() const { return restored_; }

  // As text, see state_of(). REQUIRES: it runs.
  std::string state() const { return state_of(*replica_); }

  // Of the client's last write that its state machine holds.
  Serial serial_of(ClientId client) const;

  // For what a client or an operator waits whom its replica has not answered;
  // an empty text if none does.
  std::string waiting() const;
  bool has_operator() const { return waiting_.contains(kOperator); }

  // Those who wait for a change. They may wait for ever.
  const std::list<KeyWatch>& watches() const { return watches_; }

  // Its clock goes on. What comes in waits until the next iteration, and is
  // lost if the server is down.
  void tick() { now_ += kTick; }
  void push(const Letter& envelope);
  void push(ClientRequest request);
  void push(const OperatorRequest& request);
  void push(const KeyWatch& watch);
  void push_event(Event event);

  // In place of tick(), for a driver that chooses the candidates. The clock
  // goes on by up to `ticks_max` ticks, but stops before a tick that would
  // begin an election. Returns by how many: 0 only if that tick is the next.
  // REQUIRES: it runs, and has iterated since its clock last went on.
  int tick_before_election(int ticks_max);

  // Since the last iteration, its clock has stood still.
  void forget_ticks() { now_ = std::min(now_, last_run_ + kTick); }

  // One iteration of the loop, up to where a write begins, if there is one.
  // REQUIRES: it runs, and is not writing or kHasLogWriter.
  Done iterate();

  // The moments of the write, in this order. REQUIRES: it runs and is writing.
  void store_write();
  std::vector<Letter> send_write();
  void end_write();

  // What its worker does with snapshots, one after the other. If `is_damaged`,
  // the disk changes a bit of the leader's snapshot before.
  bool has_snapshot_work() const { return !jobs_.empty(); }
  SnapshotWork work_on_snapshot(bool is_damaged);

  // Dies now; or in the n-th change of the disk, or before the n-th message,
  // from now on, counted from 1. 0 takes that back.
  void crash();
  void crash_at_change(std::uint64_t n) { disk_.crash_at(n); }
  void crash_at_message(std::uint64_t n) { messages_to_crash_ = n; }
  void fail_sync_at(std::uint64_t n) { disk_.fail_sync_at(n); }
  void set_bytes_left(std::uint64_t bytes) { disk_.set_bytes_left(bytes); }

  // So far.
  std::uint64_t crashes() const { return crashes_; }  // and other ends
  std::uint64_t overwrites() const { return overwrites_; }  // of stored entries
  std::uint64_t installs() const { return installs_; }  // of leaders' snapshots

 private:
  struct PendingWrite {
    ClientRequest request = {};
    std::future<WriteResult> result = {};
  };

  static constexpr char kOperator[] = "an operator's request";

  void begin_disk(const Durable& durable);
  CoreSpec draw_core();
  void run_iteration();
  void send(std::vector<Letter> from, std::vector<Letter>& to);
  std::vector<Entry> replaced_by(EntryId snapshot) const;
  void note_applied(const ReplicaOutput& output);
  std::function<void(std::string)> hold_to_it(std::string what);
  void answer_writes();
  void answer_read(const ClientRequest& request, std::optional<Index> index);

  const Spec spec_;
  ReplicaWitness* witness_ = nullptr;
  SimDisk disk_;
  std::unique_ptr<Storage> storage_;
  std::unique_ptr<Replica> replica_;  // null while down
  Durable durable_;
  Durable durable_before_;
  DiskWrite in_doubt_;
  std::vector<Entry> applied_;
  Index restored_ = 0;
  std::string refusal_;
  std::string end_;
  std::optional<std::pair<SimDisk, Durable>> copy_;
  std::vector<Entry> lost_;  // what its former disk had
  bool is_replaced_ = false;
  bool is_foreign_ = false;
  std::map<NodeId, Index> remembered_;

  TimePoint now_ = {};
  TimePoint last_run_ = {};
  TimePoint next_run_ = {};  // if nothing comes in before
  std::vector<Event> events_;
  std::optional<DiskWrite> write_;  // under way
  std::deque<SnapshotJob> jobs_;  // for the worker
  Done done_;  // in this iteration
  bool must_stop_ = false;  // for it has handed its leadership over
  std::vector<PendingWrite> pending_writes_;
  std::multiset<std::string> waiting_;  // for what else
  std::list<KeyWatch> watches_;

  std::uint64_t messages_to_crash_ = 0;
  std::uint64_t starts_ = 0;
  std::uint64_t crashes_ = 0;
  std::uint64_t overwrites_ = 0;
  std::uint64_t installs_ = 0;
};

}  // namespace raft
