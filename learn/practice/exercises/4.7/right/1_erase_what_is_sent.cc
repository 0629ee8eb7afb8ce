// erase what is sent
bool HttpServerConnection::send_output() {
  while (!output_.empty()) {
    const ssize_t size =
        ::send(descriptor_, output_.data(), output_.size(), MSG_NOSIGNAL);
    if (size < 0) return errno == EAGAIN;
    output_.erase(0, size);
  }
  return true;
}
