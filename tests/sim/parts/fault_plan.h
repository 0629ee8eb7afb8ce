// What a simulated run is like, and which faults happen in it when: drawn from
// its seed before it begins, so that leaving out one fault leaves the others
// where they were.
//
// Each run has a random half of the kinds of faults, at random intensities
// ("swarm testing"): a fault that is always there would hide what happens only
// without it.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "common/node_id.h"
#include "tests/sim/parts/sim_network.h"
#include "tests/sim/parts/sim_options.h"

namespace raft {

inline constexpr Microseconds kSimTick = 10'000;

// Intensities. Faults that a run does not have are 0.
struct FaultPlan {
  NodeId nodes = 3;
  Microseconds faults_end = 3'000'000;  // until then they happen
  // A *fast* run packs many more elections into the same CPU time: its
  // messages, disks and faults are so many times as fast as usual. The nodes'
  // clocks keep their speed.
  std::uint64_t speedup = 1;
  NetworkWeather network = {};
  bool has_power_loss = false;
  Microseconds disk_delay_max = 0;
  std::uint64_t drift = 0;  // of 1000: how far ticks may be off
  Microseconds cut_interval = 0;
  Microseconds crash_interval = 0;
  Microseconds sync_failure_interval = 0;
  Microseconds full_disk_interval = 0;
  Microseconds pause_interval = 0;
  Microseconds jump_interval = 0;
  Microseconds burst_interval = 0;
  Microseconds probe_interval = 0;
  Microseconds wake_delay_max = 1'000;  // of a server's thread
  std::size_t clients = 3;
  Microseconds think_time_max = 50'000;  // of a client
  std::size_t command_bytes_max = 20;
  std::size_t message_bytes_max = 1024 * 1024;
  std::uint64_t file_bytes = 64 * 1024;
  std::uint64_t old_terms = 0;  // that have left something in the logs
  std::uint64_t snapshot_log_bytes = 0;  // between two snapshots, at most
  Microseconds snapshot_time_max = 0;  // to write or read one
  std::uint64_t snapshot_damage = 0;  // of 1000 that were received
  std::size_t chunk_bytes_max = 1024 * 1024;
  std::size_t kept_bytes_min = 0;  // of the log, once there is a snapshot
  NodeId newcomers = 0;  // of the nodes: the last ones, which may join
  Microseconds change_interval = 0;  // of the members
  // A *reconfiguring* run aims a change of the members at each new leader.
  bool is_reconfiguring = false;
  Microseconds hand_over_interval = 0;
  std::optional<Fault> new_disk = {};  // that a server gets, if one does
  Microseconds new_disk_at = 0;
  std::uint64_t first_leaders = 0;  // that fail at once
  bool keeps_minority_down = false;  // after the other faults
  Microseconds echo_interval = 0;
  Microseconds guest_interval = 0;
  std::optional<std::size_t> sessions_max = {};  // nothing: the store's default
};

FaultPlan draw_fault_plan(const SimOptions& options);

// One fault of a run. What its numbers mean is up to its kind.
struct FaultEvent {
  std::uint64_t number = 0;  // in the plan
  Microseconds at = 0;
  Fault kind = Fault::kCrashes;
  std::uint64_t dice[4] = {};
};

// All of a run's events, by their numbers.
std::vector<FaultEvent> draw_plan(const SimOptions& options,
                                  const FaultPlan& fault_plan);

}  // namespace raft
