// Disk wraps the last stage's Storage, and returns its errors as Results.
#include "disk.h"

#include <filesystem>
#include <system_error>
#include <utility>
#include <variant>

#include "common/check.h"
#include "disk/storage.h"
#include "fields.h"
#include "file_stand_ins.h"
#include "snapshots.h"

// amalgamate.py removes the advice for the server's operator from error
// messages, which leaves some parameters unused.
#pragma GCC diagnostic ignored "-Wunused-parameter"

namespace raft {

RAFT_CHECK_FIELDS(LogOwner, 3, "disk/log_owner.cc");
RAFT_CHECK_FIELDS(SnapshotLabel, 2, "snapshots.cc");

namespace {

// Fails unless `owner` names a node, and members that can found a cluster.
void check_founders(const LogOwner& owner) {
  if (owner.id == kNoNode) fail("invalid node id 0: ids begin at 1");
  if (!has_valid_ids(owner.founding.members)) {
    fail("cannot found " + members_of(owner) + ": an id is 0 or repeated");
  }
  if (owner.founding.index != 0 || owner.founding.is_joint()) {
    fail("invalid founding configuration: set only its members");
  }
}

// Opens `path` so that a later chdir() does not change what it means.
std::unique_ptr<Directory> directory_at(const std::string& path) {
  std::error_code error;  // then PosixDirectory fails, and says why
  const std::string absolute = std::filesystem::absolute(path, error);
  return std::make_unique<PosixDirectory>(error ? path : absolute);
}

std::unique_ptr<Storage> storage_at(const std::string& path,
                                    const LogOwner& owner) {
  check_founders(owner);
  auto directory = directory_at(path);
  // A node that has joined later may pass the founders at a restart.
  const Configuration& founding = owner.founding;
  if (!founding.members.empty() && !founding.contains(owner.id) &&
      directory->list().empty()) {
    fail("node " + std::to_string(owner.id) + " cannot found " +
         members_of(owner) +
         ": it is not among them. A node that joins passes no members");
  }
  auto storage = Storage::open(std::move(directory), owner);
  if (!storage) throw storage.error();
  return std::move(*storage);
}

}  // namespace

Disk::Disk() = default;
Disk::Disk(Disk&&) noexcept = default;
Disk& Disk::operator=(Disk&&) noexcept = default;
Disk::~Disk() = default;

Result<Disk> Disk::open(const std::string& directory, const LogOwner& owner) {
  return result_of([&] {
    Disk disk;
    disk.storage_ = storage_at(directory, owner);
    disk.snapshots_ = std::make_unique<Snapshots>(disk.storage_->directory());
    disk.state_ = disk.storage_->take_state();
    disk.state_.cluster_id = owner.cluster_id;
    const Configuration& members = disk.state_.log.configuration();
    if (!members.is_valid() || members.index > disk.state_.log.last_index()) {
      fail("the cluster in " + directory +
           " was founded with invalid members, such as a repeated id. Correct "
           "them with change_members(), in the release that founded it");
    }
    if (const Index last = disk.state_.log.base().index; last != 0) {
      auto snapshot = disk.snapshots_->read(last);
      if (!snapshot) fail(disk.snapshots_->path_of(last) + " is damaged");
      disk.snapshot_ = std::move(snapshot->state);
    }
    disk.storage_->remove_obsolete_files();
    disk.storage_->write_marker();
    return disk;
  });
}

Result<void> Disk::store(const Write& write) {
  return result_of([&] {
    if (write.chunk) storage_->store(*write.chunk);
    if (write.compaction) {
      snapshots_->note_compaction(*write.compaction);
      storage_->compact(*write.compaction, write.hard_state, write.entries);
    } else {
      storage_->append(write.hard_state, write.entries);
    }
    // The marker records that the write was completed. Without it, later damage
    // would look like a torn write, which recovery drops. The server writes the
    // marker when it is idle, but a Disk can't know when that is.
    storage_->write_marker();
  });
}

SnapshotLabel Disk::begin_snapshot(const RaftNode& node, Index last) {
  CHECK(node.snapshot_index() <= last);
  CHECK(last <= node.last_applied());
  return {.last = last, .configuration = node.log().configuration_at(last)};
}

Result<void> Disk::write_snapshot(const SnapshotLabel& label,
                                  std::string_view state) {
  // A snapshot replaces entries. Without any, no start would load it, and no
  // follower would get it.
  if (label.last == 0) {
    if (state.empty()) return {};
    return failure(
        "cannot save a snapshot before the first entry is applied; nothing was "
        "changed. Propose initial data as commands");
  }
  return result_of([&] { snapshots_->write(label, state); });
}

void Disk::finish_snapshot(RaftNode& node,
                           const SnapshotLabel& label,
                           std::size_t kept_bytes_max) {
  node.compact(label.last, kept_bytes_max);
  snapshots_->restart_transfers(node);
}

Result<void> Disk::save_snapshot(RaftNode& node,
                                 std::string_view state,
                                 std::size_t kept_bytes_max) {
  const SnapshotLabel label = begin_snapshot(node, node.last_applied());
  auto written = write_snapshot(label, state);
  if (written) finish_snapshot(node, label, kept_bytes_max);
  return written;
}

bool Disk::needs_snapshot() const {
  return snapshots_->has_damage();
}

std::optional<std::string> Disk::load_snapshot(RaftNode& node, EntryId last) {
  auto snapshot = result_of([&] { return snapshots_->read(last.index); });
  if (!snapshot || !*snapshot) {
    log_warning(
        "the leader's snapshot is unusable, and must be sent again: " +
        (snapshot ? snapshots_->path_of(last.index) + " is damaged or missing"
                  : snapshot.error().message));
    node.drop_snapshot(last);
    return std::nullopt;
  }
  if (!node.install(last, std::move((*snapshot)->configuration)))
    return std::nullopt;
  return std::move((*snapshot)->state);
}

bool Disk::complete(Envelope& message, std::size_t bytes_max) const {
  message.cluster_id = storage_->owner().cluster_id;
  auto* chunk = std::get_if<InstallSnapshot>(&message.message);
  return chunk == nullptr || snapshots_->fill(message.to, *chunk, bytes_max);
}

}  // namespace raft
