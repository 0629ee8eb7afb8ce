// a string for each head
Result<void> HttpConnection::send_all(std::span<const HttpRequest> requests,
                                      Deadline deadline) {
  std::string all;
  for (const auto& one : requests) {
    std::string head;
    append_head(head, one, host_);
    all += head + one.body;
  }
  if (auto sent = stream_->send(all, deadline); !sent) return sent;
  return {};
}
