// A whole cluster in one thread, under one seed: the real replicas on the real
// Storage, a network, disks, processes and clocks that fail, crashes aimed at
// every write, clients that hold the cluster to its word, and virtual time. The
// seed decides how bad a run is and what happens in it; the same seed gives the
// same run. In the end all is well for a while, and the cluster must be, too.
//
//   const SimReport report = Sim({.seed = 42}).run();  // throws a Violation
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "tests/sim/parts/fault_plan.h"
#include "tests/sim/parts/sim_network.h"
#include "tests/sim/parts/sim_options.h"
#include "tests/sim/parts/sim_schedule.h"
#include "tests/sim/run/fault_chain.h"
#include "tests/sim/run/invariants.h"
#include "tests/sim/run/moment_finder.h"
#include "tests/sim/run/old_messages.h"
#include "tests/sim/run/openings.h"
#include "tests/sim/run/partition.h"
#include "tests/sim/run/sim_clients.h"
#include "tests/sim/run/sim_guests.h"
#include "tests/sim/run/sim_keys.h"
#include "tests/sim/run/sim_probes.h"
#include "tests/sim/run/sim_trace.h"
#include "tests/sim/run/sim_trace_file.h"
#include "tests/sim/run/sim_witness.h"
#include "tests/sim/run/transit.h"
#include "tests/sim/server/sim_server.h"

namespace raft {

// What a run was like.
struct SimReport {
  std::uint64_t trace_hash = 0;  // of everything that happened, in order
  std::uint64_t committed = 0;
  std::uint64_t terms = 0;  // that had a leader
  std::uint64_t steps = 0;
  std::uint64_t crashes = 0;
  std::uint64_t delivered = 0;
  std::uint64_t refusals = 0;  // by the consistency check
  std::uint64_t overwrites = 0;  // of stored entries, in a repair
  std::uint64_t writes = 0;  // that were acknowledged
  std::uint64_t reads = 0;
  std::uint64_t snapshots = 0;  // that servers have taken
  std::uint64_t installs = 0;  // of the leader's snapshot
  std::uint64_t changes = 0;  // of the members, that were committed
  std::uint64_t ends = 0;  // of servers with a new disk
  std::uint64_t new_disks = 0;
  std::uint64_t undecided = 0;  // 1 if the judge of the history has given up
  MomentCounts moments = {};  // that have occurred
  MomentCounts aimed_at = {};  // those at which a fault has struck
};

// Who waits for a result, and of what kind: by receiver and sender.
inline std::tuple<NodeId, NodeId, std::size_t> caller_of(
    const Letter& request) {
  return {request.to, request.from, request.message.index() / 2};
}

// Takes away the faults that make no sense in this stage, or for these checks.
SimOptions for_this_stage(SimOptions options);

class Sim {
 public:
  // Prints what happens, line by line, if `is_traced`; writes it to
  // `trace_file`, as servers do, if that has a name.
  explicit Sim(const SimOptions& options,
               bool is_traced = false,
               const std::string& trace_file = "");

  Sim(const Sim&) = delete;
  Sim& operator=(const Sim&) = delete;

  // Once: faults for a while, then calm, and agreement within a bound. It
  // leaves the history to run_and_judge() of sim_seeds.h.
  SimReport run();

  // For judge_history(). Empty if a majority has lost its data, because clients
  // are promised nothing then.
  const ClientHistory& history() const { return history_; }

  // For a witness, which must outlive the run.
  void let_watch(SimWitness& witness);
  Microseconds now() const { return schedule_.now(); }
  const std::vector<SimServer>& servers() const { return servers_; }
  const std::vector<Entry>& committed() const {
    return invariants_.committed();
  }
  const std::vector<StoreText>& stores() const { return invariants_.stores(); }

  const FaultPlan& fault_plan() const { return fault_plan_; }
  const std::vector<FaultEvent>& plan() const { return plan_; }

 private:
  // Of a server as the world around it sees it.
  struct Condition {
    bool is_woken = false;  // it will step
    Microseconds paused_until = 0;
    Microseconds disk_stalled_until = 0;
    Microseconds tick = kSimTick;
    std::uint64_t ticks_to_skip = 0;
    bool forgets_ticks = false;  // those of a pause count as one
    bool has_busy_worker = false;  // it writes or reads a snapshot
  };

  // For victim().
  static constexpr std::uint64_t kPresentLeader = 1;

  std::vector<std::vector<Entry>> draw_logs();
  SimServer::Spec spec_of(NodeId id);
  NodeId founders() const { return fault_plan_.nodes - fault_plan_.newcomers; }
  std::uint64_t power_loss() const;
  void aim_crash();

  // What servers do.
  void start(SimServer& server);
  void tick(SimServer& server);
  void wake(SimServer& server);
  void step(SimServer& server);
  void later(SimServer& server, void (Sim::*moment)(SimServer&));
  void store_write(SimServer& server);
  void send_write(SimServer& server);
  void end_write(SimServer& server);
  void finish(SimServer& server, const SimServer::Done& done);
  void check_step(SimServer& server);
  void wait_for_change(SimServer& server, const ClientAnswer& answer);
  void work_on_snapshots(SimServer& server);
  void end_life(SimServer& server);
  void send(const SimServer& server, const std::vector<Letter>& messages);
  void deliver(const Transit& transit);
  void lose(const Transit& transit);
  void ask(NodeId id, const ClientRequest& request);

  // What is done to them.
  void happen(const FaultEvent& event);
  void cut(const FaultEvent& event);
  void crash(SimServer& server, const FaultEvent& event);
  void change_disk(const FaultEvent& event);
  void lose_majority(const FaultEvent& event);
  void lose_server(const FaultEvent& event);
  bool is_to_fail(const SimServer& server) const;
  void fail_leader(SimServer& leader);
  void lose_minority(const FaultEvent& event);
  void start_copy(const FaultEvent& event);
  void run_copy();
  void send_from_copy(const std::vector<Letter>& messages);
  bool answer_copy(const Letter& result);
  bool is_copy_running() const { return copy_ && copy_->is_running(); }
  bool is_noticeable(const SimServer& server, const Durable& left) const;
  std::vector<Entry> foreign_log(const FaultEvent& event);
  void jump(SimServer& server, const FaultEvent& event);
  void jump_ahead(SimServer& server, std::uint64_t ticks);
  void pause(SimServer& server, Microseconds time, bool forgets_ticks);
  void probe(std::uint64_t choice);
  void burst(const FaultEvent& event);
  void change_members(std::uint64_t choice);
  void hand_over(std::uint64_t choice);
  SimServer& victim(std::uint64_t choice);

  // The same in an aimed run.
  void start_chains();
  void notice(SimMoment moment, const SimServer& server);
  std::set<NodeId> targets_of(const AimedFault& fault, NodeId subject);
  std::optional<NodeId> outdated_node() const;
  void strike(const AimedFault& fault, SimServer& server);
  void partition(std::optional<Partition> next);
  Microseconds lateness_of(const Letter& letter) const;
  void arrive(const Transit& transit);
  void release_messages();
  void repeat_messages(const SimServer& receiver,
                       const std::vector<Transit>& copies);
  void echo(const FaultEvent& event);
  void force_election(SimServer& candidate);
  void run_clock(SimServer& server, int ticks);
  void change_one_member(std::uint64_t seed);
  void crash_now(SimServer& server, bool restarts_at_once);
  void stall_disk(SimServer& server, Microseconds time);
  Elector elector_of(const SimServer& server) const;
  void look_for_opening();
  void use_opening(const Opening& opening);

  // The end.
  void stop_minority();
  bool are_members_settled() const;
  void serve_without_minority(Microseconds time_max);
  void calm_down();
  void run_to_end();
  void check_quiet();
  Microseconds time_to_agree() const;
  Microseconds time_to_install(Microseconds trip) const;
  bool is_finished() const;
  std::string missing_progress() const;
  void check_progress(Microseconds time_max) const;
  void read_final_stores();
  void check_end() const;
  const SimServer* waits_at() const;
  SimReport report() const;

  Condition& condition(const SimServer& server) {
    return conditions_[server.id() - 1];
  }
  // No server's clock has gone further.
  Microseconds fastest_clock() const {
    return schedule_.now() * 1000 / (1000 - fault_plan_.drift / 2) + jumps_;
  }
  Microseconds soon(Microseconds interval) {
    return 1 + random_.below(interval);
  }
  void note(const TraceLine& line) { trace_.note(schedule_.now(), line); }
  void note(std::string_view what, const Letter& envelope);
  void tell_time_fault(const SimServer& server, const std::string& what) {
    if (witness_ != nullptr) witness_->on_time_fault(server, what);
  }

  const SimOptions options_;
  const FaultPlan fault_plan_;
  const std::vector<FaultEvent> plan_;
  const std::optional<std::size_t> late_kind_ = draw_late_kind(options_);
  Random random_;
  SimTrace trace_;
  SimWitness* witness_ = nullptr;
  SimSchedule schedule_;
  const std::unique_ptr<SimTraceFile> trace_file_;  // if there is one
  SimNetwork network_;
  std::vector<SimServer> servers_;
  int epoch_ = 0;  // messages of an earlier one are lost
  std::unique_ptr<SimServer> copy_;  // of a server, at another address
  // Requests without a result, by receiver, sender and kind: whether the copy
  // has sent them.
  std::map<std::tuple<NodeId, NodeId, std::size_t>, std::deque<bool>> callers_;
  std::vector<Condition> conditions_;
  std::uint64_t leaders_to_fail_ = fault_plan_.first_leaders;
  std::set<NodeId> failed_leaders_;  // that are still down
  std::set<NodeId> minority_;  // that stays down after the other faults
  Invariants invariants_;
  ClientHistory history_;
  SimClients clients_;
  SimProbes probes_;
  SimGuests guests_;
  SimKeys keys_;
  MomentFinder moment_finder_;
  std::vector<FaultChain> chains_;
  std::optional<Partition> partition_;
  std::vector<Transit> held_;  // by partitions
  OldMessages old_messages_;  // empty in a timed run
  bool seeks_opening_ = RAFT_HAS_ELECTIONS && options_.is_aimed &&
                        !options_.without.contains(Fault::kOpenings);
  Microseconds opening_ends_ = 0;  // until then, no chain disturbs its election
  Microseconds jumps_ = 0;  // of all clocks that ran ahead
  bool is_calm_ = false;
  // When the clients were done, and the last entry that was committed by then.
  Microseconds clients_done_at_ = 0;
  std::optional<Index> last_needed_;
  SimReport report_;
};

}  // namespace raft
