#include "tests/sim/run/sim.h"

#include <algorithm>

#include "tests/support/logs.h"

namespace raft {
namespace {

// Of a cluster that was there before. Another one has a smaller number.
constexpr std::uint64_t kClusterNumber = 100;

}  // namespace

SimOptions for_this_stage(SimOptions options) {
  // A correct variant may need more nodes than a majority. So nodes that stay
  // down get a verdict of their own where only the guarantees are checked.
  if (options.is_guarantees_only) {
    options.without.insert({Fault::kFirstLeaders, Fault::kDeadServers});
  } else {
    options.without.insert(Fault::kMinorityDown);
  }
  if (!RAFT_HAS_SESSIONS) options.without.insert(Fault::kGuests);
  if (!RAFT_HAS_ELECTIONS) options.without.insert(Fault::kFirstLeaders);
  if (!RAFT_HAS_MEMBERS) {
    options.without.insert({Fault::kMemberChanges, Fault::kHandOvers});
  }
  // Raft assumes that each server keeps its own disk.
  if (!has_memory() || options.is_guarantees_only) {
    options.without.insert(
        {Fault::kLostDisks, Fault::kOldCopies, Fault::kForeignDisks});
    options.without.insert(
        {Fault::kOldMajorities, Fault::kNamesakes, Fault::kDeadServers});
  }
  return options;
}

Sim::Sim(const SimOptions& options,
         bool is_traced,
         const std::string& trace_file)
    : options_(for_this_stage(options)),
      fault_plan_(draw_fault_plan(options_)),
      plan_(draw_plan(options_, fault_plan_)),
      random_({options.seed}),
      trace_(is_traced),
      trace_file_(trace_file.empty() ? nullptr
                                     : std::make_unique<SimTraceFile>(
                                           trace_file,
                                           fault_plan_.nodes,
                                           [this] { return schedule_.now(); })),
      network_(fault_plan_.network, fault_plan_.nodes, random_.next()),
      conditions_(fault_plan_.nodes),
      invariants_(servers_,
                  founders(),
                  !options.is_guarantees_only,
                  fault_plan_.sessions_max),
      clients_(schedule_,
               fault_plan_,
               invariants_,
               history_,
               random_.next(),
               [this](NodeId id, const ClientRequest& request) {
                 ask(id, request);
               }),
      probes_(schedule_,
              servers_,
              history_,
              [this](NodeId id, const ClientRequest& request) {
                ask(id, request);
              }),
      guests_(schedule_,
              fault_plan_,
              [this](std::uint64_t choice, const ClientRequest& request) {
                ask(victim(choice).id(), request);
              }),
      moment_finder_(servers_, invariants_.committed()) {
  const auto logs = draw_logs();
  servers_.reserve(fault_plan_.nodes);
  for (NodeId id = 1; id <= fault_plan_.nodes; ++id) {
    SimServer::Spec spec = spec_of(id);
    Durable durable;
    if (id <= founders()) {
      durable = {.ballot = {spec.core.term, 1}, .entries = logs[id - 1]};
      if (fault_plan_.old_terms > 0) durable.cluster_number = kClusterNumber;
    }
    servers_.emplace_back(std::move(spec), durable);
  }
  aim_crash();
}

SimServer::Spec Sim::spec_of(NodeId id) {
  // A new cluster rightly waits forever for a founder that stays down.
  const bool is_founded = fault_plan_.old_terms > 0 ||
                          fault_plan_.keeps_minority_down ||
                          fault_plan_.new_disk.has_value();
  SimServer::Spec spec{
      .core = {.id = id,
               .nodes = id <= founders() ? founders() : 0,
               .term = 1 + fault_plan_.old_terms,
               .message_bytes_max = fault_plan_.message_bytes_max,
               .kept_bytes_min = fault_plan_.kept_bytes_min,
               .cluster_number = kClusterNumber + id,
               .is_founded = is_founded},
      .clients = fault_plan_.clients,
      .file_bytes = fault_plan_.file_bytes,
      .chunk_bytes_max = fault_plan_.chunk_bytes_max,
      .power_loss = power_loss(),
      .seed = random_.next(),
      .committed = &invariants_.committed(),
      .sessions_max = fault_plan_.sessions_max};
  if (RAFT_HAS_SNAPSHOTS && fault_plan_.snapshot_log_bytes > 0) {
    spec.core.snapshot_log_bytes = fault_plan_.snapshot_log_bytes;
  }
  if (trace_file_) {
    spec.watch = [this, id](const RaftNode& node, const ReplicaOutput& output) {
      trace_file_->change(id, node, output);
    };
  }
  return spec;
}

// Of 1000 crashes. An aimed crash is the machine's whenever there may be one.
std::uint64_t Sim::power_loss() const {
  if (!fault_plan_.has_power_loss) return 0;
  return options_.crash ? 1000 : 500;
}

void Sim::aim_crash() {
  if (!options_.crash || options_.crash->node > servers_.size()) return;
  SimServer& server = servers_[options_.crash->node - 1];
  server.crash_at_change(options_.crash->change);
  server.crash_at_message(options_.crash->message);
}

void Sim::let_watch(SimWitness& witness) {
  witness_ = &witness;
  for (SimServer& server : servers_) server.set_witness(witness_);
}

SimReport Sim::run() {
  for (SimServer& server : servers_) {
    const std::uint64_t drift = random_.below(fault_plan_.drift + 1);
    condition(server).tick =
        kSimTick * (1000 - fault_plan_.drift / 2 + drift) / 1000;
    schedule_.at(soon(kSimTick), [this, &server] { start(server); });
    schedule_.at(soon(kSimTick), [this, &server] { tick(server); });
  }
  for (const FaultEvent& event : plan_) {
    schedule_.at(event.at, [this, &event] { happen(event); });
  }
  if (fault_plan_.new_disk == Fault::kOldCopies ||
      fault_plan_.new_disk == Fault::kOldMajorities) {
    schedule_.at(random_.below(fault_plan_.new_disk_at + 1), [this] {
      for (SimServer& server : servers_) server.copy_disk();
    });
  }
  clients_.start();
  start_chains();
  schedule_.run_until(fault_plan_.faults_end);
  stop_minority();
  calm_down();
  run_to_end();
  return report();
}

SimReport Sim::report() const {
  SimReport report = report_;
  report.trace_hash = trace_.hash();
  report.committed = invariants_.committed().size();
  report.terms = invariants_.leaders();
  report.changes = invariants_.changes();
  report.ends = static_cast<std::uint64_t>(
      std::count_if(servers_.begin(), servers_.end(), [](const auto& server) {
        return !server.end().empty();
      }));
  report.writes = clients_.writes();
  report.reads = clients_.reads();
  for (const SimServer& server : servers_) {
    report.crashes += server.crashes();
    report.overwrites += server.overwrites();
    report.installs += server.installs();
  }
  return report;
}

// Logs that leaders of earlier terms may have left: each term had one leader,
// which began with a part of some log, and wrote its own entries behind it.
std::vector<std::vector<Entry>> Sim::draw_logs() {
  std::vector<std::vector<Entry>> histories = {{}};
  const auto part_of_some = [&] {
    auto log = histories[random_.below(histories.size())];
    log.resize(random_.below(log.size() + 1));
    return log;
  };
  for (Term term = 1; term <= fault_plan_.old_terms; ++term) {
    auto log = part_of_some();
    for (auto entries = random_.below(8); entries > 0; --entries) {
      Entry entry = entry_of(log.size() + 1, term);
      entry.command = command_of(entry.command);
      log.push_back(std::move(entry));
    }
    histories.push_back(log);
  }
  std::vector<std::vector<Entry>> logs;
  for (NodeId id = 1; id <= fault_plan_.nodes; ++id) {
    logs.push_back(part_of_some());
  }
  return logs;
}

}  // namespace raft
