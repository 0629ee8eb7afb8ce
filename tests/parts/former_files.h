// Files that former programs have written, on a disk. They lie in the folder
// tests/parts/stored, and belong to node 1 of the cluster "local", which has no
// other members. Never write them anew: a change of the format gets other
// files.
#pragma once

#include <map>
#include <string>

#include "tests/parts/stored_log.h"
#include "tests/sim/parts/sim_disk.h"
#include "tests/support/temporary_directory.h"

namespace raft {

// `files` has the name on the disk of each file, and the one in the folder.
inline SimDisk former_disk(const std::map<std::string, std::string>& files) {
  SimDisk disk(1);
  const auto directory = disk.directory();
  for (const auto& [name, stored] : files) {
    const auto file = directory->open(name);
    file->write(0, text_of_file("tests/parts/stored/" + stored));
    file->sync();
  }
  directory->sync();
  return disk;
}

// With the log of the first program whose files this one can read. It did not
// name the members of the cluster, and its entries had no types.
inline SimDisk disk_with_former_log() {
#if RAFT_HAS_ELECTIONS
  const std::string stored = "stage6_election.log";
#else
  const std::string stored = "stage3_log_repl.log";
#endif
  return former_disk({{kFirstFile, stored}});
}

// With the first snapshot, up to entry 5, and the log behind it.
inline SimDisk disk_with_former_snapshot() {
  return former_disk(
      {{kSecondFile, "stage7_compaction.log"},
       {"00000000000000000005.snapshot", "stage7_compaction.snapshot"}});
}

}  // namespace raft
