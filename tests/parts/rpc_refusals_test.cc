// How the peer port refuses everything that is no call for this node, before
// the node hears of it, with the codes and statuses of the Connect protocol
// (https://connectrpc.com/docs/protocol#error-codes).
#include "common/json.h"
#include "tests/parts/rpc_call.h"
#include "tests/support/test.h"

namespace raft::rpc_refusals_test {

using namespace std::string_literals;

void check_error(const HttpResponse& answer,
                 int status,
                 const std::string& code) {
  CPPUNIT_ASSERT_EQUAL_MESSAGE(answer.body, status, answer.status);
  CPPUNIT_ASSERT_EQUAL("application/json"s,
                       header_in(answer.headers, "Content-Type").value());
  const auto error = JsonObject::parse(answer.body).value();
  CPPUNIT_ASSERT_EQUAL(code, error.string("code").value());
  CPPUNIT_ASSERT(!error.string("message").value().empty());
}

struct Fixture : RpcCallFixture {
  HttpResponse answer_to(const Call& call) {
    two_->answers_at_once = true;
    connection_->send(bytes_of(call));
    return connection_->whole_answer();
  }

  // Makes a call that is refused; the connection lives on.
  HttpResponse check_refused(const Call& call,
                             int status,
                             const std::string& code) {
    const HttpResponse answer = answer_to(call);
    check_error(answer, status, code);
    return answer;
  }
};

// Another cluster's messages, or another node's, would do harm here.
TEST(what_is_meant_for_somebody_else_is_refused) {
  for (const std::string& body : {"{}"s,
                                  json_with("clusterId", R"("other")"),
                                  json_with("clusterId", R"("")"),
                                  json_with("clusterId", R"("test ")"),
                                  json_with("to", "3"),
                                  json_with("to", "0"),
                                  json_with("from", "0"),
                                  json_with("from", "2")}) {
    check_refused(json_call(body), 400, "failed_precondition");
  }
  // Where the members can change, a new one may call before it is known.
  if (!RAFT_HAS_MEMBERS) {
    const Call stranger = json_call(json_with("from", "4"));
    check_refused(stranger, 400, "failed_precondition");
  }
  Call call;
  call.body = "";
  check_refused(call, 400, "failed_precondition");
  call.body = kRequest;
  call.body[2] = 'T';
  check_refused(call, 400, "failed_precondition");
}

TEST(what_does_not_decode_is_refused) {
  Call call;
  for (const std::string& body :
       {"garbage"s,
        kRequest.substr(0, kRequest.size() - 1),
        std::string(100'000, '\x4b')}) {  // groups in groups
    call.body = body;
    check_refused(call, 400, "invalid_argument");
  }
  std::string deep = "{}";
  for (int depth = 0; depth < 1000; ++depth) deep = "{\"x\":" + deep + "}";
  for (const std::string& body :
       {""s, "{\"clusterId\":\"\xff\"}"s, json_with("term", "-1"), deep}) {
    check_refused(json_call(body), 400, "invalid_argument");
  }
}

TEST(an_unknown_method_or_path_is_refused) {
  for (const std::string& path :
       {"/raft.v1.RaftService/AppendEntriesX"s, "/raft.v1.RaftService/"s}) {
    check_refused({.path = path}, 501, "unimplemented");
  }
  for (const std::string& path :
       {"/v1/status"s, "/raft.v2.RaftService/AppendEntries"s}) {
    check_refused({.path = path}, 404, "unimplemented");
  }
}

// As from a node with a newer program. To store the entry as a command would
// make this node's store differ from the others'. (Protobuf reads an unknown
// name in JSON as if there was none. Nodes send numbers.)
TEST(an_entry_of_an_unknown_type_is_refused) {
  for (const std::string& type : {"99"s, "256"s, "-1"s, "-256"s}) {
    const std::string entry =
        R"([{"term":"4","index":"6","command":"eA==","type":)" + type + "}]";

    const HttpResponse answer =
        answer_to(json_call(json_with("entries", entry)));

    CPPUNIT_ASSERT_EQUAL_MESSAGE(
        "The entry has the type " + type + ".", 400, answer.status);
    check_error(answer, 400, "invalid_argument");
  }
}

TEST(a_call_is_a_post) {
  for (const std::string& method : {"GET"s, "PUT"s, "DELETE"s, "PATCH"s}) {
    const HttpResponse answer =
        check_refused({.method = method}, 405, "unimplemented");
    CPPUNIT_ASSERT_EQUAL("POST"s, header_in(answer.headers, "Allow").value());
  }
}

TEST(another_type_of_content_is_refused) {
  for (const std::string& type : {""s,
                                  "text/plain"s,
                                  "application/xml"s,
                                  "application/jsonp"s,
                                  "application/connect+proto"s,
                                  "application/grpc+proto"s,
                                  "application/x-www-form-urlencoded"s}) {
    const HttpResponse answer = check_refused(
        {.headers = {{"Content-Type", type}}}, 415, "unimplemented");
    CPPUNIT_ASSERT_EQUAL("application/proto, application/json"s,
                         header_in(answer.headers, "Accept-Post").value());
  }
  check_refused({.headers = {}}, 415, "unimplemented");
}

TEST(another_version_or_encoding_is_refused) {
  for (const std::string& version : {"0"s, "2"s, "1.0"s, "x"s}) {
    check_refused(with_header("Connect-Protocol-Version", version),
                  400,
                  "invalid_argument");
  }
  for (const std::string& coding : {"gzip"s, "br"s, "x"s}) {
    const HttpResponse answer = check_refused(
        with_header("Content-Encoding", coding), 501, "unimplemented");
    CPPUNIT_ASSERT_EQUAL("identity"s,
                         header_in(answer.headers, "Accept-Encoding").value());
    CPPUNIT_ASSERT(answer.body.contains("identity"));
  }
}

TEST(a_timeout_that_is_none_is_refused) {
  for (const std::string& timeout :
       {"x"s, "0"s, "-1"s, "+1"s, "1.5"s, "1s"s, "0x1"s, "10000000000"s}) {
    check_refused(
        with_header("Connect-Timeout-Ms", timeout), 400, "invalid_argument");
  }
}

// The result that comes too late is nobody else's.
TEST(a_timeout_that_passes_ends_the_call) {
  connection_->send(bytes_of(with_header("Connect-Timeout-Ms", "1")));
  CPPUNIT_ASSERT(kEnvelope == two_->receive());
  check_error(connection_->whole_answer(), 504, "deadline_exceeded");
  two_->send(kResult);
  CPPUNIT_ASSERT_EQUAL(200, answered(json_call()).status);
}

TEST(a_body_that_is_too_large_is_refused) {
  connection_->send("POST " + kPath +
                    " HTTP/1.1\r\nHost: x\r\n"
                    "Content-Type: application/proto\r\n"
                    "Content-Length: 8388609\r\n\r\n");
  check_error(connection_->whole_answer(), 429, "resource_exhausted");
}

TEST(what_is_no_http_is_refused) {
  connection_->send("{\"cluster_id\":\"test\"}\r\n\r\n");
  check_error(connection_->whole_answer(), 400, "invalid_argument");
}

TEST(a_node_that_stops_is_unavailable) {
  connection_->send(bytes_of(Call()));
  CPPUNIT_ASSERT(kEnvelope == two_->receive());
  CPPUNIT_ASSERT(two_->stop().empty());
  check_error(connection_->whole_answer(), 503, "unavailable");
}

}  // namespace raft::rpc_refusals_test
