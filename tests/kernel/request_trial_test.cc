// HttpConnection::send_all(), with any requests, to a peer that may be slow or
// go away.
#include <memory>
#include <vector>

#include "common/net/http/http_connection.h"
#include "tests/kernel/socket_stream.h"
#include "tests/kernel/world.h"
#include "tests/support/test.h"

namespace raft::request_trial_test {

using namespace simulated;

std::string bytes_of(const HttpRequest& request) {
  const std::string size = std::to_string(request.body.size());
  return "PUT / HTTP/1.1\r\nHost: host\r\nContent-Length: " + size +
         "\r\n\r\n" + request.body;
}

void trial() {
  Socket& socket = boot();
  std::vector<HttpRequest> requests(one_of<std::size_t>({1, 2, 3, 0, 40}));
  for (HttpRequest& request : requests) {
    request.method = "PUT";
    request.target = "/";
    request.body = draw_bytes(requests.size() > 3 ? 5 : draw_size());
    socket.to_send += bytes_of(request);
  }
  draw_end_of_sending(socket, draw_reader(socket));
  const Deadline deadline = draw_deadline();
  auto* const stream = new SocketStream;
  HttpConnection connection(std::unique_ptr<Stream>(stream), "host");

  enter("send_all(" + std::to_string(requests.size()) + " requests)");
  const auto result = connection.send_all(requests, deadline);

  const std::size_t unsent = socket.to_send.size() - socket.sent;
  leave(error_in(result),
        unsent == 0,
        std::to_string(unsent) + " bytes were never sent");
  stream->check_passed_on(error_in(result));
  if (stream->sends > 1) {
    broken(Rule::kLatency,
           "The bytes leave in " + std::to_string(stream->sends) +
               " sends, not in one.");
  }
}

TEST(requests_keep_the_rules_in_a_thousand_simulated_worlds) {
  run_trials(trial);
}

}  // namespace raft::request_trial_test
