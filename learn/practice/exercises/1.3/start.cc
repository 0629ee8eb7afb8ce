bool wait_for(int socket, short events, Deadline deadline) {
  // poll() sleeps for at most so many ms. It returns the number of sockets that
  // are ready, or -1 with the reason in errno. microseconds_until() is 0 from
  // the deadline on, and has 64 bits.
  pollfd wanted = {.fd = socket, .events = events, .revents = 0};
  const std::int64_t ms = microseconds_until(deadline) / 1000 + 1;
  return ::poll(&wanted, 1, static_cast<int>(ms)) > 0;
}

Result<std::size_t> receive_some(int socket,
                                 std::string& input,
                                 Deadline deadline) {
  // recv() returns a count of bytes, or -1 with the reason in errno. The socket
  // is non-blocking. Bytes to read are the event POLLIN.
  char chunk[64 * 1024];
  const ssize_t size = ::recv(socket, chunk, sizeof chunk, 0);
  if (size <= 0) return failure_of(errno);
  input.append(chunk, static_cast<std::size_t>(size));
  return static_cast<std::size_t>(size);
}
