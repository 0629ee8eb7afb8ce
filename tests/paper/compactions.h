// A cluster that is driven by hand, whose nodes take snapshots, and install
// those of their leader. The state machine is a text of all commands that were
// applied. A snapshot's file holds that text, and a chunk only a few bytes.
//
//   Compactions cluster({.term = 1});
//   cluster.elect_and_settle(1, {2, 3});
//   cluster.write(1, {"a", "b"});
//   cluster.take_snapshot(1);  // and the log forgets what the snapshot holds
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tests/paper/elections.h"

namespace raft {

inline constexpr std::size_t kChunkBytes = 4;

class Compactions : public Elections {
 public:
  // A moment of the state machine, and the bytes of its file.
  struct Snapshot {
    EntryId last = {};
    std::string file = {};
  };

  // Of what a snapshot holds, a log keeps the last `kept_bytes_min` of
  // commands, and what followers need.
  explicit Compactions(Spec spec, std::size_t kept_bytes_min = 0);

  // Proposes the commands, and settles after each. REQUIRES: the node leads.
  void write(NodeId id, const std::vector<std::string>& commands);

  // All commands that the node's state machine has seen: "a b".
  const std::string& state(NodeId id) const { return states_.at(id).commands; }

  // What a server does to take a snapshot: at once, or while others go on.
  void take_snapshot(NodeId id, std::size_t kept_bytes_max = 0);
  Snapshot begin_snapshot(NodeId id);
  void finish_snapshot(NodeId id,
                       const Snapshot& snapshot,
                       std::size_t kept_bytes_max = 0);

  // Complete snapshots on the node's disk, by the index of their last entry.
  std::map<Index, std::string>& files(NodeId id) { return disks_[id].files; }
  // What has come of a snapshot that is not complete.
  const std::string& partial_file(NodeId id) { return disks_[id].partial; }
  EntryId stored_base(NodeId id) { return disks_[id].base; }

  void wipe_disk(NodeId id) override {
    Elections::wipe_disk(id);
    disks_.erase(id);
  }

  // The node gets its leader's snapshots, but does not load them until it is
  // told to. Then it loads the one that has waited longest.
  void hold_loads(NodeId id) { loads_[id]; }
  std::size_t waiting_loads(NodeId id) const { return loads_.at(id).size(); }
  void load(NodeId id);

  // From here on chunks wait, and not on the wire, until they are taken. Until
  // they are released, settle() delivers all other messages.
  void hold_chunks() { holds_chunks_ = true; }
  bool has_chunk() const { return !held_chunks_.empty(); }
  Envelope take_chunk();  // the oldest one; REQUIRES: there is one
  void release_chunks();

  // How many chunks were sent, and how many of them began a snapshot.
  std::size_t chunks_sent(NodeId to) const { return count(chunks_, to); }
  std::size_t snapshots_sent(NodeId to) const { return count(begun_, to); }

 protected:
  RaftNode start(NodeId id, const Disk& disk, const NodeSpec& spec) override;
  void store(NodeId id, Disk& disk, const Write& write) override;
  void apply(NodeId id, const Output& output) override;
  void send(Envelope envelope) override;

 private:
  struct State {
    Index last_applied = 0;
    std::string commands = {};
  };

  // What a disk holds besides the entries behind `base`.
  struct SnapshotDisk {
    EntryId base = {};
    Configuration configuration = {};  // as of the base
    std::map<Index, std::string> files = {};
    std::string partial = {};
  };

  static std::size_t count(const std::map<NodeId, std::size_t>& counts,
                           NodeId to) {
    return counts.contains(to) ? counts.at(to) : 0;
  }

  static std::string file_of(EntryId last, const std::string& commands);
  std::optional<std::string> read_file(NodeId id, EntryId last);
  void load(NodeId id, EntryId last);

  const std::size_t kept_bytes_min_;
  std::map<NodeId, State> states_;
  std::map<NodeId, SnapshotDisk> disks_;
  std::map<Index, Configuration> configurations_;  // in the snapshots
  std::map<NodeId, std::vector<EntryId>> loads_;  // of nodes that hold them
  bool holds_chunks_ = false;
  std::vector<Envelope> held_chunks_;
  std::map<NodeId, std::size_t> chunks_;
  std::map<NodeId, std::size_t> begun_;
};

inline const InstallSnapshot& chunk_in(const Envelope& envelope) {
  return std::get<InstallSnapshot>(envelope.message);
}

inline const InstallSnapshotResult& chunk_result_in(const Envelope& envelope) {
  return std::get<InstallSnapshotResult>(envelope.message);
}

}  // namespace raft
