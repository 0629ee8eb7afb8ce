// Checks TTLs and watches. In a stage without them, the functions do nothing.
#include "tests/sim/run/sim_keys.h"

#include <algorithm>

#include "tests/sim/parts/fault_plan.h"
#include "tests/sim/run/invariants_require.h"

namespace raft {

#if RAFT_HAS_TTL

namespace {

// The shortest time that a server may count as a second, because its clock
// reading may be a tick old.
constexpr Microseconds kShortSecond = 1'000'000 - kSimTick;

}  // namespace

void SimKeys::note_sent(const std::string& command, Microseconds now) {
  sent_.emplace(command, now);
}

void SimKeys::check_run(const SimServer& server,
                        const std::vector<Entry>& committed,
                        Microseconds now) {
  while (applied_ < committed.size()) {
    apply(server, committed[applied_++], now);
  }
  for (const KeyWatch& watch : server.watches()) {
    const std::vector<Index>& changes = keys_[watch.key].changes;
    const auto next = std::ranges::upper_bound(changes, watch.changed_after);
    require(next == changes.end() || server.node().last_applied() < *next,
            "who waits for a change is told",
            server,
            "somebody still waits after the change at",
            next == changes.end() ? 0 : *next);
  }
}

void SimKeys::apply(const SimServer& server,
                    const Entry& entry,
                    Microseconds now) {
  if (entry.type != EntryType::kCommand) return;
  const Command command = decode(entry.command).value();
  store_.apply(command, entry.index, entry.term);
  if (command.operation == Operation::kSecond) {
    require(next_second_ <= now,
            "no time passes while nothing is committed",
            server,
            "less than a second after the last one, it commits the second",
            entry.index);
    next_second_ = now + kShortSecond;
  } else {
    // What was in the logs at the start was sent at time 0, or before.
    keys_[command.key].stays_until =
        sent_[entry.command] + command.ttl_s * kShortSecond;
  }
  for (auto& [key, its] : keys_) {
    const auto value = store_.get(key);
    if (value == its.value) continue;
    require(value || its.stays_until <= now,
            "a key stays for its ttl_s",
            server,
            "its last write was sent later, but the key vanishes at",
            entry.index);
    its.value = value;
    its.changes.push_back(entry.index);
  }
}

#else

void SimKeys::note_sent(const std::string&, Microseconds) {}

void SimKeys::check_run(const SimServer&,
                        const std::vector<Entry>&,
                        Microseconds) {}

#endif

}  // namespace raft
