// Sets the scenes of scenes.h with real sockets on loopback.
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include "common/check.h"
#include "tests/kernel/scenes.h"

namespace raft::scenes {
namespace {

auto* const address = reinterpret_cast<sockaddr*>(&place);

int new_socket() {
  return ::socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
}

void await(int socket, short events) {
  pollfd wanted = {socket, events, 0};
  CHECK(::poll(&wanted, 1, -1) == 1);
}

// Returns a socket that is bound to a port that the kernel picks, and stores
// its address in `place`.
int bound(int option = 0) {
  const int socket = new_socket();
  const int yes = 1;
  if (option != 0) ::setsockopt(socket, SOL_SOCKET, option, &yes, sizeof yes);
  place = {};
  place.sin_family = AF_INET;
  place.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  socklen_t size = sizeof place;
  CHECK(::bind(socket, address, size) == 0);
  CHECK(::getsockname(socket, address, &size) == 0);
  return socket;
}

int listening(int option = 0) {
  const int socket = bound(option);
  CHECK(::listen(socket, 8) == 0);
  return socket;
}

int client_of(int server) {
  const int socket = new_socket();
  ::connect(socket, address, sizeof place);
  await(socket, POLLOUT);
  await(server, POLLIN);
  return socket;
}

}  // namespace

int connected(Peer peer) {
  const int server = listening();
  const int ours = client_of(server);
  const int theirs = ::accept(server, nullptr, nullptr);
  CHECK(::send(theirs, "abc", 3, 0) == 3);
  await(ours, POLLIN);
  if (peer == Peer::kReadsNothing) return ours;
  const linger reset = {.l_onoff = peer == Peer::kResets, .l_linger = 0};
  ::setsockopt(theirs, SOL_SOCKET, SO_LINGER, &reset, sizeof reset);
  ::close(theirs);
  await(ours, POLLRDHUP);
  return ours;
}

int about_to_connect(bool has_server) {
  has_server ? listening() : bound();
  return new_socket();
}

int listening_with_a_client() {
  const int server = listening();
  client_of(server);
  return server;
}

int second_server(int option_of_first, bool is_first_running) {
  const int server = listening(option_of_first);
  if (!is_first_running) {
    const int client = client_of(server);
    ::close(::accept(server, nullptr, nullptr));
    ::close(server);
    await(client, POLLRDHUP);
    ::close(client);
  }
  return new_socket();
}

}  // namespace raft::scenes

int main() {
  raft::scenes::play_all();
}
