// Finds out how much memory this process may use.
#pragma once

#include <cstdint>
#include <string>

namespace raft {

// Returns the machine's memory, or less if a container or a service (both by
// cgroups) or a shell (by ulimit) sets a lower limit. For tests, `root` is the
// directory that has /proc and /sys.
std::uint64_t usable_memory_bytes(const std::string& root = "");

// Returns false if `file` is larger than the usable memory, so that this
// process can't load it. Warns if it has at least a third of that size, because
// the OOM killer would leave no chance to explain later.
bool fits_into_memory(const std::string& file);

// Exits if the file `backup` does not fit into memory.
void refuse_beyond_memory(const std::string& backup);

// Returns the default limit of the store's data. It leaves room for four copies
// in memory and on disk, which exist if clients replace all data while a
// snapshot is taken and the log is rewritten: see "Memory" in operating.md.
// `disk_bytes` is 0 for a disk that reports no size.
std::uint64_t usual_data_bytes(std::uint64_t memory_bytes,
                               std::uint64_t disk_bytes);

}  // namespace raft
