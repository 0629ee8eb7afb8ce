// search all of the buffer each time
Result<std::string> LineConnection::receive(Deadline deadline) {
  while (input_.find('\n') == std::string::npos) {
    if (input_.size() > kLongestLineBytes) return failure("too long");
    const auto size = stream_->receive(input_, deadline);
    if (!size) return failure(size.error().message);
    if (*size == 0) return failure("closed");
  }
  const std::string line = input_.substr(0, input_.find('\n'));
  input_ = input_.substr(line.size() + 1);
  return line;
}
