Reply Client::attempt(const JsonWriter& request, Deadline deadline) {
  if (!connection_) {
    auto connection = LineConnection::connect(server_, deadline);
    if (!connection) {
      return {.outcome = Outcome::kNotExecuted,
              .message = connection.error().message};
    }
    connection_ = std::move(*connection);
  }
  const auto sent = connection_->send(request.text(), deadline);
  if (!sent) {
    return {.outcome = Outcome::kUnknown, .message = sent.error().message};
  }
  const auto line = connection_->receive(deadline);
  if (!line) {
    return {.outcome = Outcome::kUnknown, .message = line.error().message};
  }
  return reply_to(*line);
}
