// Tests HttpConnection::send_all() with random requests, and a peer that may be
// slow or go away.
#include <memory>
#include <vector>

#include "common/net/http/http_connection.h"
#include "tests/kernel/socket_stream.h"
#include "tests/kernel/world.h"
#include "tests/support/test.h"

namespace raft::request_trial_test {

using namespace simulated;

std::string bytes_of(const HttpRequest& request) {
  std::string head =
      request.method + " " + request.target + " HTTP/1.1\r\nHost: host\r\n";
  for (const auto& [name, value] : request.headers) {
    head += name + ": " + value + "\r\n";
  }
  if (!request.body.empty() || request.method != "GET") {
    head += "Content-Length: " + std::to_string(request.body.size()) + "\r\n";
  }
  return head + "\r\n" + request.body;
}

HttpRequest draw_request(std::size_t body_bytes) {
  HttpRequest request = {
      .method = one_of({"PUT", "GET", "POST", "DELETE", "HEAD"}),
      .target = one_of({"/", "/kv/a%20b?c=d"}),
      .body = draw_bytes(body_bytes)};
  if (one_in(3)) request.headers.emplace_back("Content-Type", "text/plain");
  if (one_in(6)) request.headers.emplace_back("Connection", "close");
  if (one_in(6)) request.headers.emplace_back("Expect", "100-continue");
  return request;
}

// A long batch repeats its first three requests.
std::vector<HttpRequest> draw_requests() {
  const std::size_t count =
      one_in(100) ? 1100 : one_of<std::size_t>({1, 2, 3, 0, 40});
  std::vector<HttpRequest> all;
  for (std::size_t i = 0; i < count; ++i) {
    all.push_back(i < 3 ? draw_request(count > 3 ? 5 : draw_size())
                        : all[i % 3]);
  }
  return all;
}

void send_on_another_connection(int descriptor) {
  const HttpRequest request = {.target = "/another/thread"};
  kernel.open[descriptor].to_send = bytes_of(request);
  HttpConnection connection(std::make_unique<SocketStream>(descriptor), "host");
  (void)connection.send_all({&request, 1}, deadline_in_ms(1000));
}

void trial() {
  Socket& socket = boot();
  // The requests are static, because they may hold megabytes, and broken() runs
  // no destructor.
  static std::vector<HttpRequest> requests;
  requests = draw_requests();
  for (const HttpRequest& request : requests) {
    socket.to_send += bytes_of(request);
    if (requests.size() > 3) continue;
    note("(a " + request.method + " with a body of " +
         std::to_string(request.body.size()) + " bytes)");
  }
  draw_second_thread(send_on_another_connection);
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
