Result<void> ConnectClient::call(const std::string& method,
                                 const google::protobuf::Message& request,
                                 google::protobuf::Message& response,
                                 Deadline deadline) {
  // exchange() sends the request, and returns the response or an error. It uses
  // the std::optional connection_, or else connects. If the connection breaks,
  // it empties connection_. Clock::now() is the time.
  const HttpRequest http = request_of(method, request);
  auto answer = exchange(http, deadline);
  // After an error status, the next call makes a new connection, because
  // another server may have this address by now.
  if (answer && answer->status != 200) disconnect();
  return decode(answer, response);
}
