#include "common/net/http/http_connection.h"

#include <algorithm>
#include <sys/socket.h>

#include "common/check.h"
#include "common/logging.h"

namespace raft {
namespace {

// Percent-encoded; empty if no cluster is named.
std::string& named_cluster() {
  static std::string cluster;
  return cluster;
}

// A newline would end the head, or begin another request.
bool fits_on_a_line(std::string_view text) {
  return std::ranges::none_of(
      text, [](char c) { return c == '\r' || c == '\n' || c == '\0'; });
}

void append_header(std::string& head,
                   std::string_view name,
                   std::string_view value) {
  CHECK(fits_on_a_line(name));
  CHECK(fits_on_a_line(value));
  head.append(name).append(": ").append(value).append("\r\n");
}

// Appends the request line, the headers and the empty line before the body.
void append_head(std::string& message,
                 const HttpRequest& request,
                 const std::string& host) {
  constexpr std::size_t kHeadBytes = 512;  // about
  CHECK(fits_on_a_line(request.method));
  CHECK(fits_on_a_line(request.target));
  CHECK(!request.target.contains(' '));
  message.reserve(message.size() + kHeadBytes + request.body.size());
  message.append(request.method).append(" ").append(request.target);
  message += " HTTP/1.1\r\n";
  append_header(message, "Host", host);
  if (!named_cluster().empty() && !header_in(request.headers, "Raft-Cluster")) {
    append_header(message, "Raft-Cluster", named_cluster());
  }
  for (const auto& [name, value] : request.headers) {
    append_header(message, name, value);
  }
  // Only a GET without a body has no length.
  if (!request.body.empty() || request.method != "GET") {
    append_header(
        message, "Content-Length", std::to_string(request.body.size()));
  }
  message += "\r\n";
}

// An address becomes the Host header, so it must fit on a line. Besides, the
// resolver ignores what follows a null byte.
std::unexpected<Error> invalid_address(const std::string& address) {
  return failure("invalid address " + quoted_for_log(address) +
                 ": expected HOST:PORT without control characters");
}

}  // namespace

void name_cluster(const std::string& cluster_id) {
  named_cluster() = percent_encode(cluster_id);
}

Result<HttpConnection> HttpConnection::connect(const std::string& address,
                                               Deadline deadline,
                                               const TlsHandshake& tls) {
  if (!fits_on_a_line(address)) return invalid_address(address);
  auto stream = connect_by_tls_mode(address, deadline, tls);
  if (!stream) return std::unexpected(stream.error());
  return HttpConnection(std::move(*stream), address);
}

Result<std::unique_ptr<PendingStream>> HttpConnection::begin(
    const std::string& address) {
  if (!fits_on_a_line(address)) return invalid_address(address);
  return begin_by_tls_mode(address);
}

Result<void> HttpConnection::send(const HttpRequest& request,
                                  Deadline deadline) {
  return send_all(std::span(&request, 1), deadline);
}

Result<void> HttpConnection::send_all(std::span<const HttpRequest> requests,
                                      Deadline deadline) {
  // One send for all. With Nagle's algorithm, a second small one would wait for
  // the ACK of the first; without it, each one costs a system call and a
  // packet.
  std::string messages;
  for (const HttpRequest& request : requests) {
    append_head(messages, request, host_);
    messages += request.body;
  }
  return stream_->send(messages, deadline);
}

Result<HttpResponse> HttpConnection::receive(Deadline deadline) {
  while (true) {
    auto response = reader_.next();
    if (response) return std::move(*response);
    const Error& error = reader_.error();
    if (!error.message.empty()) return std::unexpected(error);
    const auto size = stream_->receive(reader_.input(), deadline);
    if (!size) return std::unexpected(size.error());
    if (*size == 0) reader_.end();
  }
}

Result<std::optional<HttpResponse>> HttpConnection::receive_now() {
  const auto goes_on = stream_->receive_now(reader_.input());
  if (!goes_on) return std::unexpected(goes_on.error());
  if (!*goes_on) reader_.end();
  auto response = reader_.next();
  const Error& error = reader_.error();
  if (!response && !error.message.empty()) return std::unexpected(error);
  return response;
}

Result<HttpResponse> HttpConnection::exchange(const HttpRequest& request,
                                              Deadline deadline) {
  const auto sent = send(request, deadline);
  if (!sent) return std::unexpected(sent.error());
  return receive(deadline);
}

}  // namespace raft
