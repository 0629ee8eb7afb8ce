// The server program, on a disk that may stall: while the file that SLOW_DISK
// names is there, no write and no sync ends. And on one that may be full: while
// there is a file of the same name with ".full" behind it, no file can grow.
// With ".slow" behind the name, each sync takes 700 ms.
#include <cerrno>
#include <cstdlib>
#include <fcntl.h>
#include <limits>
#include <string>
#include <sys/statvfs.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "common/server/server_options.h"
#include "common/server/stop_signal.h"
#include "learn/console/set_up_any_stage.h"
#include "server/api.h"
#include "server/server.h"

namespace {

bool has_sign(const std::string& ending) {
  const char* const sign = std::getenv("SLOW_DISK");
  return sign != nullptr && access((sign + ending).c_str(), F_OK) == 0;
}

bool is_full() {
  return has_sign(".full");
}

void wait_for_disk() {
  const char* const sign = std::getenv("SLOW_DISK");
  while (sign != nullptr && access(sign, F_OK) == 0) usleep(1000);
}

}  // namespace

// In place of the C library's.
extern "C" int fdatasync(int descriptor) {
  wait_for_disk();
  if (has_sign(".slow")) usleep(700'000);
  return static_cast<int>(syscall(SYS_fdatasync, descriptor));
}

extern "C" ssize_t pwrite(int descriptor,
                          const void* data,
                          std::size_t size,
                          off_t offset) {
  wait_for_disk();
  return syscall(SYS_pwrite64, descriptor, data, size, offset);
}

extern "C" int posix_fallocate(int descriptor, off_t offset, off_t size) {
  if (size > 0 && is_full()) return ENOSPC;
  return fallocate(descriptor, 0, offset, size) == 0 ? 0 : errno;
}

extern "C" int statvfs(const char*, struct statvfs* space) {
  *space = {};
  space->f_frsize = 1;
  space->f_bavail = is_full() ? 0 : std::numeric_limits<long>::max();
  return 0;
}

int main(int argc, char** argv) {
  raft::prepare_stop_signal();
  auto options = raft::parse_server_options(RAFT_STAGE, argc, argv);
  raft::set_up_any_stage(options);
  raft::Server server(options);
  raft::Api api(server, options.client_address);
  raft::wait_for_stop_signal();
  api.stop();
  server.stop();
}
