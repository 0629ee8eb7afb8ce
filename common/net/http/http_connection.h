// The client's end of a connection to an HTTP/1.1 server: sends requests,
// receives responses, and never waits past a deadline.
//
// Belongs to one thread at a time. After the first failure, close the
// connection: a late response would be taken for the response to the next
// request.
#pragma once

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>

#include "../../deadline.h"
#include "../../result.h"
#include "../tls/tls_stream.h"
#include "http.h"
#include "http_response_reader.h"

namespace raft {

// From now on, the requests of this process say that they are for this cluster,
// unless they name one. At an old address, there may be another one by now.
void name_cluster(const std::string& cluster_id);

class HttpConnection {
 public:
  // Connects to HOST:PORT. Fails when that is no address, no server listens
  // there, or the server does not accept before `deadline`.
  static Result<HttpConnection> connect(const std::string& address,
                                        Deadline deadline,
                                        const TlsHandshake& tls = {});

  // Begins such a connection without waiting for it. Fails when that is no
  // address.
  static Result<std::unique_ptr<PendingStream>> begin(
      const std::string& address);

  // Takes the stream that begin(`host`) has led to.
  HttpConnection(std::unique_ptr<Stream> stream, std::string host)
      : stream_(std::move(stream)), host_(std::move(host)) {}

  // From now on a wait fails when no byte is sent or received for `ms`
  // milliseconds, even before its deadline. A server that sends a large
  // response slowly has more time than a silent one.
  void set_silence_max(std::int64_t ms) { stream_->set_silence_max(ms); }

  // Sends a request, and adds its framing and Host. After a failure the server
  // may have received all of it, or a part.
  Result<void> send(const HttpRequest& request, Deadline deadline);

  // Sends several requests, one after the other, each as send() would.
  Result<void> send_all(std::span<const HttpRequest> requests,
                        Deadline deadline);

  // The response to the oldest unanswered request. Fails when the connection
  // ends first, `deadline` passes, or the server sends something other than
  // HTTP.
  Result<HttpResponse> receive(Deadline deadline);

  // The same without a wait: returns nothing until all of it has arrived.
  Result<std::optional<HttpResponse>> receive_now();

  // Sends a request, and receives its response.
  Result<HttpResponse> exchange(const HttpRequest& request, Deadline deadline);

  // True if another request can be sent: there is nothing to receive, and the
  // server has neither closed the connection nor announced that it will.
  bool is_quiet() const { return reader_.is_reusable() && stream_->is_quiet(); }

  // True if at least a part of the next response has been received.
  bool has_input() const { return reader_.has_input(); }

  // For poll(2): readable when there is something to receive.
  int descriptor() const { return stream_->descriptor(); }

 private:
  std::unique_ptr<Stream> stream_;
  std::string host_;
  HttpResponseReader reader_;
};

}  // namespace raft
