Reply Client::write(HttpRequest request) {
  const Deadline deadline = deadline_in_ms(timeout_ms_);
  request.headers = {{"Raft-Client-Id", client_id_},
                     {"Raft-Serial", std::to_string(++serial_)}};
  // call() retries at all servers, with these headers.
  return call(request, Kind::kWrite, deadline);
}
