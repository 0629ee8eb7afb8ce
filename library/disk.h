// A node's durable storage, for Linux: its term, vote and log, and snapshots of
// its state machine. Each node needs a directory of its own.
//
// A function that fails returns the reason. The state on disk is then unknown:
// destroy the node and its Disk, and open the directory again.
//
// store() may run on one thread, write_snapshot() on a second, and the other
// functions on the thread that uses the RaftNode.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "common/result.h"
#include "disk/log_owner.h"

namespace raft {

class Storage;

// Identifies the point in the log at which a snapshot was taken.
struct SnapshotLabel {
  Index last = 0;  // the last entry that the snapshot includes
  Configuration configuration = {};  // as of that entry
};

class Disk {
 public:
  // Opens the directory, and recovers the node's state from it. Fails, with
  // nothing changed, if another process uses the directory, if it belongs to
  // another node, if durable data in it is damaged, or if its file `lock` is
  // missing, as after an interrupted copy. Also fails for invalid founding
  // members: an id is 0 or repeated, or the directory is new and the node is
  // not among them.
  static Result<Disk> open(const std::string& directory, const LogOwner& owner);

  Disk(Disk&& other) noexcept;
  Disk& operator=(Disk&& other) noexcept;
  ~Disk();

  // Return the recovered state for RaftNode's constructor, and the latest
  // snapshot of the state machine ("" if there is none). Call each only once.
  PersistentState take_state() { return std::move(state_); }
  std::string take_snapshot() { return std::move(snapshot_); }

  // Makes a write durable. Send the write's messages only after this.
  Result<void> store(const Write& write);

  // The first of a snapshot's three steps: labels the state after the entry at
  // `last`. REQUIRES: node.snapshot_index() <= last <= node.last_applied()
  static SnapshotLabel begin_snapshot(const RaftNode& node, Index last);

  // The second step of a snapshot: makes `state` durable. This takes long, and
  // the node may keep running meanwhile. Fails, with nothing changed, for a
  // state of 4 GiB or more, and for a state that is not empty although no entry
  // has been applied.
  Result<void> write_snapshot(const SnapshotLabel& label,
                              std::string_view state);

  // The third step of a snapshot compacts the log: it drops the entries that
  // the snapshot replaces, except for up to `kept_bytes_max` that other nodes
  // may need.
  // REQUIRES: write_snapshot() has succeeded.
  void finish_snapshot(RaftNode& node,
                       const SnapshotLabel& label,
                       std::size_t kept_bytes_max = 16 * 1024 * 1024);

  // Begins, writes and finishes a snapshot at node.last_applied().
  // REQUIRES: all entries of the last Output::committed are applied to `state`.
  Result<void> save_snapshot(RaftNode& node,
                             std::string_view state,
                             std::size_t kept_bytes_max = 16 * 1024 * 1024);

  // True if a follower waits for a snapshot whose file is damaged. The next
  // snapshot replaces that one.
  bool needs_snapshot() const;

  // Call this for Output::received_snapshot. Returns the state that must
  // replace the state machine's, or nothing if the snapshot is unusable or the
  // node no longer needs it.
  std::optional<std::string> load_snapshot(RaftNode& node, EntryId last);

  // Call this for each message before sending it. Adds the cluster's id, and
  // fills an InstallSnapshot with at most `bytes_max` of the snapshot's file.
  // Returns false if that file is deleted or damaged: then drop the message.
  bool complete(Envelope& message, std::size_t bytes_max = 1024 * 1024) const;

 private:
  class Snapshots;

  Disk();

  std::unique_ptr<Storage> storage_;
  std::unique_ptr<Snapshots> snapshots_;
  PersistentState state_;
  std::string snapshot_;
};

}  // namespace raft
