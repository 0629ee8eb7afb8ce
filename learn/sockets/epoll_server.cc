// An echo server like first_server.cc, for many clients at once. Its sockets
// block, so a client that does not read stops all: see docs/detour_reactor.md.
#include <arpa/inet.h>
#include <cstdio>
#include <cstdlib>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>

void watch(int epoll, int descriptor) {
  epoll_event wanted = {.events = EPOLLIN, .data = {.fd = descriptor}};
  epoll_ctl(epoll, EPOLL_CTL_ADD, descriptor, &wanted);
}

int main(int argc, char** argv) {
  if (argc != 2) {
    std::fputs("usage: epoll_server PORT\n", stderr);
    return 2;
  }
  const int listening = socket(AF_INET, SOCK_STREAM, 0);
  sockaddr_in address = {};
  address.sin_family = AF_INET;
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  address.sin_port = htons(static_cast<in_port_t>(std::atoi(argv[1])));
  if (bind(listening, reinterpret_cast<sockaddr*>(&address), sizeof address) ||
      listen(listening, SOMAXCONN)) {
    std::perror("cannot listen");
    return 1;
  }
  std::fputs("listening\n", stderr);
  const int epoll = epoll_create1(0);
  watch(epoll, listening);
  while (true) {
    epoll_event ready = {};
    // Waits for 1 event, without a timeout (-1).
    if (epoll_wait(epoll, &ready, 1, -1) != 1) continue;  // a signal
    if (ready.data.fd == listening) {
      watch(epoll, accept(listening, nullptr, nullptr));
      continue;
    }
    char bytes[4096];
    const ssize_t size = recv(ready.data.fd, bytes, sizeof bytes, 0);
    if (size > 0) {
      send(ready.data.fd, bytes, static_cast<size_t>(size), 0);
    } else {
      close(ready.data.fd);  // epoll forgets it
    }
  }
}
