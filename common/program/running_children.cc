#include "common/program/running_children.h"

#include <filesystem>
#include <fstream>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <system_error>
#include <unistd.h>

#include "common/threads/helper_thread.h"

namespace raft {
namespace {

bool is_running_child(pid_t id) {
  siginfo_t end = {};
  constexpr int kLook = WEXITED | WNOHANG | WNOWAIT;
  return waitid(P_PID, static_cast<id_t>(id), &end, kLook) == 0 &&
         end.si_pid == 0;
}

// Whether the procfs at `proc` belongs to this process's pid namespace.
bool is_ours(const std::string& proc) {
  std::error_code error;
  return std::filesystem::read_symlink(proc + "/self", error) ==
         std::to_string(getpid());
}

}  // namespace

void visit_running_children(const std::function<void(pid_t)>& visit,
                            const std::string& proc) {
  const auto visit_child = [&](pid_t id) {
    if (is_running_child(id)) visit(id);
  };
  std::ifstream list(proc + "/thread-self/children");
  if (list && is_ours(proc)) {
    for (pid_t id = 0; list >> id;) visit_child(id);
    return;
  }
  // The kernel assigns ids to processes and threads sequentially, and wraps
  // around. So the children's pids lie between this process's and that of a new
  // thread.
  constexpr pid_t kLast = 1 << 22;  // the highest pid_max that Linux allows
  // If no thread can start, all ids are tried.
  pid_t newest = getpid() == 1 ? kLast : getpid() - 1;
  // glibc 2.28 has no gettid().
  auto thread = start_helper_thread(
      [&newest] { newest = static_cast<pid_t>(syscall(SYS_gettid)); });
  if (thread) thread->join();
  for (pid_t id = getpid(); id != newest; id = id == kLast ? 1 : id + 1) {
    visit_child(id);
  }
}

}  // namespace raft
