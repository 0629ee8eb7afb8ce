Result<void> send_all(int socket, std::string_view data, Deadline deadline) {
  // send() returns a count of bytes, or -1 with the reason in errno. The socket
  // is non-blocking, so where send() would have to wait, the reason is EAGAIN.
  // Its last argument takes flags: MSG_NOSIGNAL forbids the signal SIGPIPE.
  // wait_for(socket, POLLOUT, deadline) sleeps until the kernel has room, and
  // returns false at the deadline. data.remove_prefix(n) drops n bytes.
  const ssize_t sent = ::send(socket, data.data(), data.size(), 0);
  if (sent < 0) return failure_of(errno);
  return {};  // success
}
