// Explains to an operator why a file can't be used.
#pragma once

#include <filesystem>
#include <string>
#include <unistd.h>

namespace raft {

// Describes the errno value `error`, like strerror(3). If access is denied and
// the file belongs to another user than `user`, this process's, it also says
// so, and may suggest a fix. Starting a service once by hand, as root, is
// enough to cause that.
std::string file_error(const std::string& path,
                       int error,
                       uid_t user = geteuid());

// Whether the file system of `path` has run out of inodes, although `df` may
// show free space.
bool has_no_inode(const std::string& path);

// Returns `path` if it exists, and otherwise its nearest existing ancestor.
std::filesystem::path existing_part_of(const std::string& path);

}  // namespace raft
