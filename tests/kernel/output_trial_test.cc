// Tests send_output() and wanted_events() over several turns of the event loop.
#include <cerrno>
#include <poll.h>
#include <sys/epoll.h>
#include <utility>

#include "common/net/http/http_server_connection.h"
#include "tests/kernel/world.h"
#include "tests/support/test.h"

namespace raft::output_trial_test {

using namespace simulated;

std::string names_of(std::uint32_t events) {
  constexpr std::pair<std::uint32_t, const char*> kNames[] = {
      {EPOLLIN, " EPOLLIN"},
      {EPOLLOUT, " EPOLLOUT"},
      {EPOLLRDHUP, " EPOLLRDHUP"},
      {EPOLLET, " EPOLLET"},
      {EPOLLONESHOT, " EPOLLONESHOT"}};
  std::string names;
  for (const auto& [bit, name] : kNames) {
    if (events & bit) names += name;
    events &= ~bit;
  }
  if (events != 0 || names.empty()) names += " " + std::to_string(events);
  return names;
}

void try_wanted_events(const HttpServerConnection& connection) {
  const std::uint32_t events = connection.wanted_events();

  const bool has_output = !connection.output_.empty();
  const bool is_backlogged = connection.is_backlogged();
  const bool may_read = !connection.has_ended_ && !is_backlogged;
  note(std::string(has_output ? "(output waits" : "(no output") +
       (connection.has_ended_ ? "; has_ended_ is true" : "") +
       (is_backlogged ? "; is_backlogged() is true)" : ")"));
  note("wanted_events() returns" + names_of(events));
  if (has_output && !(events & EPOLLOUT)) {
    broken(Rule::kBytes,
           "Without EPOLLOUT, the rest of the output is never sent.");
  }
  if (!has_output && events & EPOLLOUT) {
    broken(
        Rule::kWaiting,
        "There is nothing to send, but the socket has room. So epoll reports "
        "EPOLLOUT in each turn, and the event loop spins.");
  }
  if (may_read && !(events & EPOLLIN)) {
    broken(Rule::kBytes, "Without EPOLLIN, the next request is never read.");
  }
  if (connection.has_ended_ && events & (EPOLLIN | EPOLLRDHUP)) {
    broken(Rule::kWaiting,
           "After the end of a stream, epoll reports EPOLLIN and EPOLLRDHUP in "
           "each turn, so the event loop spins.");
  }
  if (!may_read && events & EPOLLIN) {
    broken(
        Rule::kSurvival,
        "With EPOLLIN, a client that does not read fills the server's memory.");
  }
  if (events & ~(EPOLLIN | EPOLLOUT | EPOLLRDHUP | EPOLLERR | EPOLLHUP)) {
    broken(Rule::kBytes,
           "The event loop reads and sends only a part in each turn. With a "
           "flag such as EPOLLET, epoll would not report the rest.");
  }
}

// Checks one call of send_output(). Returns false if the connection has ended.
bool try_send_output(HttpServerConnection& connection, const Socket& socket) {
  const std::size_t before = socket.sent;
  const std::size_t bytes = socket.to_send.size() - before;
  const bool can_send = bytes > 0 && socket.ready() & POLLOUT;

  enter("send_output(), with " + std::to_string(bytes) + " bytes to send");
  const bool is_open = connection.send_output();
  leave(is_open ? "true" : "false");

  if (is_open && kernel.cause != 0) {
    broken(Rule::kTruth,
           "Your function hides the error " + name_of(kernel.cause) + ".");
  }
  if (!is_open && socket.state != Socket::kBroken) {
    broken(Rule::kTruth, "The connection is not broken.");
  }
  if (!is_open) return false;
  if (can_send && socket.sent == before) {
    broken(Rule::kBytes,
           "The socket is ready, but your function sends nothing.");
  }
  const std::string& output = connection.output_;
  const std::string rest = socket.to_send.substr(socket.sent);
  const std::string state = "output_ has " + std::to_string(output.size()) +
                            " bytes and sent_ is " +
                            std::to_string(connection.sent_);
  if (rest.empty() && (!output.empty() || connection.sent_ != 0)) {
    broken(Rule::kBytes, "All has been sent, but " + state + ".");
  }
  if (connection.sent_ > output.size() ||
      output.substr(connection.sent_) != rest) {
    broken(Rule::kBytes,
           state + ", but " + shown(rest) + " is still to be sent.");
  }
  return true;
}

void trial() {
  Socket& socket = boot();
  kernel.is_reactor = true;
  HttpServerOptions options;
  options.head_bytes_max = 2000;
  HttpServerConnection connection(kernel.descriptor, options);
  for (int turns = 0; turns < 6; ++turns) {
    const std::string response = draw_bytes(
        one_in(100) ? one_of<std::size_t>({300'000, 300'000, 3 << 20})
                    : one_of<std::size_t>({10, 0, 1, 1000, 5000}));
    connection.output_ += response;
    socket.to_send += response;
    connection.reader_.input_.assign(
        one_of<std::size_t>({0, 10, MemoryBudget::kOwnBytes}), 'x');
    connection.waiting_.clear();
    if (one_in(4)) connection.waiting_[1] = {};
    if (one_in(6)) connection.has_ended_ = true;
    socket.room += one_of<std::size_t>({1 << 20, 0, 0, 3, 700});
    if (one_in(8))
      socket.fail(one_of({ECONNRESET, EPIPE, ETIMEDOUT, EHOSTUNREACH}));

    try_wanted_events(connection);
    if (!try_send_output(connection, socket)) return;
    try_wanted_events(connection);
  }
}

TEST(the_write_buffer_keeps_the_rules_in_a_thousand_simulated_worlds) {
  run_trials(trial);
}

}  // namespace raft::output_trial_test
