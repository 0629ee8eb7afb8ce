// Tests several calls of ConnectClient::call() in a row. This file replaces
// exchange() by a version that has a random outcome, and takes simulated time.
#include <google/protobuf/wrappers.pb.h>
#include <memory>
#include <vector>

#include "common/net/rpc/connect_client.h"
#include "tests/kernel/socket_stream.h"
#include "tests/kernel/world.h"
#include "tests/support/test.h"

namespace raft::call_trial_test {

using namespace simulated;

using google::protobuf::StringValue;

struct Exchange {
  bool had_connection = false;
  bool was_kept = false;  // it reused a connection that owed no response
  bool is_late = false;
  int status = 0;  // 0 if the exchange has failed
  bool is_garbled = false;  // decode() fails, although the status is 200
  std::string text = {};  // the response's value, or what the caller must learn
};
std::vector<Exchange> exchanges;  // the exchanges of the current call()
std::string method, question;  // the arguments of the current call()

StringValue value_of(const std::string& text) {
  StringValue message;
  message.set_value(text);
  return message;
}

void check_retry(const Exchange& last) {
  if (last.status != 0) {
    broken(
        Rule::kRetry,
        "The server has responded, but your function sends the request again.");
  }
  if (!last.had_connection) {
    broken(Rule::kRetry,
           "The call has failed on a new connection, but your function tries "
           "again.");
  }
  if (last.is_late) {
    broken(Rule::kDeadline, "Your function goes on with a later deadline.");
  }
}

Result<HttpResponse> draw_outcome(Exchange& one, Time left) {
  one.status = one_of({200, 0, 0, 200, 200, 503});
  if (one.status == 503)
    one.status = one_of({503, 404, 204, 307, 400, 408, 429, 500});
  const Time pause = draw_pause();
  sleep_until([] { return 0; }, std::min(pause, left));
  one.is_late = pause >= left;
  if (one.is_late && !is_late()) {
    broken(Rule::kDeadline,
           "exchange() times out early: it must get the caller's deadline.");
  }
  if (one.is_late) one.status = 0;
  if (one.status == 0) {
    one.text = one.is_late ? "timed out"
                           : one_of({"the connection was reset",
                                     "the server closed the connection",
                                     "No route to host",
                                     "timed out"});
    note("  exchange() fails" +
         std::string(one.is_late ? ": " : ", and empties connection_: ") +
         one.text);
    return failure(one.text);
  }
  one.text = "status " + std::to_string(one.status);
  one.is_garbled = one.status == 200 && one_in(8);
  note("  exchange() = " + one.text + (one.is_garbled ? ", not protobuf" : ""));
  if (one.is_garbled) {
    one.text = "not a protobuf message";
    return HttpResponse{.status = 200, .body = "<html>"};
  }
  if (one.status == 200) one.text = "response " + std::to_string(kernel.now);
  return HttpResponse{
      .status = one.status,
      .headers = {{"Content-Type", content_type_of(ConnectEncoding::kProto)}},
      .body = value_of(one.text).SerializeAsString()};
}

// `got` is the response's value, or the failure's message.
void check_result(bool is_success, const std::string& got, bool is_connected) {
  const Exchange& last = exchanges.back();
  if (last.status == 0 && last.was_kept && !is_late()) {
    broken(Rule::kRetry,
           "A kept connection has broken, and there is time to try a new one.");
  }
  if (is_success && last.is_garbled) {
    broken(Rule::kTruth, "Your function hides a failure of decode().");
  }
  const bool has_worked = last.status == 200 && !last.is_garbled;
  if (is_success != has_worked) {
    broken(Rule::kTruth, "That is not the result of the last exchange.");
  }
  if (!got.contains(last.text) && (is_success || !is_late())) {
    broken(Rule::kTruth, "The caller does not get \"" + last.text + "\".");
  }
  if (has_worked && !is_connected) {
    broken(Rule::kReuse, "A connection that works must be kept.");
  }
  if (last.status > 200 && is_connected) {
    broken(Rule::kReuse,
           "After a status other than 200, the next call must reconnect.");
  }
}

void trial() {
  boot();
  kernel.may_nap = true;
  ConnectClient first("localhost:7001", "Service");
  ConnectClient second("localhost:7002", "Service");
  for (int calls = 0; calls < 6; ++calls) {
    ConnectClient& client = one_in(4) ? second : first;
    method = one_of({"Method", "Append", "Vote"});
    question = one_in(4) ? "" : "request " + std::to_string(calls);
    exchanges.clear();
    const bool could_reuse = client.connection_ && !client.is_late_;
    const Deadline deadline = draw_deadline();
    StringValue response;

    enter(&client == &first ? "call()" : "call() of a second client");
    const auto result =
        client.call(method, value_of(question), response, deadline);
    leave(result ? "success" : "the failure \"" + result.error().message + '"');

    if (exchanges.empty() && !result && is_late()) continue;
    if (exchanges.empty()) broken(Rule::kTruth, "The request was never sent.");
    if (could_reuse && !exchanges[0].was_kept) {
      broken(Rule::kReuse,
             "Your function has dropped a connection that it could have used.");
    }
    check_result(result.has_value(),
                 result ? response.value() : result.error().message,
                 client.connection_.has_value());
  }
}

TEST(calls_keep_the_rules_in_a_thousand_simulated_worlds) {
  run_trials(trial);
}

}  // namespace raft::call_trial_test

raft::Result<raft::HttpResponse> raft::ConnectClient::exchange(
    const HttpRequest& request, Deadline deadline) {
  using namespace call_trial_test;
  spend_a_call();
  if (request.target != "/Service/" + method ||
      request.body != value_of(question).SerializeAsString()) {
    broken(Rule::kBytes, "That is not the caller's request.");
  }
  const Time left = microseconds_until(deadline);
  if (left == 0) {
    note("  exchange() fails: timed out");
    return failure("timed out");
  }
  if (!exchanges.empty()) check_retry(exchanges.back());
  exchanges.push_back({.had_connection = connection_.has_value(),
                       .was_kept = connection_ && !is_late_});
  if (!exchanges.back().was_kept) {
    connection_ = HttpConnection(std::make_unique<SocketStream>(), "host");
  }
  note(exchanges.back().was_kept ? "  exchange() on a kept connection"
                                 : "  exchange() on a new connection");
  auto response = draw_outcome(exchanges.back(), left);
  is_late_ = exchanges.back().is_late;
  if (!response && !is_late_) disconnect();
  return response;
}
