Result<void> connect_to(int socket,
                        const sockaddr* address,
                        socklen_t size,
                        Deadline deadline) {
  // connect() returns 0, or -1 with the reason in errno. wait_for(socket,
  // POLLOUT, deadline) sleeps until a send() would not have to wait, and
  // returns false at the deadline. A socket's options are ints, read like this:
  //
  //   socklen_t bytes = sizeof value;
  //   ::getsockopt(socket, SOL_SOCKET, option, &value, &bytes);
  //
  // The option SO_ERROR is the errno of a failed handshake, or 0.
  if (::connect(socket, address, size) != 0) return failure_of(errno);
  return {};  // success
}
