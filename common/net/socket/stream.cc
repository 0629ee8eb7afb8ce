#include "common/net/socket/stream.h"

#include <algorithm>
#include <cerrno>
#include <optional>
#include <poll.h>

#include <Poco/Exception.h>
#include <Poco/Net/SocketAddress.h>
#include <Poco/Net/StreamSocket.h>

#include "common/net/socket/resolve.h"
#include "common/net/socket/socket.h"
#include "common/net/socket/tcp.h"

namespace raft {
namespace {

// Poco owns the socket and sets its options; the functions of tcp.h use it.
class TcpStream : public Stream {
 public:
  Result<void> connect(const Poco::Net::SocketAddress& to, Deadline deadline) {
    try {
      socket_.init(to.af());
      socket_.setBlocking(false);
      // Turns Nagle's algorithm off: see docs/detour_latency.md.
      socket_.setNoDelay(true);
      auto done = connect_to(descriptor(), to.addr(), to.length(), deadline);
      if (!done || socket_.address() != to) return done;
      // Nobody listens, and the kernel has picked the server's port for this
      // end: the socket is connected to itself. A reset frees the port at once.
      socket_.setLinger(true, 0);
      return failure_of(ECONNREFUSED);
    } catch (const Poco::Exception& exception) {
      return failure(why_of(exception));
    }
  }

  Result<void> send(std::string_view data, Deadline deadline) override {
    // With a silence limit, send in pieces, so that each piece that the server
    // accepts restarts that timeout.
    const std::size_t piece_bytes = silence_max_ms_ ? 64 * 1024 : data.size();
    for (std::size_t at = 0; at < data.size(); at += piece_bytes) {
      if (Clock::now() >= deadline) return failure("cannot send: timed out");
      const auto sent = send_all(
          descriptor(), data.substr(at, piece_bytes), end_of_wait(deadline));
      if (!sent) return failure("cannot send: " + sent.error().message);
    }
    return {};
  }

  Result<std::size_t> receive(std::string& input, Deadline deadline) override {
    // A server that never stops sending must not outlast the deadline.
    if (Clock::now() >= deadline) return failure("no response: timed out");
    auto size = receive_some(descriptor(), input, end_of_wait(deadline));
    if (!size) return failure("no response: " + size.error().message);
    return size;
  }

  void set_silence_max(std::int64_t ms) override { silence_max_ms_ = ms; }

  int descriptor() const override { return socket_.impl()->sockfd(); }

 private:
  Deadline end_of_wait(Deadline deadline) const {
    if (!silence_max_ms_) return deadline;
    return std::min(deadline, deadline_in_ms(*silence_max_ms_));
  }

  Poco::Net::StreamSocket socket_;
  std::optional<std::int64_t> silence_max_ms_;
};

}  // namespace

// Calls poll() directly, because Poco would create an epoll set for each call.
bool Stream::is_quiet() const {
  pollfd socket = {.fd = descriptor(), .events = POLLIN, .revents = 0};
  return ::poll(&socket, 1, 0) == 0;
}

Result<std::unique_ptr<Stream>> connect_by_tcp(const std::string& address,
                                               Deadline deadline) {
  const std::string cannot = "cannot connect to " + address + ": ";
  const auto resolved = resolve(address, deadline);
  if (!resolved) return failure(cannot + resolved.error().message);
  std::string why;
  auto untried = std::ssize(*resolved);
  for (const Poco::Net::SocketAddress& to : *resolved) {
    // Divide the remaining time among the untried addresses, so that a silent
    // one does not use it all.
    const TimePoint now = Clock::now();
    const Deadline end = now + (deadline - now) / untried--;
    auto stream = std::make_unique<TcpStream>();
    const auto connected = stream->connect(to, end);
    if (connected) return stream;
    if (why.empty()) why = connected.error().message;
  }
  return failure(cannot + why);
}

}  // namespace raft
