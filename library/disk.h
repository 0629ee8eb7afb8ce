// The disk of a node, for Linux: term, vote, log, and snapshots of the state
// machine. It is in a directory of its own.
//
// A function that fails says why. Then nobody knows what the disk holds: end
// the node and its Disk, and open the directory again.
//
// store() may run on one thread, write_snapshot() on a second, and the other
// functions on the node's.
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

// Says which state a snapshot holds.
struct SnapshotLabel {
  Index last = 0;  // the last entry that was applied to it
  Configuration configuration = {};  // as of that entry
};

class Disk {
 public:
  // Fails, with nothing changed, if another process has the directory, if it
  // belongs to another node, or if what was durable is damaged.
  static Result<Disk> open(const std::string& directory, const LogOwner& owner);

  Disk(Disk&& other) noexcept;
  Disk& operator=(Disk&& other) noexcept;
  ~Disk();

  // What the node begins with, and the state machine: "" if that is nothing.
  // Each is to be called once.
  PersistentState take_state() { return std::move(state_); }
  std::string take_snapshot() { return std::move(snapshot_); }

  // Makes a write durable. Its messages may be sent then.
  Result<void> store(const Write& write);

  // The first of a snapshot's three steps: labels the state after the entry at
  // `last`. REQUIRES: node.snapshot_index() <= last <= node.last_applied()
  static SnapshotLabel begin_snapshot(const RaftNode& node, Index last);

  // The second step makes that state durable. It takes long, and the node may
  // go on meanwhile. Fails, with nothing changed, for a state of 4 GiB or more.
  Result<void> write_snapshot(const SnapshotLabel& label,
                              std::string_view state);

  // The third step lets the log forget what the snapshot replaces, but for
  // entries that other nodes may need. REQUIRES: the second has succeeded.
  void finish_snapshot(RaftNode& node,
                       const SnapshotLabel& label,
                       std::size_t kept_bytes_max = 16 * 1024 * 1024);

  // All three steps, for node.last_applied().
  // REQUIRES: `state` has all entries of the last Output::committed.
  Result<void> save_snapshot(RaftNode& node,
                             std::string_view state,
                             std::size_t kept_bytes_max = 16 * 1024 * 1024);

  // True if a follower waits for a snapshot whose file is damaged. The next
  // snapshot replaces that one.
  bool needs_snapshot() const;

  // For Output::received_snapshot: what replaces the state machine, if anything
  // must.
  std::optional<std::string> load_snapshot(RaftNode& node, EntryId last);

  // To be called for each message before it leaves. It gets the cluster's id,
  // and a part of a snapshot gets its data, `bytes_max` at most. False if there
  // is none any more: then the message is not sent.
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
