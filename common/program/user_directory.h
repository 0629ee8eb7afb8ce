// File names as the user meant them. `bazel run` starts a program in another
// directory than the user's. And a shell replaces "~" only where a word begins
// with it: not in --data-dir=~/raft, and not in a file with options.
#pragma once

#include <string>

namespace raft {

// `file`, relative to the directory where the user gave the command
// ($BUILD_WORKING_DIRECTORY under bazel run). "~" is the user's home directory,
// and "~NAME" that of another one, unless there is a file of that very name.
std::string in_user_directory(const std::string& file);

// The same where "-" is stdin or stdout, and no file's name.
std::string in_user_directory_or_stream(const std::string& file);

// Makes that directory the working directory, for a command of the user's that
// this process will execute. False if that fails; errno says why.
bool enter_user_directory();

}  // namespace raft
