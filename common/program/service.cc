#include "common/program/service.h"

#include <algorithm>
#include <cstddef>
#include <cstdlib>
#include <sys/socket.h>
#include <sys/un.h>
#include <sysexits.h>
#include <unistd.h>
#include <utility>

#include "common/check.h"

namespace raft {
namespace {

// Sends `news` to $NOTIFY_SOCKET in one datagram, as sd_notify(3) does.
void notify(const std::string& news, int flags) {
  const char* const variable = std::getenv("NOTIFY_SOCKET");
  const std::string name = variable == nullptr ? "" : variable;
  sockaddr_un address = {.sun_family = AF_UNIX, .sun_path = {}};
  if (name.empty() || name.size() > sizeof address.sun_path) return;
  std::ranges::copy(name, address.sun_path);
  if (name.front() == '@') address.sun_path[0] = '\0';  // an abstract socket
  const int descriptor = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
  sendto(descriptor,
         news.data(),
         news.size(),
         flags,
         reinterpret_cast<const sockaddr*>(&address),
         static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + name.size()));
  close(descriptor);
}

}  // namespace

// A service's child processes inherit $SYSTEMD_EXEC_PID, so it must also match
// this process's id.
bool is_service() {
  const char* service = std::getenv("SYSTEMD_EXEC_PID");
  if (service != nullptr) return service == std::to_string(getpid());
  // Before version 248, systemd sets no $SYSTEMD_EXEC_PID, but only
  // $INVOCATION_ID.
  return std::getenv("INVOCATION_ID") != nullptr && getppid() == 1;
}

void refuse(std::string message) {
  fatal(std::move(message), is_service() ? EX_CONFIG : 1);
}

void or_refuse(const Result<void>& result) {
  if (!result) refuse(result.error().message + "; nothing was changed");
}

void notify_ready() {
  notify("READY=1", 0);
}

void notify_status(const std::string& status) {
  notify("STATUS=" + status, MSG_DONTWAIT);
}

}  // namespace raft
