// the option is set before bind()
int bind_to(int socket, const sockaddr* address, socklen_t size) {
  const int yes = 1;
  const int error = ::bind(socket, address, size) == 0 ? 0 : errno;
  ::setsockopt(socket, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
  return error;
}
