#include "tests/kernel/scenes.h"

#include <array>
#include <cerrno>
#include <cstdio>
#include <fcntl.h>
#include <poll.h>
#include <sys/socket.h>

#define SHOW(call) show(#call, call)

namespace raft::scenes {

sockaddr_in place;

namespace {

const auto* const address = reinterpret_cast<const sockaddr*>(&place);
const std::array<char, 1 << 16> zeros = {};

void show(const char* call, long result) {
  std::printf("%s = %ld %d\n", call, result, result < 0 ? errno : 0);
}

int events_of(int socket, int ms = 0) {
  pollfd wanted = {socket, POLLIN | POLLOUT | POLLRDHUP, 0};
  ::poll(&wanted, 1, ms);
  return wanted.revents;
}

int error_of(int socket, socklen_t size) {
  int error = 0;
  ::getsockopt(socket, SOL_SOCKET, SO_ERROR, &error, &size);
  return error;
}

void receive() {
  std::array<char, 2> bytes = {};
  for (const Peer peer : {Peer::kReadsNothing, Peer::kCloses, Peer::kResets}) {
    const int socket = connected(peer);
    for (int i = 0; i < 4; ++i) {
      SHOW(events_of(socket));
      SHOW(::recv(socket, bytes.data(), bytes.size(), 0));
    }
  }
}

void send() {
  int socket = connected(Peer::kResets);
  for (int i = 0; i < 2; ++i) {
    SHOW(::send(socket, zeros.data(), 1, MSG_NOSIGNAL));
    SHOW(events_of(socket));
  }
  socket = connected(Peer::kReadsNothing);
  ssize_t sent = 1;
  while (sent > 0)
    sent = ::send(socket, zeros.data(), zeros.size(), MSG_NOSIGNAL);
  SHOW(sent);
  SHOW(::send(socket, zeros.data(), 0, MSG_NOSIGNAL));
}

void connect(bool has_server, int asked_bytes) {
  const int socket = about_to_connect(has_server);
  SHOW(events_of(socket));
  SHOW(::connect(socket, address, sizeof place));
  events_of(socket, -1);
  SHOW(events_of(socket));
  if (asked_bytes >= 0) {
    SHOW(error_of(socket, static_cast<socklen_t>(asked_bytes)));
    SHOW(error_of(socket, sizeof(int)));
  }
  SHOW(::connect(socket, address, sizeof place));
  SHOW(::connect(socket, address, sizeof place));
}

void bind(int first, int second, bool is_first_running) {
  const int socket = second_server(first, is_first_running);
  const int yes = 1;
  if (second != 0) ::setsockopt(socket, SOL_SOCKET, second, &yes, sizeof yes);
  std::printf("%d %d %d: ", first, second, is_first_running);
  SHOW(::bind(socket, address, sizeof place));
}

void accept() {
  const int socket = listening_with_a_client();
  SHOW(::setsockopt(socket, SOL_SOCKET, SO_REUSEADDR, zeros.data(), 1));
  SHOW(events_of(socket, -1));
  SHOW(::fcntl(::accept(socket, nullptr, nullptr), F_GETFL) & O_NONBLOCK);
  SHOW(::accept(socket, nullptr, nullptr));
}

}  // namespace

void play_all() {
  receive();
  send();
  for (const bool is_there : {true, false}) {
    for (const int asked_bytes : {-1, 4, 0}) connect(is_there, asked_bytes);
    for (const int first : {0, SO_REUSEADDR, SO_REUSEPORT}) {
      for (const int second : {0, SO_REUSEADDR, SO_REUSEPORT}) {
        bind(first, second, is_there);
      }
    }
  }
  accept();
  std::puts("the end");
}

}  // namespace raft::scenes
