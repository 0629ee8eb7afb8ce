// A TCP server that sends back what it receives, to one client at a time.
#include <arpa/inet.h>
#include <cstdio>
#include <cstdlib>
#include <sys/socket.h>
#include <unistd.h>

int main(int argc, char** argv) {
  if (argc != 2) {
    std::fputs("usage: first_server PORT\n", stderr);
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
  while (true) {
    const int client = accept(listening, nullptr, nullptr);
    char bytes[4096];
    for (ssize_t size; (size = recv(client, bytes, sizeof bytes, 0)) > 0;) {
      send(client, bytes, static_cast<size_t>(size), 0);
    }
    close(client);
  }
}
