#include "common/net/socket/stream.h"

#include <algorithm>
#include <cerrno>
#include <optional>
#include <poll.h>
#include <utility>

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
      set_up(to);
      auto done = connect_to(descriptor(), to.addr(), to.length(), deadline);
      return done ? refuse_itself(to) : done;
    } catch (const Poco::Exception& exception) {
      return failure(why_of(exception));
    }
  }

  // Begins to connect, or looks how that has gone. True once it is connected.
  Result<bool> connect_now(const Poco::Net::SocketAddress& to) {
    try {
      if (!socket_.impl()->initialized()) set_up(to);
      // A repeated call reports the state of the first one's handshake.
      if (::connect(descriptor(), to.addr(), to.length()) != 0) {
        if (errno == EINPROGRESS || errno == EALREADY) return false;
        if (errno != EISCONN) return failure_of(errno);
      }
      return refuse_itself(to).transform([] { return true; });
    } catch (const Poco::Exception& exception) {
      return failure(why_of(exception));
    }
  }

  Result<void> send(std::string_view data, Deadline deadline) override {
    // With a silence limit, send in pieces, so that each piece that the server
    // accepts restarts that timeout.
    const std::size_t piece_bytes = silence_max_ms_ ? 64 * 1024 : data.size();
    for (std::size_t at = 0; at < data.size(); at += piece_bytes) {
      if (Clock::now() >= deadline) {
        return failure("cannot send: timed out", ErrorCause::kTimeout);
      }
      const auto sent = send_all(
          descriptor(), data.substr(at, piece_bytes), end_of_wait(deadline));
      if (!sent) return failure("cannot send", sent.error());
    }
    return {};
  }

  Result<std::size_t> receive(std::string& input, Deadline deadline) override {
    // A server that never stops sending must not outlast the deadline.
    if (Clock::now() >= deadline) {
      return failure("no response: timed out", ErrorCause::kTimeout);
    }
    auto size = receive_some(descriptor(), input, end_of_wait(deadline));
    if (!size) return failure("no response", size.error());
    return size;
  }

  Result<bool> receive_now(std::string& input) override {
    if (is_quiet()) return true;
    const auto size = receive_some(descriptor(), input, Clock::now());
    if (!size) return failure("no response", size.error());
    return *size > 0;
  }

  void set_silence_max(std::int64_t ms) override { silence_max_ms_ = ms; }

  int descriptor() const override { return socket_.impl()->sockfd(); }

 private:
  void set_up(const Poco::Net::SocketAddress& to) {
    socket_.init(to.af());
    socket_.setBlocking(false);
    // Turns Nagle's algorithm off: see docs/detour_latency.md.
    socket_.setNoDelay(true);
  }

  Result<void> refuse_itself(const Poco::Net::SocketAddress& to) {
    if (socket_.address() != to) return {};
    // Nobody listens, and the kernel has picked the server's port for this
    // end: the socket is connected to itself. A reset frees the port at once.
    socket_.setLinger(true, 0);
    return failure_of(ECONNREFUSED);
  }

  Deadline end_of_wait(Deadline deadline) const {
    if (!silence_max_ms_) return deadline;
    return std::min(deadline, deadline_in_ms(*silence_max_ms_));
  }

  Poco::Net::StreamSocket socket_;
  std::optional<std::int64_t> silence_max_ms_;
};

// Tries the addresses of a name in their order. If one is silent, the next one
// is tried beside it (RFC 8305 §5).
class PendingTcpStream : public PendingStream {
 public:
  explicit PendingTcpStream(std::string address)
      : address_(std::move(address)) {}

  Result<std::unique_ptr<Stream>> advance() override {
    if (attempts_.empty()) {
      const auto resolved = resolve_now(address_);
      if (!resolved) return nullptr;
      if (!*resolved) return failure(cannot() + resolved->error().message);
      for (const auto& to : **resolved) attempts_.push_back({.to = to});
    }
    for (auto attempt = attempts_.begin(); attempt != attempts_.end();) {
      if (!attempt->stream) {
        if (attempt != attempts_.begin() && Clock::now() < next_attempt_) break;
        attempt->stream = std::make_unique<TcpStream>();
        next_attempt_ = deadline_in_ms(kHeadStartMs);
      }
      const auto is_connected = attempt->stream->connect_now(attempt->to);
      if (is_connected.value_or(false)) return std::move(attempt->stream);
      if (!is_connected && why_.empty()) why_ = is_connected.error().message;
      attempt = is_connected ? std::next(attempt) : attempts_.erase(attempt);
    }
    if (attempts_.empty()) return failure(cannot() + why_);
    return nullptr;
  }

  std::vector<pollfd> awaited() const override {
    std::vector<pollfd> sockets;
    for (const Attempt& attempt : attempts_) {
      if (!attempt.stream) continue;
      sockets.push_back({attempt.stream->descriptor(), POLLOUT, 0});
    }
    return sockets;
  }

  std::string timeout_error() const override {
    if (attempts_.empty()) {
      return cannot() + "the look-up of its name timed out";
    }
    return cannot() + (why_.empty() ? "timed out" : why_);
  }

 private:
  struct Attempt {
    Poco::Net::SocketAddress to = {};
    std::unique_ptr<TcpStream> stream = {};  // null until it has begun
  };

  static constexpr std::int64_t kHeadStartMs = 250;

  std::string cannot() const { return "cannot connect to " + address_ + ": "; }

  const std::string address_;
  std::vector<Attempt> attempts_;  // that have not failed
  TimePoint next_attempt_ = {};
  std::string why_;  // of the first failure
};

}  // namespace

std::unique_ptr<PendingStream> begin_by_tcp(const std::string& address) {
  return std::make_unique<PendingTcpStream>(address);
}

// Calls poll() directly, because Poco would create an epoll set for each call.
bool Stream::is_quiet() const {
  pollfd socket = {.fd = descriptor(), .events = POLLIN, .revents = 0};
  return ::poll(&socket, 1, 0) == 0;
}

Result<std::unique_ptr<Stream>> connect_by_tcp(const std::string& address,
                                               Deadline deadline) {
  const std::string cannot = "cannot connect to " + address;
  const auto resolved = resolve(address, deadline);
  if (!resolved) return failure(cannot, resolved.error());
  Error why;
  auto untried = std::ssize(*resolved);
  for (const Poco::Net::SocketAddress& to : *resolved) {
    // Divide the remaining time among the untried addresses, so that a silent
    // one does not use it all.
    const TimePoint now = Clock::now();
    const Deadline end = now + (deadline - now) / untried--;
    auto stream = std::make_unique<TcpStream>();
    const auto connected = stream->connect(to, end);
    if (connected) return stream;
    if (why.message.empty()) why = connected.error();
  }
  return failure(cannot, why);
}

}  // namespace raft
