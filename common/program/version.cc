#include "common/program/version.h"

#include <cstdio>
#include <cstdlib>
#include <string>

namespace raft {

extern const char kLinkedCommit[];  // "0" if the build was not stamped

namespace {

// Under `bazel run`, returns the commit of the workspace, from which Bazel has
// just built this program. Otherwise returns "".
std::string commit_of_tree() {
  if (std::getenv("BUILD_WORKSPACE_DIRECTORY") == nullptr) return "";
  std::FILE* git = popen(
      "git -C \"$BUILD_WORKSPACE_DIRECTORY\" describe --always --abbrev=40 "
      "--exclude='*' --dirty=-changed 2>/dev/null",
      "r");
  if (git == nullptr) return "";
  std::string commit;
  for (int c = std::fgetc(git); c > ' '; c = std::fgetc(git)) {
    commit += static_cast<char>(c);
  }
  pclose(git);
  return commit;
}

std::string revision() {
  // If another Bazel workspace has built this program, RAFT_FETCHED names the
  // version that it has fetched.
  const std::string fetched = RAFT_FETCHED;
  if (!fetched.empty()) return fetched;
  const std::string linked = kLinkedCommit;
  const std::string commit = linked == "0" ? commit_of_tree() : linked;
  return "commit " + (commit.empty() ? "unknown" : commit);
}

}  // namespace

std::string short_version() {
  const std::string commit = kLinkedCommit;
  const bool is_known = commit != "0" && std::string(RAFT_FETCHED).empty();
  return RAFT_VERSION + (is_known ? "+" + commit.substr(0, 7) : "");
}

void print_version(const std::string& stage) {
  std::printf("%s\n", stage.c_str());
  std::fflush(stdout);
  std::fprintf(stderr, "version %s, %s\n", RAFT_VERSION, revision().c_str());
}

}  // namespace raft
