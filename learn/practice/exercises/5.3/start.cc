Result<void> HttpConnection::send_all(std::span<const HttpRequest> requests,
                                      Deadline deadline) {
  for (const HttpRequest& request : requests) {
    std::string head;
    append_head(head, request, host_);
    stream_->send(head, deadline);
    stream_->send(request.body, deadline);
  }
  return {};
}
