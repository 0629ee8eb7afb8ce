#include "common/net/http/refusal_log.h"

#include <map>
#include <mutex>
#include <netdb.h>
#include <sys/socket.h>

#include "common/deadline.h"
#include "common/logging.h"

namespace raft {
namespace {

constexpr std::chrono::minutes kBetweenLines(1);
constexpr std::size_t kLinesMax = 100;  // per kBetweenLines, for all clients

// Whether to log `line` now. False if the same line, or too many others, were
// logged within kBetweenLines.
bool is_due(const std::string& line) {
  static std::mutex mutex;
  static std::map<std::string, TimePoint> printed;
  const std::lock_guard lock(mutex);
  const TimePoint now = Clock::now();
  std::erase_if(printed, [now](const auto& entry) {
    return entry.second + kBetweenLines < now;
  });
  return printed.size() < kLinesMax && printed.emplace(line, now).second;
}

}  // namespace

std::string host_of(int descriptor) {
  sockaddr_storage address = {};
  socklen_t size = sizeof address;
  char host[NI_MAXHOST] = "";
  auto* const generic = reinterpret_cast<sockaddr*>(&address);
  if (::getpeername(descriptor, generic, &size) != 0) return "";
  ::getnameinfo(generic, size, host, sizeof host, nullptr, 0, NI_NUMERICHOST);
  return host;
}

void log_now_and_then(const std::string& line) {
  if (is_due(line)) log_warning(line);
}

void log_refusal(int descriptor, const std::string& why) {
  log_now_and_then("refused a connection from " + host_of(descriptor) + ": " +
                   why);
}

}  // namespace raft
