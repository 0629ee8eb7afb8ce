// The parts of the HTTP API that are the same in every stage.
#include "common/api/api_server.h"

#include <string>
#include <utility>

#include "tests/support/test.h"

namespace raft::api_server_test {

TEST(faults_stay_until_a_valid_request_changes_them) {
  Faults faults;
  const std::string none = faults.document();
  const std::string some =
      answer_faults({.method = "PUT", .body = R"({"drop_to":[2]})"}, faults)
          .body;
  CPPUNIT_ASSERT(faults.drops_to(2));

  for (const auto& [request, status] :
       {std::pair{HttpRequest{.method = "GET"}, 200},
        {{.method = "PUT", .body = "{"}, 400},
        {{.method = "PUT", .body = R"({"delay_ms":"5"})"}, 400},
        {{.method = "PUT",
        .headers = {{"Content-Type", "text/plain"}},
        .body = "{}"},
         415}}) {
    CPPUNIT_ASSERT_EQUAL(status, answer_faults(request, faults).status);
    CPPUNIT_ASSERT_EQUAL(some, faults.document());
  }

  CPPUNIT_ASSERT_EQUAL(none, answer_faults({.method = "DELETE"}, faults).body);
}

TEST(a_body_is_refused_unless_its_encoding_is_identity) {
  const HttpServerOptions server = api_server(
      "127.0.0.1:0",
      [](const HttpRequest&, const auto& respond) { respond(executed(1, 1)); },
      [](const std::string&, int, double) {});
  const auto status_with = [&](const std::string& encoding) {
    int status = 0;
    server.handler({.method = "PUT",
                    .target = "/v1/kv/k",
                    .headers = {{"Content-Encoding", encoding}},
                    .body = "{}"},
                   [&](const HttpResponse& sent) { status = sent.status; });
    return status;
  };

  CPPUNIT_ASSERT_EQUAL(415, status_with("gzip"));
  CPPUNIT_ASSERT_EQUAL(200, status_with("Identity"));
}

}  // namespace raft::api_server_test
