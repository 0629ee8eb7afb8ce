// a loop of attempts
Result<void> ConnectClient::call(const std::string& method,
                                 const google::protobuf::Message& request,
                                 google::protobuf::Message& response,
                                 Deadline deadline) {
  Result<HttpResponse> answer;
  for (int attempts = connection_ ? 2 : 1; attempts > 0; --attempts) {
    answer = exchange(request_of(method, request), deadline);
    if (answer) break;
  }
  if (answer && answer->status != 200) disconnect();
  return decode(answer, response);
}
