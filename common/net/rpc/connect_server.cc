#include "common/net/rpc/connect_server.h"

#include <atomic>
#include <google/protobuf/message.h>
#include <map>
#include <utility>

#include <Poco/Clock.h>
#include <Poco/String.h>
#include <Poco/Util/Timer.h>

#include "common/net/http/http_server.h"
#include "common/number.h"

namespace raft {
namespace {

using Failure = std::unexpected<HttpResponse>;

// Calls `function` after `delay_ms`, on the timer's thread.
template <typename Function>
void call_later(Poco::Util::Timer& timer,
                std::int64_t delay_ms,
                Function function) {
  timer.schedule(Poco::Util::Timer::func(std::move(function)),
                 Poco::Clock() + delay_ms * 1000);
}

Failure fail(ConnectCode code, const std::string& message) {
  return std::unexpected(error_response({code, message}));
}

// The same with the status and the header that HTTP has for it.
Failure fail(int status,
             const HttpHeaders& headers,
             const std::string& message) {
  HttpResponse answer = error_response({ConnectCode::kUnimplemented, message});
  answer.status = status;
  answer.headers.insert(answer.headers.end(), headers.begin(), headers.end());
  return std::unexpected(std::move(answer));
}

// The headers of a call that matter here.
struct CallTerms {
  ConnectEncoding encoding = ConnectEncoding::kProto;
  std::optional<std::int64_t> timeout_ms = {};
};

std::expected<CallTerms, HttpResponse> read_terms(const HttpHeaders& headers) {
  const auto type = header_in(headers, "Content-Type");
  const auto encoding = encoding_of(type.value_or(""));
  if (!encoding) {
    return fail(415,
                {{"Accept-Post", "application/proto, application/json"}},
                "send Content-Type: application/proto or application/json");
  }
  const auto version = header_in(headers, "Connect-Protocol-Version");
  if (version && *version != "1") {
    return fail(ConnectCode::kInvalidArgument,
                "Connect-Protocol-Version must be 1");
  }
  const auto coding = header_in(headers, "Content-Encoding");
  if (coding && Poco::icompare(*coding, "identity") != 0) {
    return fail(501,
                {{"Accept-Encoding", "identity"}},
                "the only Content-Encoding that is supported is identity");
  }
  CallTerms terms{.encoding = *encoding};
  const auto timeout = header_in(headers, "Connect-Timeout-Ms");
  if (!timeout) return terms;
  constexpr std::size_t kDigitsMax = 10;
  const auto ms = number_in(*timeout, 1);
  if (!ms || timeout->size() > kDigitsMax) {
    return fail(ConnectCode::kInvalidArgument,
                "Connect-Timeout-Ms must be a positive number of at most 10 "
                "digits");
  }
  terms.timeout_ms = static_cast<std::int64_t>(*ms);
  return terms;
}

// An error response of the HttpServer, in this protocol's form.
HttpResponse connect_error_of(int status, const std::string& message) {
  static const std::map<int, ConnectCode> codes = {
      {403, ConnectCode::kPermissionDenied},
      {408, ConnectCode::kDeadlineExceeded},
      {413, ConnectCode::kResourceExhausted},
      {414, ConnectCode::kResourceExhausted},
      {426, ConnectCode::kFailedPrecondition},
      {431, ConnectCode::kResourceExhausted},
      {501, ConnectCode::kUnimplemented},
      {503, ConnectCode::kUnavailable},
      {505, ConnectCode::kUnimplemented}};
  const auto code = codes.find(status);
  if (code == codes.end()) {
    return error_response({ConnectCode::kInvalidArgument, message});
  }
  HttpResponse response = error_response({code->second, message});
  // The caller has to recognize it, see ConnectClient.
  if (status == 426) response.status = status;
  return response;
}

}  // namespace

struct ConnectResponder::Call {
  ~Call() {
    if (is_done) return;
    finish(error_response(
        {ConnectCode::kUnavailable, "the handler sent no response"}));
  }

  // Only the first response counts.
  void finish(HttpResponse response) {
    if (!is_done.exchange(true)) respond(std::move(response));
  }

  const HttpServerOptions::Respond respond;
  const ConnectEncoding encoding;
  const std::weak_ptr<Poco::Util::Timer> timer;  // ends with the server
  std::atomic<bool> is_done = false;
};

ConnectResponder::ConnectResponder(std::shared_ptr<Call> call)
    : call_(std::move(call)) {}

void ConnectResponder::answer(const google::protobuf::Message& response,
                              std::int64_t delay_ms) const {
  HttpResponse http{
      .headers = {{"Content-Type", content_type_of(call_->encoding)}},
      .body = encode_message(response, call_->encoding)};
  if (delay_ms == 0) return call_->finish(std::move(http));
  if (const auto timer = call_->timer.lock()) {
    // The task lets go of the call on the timer's thread. ThreadSanitizer can't
    // see that a task is deleted after its run (see third_party/poco_tsan.cc),
    // so it would take a later end of the call for a race.
    call_later(*timer, delay_ms, [call = call_, http]() mutable {
      std::exchange(call, nullptr)->finish(http);
    });
  }
}

void ConnectResponder::fail(const ConnectError& error) const {
  call_->finish(error_response(error));
}

ConnectServer::ConnectServer(ConnectServerOptions options)
    : prefix_("/" + options.service + "/"),
      methods_(std::move(options.methods)),
      timer_(std::make_shared<Poco::Util::Timer>()),
      server_({.address = options.address,
               .handler =
                   [this](HttpRequest request,
                          HttpServerOptions::Respond responder) {
                     serve(request, std::move(responder));
                   },
               .error_response =
                   [](int status, std::string, std::string message) {
                     return connect_error_of(status, message);
                   },
               .only_nodes = true,
               .body_bytes_max = options.body_bytes_max}) {}

void ConnectServer::stop() {
  timer_->cancel(true);
  server_.stop();
}

void ConnectServer::serve(const HttpRequest& http,
                          HttpServerOptions::Respond responder) {
  const auto method = find_method(http);
  if (!method) return responder(method.error());
  const auto terms = read_terms(http.headers);
  if (!terms) return responder(terms.error());
  const auto request = (*method)->make_request();
  const auto decoded = decode_message(http.body, terms->encoding, *request);
  if (!decoded) {
    return responder(error_response(
        {ConnectCode::kInvalidArgument, decoded.error().message}));
  }
  const auto call = std::make_shared<ConnectResponder::Call>(
      std::move(responder), terms->encoding, timer_);
  if (terms->timeout_ms) {
    call_later(*timer_, *terms->timeout_ms, [weak = std::weak_ptr(call)] {
      if (const auto late = weak.lock()) {
        late->finish(error_response({ConnectCode::kDeadlineExceeded,
                                     "no response within Connect-Timeout-Ms"}));
      }
    });
  }
  (*method)->handler(*request, ConnectResponder(call));
}

std::expected<const ConnectMethod*, HttpResponse> ConnectServer::find_method(
    const HttpRequest& http) const {
  const std::string path(http.path());
  if (!path.starts_with(prefix_)) {
    return fail(404, {}, "no such path: calls go to " + prefix_);
  }
  for (const ConnectMethod& method : methods_) {
    if (path.compare(prefix_.size(), path.npos, method.name) != 0) continue;
    if (http.method == "POST") return &method;
    return fail(405, {{"Allow", "POST"}}, "a call is a POST");
  }
  return fail(ConnectCode::kUnimplemented, "no such method: " + path);
}

}  // namespace raft
