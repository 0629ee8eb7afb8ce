#include "common/api/survey.h"

#include <algorithm>
#include <poll.h>
#include <utility>

namespace raft {
namespace {

constexpr char kStatusPath[] = "/v1/status";
constexpr char kReadinessPath[] = "/readyz";

// The longest sleep, because no descriptor shows that a look-up has ended, or
// that a step of a connection has become due.
constexpr std::int64_t kLookUpSleepMs = 1;
constexpr std::int64_t kConnectionSleepMs = 50;

}  // namespace

Survey::Survey(const std::vector<std::string>& addresses,
               Ask what,
               Connections* kept) {
  for (const std::string& address : addresses) {
    Probe& probe = probes_.emplace_back();
    probe.node.address = address;
    if (what != Ask::kReadiness) probe.paths.emplace_back(kStatusPath);
    if (what != Ask::kStatus) probe.paths.emplace_back(kReadinessPath);
    if (kept == nullptr) continue;
    auto found = kept->extract(address);
    if (found && found.mapped().is_quiet()) {
      probe.connection.emplace(std::move(found.mapped()));
    }
  }
  advance();
}

void Survey::advance() {
  for (Probe& probe : probes_) {
    const auto advanced = advance(probe);
    if (advanced) continue;
    if (!probe.has_response) {
      probe.node.failure = advanced.error().message;
      probe.node.cause = advanced.error().cause;
    }
    probe.paths.clear();
    probe.pending.reset();
    probe.connection.reset();
  }
}

void Survey::wait(Deadline deadline) {
  std::int64_t ms =
      std::min(microseconds_until(deadline) / 1000 + 1, kConnectionSleepMs);
  std::vector<pollfd> sockets;
  for (const Probe& probe : probes_) {
    if (probe.paths.empty()) continue;
    const std::vector<pollfd> awaited =
        probe.pending
            ? probe.pending->awaited()
            : std::vector{pollfd{probe.connection->descriptor(), POLLIN, 0}};
    if (awaited.empty()) ms = kLookUpSleepMs;
    sockets.insert(sockets.end(), awaited.begin(), awaited.end());
  }
  ::poll(sockets.data(), sockets.size(), static_cast<int>(ms));
  advance();
}

void Survey::finish(Deadline deadline) {
  while (!unfinished().empty() && Clock::now() < deadline) wait(deadline);
}

std::optional<HttpConnection> Survey::take_connection(
    const std::string& address) {
  for (Probe& probe : probes_) {
    if (probe.node.address != address || !probe.paths.empty()) continue;
    // A proxy may have led the second connection to another node.
    if (probe.has_reconnected) continue;
    return std::exchange(probe.connection, std::nullopt);
  }
  return std::nullopt;
}

std::vector<NodeStatus> Survey::nodes() const {
  std::vector<NodeStatus> nodes;
  for (const Probe& probe : probes_) {
    NodeStatus& node = nodes.emplace_back(probe.node);
    if (probe.has_response || probe.paths.empty()) continue;
    node.failure = probe.pending ? probe.pending->timeout_error()
                                 : "no response: timed out";
  }
  return nodes;
}

std::vector<std::string> Survey::unfinished() const {
  std::vector<std::string> addresses;
  for (const Probe& probe : probes_) {
    if (!probe.paths.empty()) addresses.push_back(probe.node.address);
  }
  return addresses;
}

Result<void> Survey::advance(Probe& probe) {
  // A small request fits into the kernel's buffer, so no send waits this long.
  constexpr std::int64_t kSendMs = 1000;
  while (!probe.paths.empty()) {
    if (!probe.connection) {
      auto connected = connect(probe);
      if (!probe.connection) return connected;
    }
    if (!std::exchange(probe.is_sent, true)) {
      auto sent = probe.connection->send({.target = probe.paths.front()},
                                         deadline_in_ms(kSendMs));
      if (!sent) return sent;
    }
    const auto response = probe.connection->receive_now();
    if (!response) return std::unexpected(response.error());
    if (!response->has_value()) break;
    take_response(probe, **response);
  }
  return {};
}

// Succeeds also if the connection does not stand yet.
Result<void> Survey::connect(Probe& probe) {
  if (!probe.pending) {
    auto begun = HttpConnection::begin(probe.node.address);
    if (!begun) return std::unexpected(begun.error());
    probe.pending = std::move(*begun);
    probe.has_reconnected = probe.has_response;
  }
  auto stream = probe.pending->advance();
  if (!stream) return std::unexpected(stream.error());
  if (*stream == nullptr) return {};
  probe.connection.emplace(std::move(*stream), probe.node.address);
  probe.pending.reset();
  return {};
}

void Survey::take_response(Probe& probe, const HttpResponse& response) {
  if (probe.paths.front() == kStatusPath) {
    probe.node = status_in(response, probe.node.address);
  } else {
    probe.node.is_ready = response.status == 200;
  }
  probe.paths.erase(probe.paths.begin());
  if (!probe.node.failure.empty()) probe.paths.clear();
  probe.is_sent = false;
  probe.has_response = true;
  // A proxy may close the connection after each response (RFC 9112 §9.6).
  if (!probe.connection->is_quiet()) probe.connection.reset();
}

}  // namespace raft
