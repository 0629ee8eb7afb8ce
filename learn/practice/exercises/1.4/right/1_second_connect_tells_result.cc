// a second connect() tells the result
Result<void> connect_to(int socket,
                        const sockaddr* address,
                        socklen_t size,
                        Deadline deadline) {
  if (::connect(socket, address, size) == 0) return {};
  if (errno != EINPROGRESS) return failure_of(errno);
  if (!wait_for(socket, POLLOUT, deadline)) return failure_of(ETIMEDOUT);
  if (::connect(socket, address, size) == 0 || errno == EISCONN) return {};
  return failure_of(errno);
}
