#include "common/net/tls/tls_stream.h"

#include <algorithm>
#include <optional>
#include <sys/socket.h>
#include <utility>

#include "common/net/tls/tls.h"
#include "common/net/tls/tls_session.h"

namespace raft {
namespace {

// How long a client waits for the server to confirm its certificate.
constexpr std::int64_t kApprovalMs = 1000;

class TlsStream : public Stream {
 public:
  TlsStream(std::unique_ptr<Stream> tcp, const std::string& host)
      : tcp_(std::move(tcp)), session_(TlsSession::to_server(host)) {}

  // Sends close_notify without blocking, so the server knows nothing was cut
  // off.
  ~TlsStream() override {
    std::string output;
    session_->end(output);
    ::send(tcp_->descriptor(), output.data(), output.size(), MSG_NOSIGNAL);
  }

  Result<void> shake_hands(Deadline deadline, Deadline request_deadline) {
    std::string bytes;
    std::string data;  // none before the first request
    while (true) {
      std::string output;
      auto received = session_->receive(bytes, data, output);
      auto sent = tcp_->send(output, deadline);
      if (!received) return received;
      if (!sent) return sent;
      const bool is_open = session_->is_open();
      if (is_open && !session_->awaits_approval()) return {};
      if (is_open) deadline = std::min(deadline, deadline_in_ms(kApprovalMs));
      const bool is_first = bytes.empty();
      bytes.clear();
      const auto size = tcp_->receive(bytes, deadline);
      // A server that is not ours may accept a certificate silently.
      if (!size && is_open && Clock::now() >= deadline) {
        if (Clock::now() < request_deadline) return {};
        return failure(
            "the time ran out while this client waited for the server to "
            "confirm its "
            "certificate; a TLS proxy that sends no session ticket never "
            "does, so allow it more than a second",
            ErrorCause::kCertificate);
      }
      if (!size || *size == 0) {
        Error error = size ? Error{"it ended the handshake"} : size.error();
        if (is_first) error.message += "; does it use TLS?";
        return std::unexpected(error);
      }
    }
  }

  Result<void> send(std::string_view data, Deadline deadline) override {
    std::string output;
    session_->send(data, output);
    return tcp_->send(output, deadline);
  }

  Result<std::size_t> receive(std::string& input, Deadline deadline) override {
    const std::size_t before = input.size();
    // Loop, because the bytes that arrive may contain no application data.
    while (input.size() == before && !session_->has_ended()) {
      std::string bytes;
      auto size = tcp_->receive(bytes, deadline);
      if (!size) return size;
      // Without close_notify, an attacker may have truncated the data (RFC 9112
      // §9.8).
      if (*size == 0) return failure("the connection was cut off");
      std::string output;
      const auto received = session_->receive(bytes, input, output);
      const auto sent = tcp_->send(output, deadline);
      if (!received) return failure("no response", received.error());
      if (!sent) return std::unexpected(sent.error());
    }
    return input.size() - before;
  }

  // Also takes the handshake as far as the bytes allow that have arrived.
  Result<bool> receive_now(std::string& input) override {
    std::string bytes;
    auto goes_on = tcp_->receive_now(bytes);
    if (!goes_on) return goes_on;
    if (!*goes_on) return failure("the connection was cut off");
    std::string output;
    const auto received = session_->receive(bytes, input, output);
    // A few records fit into the kernel's buffer, so this does not wait.
    const auto sent = tcp_->send(output, deadline_in_ms(kApprovalMs));
    if (!received) return std::unexpected(received.error());
    if (!sent) return std::unexpected(sent.error());
    return !session_->has_ended();
  }

  const TlsSession& session() const { return *session_; }

  void set_silence_max(std::int64_t ms) override { tcp_->set_silence_max(ms); }

  int descriptor() const override { return tcp_->descriptor(); }

 private:
  const std::unique_ptr<Stream> tcp_;
  const std::unique_ptr<TlsSession> session_;
};

class PendingTlsStream : public PendingStream {
 public:
  explicit PendingTlsStream(const std::string& address)
      : address_(address), tcp_(begin_by_tcp(address)) {}

  Result<std::unique_ptr<Stream>> advance() override {
    if (!stream_) {
      auto tcp = tcp_->advance();
      if (!tcp || !*tcp) return tcp;
      stream_ = std::make_unique<TlsStream>(std::move(*tcp),
                                            certified_host(address_));
    }
    std::string data;  // none before the first request
    const auto goes_on = stream_->receive_now(data);
    if (!goes_on)
      return failure("cannot connect to " + address_, goes_on.error());
    if (!*goes_on) return failure(error("it ended the handshake"));
    if (!stream_->session().is_open()) return nullptr;
    // A server that is not ours may accept a certificate silently.
    if (!approval_end_) approval_end_ = deadline_in_ms(kApprovalMs);
    if (stream_->session().awaits_approval() && Clock::now() < *approval_end_) {
      return nullptr;
    }
    return std::move(stream_);
  }

  std::vector<pollfd> awaited() const override {
    if (!stream_) return tcp_->awaited();
    return {{stream_->descriptor(), POLLIN, 0}};
  }

  std::string timeout_error() const override {
    if (!stream_) return tcp_->timeout_error();
    return error("no response: timed out; does it use TLS?");
  }

 private:
  std::string error(const std::string& why) const {
    return "cannot connect to " + address_ + ": " + why;
  }

  const std::string address_;
  const std::unique_ptr<PendingStream> tcp_;
  std::unique_ptr<TlsStream> stream_;  // null until TCP has connected
  std::optional<Deadline> approval_end_;
};

}  // namespace

std::unique_ptr<PendingStream> begin_by_tls_mode(const std::string& address) {
  if (tls_mode() != TlsMode::kRequired) return begin_by_tcp(address);
  return std::make_unique<PendingTlsStream>(address);
}

Result<std::unique_ptr<Stream>> connect_by_tls_mode(
    const std::string& address,
    Deadline deadline,
    const TlsHandshake& handshake) {
  auto tcp = connect_by_tcp(address, deadline);
  const TlsMode mode = tls_mode();
  const bool is_plain = mode == TlsMode::kOff ||
                        (mode == TlsMode::kOptional && !handshake.is_needed);
  if (!tcp || is_plain) return tcp;
  auto stream =
      std::make_unique<TlsStream>(std::move(*tcp), certified_host(address));
  const auto done =
      stream->shake_hands(std::max(deadline, deadline_in_ms(handshake.ms_min)),
                          handshake.request_deadline);
  if (done) return stream;
  return failure("cannot connect to " + address, done.error());
}

}  // namespace raft
