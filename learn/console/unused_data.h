// Finds what can go from a local cluster's data directory without a loss. It
// reads the logs of every stage. Any thread may call.
#pragma once

#include <string>

namespace raft {

// True if all that is below `data_dir` are locks, and logs without a command:
// what nodes write when no client does. False if anything else is there, such
// as a snapshot or a user's file, or if a part can't be read.
// REQUIRES: no node runs on it.
bool is_unused_data(const std::string& data_dir);

// Gives the zeros at the end of each log file back to the file system, if that
// supports holes. A file's size and contents stay the same.
// REQUIRES: no node runs on `data_dir`.
void free_unused_space(const std::string& data_dir);

}  // namespace raft
