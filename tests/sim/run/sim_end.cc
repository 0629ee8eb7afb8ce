// The end of a run: the faults are over, and the cluster must recover in time.
#include <algorithm>

#include "tests/sim/run/sim.h"

namespace raft {
namespace {

// The deadline for progress is multiplied by this, because a correct variant
// may be slower than the course's code.
constexpr Microseconds kSlowdownMax = 4;

// True if the fixed leader has no entry of its own term. It appends no no-op,
// so a run without clients can end in this state. The logs need not agree then:
// only such an entry commits the older ones (§5.4.2), and replaces a follower's
// extra entries.
bool lacks_first_write(const std::vector<SimServer>& servers) {
  if (RAFT_HAS_ELECTIONS) return false;
  const SimServer& leader = servers[kFixedLeader - 1];
  return leader.is_running() &&
         leader.node().log().last_term() < leader.node().current_term();
}

}  // namespace

void Sim::run_to_end() {
  const Microseconds time_max =
      time_to_agree() * (invariants_.checks_rules() ? 1 : kSlowdownMax);
  serve_without_minority(time_max);
  const Microseconds end = schedule_.now() + time_max;
  while (schedule_.now() < end) {
    schedule_.run_until(schedule_.now() + kSimTick);
    if (!last_needed_ && clients_.are_done()) {
      clients_done_at_ = schedule_.now();
      last_needed_ = invariants_.committed().size();
    }
    if (is_finished()) break;
  }
  if (invariants_.has_lost_majority()) return history_.clear();
  check_progress(time_max);
  read_final_stores();
  if (!invariants_.checks_rules()) return;
  check_end();
  if (RAFT_HAS_MEMBERS) check_quiet();
}

bool Sim::is_finished() const {
  if (!invariants_.checks_rules()) return missing_progress().empty();
  return clients_.are_done() && invariants_.may_agree() && !waits_at() &&
         !is_copy_running();
}

// What has still to happen after the faults, or an empty text.
std::string Sim::missing_progress() const {
  if (!last_needed_) return "a client is still not served";
  if (invariants_.members().is_joint()) {
    return "a change of the members has still not ended";
  }
  const SimServer* behind = invariants_.member_behind(*last_needed_);
  if (behind == nullptr) return "";
  return node_name(behind->id()) + " has still not applied " +
         entry_name(*last_needed_);
}

void Sim::check_progress(Microseconds time_max) const {
  const std::string missing = missing_progress();
  if (missing.empty()) return;
  // The story follows the first entry that a node is missing.
  ViolationSubject subject;
  if (const SimServer* behind =
          invariants_.member_behind(last_needed_.value_or(0))) {
    subject = {.node = behind->id(), .index = behind->applied().size() + 1};
  }
  violate(guarantees::kLiveness,
          missing + ", " + seconds_in(time_max) +
              " after the faults have ended. That is the simulator's deadline, "
              "which a correct but slow variant can miss too",
          subject);
}

// Reads the members' stores directly. That shows which writes took effect, even
// where reads are not linearizable.
void Sim::read_final_stores() {
  clients_.check_end(servers_);
  for (const SimServer& server : servers_) {
    if (!invariants_.is_member(server) || !server.end().empty()) continue;
    probes_.read_all(server, clients_done_at_);
  }
}

// The rules for the end of a run.
void Sim::check_end() const {
  const bool must_agree =
      fault_plan_.clients > 0 || !lacks_first_write(servers_);
  if (must_agree) invariants_.check_agreement();
  if (is_copy_running()) {
    throw Violation{
        .property = "a copy of a server is noticed",
        .detail =
            "the faults have ended, but two servers still run with one id"};
  }
  if (const SimServer* server = waits_at()) {
    throw Violation{.property = "who waits is answered (§8)",
                    .detail = "the faults have ended, but server " +
                              std::to_string(server->id()) +
                              " has still not responded to " +
                              server->waiting()};
  }
}

// Returns a server with an unanswered request, or null if there is none.
const SimServer* Sim::waits_at() const {
  const auto found = std::ranges::find_if(
      servers_,
      [](const SimServer& server) { return !server.waiting().empty(); });
  return found == servers_.end() ? nullptr : &*found;
}

// Checks that servers that have left the cluster, or are still to join, do not
// disrupt it.
void Sim::check_quiet() {
  // An old TimeoutNow that has gone astray may still bring an election, and so
  // may a crash that is aimed at this time.
  if (fault_plan_.network.straying > 0 || options_.crash) return;
  // A late TimeoutNow may do so too, but its delay is short enough to wait for.
  if (late_kind_) {
    schedule_.run_until(schedule_.now() + kLatenessMax / fault_plan_.speedup);
  }
  const auto timeout =
      static_cast<Microseconds>(election_ticks_max()) * kSimTick;
  schedule_.run_until(schedule_.now() + 2 * timeout);
  const std::size_t leaders = invariants_.leaders();
  schedule_.run_until(schedule_.now() + 5 * timeout);
  // A leader may have appended a kSecond entry just now.
  const Microseconds end = schedule_.now() + timeout;
  while (!invariants_.may_agree() && schedule_.now() < end) {
    schedule_.run_until(schedule_.now() + kSimTick);
  }
  if (invariants_.leaders() == leaders && invariants_.may_agree()) return;
  throw Violation{
      .property = "who is not in the cluster is quiet (§6)",
      .detail = "the cluster had recovered, but there is another election"};
}

// Returns the time that the cluster gets to recover. A follower is probed at
// most once a term, and then each request brings it an entry at least. A few
// heartbeats come on top, for messages that were just lost or have gone astray.
// Where there are elections, the time allows for so many that only a bug can
// use them up: each fails with a probability well below a half (§9.3).
Microseconds Sim::time_to_agree() const {
  Index entries = 0;
  for (const SimServer& server : servers_) {
    entries = std::max<Index>(entries, server.durable().entries.size());
  }
  const Microseconds trip =
      2 * (fault_plan_.network.delay_max + 2 * fault_plan_.wake_delay_max);
  const Microseconds strays = 100 * fault_plan_.network.delay_max;
  const Microseconds ticks =
      100 * static_cast<Microseconds>(kHeartbeatTicks) +
      40 * static_cast<Microseconds>(election_ticks_max());
  return (entries + invariants_.leaders() + 20) * trip + strays +
         ticks * kSimTick + time_to_install(trip);
}

// A follower may need the leader's snapshot. While it gets that one, the leader
// may compact the next entries, and the follower needs another.
Microseconds Sim::time_to_install(Microseconds trip) const {
  constexpr Microseconds kSnapshots = 3;
  if (invariants_.snapshot_bytes() == 0) return 0;
  const Microseconds chunks =
      1 + invariants_.snapshot_bytes() / fault_plan_.chunk_bytes_max;
  return kSnapshots * (chunks * trip + 2 * fault_plan_.snapshot_time_max);
}

}  // namespace raft
