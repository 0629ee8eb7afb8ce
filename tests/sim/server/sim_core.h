// What the simulator wants of a stage's replica and storage, in one shape for
// all stages, so that the rest of it knows none of them.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "disk/storage.h"
#include "replica/replica.h"
#include "tests/support/letter.h"

namespace raft {

// What a replica has its server write.
using DiskWrite = decltype(ReplicaOutput::write)::value_type;

inline constexpr int kHeartbeatTicks = 3;
inline constexpr NodeId kFixedLeader = 1;

// How to make a replica. What a stage has no use for is ignored.
struct CoreSpec {
  NodeId id = 1;
  NodeId nodes = 3;  // of the cluster: 1, 2, … nodes; 0 for one that may join
  Term term = 1;  // of the fixed leader
  std::uint64_t seed = 0;
  std::size_t message_bytes_max = 1024 * 1024;  // and of an Output
  std::size_t kept_bytes_min = 0;  // of a log that forgets
  std::uint64_t kept_bytes_max = UINT64_MAX;  // the same, for followers
  std::uint64_t snapshot_log_bytes = UINT64_MAX;  // between two snapshots
  std::uint64_t cluster_number = 0;  // for the first leader to draw
  bool is_founded = true;  // if not, it serves once all founders have responded
  std::uint32_t process = 0;  // another one at each start
  int election_ticks_min = 10;
  int election_ticks_max = 20;
  int heartbeat_ticks = kHeartbeatTicks;
};

// Term and vote. Under a fixed leader all vote for it, for ever.
struct Ballot {
  Term current_term = 0;
  NodeId voted_for = kNoNode;
  bool operator==(const Ballot&) const = default;
};

// What a disk holds. A snapshot counts as the entries that it replaces.
struct Durable {
  Ballot ballot = {};
  std::vector<Entry> entries = {};
  EntryId base = {};  // the last entry that the snapshot replaces
  std::uint64_t cluster_number = 0;  // at the first start; 0: there is none yet
  bool operator==(const Durable&) const = default;
};

// What a message promises in its sender's name.
struct Claims {
  Term term = 0;
  bool is_pre_vote = false;  // the sender asks for one, which binds nobody
  NodeId vote = kNoNode;  // the sender votes for it in that term
  Index acknowledged = 0;  // the sender holds the entry there, and all before
  Term acknowledged_term = 0;  // of that entry
};

// With elections came reads on any node, and servers that go on while they
// write.
inline constexpr bool kHasReads = RAFT_HAS_ELECTIONS;
inline constexpr bool kHasLogWriter = RAFT_HAS_ELECTIONS;

// Whether a server stops that has lost data; and why it must stop, or an empty
// text.
bool has_memory();
std::string reason_to_stop(const ReplicaOutput& output);

// Up to which entry each member has stored the log, if the write says so.
std::map<NodeId, Index> stored_in(const DiskWrite& write);

// The longest time that a node waits for a leader.
int election_ticks_max();

// How many of the node's next ticks surely begin no election, if nothing else
// happens. 0 only if the very next one begins an election.
int ticks_without_election(const RaftNode& node);

// Whose log a server keeps.
LogOwner owner_of(const CoreSpec& spec);

// Writes what a server is to find when it first starts.
void install(Storage& storage, const Durable& durable);

// The replica that starts from what was recovered, which `found` holds then,
// with no entries in place of a snapshot.
std::unique_ptr<Replica> recover(const CoreSpec& spec,
                                 Storage& storage,
                                 Durable& found);

// Of a write: what it stores but entries. No base (0): the log goes on.
std::optional<Ballot> ballot_in(const DiskWrite& write);
EntryId base_in(const DiskWrite& write);
void store(Storage& storage, const DiskWrite& write);

// Moves out the messages that wait for no write.
std::vector<Letter> take_messages(ReplicaOutput& output);

// Adds the event that the last write is durable, if replicas want to hear it.
void add_written(std::vector<Event>& events);

// Adds a read. `done` gets the index of the store that it may look into, or
// nothing if it must not. REQUIRES: kHasReads.
using ReadAnswer = std::function<void(std::optional<Index>)>;
void add_read(std::vector<Event>& events,
              const Replica& replica,
              ReadAnswer done);

Ballot ballot_of(const RaftNode& node);
// `to` is the receiver.
Claims claims_in(const Message& message, NodeId to);

}  // namespace raft
