#include "common/net/http/http_server.h"

#include <algorithm>
#include <atomic>
#include <mutex>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <optional>
#include <sys/socket.h>
#include <thread>
#include <unordered_map>
#include <unordered_set>
#include <utility>
#include <vector>

#include "common/check.h"
#include "common/deadline.h"
#include "common/logging.h"
#include "common/net/http/http_server_connection.h"
#include "common/net/http/refusal_log.h"
#include "common/net/http/refused_connections.h"
#include "common/net/http/web_page.h"
#include "common/net/loop/accept.h"
#include "common/net/loop/reactor.h"
#include "common/net/socket/open_files.h"
#include "common/net/socket/socket.h"
#include "common/net/tls/tls.h"
#include "common/threads/deferred_tasks.h"

namespace raft {
namespace {

// Connections beyond connections_max that get an error response; further ones
// are closed at once.
constexpr int kSurplusMax = 64;

}  // namespace

// One thread at a time does all of this, except stop() and respond(): the
// server's own or, while that one waits, one that responds.
class HttpServer::Impl : public std::enable_shared_from_this<Impl> {
 public:
  explicit Impl(HttpServerOptions options)
      : options_(std::move(options)),
        listening_(listen_or_die(options_.address)),
        port_(listening_.address().port()),
        limits_(connection_limits(
            {.served = options_.connections_max, .refused = kSurplusMax})) {
    CHECK(options_.handler);
    CHECK(options_.error_response);
    listening_.setBlocking(false);
    listener_ = reactor_.watch(listening_descriptor(),
                               EPOLLIN,
                               [this](WatchId, std::uint32_t) { accept(); });
  }

  // Not in the constructor: the handler's Respond needs a shared_ptr to this.
  void start() {
    thread_ = std::thread([this] { run(); });
  }

  void stop() {
    const std::lock_guard lock(stop_mutex_);
    CHECK(std::this_thread::get_id() != thread_.get_id());
    if (!thread_.joinable()) return;
    // First, or a waiting request would get the room of a closed connection,
    // and then be closed without a response.
    options_.budget->set_stopping(true);
    is_stopping_ = true;
    reactor_.wake();
    thread_.join();
    options_.budget->set_stopping(false);
  }

  std::uint16_t port() const { return port_; }

 private:
  struct Response {
    WatchId connection = 0;
    std::uint64_t request = 0;  // its number on the connection
    HttpResponse response = {};
    bool is_rest = false;  // of a long response: only the body counts
    std::unique_ptr<MemoryBudget::Claim> claim = {};  // if it is large
    std::shared_ptr<HttpClaims> request_claims = {};
  };

  void run() {
    after_wait();  // the first iteration begins like any other
    sweep(Clock::now());
    reactor_.run({.before_wait = [this] { before_wait(); },
                  .after_wait = [this] { after_wait(); }});
    const std::lock_guard lock(mutex_);
    connections_.clear();
    const std::lock_guard closing(responses_mutex_);
    is_closed_ = true;
    responses_.clear();
  }

  // Requests that have come together are executed together.
  void after_wait() {
    mutex_.lock();
    is_waiting_ = false;
    deferred_.emplace();
  }

  void before_wait() {
    advance_granted();
    deferred_.reset();
    send_responses();
    if (is_stopping_ && !is_finishing_) finish();
    if (is_finishing_ && connections_.empty()) reactor_.stop();
    // Further responses leave after the requests that have arrived meanwhile.
    if (!begin_to_wait()) reactor_.wake();
    mutex_.unlock();
  }

  // From any thread. The server's thread is woken only when it waits, and once
  // for all responses that it finds then: a wake costs more than a response. So
  // a response is sent here when no other request is open.
  void respond(Response response) {
    const bool is_last = !response.is_rest && --open_requests_ == 0;
    const std::size_t bytes = response.response.body.size();
    if (bytes > MemoryBudget::kOwnBytes) {
      response.claim = std::make_unique<MemoryBudget::Claim>(
          options_.budget, MemoryBudget::kResponses);
      response.claim->set(bytes);
    }
    {
      const std::lock_guard lock(responses_mutex_);
      if (is_closed_) return;
      responses_.push_back(std::move(response));
    }
    // The caller may wait for room next, which only sending this can make.
    if (bytes > MemoryBudget::kOwnBytes && !is_last) reactor_.wake();
    if (!is_waiting_.exchange(false)) return;
    DeferredTasks::at_end([self = shared_from_this(), is_last] {
      if (!is_last || !self->respond_here()) self->reactor_.wake();
    });
  }

  // False if the server's thread must do it: it stops, or it may have looked
  // for responses before this one came. It also sends those that have come
  // meanwhile: this thread reads no socket, and pipelined requests could keep
  // it here for seconds.
  bool respond_here() {
    const std::unique_lock lock(mutex_, std::try_to_lock);
    if (!lock || is_stopping_) return false;
    send_responses();
    return begin_to_wait();
  }

  // False if responses have come while others were sent.
  bool begin_to_wait() {
    const std::lock_guard lock(responses_mutex_);
    is_waiting_ = responses_.empty();
    return is_waiting_;
  }

  void handle(WatchId id, std::uint32_t events) {
    HttpServerConnection* connection = find(id);
    if ((events & (EPOLLERR | EPOLLHUP)) != 0 ||
        ((events & EPOLLOUT) != 0 && !connection->flush()) ||
        ((events & EPOLLIN) != 0 && !connection->receive())) {
      return erase(id);
    }
    advance(id, *connection);
  }

  // From any thread: a connection's wait for the budget has ended.
  void note_granted(WatchId id) {
    const std::lock_guard lock(granted_mutex_);
    granted_.push_back(id);
    if (granted_.size() == 1) reactor_.wake();
  }

  void advance_granted() {
    std::unique_lock lock(granted_mutex_);
    const std::vector<WatchId> granted = std::exchange(granted_, {});
    lock.unlock();
    for (const WatchId id : granted) {
      if (HttpServerConnection* connection = find(id)) advance(id, *connection);
    }
  }

  void accept() {
    const auto accepted = accept_all(
        listening_descriptor(), [this](int descriptor) { add(descriptor); });
    if (accepted) return;
    ++refused_connections;
    log_now_and_then("cannot take another connection: " +
                     accepted.error().message);
    reactor_.change(listener_, 0);  // sweep() listens again
  }

  void add(int descriptor) {
    const int yes = 1;
    ::setsockopt(descriptor, IPPROTO_TCP, TCP_NODELAY, &yes, sizeof yes);
    auto connection =
        std::make_unique<HttpServerConnection>(descriptor, options_);
    const bool is_surplus =
        std::ssize(connections_) - std::ssize(surplus_) >= limits_.served &&
        !close_abandoned();
    if (is_surplus) {
      ++refused_connections;
      log_refusal(descriptor,
                  std::to_string(limits_.served) +
                      " are open, and there is room for a quarter of the files "
                      "that this process may open (LimitNOFILE), at most " +
                      std::to_string(options_.connections_max));
      if (std::ssize(surplus_) >= limits_.refused || connection->may_use_tls())
        return;
      connection->refuse_first_request({.status = 503,
                                        .code = "unavailable",
                                        .message = "too many connections"});
    }
    const WatchId id = reactor_.watch(
        descriptor,
        connection->wanted_events(),
        [this](WatchId ready, std::uint32_t events) { handle(ready, events); });
    if (is_surplus) surplus_.insert(id);
    connection->call_when_granted([this, id] { note_granted(id); });
    connections_.emplace(id, std::move(connection));
  }

  // Closes one connection whose client has gone; false if there is none.
  bool close_abandoned() {
    const auto found = std::ranges::find_if(connections_, [](const auto& one) {
      return one.second->is_abandoned();
    });
    if (found == connections_.end()) return false;
    erase(found->first);
    return true;
  }

  void erase(WatchId id) {
    reactor_.forget(id);
    connections_.erase(id);
    surplus_.erase(id);
  }

  // Hands the next requests to the handler, if there are any, and updates the
  // events that the reactor waits for.
  void advance(WatchId id, HttpServerConnection& connection) {
    if (connection.wants_rest()) {
      connection.read_rest([self = shared_from_this(),
                            id,
                            number = connection.requests()](std::string part) {
        self->respond({id, number, {.body = std::move(part)}, true});
      });
    }
    while (auto request = connection.next()) {
      call_handler(std::move(*request), id, connection);
    }
    if (connection.is_over()) return erase(id);
    reactor_.change(id, connection.wanted_events());
  }

  // An exception in the handler is a bug of ours: noexcept ends the process.
  void call_handler(HttpRequest request,
                    WatchId id,
                    HttpServerConnection& connection) noexcept {
    ++open_requests_;
    // The claims last as long as the request, even if its client goes away.
    const std::shared_ptr<HttpClaims> claims = connection.take_claims();
    const auto respond = [self = shared_from_this(),
                          id,
                          number = connection.requests(),
                          claims](HttpResponse response) {
      self->respond({id, number, std::move(response), false, nullptr, claims});
    };
    if (claims && claims->is_refused()) {
      return respond(
          make_refusal(options_, overloaded_error(), &request.headers));
    }
    std::optional<std::string> refusal;
    if (!options_.serves_pages) {
      refusal =
          refusal_of_page(request, options_.address, connection.is_local());
    }
    if (!refusal && options_.refusal_of) {
      refusal = options_.refusal_of(
          request, {.role = connection.client_role(), .name = [&] {
                      return connection.client();
                    }});
    }
    if (refusal) {
      log_now_and_then("refused a request from " + connection.client() + ": " +
                       *refusal);
      return respond(make_refusal(
          options_, {403, "forbidden", *refusal}, &request.headers));
    }
    request.may_write = connection.client_role() >= ClientRole::kUser;
    options_.handler(std::move(request), respond);
  }

  void send_responses() {
    {
      const std::lock_guard lock(responses_mutex_);
      sending_.swap(responses_);
    }
    // Only now is there room for further requests. So the budget limits how
    // many begin before the sockets are read again.
    for (Response& response : sending_) response.request_claims.reset();
    const DeferredTasks deferred;
    for (auto item = sending_.begin(); item != sending_.end(); ++item) {
      HttpServerConnection* connection = find(item->connection);
      if (connection == nullptr) continue;  // the client has gone
      if (!item->is_rest) {
        connection->respond(item->request, std::move(item->response));
        // Those that come together leave together.
        const auto next = item + 1;
        if (next != sending_.end() && next->connection == item->connection) {
          continue;
        }
      }
      const bool is_open =
          item->is_rest ? connection->respond_with_rest(item->response.body)
                        : connection->send_responses();
      if (is_open) {
        advance(item->connection, *connection);
      } else {
        erase(item->connection);
      }
    }
    sending_.clear();
  }

  // Closes the connections whose deadline has passed, now and then.
  void sweep(TimePoint last_sweep) {
    const TimePoint now = Clock::now();
    const int shortest_ms =
        std::min({options_.idle_timeout_ms, options_.request_timeout_ms, 4000});
    const std::chrono::milliseconds pause(std::max(shortest_ms / 4, 1));
    reactor_.call_at(now + pause, [this, now] { sweep(now); });
    const Clock::duration passed = now - last_sweep;
    std::vector<WatchId> late;
    for (const auto& [id, connection] : connections_) {
      connection->extend_deadline(passed, passed - pause);
      if (connection->deadline() < now) late.push_back(id);
    }
    for (const WatchId id : late) {
      HttpServerConnection& connection = *find(id);
      if (connection.time_out()) {
        advance(id, connection);
      } else {
        erase(id);
      }
    }
    if (!is_finishing_) reactor_.change(listener_, EPOLLIN);
    if (tls_mode() != TlsMode::kOff) tls_context();  // looks at its files
  }

  // Accepts no further connection and closes the idle ones. Requests that have
  // arrived in the kernel are still answered.
  void finish() {
    is_finishing_ = true;
    reactor_.call_at(deadline_in_ms(options_.stop_timeout_ms),
                     [this] { reactor_.stop(); });
    accept();
    reactor_.forget(listener_);
    listening_.close();
    std::vector<WatchId> open;
    for (const auto& [id, connection] : connections_) open.push_back(id);
    for (const WatchId id : open) {
      HttpServerConnection& connection = *find(id);
      connection.finish();
      advance(id, connection);
    }
  }

  // Null when it is closed.
  HttpServerConnection* find(WatchId id) const {
    const auto found = connections_.find(id);
    return found == connections_.end() ? nullptr : found->second.get();
  }

  int listening_descriptor() const { return listening_.impl()->sockfd(); }

  const HttpServerOptions options_;
  Poco::Net::ServerSocket listening_;
  const std::uint16_t port_;
  const ConnectionLimits limits_;
  Reactor reactor_;
  WatchId listener_ = 0;
  std::mutex granted_mutex_;
  std::vector<WatchId> granted_;
  std::unordered_map<WatchId, std::unique_ptr<HttpServerConnection>>
      connections_;
  std::unordered_set<WatchId> surplus_;  // connections that get a 503
  std::vector<Response> sending_;
  std::optional<DeferredTasks> deferred_;  // while handlers run
  bool is_finishing_ = false;

  std::mutex mutex_;  // of the thread that does the server's work
  std::atomic<bool> is_waiting_ = false;  // the server's thread, for events
  std::atomic<int> open_requests_ = 0;  // whose responses have not come
  std::mutex responses_mutex_;  // guards the next two
  std::vector<Response> responses_;  // to be sent
  bool is_closed_ = false;

  std::atomic<bool> is_stopping_ = false;
  std::mutex stop_mutex_;
  std::thread thread_;
};

HttpServer::HttpServer(HttpServerOptions options)
    : impl_(std::make_shared<Impl>(std::move(options))) {
  impl_->start();
}

HttpServer::~HttpServer() {
  stop();
}

void HttpServer::stop() {
  impl_->stop();
}

std::uint16_t HttpServer::port() const {
  return impl_->port();
}

}  // namespace raft
