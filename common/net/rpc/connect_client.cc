#include "common/net/rpc/connect_client.h"

#include <google/protobuf/message.h>
#include <sys/socket.h>
#include <utility>

#include "common/net/tls/tls.h"

namespace raft {
namespace {

// The id of the connection, to the poller.
constexpr std::uint64_t kConnection = 1;

// Between continents, a handshake takes longer than a message may. The next
// message finds the connection ready.
constexpr std::int64_t kHandshakeMs = 2'000;

// Fills `response` from `answer`, or says why the call has failed.
Result<void> decode(const Result<HttpResponse>& answer,
                    google::protobuf::Message& response) {
  if (!answer) return std::unexpected(answer.error());
  if (answer->status != 200) return failure(describe_error(*answer));
  const auto type = header_in(answer->headers, "Content-Type");
  if (encoding_of(type.value_or("")) != ConnectEncoding::kProto) {
    return failure("the response is not a protobuf message");
  }
  return decode_message(answer->body, ConnectEncoding::kProto, response);
}

}  // namespace

ConnectClient::ConnectClient(std::string address, const std::string& service)
    : address_(std::move(address)), prefix_("/" + service + "/") {
  add_node_certificate(address_);
}

ConnectClient::~ConnectClient() {
  remove_node_certificate(address_);
}

Result<void> ConnectClient::call(const std::string& method,
                                 const google::protobuf::Message& request,
                                 google::protobuf::Message& response,
                                 Deadline deadline) {
  const HttpRequest http = request_of(method, request);
  const bool was_kept = connection_.has_value();
  auto answer = exchange(http, deadline);
  // The server has restarted, perhaps, since the last call.
  if (!answer && was_kept && Clock::now() < deadline) {
    answer = exchange(http, deadline);
  }
  // Another server may be there, since DNS had an old address. The next call
  // asks it again.
  if (answer && answer->status != 200) disconnect();
  return decode(answer, response);
}

void ConnectClient::stop() {
  const std::lock_guard lock(mutex_);
  is_stopped_ = true;
  // This ends a wait for the response.
  if (connection_) ::shutdown(connection_->descriptor(), SHUT_RDWR);
}

HttpRequest ConnectClient::request_of(
    const std::string& method, const google::protobuf::Message& request) const {
  return {
      .method = "POST",
      .target = prefix_ + method,
      .headers = {{"Content-Type", content_type_of(ConnectEncoding::kProto)},
                  {"Connect-Protocol-Version", "1"}},
      .body = encode_message(request, ConnectEncoding::kProto)};
}

Result<HttpResponse> ConnectClient::exchange(const HttpRequest& request,
                                             Deadline deadline) {
  if (!can_reuse(deadline)) {
    const auto connected = connect(deadline);
    if (!connected) return std::unexpected(connected.error());
  }
  if (Clock::now() >= deadline) return failure("connected too late");
  const auto sent = connection_->send(request, deadline);
  if (!sent) {
    disconnect();
    return std::unexpected(sent.error());
  }
  auto response = receive(deadline);
  constexpr int kUpgradeRequired = 426;
  if (tls_mode() != TlsMode::kOptional || needs_tls_ || !response ||
      response->status != kUpgradeRequired) {
    return response;
  }
  needs_tls_ = true;
  disconnect();
  return exchange(request, deadline);
}

Result<HttpResponse> ConnectClient::receive(Deadline deadline) {
  // The poller notices the response without sleeping when responses are quick.
  poller_.wait(static_cast<int>(microseconds_until(deadline) / 1000) + 1);
  auto response = connection_->receive(deadline);
  is_late_ = !response && Clock::now() >= deadline;
  if (!response && !is_late_) disconnect();
  return response;
}

// True if there is a kept connection that is open and owes no response.
bool ConnectClient::can_reuse(Deadline deadline) {
  if (!connection_) return false;
  // A late response would be taken for the response to the next request.
  if (is_late_ && !connection_->is_quiet()) {
    is_late_ = !connection_->receive(deadline);
  }
  return !is_late_ && connection_->is_quiet();
}

Result<void> ConnectClient::connect(Deadline deadline) {
  // A connection that owes a response stays until there is another one: a
  // machine whose table of connections is full accepts no new one.
  if (!is_late_) disconnect();
  if (is_stopped()) return failure("stopping");
  auto connection = HttpConnection::connect(
      address_, deadline, {.is_needed = needs_tls_, .ms_min = kHandshakeMs});
  if (!connection) {
    needs_tls_ = false;  // it may have restarted without TLS
    return std::unexpected(connection.error());
  }
  return keep(std::move(*connection));
}

Result<void> ConnectClient::keep(HttpConnection connection) {
  disconnect();
  const std::lock_guard lock(mutex_);
  if (is_stopped_) return failure("stopping");
  connection_.emplace(std::move(connection));
  poller_.add(connection_->descriptor(), kConnection, EPOLLIN);
  return {};
}

bool ConnectClient::is_stopped() {
  const std::lock_guard lock(mutex_);
  return is_stopped_;
}

void ConnectClient::disconnect() {
  const std::lock_guard lock(mutex_);
  connection_.reset();
  is_late_ = false;
}

}  // namespace raft
