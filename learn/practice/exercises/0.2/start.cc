Reply Client::call(const JsonWriter& request) {
  // value() throws if the call has failed.
  if (!connection_) {
    connection_ = LineConnection::connect(server_, Deadline::max()).value();
  }
  connection_->send(request.text(), Deadline::max());
  const std::string line = connection_->receive(Deadline::max()).value();
  return reply_to(line);
}
