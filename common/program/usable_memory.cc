#include "common/program/usable_memory.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <limits>
#include <sys/resource.h>
#include <system_error>
#include <unistd.h>

#include "common/logging.h"
#include "common/program/service.h"

namespace raft {
namespace {

// Subtracts an allowance from a limit that also counts memory that is reserved
// but never used, such as most of the threads' stacks.
std::uint64_t without_reserved(std::uint64_t bytes) {
  constexpr std::uint64_t kReserved = 128 * 1024 * 1024;
  return bytes - std::min(kReserved, bytes / 2);
}

// Returns the value of `name` in /proc/meminfo, in bytes, or UINT64_MAX if it
// is missing.
std::uint64_t bytes_in_meminfo(const std::string& root,
                               const std::string& name) {
  std::ifstream lines(root + "/proc/meminfo");
  for (std::string word; lines >> word;) {
    std::uint64_t kibibytes = 0;
    if (word == name + ":" && lines >> kibibytes) return kibibytes * 1024;
    lines.ignore(std::numeric_limits<std::streamsize>::max(), '\n');
  }
  return UINT64_MAX;
}

// Also reads /proc/meminfo, because in an LXC container only that file, which
// lxcfs provides, has the container's memory. sysconf() reports the host's.
std::uint64_t memory_of_machine(const std::string& root) {
  const auto total = static_cast<std::uint64_t>(sysconf(_SC_PHYS_PAGES)) *
                     static_cast<std::uint64_t>(sysconf(_SC_PAGESIZE));
  return std::min(total, bytes_in_meminfo(root, "MemTotal"));
}

// Returns the usable part of the kernel's commit limit if overcommit is
// disabled, and otherwise UINT64_MAX: see proc_sys_vm(5).
std::uint64_t commit_limit(const std::string& root) {
  constexpr int kNeverOvercommit = 2;
  int mode = 0;
  std::ifstream(root + "/proc/sys/vm/overcommit_memory") >> mode;
  if (mode != kNeverOvercommit) return UINT64_MAX;
  return without_reserved(bytes_in_meminfo(root, "CommitLimit"));
}

// Returns the smallest memory limit of the cgroup `name` and its ancestors. A
// container may see its own cgroup as the root, whatever its name says.
std::uint64_t limit_of_group(const std::filesystem::path& groups,
                             std::filesystem::path name) {
  std::uint64_t least = UINT64_MAX;
  while (true) {
    // memory.high counts as a limit, because beyond it the kernel throttles the
    // process to a standstill. memory.limit_in_bytes is the file of cgroup v1.
    for (const char* file :
         {"memory.high", "memory.max", "memory.limit_in_bytes"}) {
      std::uint64_t bytes = 0;
      std::ifstream limit(groups / name.relative_path() / file);
      // Without a limit, cgroup v2 has the word "max" in place of a number.
      if (limit >> bytes) least = std::min(least, bytes);
    }
    if (!name.has_relative_path()) return least;
    name = name.parent_path();
  }
}

// Returns the smallest memory limit of this process's cgroups. Each line of
// /proc/self/cgroup is NUMBER:CONTROLLERS:NAME, without controllers for cgroup
// v2.
std::uint64_t limit_of_groups(const std::string& root) {
  const std::string groups = root + "/sys/fs/cgroup";
  std::uint64_t least = UINT64_MAX;
  std::ifstream lines(root + "/proc/self/cgroup");
  for (std::string line; std::getline(lines, line);) {
    const std::size_t controllers = line.find(':') + 1;
    const std::size_t name = line.find(':', controllers) + 1;
    if (controllers == 0 || name == 0) continue;
    const std::string kind = line.substr(controllers, name - controllers - 1);
    // Controllers may share a hierarchy: "cpu,memory".
    const bool has_memory = ("," + kind + ",").find(",memory,") != kind.npos;
    if (!kind.empty() && !has_memory) continue;
    least =
        std::min(least, limit_of_group(groups + "/" + kind, line.substr(name)));
  }
  return least;
}

std::uint64_t limit_of_process(__rlimit_resource resource) {
  rlimit limit = {};
  const bool is_known = getrlimit(resource, &limit) == 0;
  if (!is_known || limit.rlim_cur == RLIM_INFINITY) return UINT64_MAX;
  return without_reserved(limit.rlim_cur);
}

}  // namespace

std::uint64_t usable_memory_bytes(const std::string& root) {
  return std::min({memory_of_machine(root),
                   commit_limit(root),
                   limit_of_groups(root),
                   limit_of_process(RLIMIT_DATA),
                   limit_of_process(RLIMIT_AS)});
}

std::uint64_t usual_data_bytes(std::uint64_t memory_bytes,
                               std::uint64_t disk_bytes) {
  // The process needs at most this much memory besides its data.
  constexpr std::uint64_t kRest = 256 * 1024 * 1024;
  const std::uint64_t for_data = memory_bytes - std::min(memory_bytes, kRest);
  const std::uint64_t bytes = std::max(for_data / 6, memory_bytes / 16);
  return disk_bytes == 0 ? bytes : std::min(bytes, disk_bytes / 4);
}

bool fits_into_memory(const std::string& file) {
  std::error_code error;  // the code that reads the file reports an error
  const std::uintmax_t bytes = std::filesystem::file_size(file, error);
  const std::uint64_t usable = usable_memory_bytes();
  if (error || bytes < usable / 3) return true;
  log_warning(file + " has " + std::to_string(bytes) +
              " bytes, and this process may use " + std::to_string(usable) +
              " bytes of memory. If the system kills it, start it on a larger "
              "machine, or raise the limit (MemoryMax)");
  return bytes <= usable;
}

void refuse_beyond_memory(const std::string& backup) {
  if (fits_into_memory(backup)) return;
  refuse("cannot restore: this process gets too little memory for " + backup +
         "; nothing was changed");
}

}  // namespace raft
