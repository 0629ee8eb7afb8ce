// Embeds the git commit in a program. Bazel compiles this file at each link,
// and defines this macro with --stamp. So a commit that changes no source
// rebuilds nothing.
#ifndef BUILD_SCM_REVISION
#define BUILD_SCM_REVISION "0"
#endif

namespace raft {

extern const char kLinkedCommit[];
const char kLinkedCommit[] = BUILD_SCM_REVISION;

}  // namespace raft
