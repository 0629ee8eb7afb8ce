// The server of one service of the Connect protocol (see connect.h), on top of
// an HttpServer. A method gets its request as a protobuf message, and answers
// with another one, at once or later.
//
//   ConnectServer server(
//       {.address = "127.0.0.1:7101",
//        .service = "raft.v1.RaftService",
//        .methods = {connect_method<v1::AppendEntriesRequest>(
//            "AppendEntries",
//            [](auto& request, const ConnectResponder& responder) {
//              responder.fail({ConnectCode::kUnavailable, "not today"});
//            })}});
//
// The server itself answers a call that breaks the protocol: another path,
// verb, content type or version, or a body that does not decode. It also
// answers a call whose Connect-Timeout-Ms passes before its method does.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "common/net/http/http_server.h"
#include "common/net/rpc/connect.h"

namespace Poco::Util {
class Timer;
}

namespace raft {

// Answers one call, once: a second response, or one after the deadline of the
// call, is ignored. When all copies of a responder are gone without a response,
// the call fails. Any thread may use it.
class ConnectResponder {
 public:
  // Sends the response after `delay_ms`, with which tests make a network slow.
  void answer(const google::protobuf::Message& response,
              std::int64_t delay_ms = 0) const;
  void fail(const ConnectError& error) const;

 private:
  friend class ConnectServer;
  struct Call;
  explicit ConnectResponder(std::shared_ptr<Call> call);

  std::shared_ptr<Call> call_;
};

struct ConnectMethod {
  using Message = google::protobuf::Message;

  std::string name = {};
  // Makes an empty request, into which the server decodes the body.
  std::function<std::unique_ptr<Message>()> make_request = {};
  // Runs on one thread at a time, so it must not block, and must not throw. The
  // request is destroyed when the handler returns.
  std::function<void(Message&, const ConnectResponder&)> handler = {};
};

// A method `name` whose requests are of the type Request:
// handler(Request&, const ConnectResponder&).
template <typename Request, typename Handler>
ConnectMethod connect_method(std::string name, Handler handler) {
  return {
      .name = std::move(name),
      .make_request = [] { return std::make_unique<Request>(); },
      .handler =
          [handler = std::move(handler)](ConnectMethod::Message& request,
                                         const ConnectResponder& responder) {
            handler(static_cast<Request&>(request), responder);
          }};
}

struct ConnectServerOptions {
  std::string address = {};  // HOST:PORT; port 0 lets the kernel pick one
  std::string service = {};  // with its package: "raft.v1.RaftService"
  std::vector<ConnectMethod> methods = {};
  std::size_t body_bytes_max = 2 * 1024 * 1024;
};

class ConnectServer {
 public:
  // Listens at once; ends the process with a clear line when it can't.
  explicit ConnectServer(ConnectServerOptions options);

  ~ConnectServer() { stop(); }

  // Accepts no further call, and returns when the methods have answered all
  // calls under way. Delayed responses are dropped. May be repeated.
  void stop();

  // The port it listens on, never 0.
  std::uint16_t port() const { return server_.port(); }

 private:
  void serve(const HttpRequest& http, HttpServerOptions::Respond responder);
  std::expected<const ConnectMethod*, HttpResponse> find_method(
      const HttpRequest& http) const;

  const std::string prefix_;
  const std::vector<ConnectMethod> methods_;
  const std::shared_ptr<Poco::Util::Timer> timer_;
  HttpServer server_;  // last: its thread calls the rest
};

}  // namespace raft
