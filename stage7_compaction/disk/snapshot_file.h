// A snapshot on the disk (§7): one file, named for the last entry that it
// replaces.
//
// The file is a row of records, as those of the log (log_record.h): whose
// snapshot it is, the last entry, parts of the state machine, and an end. Each
// record's checksum covers its position, too. So if all records up to the end
// are valid, none is missing. The same snapshot has the same bytes on every
// node.
//
// A file gets its name when it is complete and durable. A restart uses it only
// if the stored log begins after it (Storage::compact()).
#pragma once

#include <atomic>
#include <cstdint>
#include <string>

#include "common/files/files.h"
#include "common/result.h"
#include "log_owner.h"
#include "log_record.h"
#include "raft/raft_log.h"
#include "raft/raft_message.h"
#include "store/kv_store.h"

namespace raft {

// Stores a snapshot that was taken after the entry `last`, and returns the size
// of its file in bytes. Fails, and leaves nothing behind, when the disk has no
// room for it, and soon after `*gives_up` has become true. Any thread may call,
// one at a time.
Result<std::uint64_t> write_snapshot(Directory& directory,
                                     const LogOwner& owner,
                                     EntryId last,
                                     const KvSnapshot& snapshot,
                                     const std::atomic<bool>* gives_up = {});

// Fails, naming file and offset, when the snapshot is missing, damaged or that
// of another cluster. Any thread may call.
Result<KvSnapshot> read_snapshot(Directory& directory,
                                 const LogOwner& owner,
                                 EntryId last);

// Reads the data of a chunk, `bytes_max` at most, and notes whether the file
// ends after it. False if there is no such snapshot.
bool read_chunk(Directory& directory,
                std::size_t bytes_max,
                InstallSnapshot& chunk);

// Fails, naming file and offset, unless the snapshot up to `last` is whole.
// Needs memory for one record only. Any thread may call.
Result<void> check_snapshot_file(Directory& directory, Index last);

}  // namespace raft
