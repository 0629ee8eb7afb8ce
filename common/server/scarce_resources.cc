#include "common/server/scarce_resources.h"

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <cstdlib>
#include <exception>
#include <malloc.h>
#include <new>
#include <pthread.h>
#include <string>
#include <string_view>
#include <sys/mman.h>
#include <sys/resource.h>
#include <system_error>
#include <unistd.h>

#include "common/check.h"
#include "common/files/file_error.h"
#include "common/net/socket/memory_budget.h"
#include "common/program/service.h"
#include "common/program/usable_memory.h"

namespace raft {
namespace {

// Exits if the data directory is on a read-only file system. The kernel makes a
// failing disk read-only, and systemd does so for paths that the unit does not
// name. Only a person can fix either.
void refuse_read_only_disk(const std::string& data_dir) {
  const std::string path = existing_part_of(data_dir);
  if (access(path.c_str(), W_OK) == 0 || errno != EROFS) return;
  refuse("cannot use the data directory " + data_dir +
         ": Read-only file system; nothing was changed. If the disk has "
         "failed, the log of the system says why (dmesg). If systemd starts "
         "the server, its unit must name the directory in ReadWritePaths");
}

// Exits when an allocation fails, for example while loading a backup from a
// larger machine. It uses write(), because no memory is left for logging.
void end_without_memory() {
  constexpr std::string_view kWords =
      "error: this process is out of memory, and exits; what it has stored "
      "is safe. It needs as much as all keys and values, and more while it "
      "loads them: start it on a larger machine, or raise the limit "
      "(MemoryMax, ulimit -v)\n";
  [[maybe_unused]] const ssize_t written =
      write(STDERR_FILENO, kWords.data(), kWords.size());
  std::_Exit(1);
}

// Returns the size of a new thread's stack.
std::size_t usual_stack_bytes() {
  pthread_attr_t attributes;
  std::size_t bytes = 0;
  pthread_attr_init(&attributes);
  pthread_attr_getstacksize(&attributes, &bytes);
  pthread_attr_destroy(&attributes);
  return bytes;
}

// Says which limit keeps a thread from starting. glibc reports the same error
// for both, so this tries to map a stack, and leaves it to the process's exit.
std::string advice_on_threads() {
  const void* stack = mmap(nullptr,
                           usual_stack_bytes(),
                           PROT_READ | PROT_WRITE,
                           MAP_PRIVATE | MAP_ANONYMOUS,
                           -1,
                           0);
  if (stack != MAP_FAILED) return "Raise the limit (TasksMax, ulimit -u)";
  return "There is no memory for the thread's stack: raise the limit (ulimit "
         "-v, ulimit -d), or make stacks smaller (ulimit -s)";
}

// Installs a terminate handler that explains a failure to start a thread.
// std::thread throws then, and nobody catches that, because the server can't
// run without its threads.
void explain_lack_of_threads() {
  static const std::terminate_handler usual = std::get_terminate();
  std::set_terminate([] {
    try {
      if (std::current_exception()) throw;
    } catch (const std::system_error& error) {
      if (error.code() == std::errc::resource_unavailable_try_again) {
        fatal(
            "this process cannot start a thread, and exits; what it has stored "
            "is safe. " +
            advice_on_threads());
      }
    } catch (...) {  // leave other exceptions to the previous handler
    }
    usual();
  });
}

// Limits the free memory that glibc keeps. It has one arena for every few
// threads, and malloc_trim() does not reach their free ends. By default, each
// of those may grow to 64 MiB.
void limit_free_memory() {
  constexpr int kBytes = 4 * 1024 * 1024;
  mallopt(M_TRIM_THRESHOLD, kBytes);
  mallopt(M_MMAP_THRESHOLD, kBytes);  // would stay at 128 KiB otherwise
}

rlim_t soft_limit_of(__rlimit_resource resource) {
  rlimit limit = {};
  return getrlimit(resource, &limit) == 0 ? limit.rlim_cur : RLIM_INFINITY;
}

// `ulimit -v` and `ulimit -d` also count memory that is only reserved. glibc
// reserves 64 MiB for each further arena, and usually 8 MiB for each stack. So
// an idle node would use up 700 MiB, while usable_memory_bytes() allows for
// 128.
void limit_reserved_memory() {
  constexpr rlim_t kBytesPerArena = rlim_t{2} << 30;
  constexpr rlim_t kArenasMax = 64;
  constexpr std::size_t kStackBytes = 2 << 20;  // glibc's without `ulimit -s`
  const rlim_t address_bytes = soft_limit_of(RLIMIT_AS);
  if (address_bytes != RLIM_INFINITY) {
    const rlim_t arenas =
        std::clamp(address_bytes / kBytesPerArena, rlim_t{1}, kArenasMax);
    mallopt(M_ARENA_MAX, static_cast<int>(arenas));
  }
  if (std::min(address_bytes, soft_limit_of(RLIMIT_DATA)) != RLIM_INFINITY) {
    pthread_attr_t attributes;
    pthread_attr_init(&attributes);
    pthread_attr_setstacksize(&attributes, kStackBytes);
    pthread_setattr_default_np(&attributes);
    pthread_attr_destroy(&attributes);
  }
}

}  // namespace

void prepare_for_scarce_resources(const ServerOptions& options) {
  std::set_new_handler(end_without_memory);
  explain_lack_of_threads();
  limit_free_memory();
  limit_reserved_memory();
  usual_memory_limits = memory_limits_for(usable_memory_bytes());
  usual_memory_limits.wait_ms = options.request_timeout_ms;
  if (options.id && !options.data_dir.empty()) {
    refuse_read_only_disk(options.data_dir);
  }
}

}  // namespace raft
