// the option's failure is reported
int bind_to(int socket, const sockaddr* address, socklen_t size) {
  int on = 1;
  if (setsockopt(socket, SOL_SOCKET, SO_REUSEADDR, &on, sizeof(on)) < 0)
    return errno;
  if (bind(socket, address, size) < 0) return errno;
  return 0;
}
