bool HttpServerConnection::send_output() {
  // descriptor_ is non-blocking, and the destructor closes it.
  const ssize_t size =
      ::send(descriptor_, output_.data(), output_.size(), MSG_NOSIGNAL);
  output_.clear();
  sent_ = 0;
  return size >= 0;
}

std::uint32_t HttpServerConnection::wanted_events() const {
  // The loop asks after each turn. At EPOLLIN it receives, and at EPOLLOUT it
  // calls send_output().
  return EPOLLIN | EPOLLOUT;
}
