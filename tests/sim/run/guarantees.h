// The simulator's checks are of two kinds. A *guarantee* holds for every
// correct variant of Raft, and all guarantees are listed here. Any other check
// is a *rule*: it says only that the code follows the paper, or our design.
#pragma once

#include <array>
#include <string_view>

namespace raft::guarantees {

struct Guarantee {
  // It follows the word "violates", and ends with its place in the paper.
  std::string_view name = {};
  std::string_view meaning = {};
};

inline constexpr Guarantee kElectionSafety = {"Election Safety (Fig. 3, §5.2)",
                                              "A term has at most one leader."};
inline constexpr Guarantee kLeaderAppendOnly = {
    "Leader Append-Only (Fig. 3, §5.3)",
    "A leader never deletes or overwrites an entry of its own log."};
inline constexpr Guarantee kLogMatching = {
    "Log Matching (Fig. 3, §5.3)",
    "If two logs have an entry with the same index and term, they are "
    "identical up to that entry."};
inline constexpr Guarantee kLeaderCompleteness = {
    "Leader Completeness (Fig. 3, §5.4)",
    "Every leader has all entries that were committed in earlier terms."};
inline constexpr Guarantee kStateMachineSafety = {
    "State Machine Safety (Fig. 3, §5.4.3)",
    "No two nodes commit or apply different entries at the same index."};
inline constexpr Guarantee kAppliedInOrder = {
    "the promise that entries are applied in log order, each once (§5.3)",
    "A node applies the entries one after the other, and skips none."};
inline constexpr Guarantee kSnapshotEqualsEntries = {
    "the promise that a snapshot can replace its entries (§7, Fig. 12)",
    "A node that loads a snapshot has the same store as one that applies the "
    "entries."};

inline constexpr Guarantee kAcknowledgedIsCommitted = {
    "the promise that an acknowledged write is committed (§5.3)",
    "A client hears \"done\" only when its own write is committed."};
inline constexpr Guarantee kAcknowledgedIsKept = {
    "the promise that an acknowledged write is never lost (§8)",
    "In the end, every member's store has each client's last write."};
inline constexpr Guarantee kExactlyOnce = {
    "the promise that a write is carried out exactly once (§8)",
    "An acknowledged write takes effect once, and in its turn, however late "
    "a copy of it arrives."};
inline constexpr Guarantee kStoreFollowsLog = {
    "the promise that the log decides each result (§2, §8)",
    "Each node's values and responses are those of one map that executes the "
    "committed writes in order. A retry gets the first result."};
inline constexpr Guarantee kLinearizability = {
    "linearizability (§8)",
    "Each request takes effect at one instant between its start and its "
    "response. A write that was refused as \"not executed\" never does."};

inline constexpr Guarantee kRestarts = {
    "the promise that a crash is no corruption (Fig. 2, \"stable storage\")",
    "After a crash, a node can start from its disk."};
inline constexpr Guarantee kGoesOn = {
    "the promise that a server with its own disk goes on",
    "A node that has lost no data does not stop for good."};
inline constexpr Guarantee kLiveness = {
    "liveness (§5.2, §5.3, §6)",
    "Once the faults have ended, clients get responses, a change of the "
    "members ends, and every member applies what is committed."};

inline constexpr std::array kAll = {kElectionSafety,
                                    kLeaderAppendOnly,
                                    kLogMatching,
                                    kLeaderCompleteness,
                                    kStateMachineSafety,
                                    kAppliedInOrder,
                                    kSnapshotEqualsEntries,
                                    kAcknowledgedIsCommitted,
                                    kAcknowledgedIsKept,
                                    kExactlyOnce,
                                    kStoreFollowsLog,
                                    kLinearizability,
                                    kRestarts,
                                    kGoesOn,
                                    kLiveness};

// Returns the guarantee called `name`, or null if there is none, as for a rule.
inline const Guarantee* find(std::string_view name) {
  for (const Guarantee& guarantee : kAll) {
    if (guarantee.name == name) return &guarantee;
  }
  return nullptr;
}

}  // namespace raft::guarantees
