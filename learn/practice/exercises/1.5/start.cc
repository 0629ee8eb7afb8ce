int bind_to(int socket, const sockaddr* address, socklen_t size) {
  // bind() returns 0, or -1 with the reason in errno. `man 7 socket` describes
  // the options, among them SO_KEEPALIVE, SO_LINGER, SO_REUSEADDR and
  // SO_REUSEPORT. The simulated kernel lets you try each.
  if (::bind(socket, address, size) == 0) return 0;
  // The port is taken, so insist.
  const int yes = 1;
  ::setsockopt(socket, SOL_SOCKET, SO_REUSEPORT, &yes, sizeof yes);
  return ::bind(socket, address, size) == 0 ? 0 : errno;
}
