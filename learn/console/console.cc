#include "learn/console/console.h"

#include <cstdlib>
#include <filesystem>
#include <utility>

#include "common/net/socket/socket.h"
#include "common/trace/trace.h"
#include "learn/console/page_files.h"

namespace raft {
namespace {

constexpr std::size_t kBodyBytesMax = 64 * 1024;
constexpr int kConnectionsMax = 100;

std::string type_of(std::string_view path) {
  if (path.ends_with(".html")) return "text/html";
  if (path.ends_with(".css")) return "text/css";
  return "text/javascript";
}

// Returns the path of the client program, which is in the server's directory.
// In the installed package, both names begin with "raft-".
std::string client_beside(const std::filesystem::path& server) {
  const bool is_installed = server.filename() == "raft-server";
  return server.parent_path() / (is_installed ? "raft-client" : "client");
}

// Returns an address on 127.0.0.1: with port `wanted` if that is free, and
// otherwise with port 0, for which the kernel picks a free port.
std::string address_to_serve(const std::optional<std::uint64_t>& wanted) {
  const std::string host = "127.0.0.1:";
  if (wanted && *wanted != 0 && listen_on(host + std::to_string(*wanted))) {
    return host + std::to_string(*wanted);
  }
  return host + "0";
}

// Where the user's browser finds this port. In a codespace, GitHub forwards it
// from an address of its own.
std::string address_of(const std::string& port) {
  const char* const codespace = std::getenv("CODESPACE_NAME");
  if (codespace == nullptr) return "http://127.0.0.1:" + port + "/";
  const char* domain = std::getenv("GITHUB_CODESPACES_PORT_FORWARDING_DOMAIN");
  if (domain == nullptr || *domain == '\0') domain = "app.github.dev";
  return "https://" + std::string(codespace) + "-" + port + "." + domain + "/";
}

}  // namespace

Console::Console(ConsoleOptions options, LocalNodes& nodes)
    : nodes_(nodes),
      base_port_(options.base_port),
      clients_(client_beside(options.command.front()), options.stage),
      control_(std::move(options), nodes, events_),
      api_(control_, clients_, events_, recording_, [this](auto task) {
        tasks_.push(std::move(task));
      }) {}

Console::~Console() {
  // The server stops first, so that it posts no task to a closed queue.
  server_.reset();
  tasks_.close();
}

std::string Console::serve() {
  server_.emplace(
      HttpServerOptions{.address = address_to_serve(base_port_),
                        .handler =
                            [this](HttpRequest request,
                                   const HttpServerOptions::Respond& respond) {
                              handle(std::move(request), respond);
                            },
                        .error_response =
                            [](int status, const auto&, const auto& message) {
                              return console_error(status, message);
                            },
                        // Admits browsers, which access_ then checks.
                        .serves_pages = true,
                        .body_bytes_max = kBodyBytesMax,
                        .connections_max = kConnectionsMax,
                        .stop_timeout_ms = 100});
  return address_of(std::to_string(server_->port())) + "#" + token_;
}

void Console::run_iteration() {
  const Deadline end = deadline_in_ms(kIterationMs);
  while (Clock::now() < end) {
    const auto tasks = tasks_.pop_all(end);
    for (const auto& task : *tasks) task();
  }
  // Every event before `begin_us` is already in its pipe: see
  // TraceMerger::take_before().
  constexpr std::uint64_t kMarginUs = 1000;
  const std::uint64_t begin_us = wall_clock_us() - kMarginUs;
  for (auto& [id, node] : nodes_.all()) {
    pipe_buffer_.clear();
    node.process.read_pipe(pipe_buffer_);
    events_.read(id, pipe_buffer_);
  }
  control_.run_iteration();
  recording_.add(events_.take_before(begin_us));
  api_.run_iteration();
}

void Console::handle(HttpRequest request,
                     const HttpServerOptions::Respond& respond) {
  tasks_.push([this, request = std::move(request), respond] {
    const std::string path(request.path() == "/" ? "/console.html"
                                                 : request.path());
    const bool is_page = request.method == "GET" && page_files().contains(path);
    const auto refusal = access_.refusal_of(request, /*needs_token=*/!is_page);
    if (refusal) {
      respond(console_error(refusal->status, refusal->message));
    } else if (is_page) {
      respond(console_response(200, page_files().at(path), type_of(path)));
    } else {
      api_.handle(request, respond);
    }
  });
}

}  // namespace raft
