#include "common/net/lines/line_server.h"

#include <condition_variable>
#include <mutex>
#include <optional>
#include <sys/socket.h>
#include <thread>
#include <utility>

#include <Poco/Exception.h>
#include <Poco/Net/NetException.h>
#include <Poco/Net/ServerSocket.h>
#include <Poco/Net/StreamSocket.h>
#include <Poco/Net/TCPServer.h>
#include <Poco/Net/TCPServerConnection.h>
#include <Poco/Net/TCPServerConnectionFactory.h>
#include <Poco/ThreadPool.h>

#include "common/deadline.h"
#include "common/net/lines/budgeted_socket.h"
#include "common/net/lines/line_splitter.h"
#include "common/net/lines/open_connections.h"
#include "common/net/socket/open_files.h"
#include "common/net/socket/socket.h"

namespace raft {
namespace {

// Threads beyond connections_max. They send too_many_answer to further clients.
constexpr int kSpareThreads = 16;

constexpr std::int64_t kThreadIdleMs = 100;
constexpr int kPoolIdleSeconds = 1;

// Poco gives each connection a thread, which calls run().
class Connection : public Poco::Net::TCPServerConnection {
 public:
  Connection(const Poco::Net::StreamSocket& accepted,
             const LineServerOptions& options,
             OpenConnections& connections)
      : TCPServerConnection(accepted),
        options_(options),
        connections_(connections),
        client_(socket(), options, connections) {}

  void run() override {
    const bool is_served = connections_.add(&socket());
    try {
      const Poco::Timespan idle(options_.idle_timeout_ms * 1000LL);
      socket().setNoDelay(true);
      socket().setReceiveTimeout(idle);
      socket().setSendTimeout(idle);
      const auto refusal = is_served ? serve() : options_.too_many_answer;
      client_.send();  // the responses to the lines before a refused one
      client_.end_input();
      if (refusal) client_.respond_and_close(*refusal);
    } catch (const Poco::Exception&) {
      // The connection broke or timed out: an ordinary end.
    }
    connections_.remove(&socket(), is_served);
  }

 private:
  using Received = BudgetedSocket::Received;

  // Receive, split, answer, send. Returns at the end of the client's input, or
  // with the response to a line that ends the connection.
  std::optional<std::string> serve() {
    LineSplitter input;
    while (true) {
      const Received received = client_.receive(input.bytes());
      if (received == Received::kEnd) return std::nullopt;
      if (received == Received::kNoRoom) return options_.overloaded_answer;
      while (const auto line = input.next()) {
        if (auto refusal = refusal_of(*line)) return refusal;
        client_.answer(*line);
      }
      if (is_too_long(input.bytes())) return options_.too_long_answer;
      client_.send();
    }
  }

  std::optional<std::string> refusal_of(std::string_view line) const {
    if (is_too_long(line)) return options_.too_long_answer;
    // A browser sends this before the body of a request, in which any web page
    // could have lines for us.
    if (line.starts_with("Host:")) {
      return call_handler(options_, line.substr(0, MemoryBudget::kOwnBytes));
    }
    return std::nullopt;
  }

  bool is_too_long(std::string_view line) const {
    return line.size() > options_.line_bytes_max;
  }

  const LineServerOptions& options_;
  OpenConnections& connections_;
  BudgetedSocket client_;
};

}  // namespace

class LineServer::Impl {
 public:
  explicit Impl(LineServerOptions options)
      : options_(std::move(options)),
        limits_(connection_limits(
            {.served = options_.connections_max, .refused = kSpareThreads})),
        connections_(limits_.served),
        threads_(1, open_max(), kPoolIdleSeconds),
        listening_(listen_or_die(options_.address)),
        port_(listening_.address().port()),
        server_(new Factory(*this), threads_, listening_, parameters()) {
    server_.setConnectionFilter(new Filter(*this));
    server_.start();
  }

  ~Impl() { stop(); }

  void stop() {
    // Ends the wait of Poco's thread, which otherwise checks for a stop only
    // four times a second.
    ::shutdown(listening_.impl()->sockfd(), SHUT_RD);
    server_.stop();
    // Otherwise clients could still connect, and would get no response.
    listening_.close();
    options_.budget->set_stopping(true);
    connections_.stop(deadline_in_ms(options_.stop_timeout_ms));
    threads_.joinAll();
    options_.budget->set_stopping(false);
  }

  std::uint16_t port() const { return port_; }

 private:
  class Factory : public Poco::Net::TCPServerConnectionFactory {
   public:
    explicit Factory(Impl& impl) : impl_(impl) {}

    Poco::Net::TCPServerConnection* createConnection(
        const Poco::Net::StreamSocket& socket) override {
      return new Connection(socket, impl_.options_, impl_.connections_);
    }

   private:
    Impl& impl_;
  };

  // Poco would queue as many connections again, each with a descriptor.
  class Filter : public Poco::Net::TCPServerConnectionFilter {
   public:
    explicit Filter(Impl& impl) : impl_(impl) {}

    bool accept(const Poco::Net::StreamSocket& /*socket*/) override {
      const Poco::Net::TCPServer& server = impl_.server_;
      return server.queuedConnections() + server.currentConnections() <
             impl_.open_max();
    }

   private:
    Impl& impl_;
  };

  int open_max() const { return limits_.served + limits_.refused; }

  Poco::Net::TCPServerParams::Ptr parameters() const {
    Poco::Net::TCPServerParams::Ptr result(new Poco::Net::TCPServerParams);
    result->setMaxThreads(open_max());
    result->setMaxQueued(open_max());
    // An idle thread can miss the stop, and then ends only after this time.
    // Poco's default is 10 s.
    result->setThreadIdleTime(Poco::Timespan(kThreadIdleMs * 1000));
    return result;
  }

  // Poco ends idle threads only while it starts others. So after a crowd of
  // clients has left, their threads would keep their stacks forever.
  void end_idle_threads(const std::stop_token& stop) {
    std::mutex mutex;
    std::unique_lock lock(mutex);
    std::condition_variable_any pause;
    while (!pause.wait_for(
        lock, stop, std::chrono::seconds(kPoolIdleSeconds), [&stop] {
          return stop.stop_requested();
        })) {
      threads_.collect();
    }
  }

  const LineServerOptions options_;
  const ConnectionLimits limits_;
  OpenConnections connections_;
  Poco::ThreadPool threads_;
  Poco::Net::ServerSocket listening_;
  const std::uint16_t port_;
  Poco::Net::TCPServer server_;
  std::jthread collector_{
      [this](const std::stop_token& stop) { end_idle_threads(stop); }};
};

LineServer::LineServer(LineServerOptions options)
    : impl_(std::make_unique<Impl>(std::move(options))) {}

LineServer::~LineServer() = default;

void LineServer::stop() {
  impl_->stop();
}

std::uint16_t LineServer::port() const {
  return impl_->port();
}

}  // namespace raft
