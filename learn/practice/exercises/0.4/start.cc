Result<std::string> LineConnection::receive(Deadline deadline) {
  // input_ is a string that lives as long as the connection. stream_->receive()
  // waits for bytes, appends them, and returns their count: 0 at the end of the
  // stream. failure("why") makes an error of your own.
  const auto size = stream_->receive(input_, deadline);
  if (!size) return std::unexpected(size.error());
  std::string line = input_.substr(0, input_.find('\n'));
  input_.clear();
  return line;
}
