// The client library against a server that says what the test wants: what goes
// over the wire, and what each answer means.
#include "client/client.h"

#include <atomic>
#include <utility>
#include <vector>

#include "tests/support/equal.h"
#include "tests/support/scripted_server.h"
#include "tests/support/test.h"

namespace raft::client_test {

using Connection = ScriptedServer::Connection;

// Answers each request with the next of `answers`, until there is none left.
ScriptedServer::Script answering(std::vector<std::string> answers) {
  return [answers = std::move(answers)](Connection& connection) {
    for (const std::string& answer : answers) {
      if (!connection.receive()) return;
      connection.send(answer + "\n");
    }
    connection.receive();
  };
}

// What a put comes to when the server answers it by `answer`.
Reply put_answered(const std::string& answer) {
  ScriptedServer server({answering({answer})});
  return Client(server.address()).put("k", "v");
}

TEST(each_request_is_one_line_of_the_protocol) {
  ScriptedServer server(
      {answering(std::vector<std::string>(6, R"({"ok":true})"))});
  Client client(server.address());
  client.put("k", "v");
  client.get("k");
  client.remove("k");
  client.cas("k", "v", "w");
  client.cas("k", {}, "w");
  client.status();
  const std::vector<std::string> lines = {
      R"({"op":"put","key":"k","value":"v"})",
      R"({"op":"get","key":"k"})",
      R"({"op":"delete","key":"k"})",
      R"({"op":"cas","key":"k","expected":"v","value":"w"})",
      R"({"op":"cas","key":"k","expected":null,"value":"w"})",
      R"({"op":"status"})"};
  CPPUNIT_ASSERT(lines == server.received());
}

// The server sends the line of the put back: a line of its own, however many
// newlines the texts have.
TEST(texts_of_any_kind_reach_the_server_and_come_back) {
  ScriptedServer server({[](Connection& connection) {
    while (const auto line = connection.receive()) {
      connection.send(R"({"ok":true,)" + line->substr(1) + "\n");
    }
  }});
  Client client(server.address());
  for (const std::string text : {"",
                                 "two\nlines",
                                 "\r\n",
                                 "\"quoted\" \\ and / not",
                                 "\x01\x1f\x7f",
                                 "naïve ключ 鍵 \xF0\x9F\x94\x91",
                                 "{\"ok\":false}"}) {
    CPPUNIT_ASSERT(client.put("k", text).value == text);
    const Reply reply = client.put(text, "v");
    CPPUNIT_ASSERT(JsonObject::parse(reply.json)->string("key").value() ==
                   text);
  }
}

TEST(a_write_that_is_done_is_done) {
  const Reply reply = put_answered(R"({"ok":true,"unknown":[1,{}]})");
  ASSERT_EQUAL(Outcome::kDone, reply.outcome);
  ASSERT_EQUAL(std::nullopt, reply.value);
  CPPUNIT_ASSERT_EQUAL(std::string(), reply.message);
}

TEST(a_get_has_the_value) {
  ScriptedServer server(
      {answering({R"({"ok":true,"value":"v"})", R"({"ok":true,"value":""})"})});
  Client client(server.address());
  const Reply reply = client.get("k");
  CPPUNIT_ASSERT(reply.outcome == Outcome::kDone);
  CPPUNIT_ASSERT(reply.value == "v");
  CPPUNIT_ASSERT(client.get("k").value == "");
}

TEST(not_found_and_conflict_changed_nothing) {
  ScriptedServer server({answering(
      {R"({"ok":false,"error":"not_found","message":"no such key"})",
       R"({"ok":false,"error":"not_found","outcome":"not_executed"})",
       R"({"ok":false,"error":"conflict","outcome":"not_executed"})"})});
  Client client(server.address());
  const Reply reply = client.get("k");
  ASSERT_EQUAL(Outcome::kNotFoundOrMismatch, reply.outcome);
  ASSERT_EQUAL(std::nullopt, reply.value);
  CPPUNIT_ASSERT_EQUAL(std::string("no such key"), reply.message);
  ASSERT_EQUAL(Outcome::kNotFoundOrMismatch, client.remove("k").outcome);
  ASSERT_EQUAL(Outcome::kNotFoundOrMismatch, client.cas("k", "v", "w").outcome);
}

TEST(a_conflict_has_the_present_value_if_there_is_one) {
  const std::string error = R"({"ok":false,"error":"conflict",)";
  ScriptedServer server({answering({error + R"("value":"v"})",
                                    error + R"("value":""})",
                                    error + R"("value":null})"})});
  Client client(server.address());
  CPPUNIT_ASSERT(client.cas("k", "u", "w").value == "v");
  CPPUNIT_ASSERT(client.cas("k", "u", "w").value == "");
  CPPUNIT_ASSERT(client.cas("k", "u", "w").value == std::nullopt);
}

TEST(bad_request_and_too_large_are_the_callers_fault) {
  for (const std::string code : {"bad_request", "too_large"}) {
    const Reply reply = put_answered(R"({"ok":false,"error":")" + code +
                                     R"(","outcome":"not_executed"})");
    CPPUNIT_ASSERT(reply.outcome == Outcome::kBadRequest);
  }
}

// Another try at the same server would be refused as this one was.
TEST(not_leader_means_surely_not_executed_and_no_second_try) {
  ScriptedServer server(
      {answering({R"({"ok":false,"error":"not_leader","leader":"127.0.0.1:1",)"
                  R"("outcome":"not_executed","message":"ask the leader"})",
                  R"({"ok":true})"})});
  const Reply reply = Client(server.address()).put("k", "v");
  ASSERT_EQUAL(Outcome::kNotExecuted, reply.outcome);
  CPPUNIT_ASSERT_EQUAL(std::string("ask the leader"), reply.message);
  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, server.received().size());
}

// A write that runs twice can undo what another client wrote (§8).
TEST(timeout_means_outcome_unknown_and_no_second_try) {
  ScriptedServer server(
      {answering({R"({"ok":false,"error":"timeout","outcome":"unknown"})",
                  R"({"ok":true})"})});
  const Reply reply = Client(server.address()).put("k", "v");
  CPPUNIT_ASSERT(reply.outcome == Outcome::kUnknown);
  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, server.received().size());
}

TEST(an_answer_to_a_write_that_makes_no_sense_means_unknown) {
  for (const std::string answer : {"",
                                   "HTTP/1.1 400 Bad Request",
                                   "{}",
                                   R"({"ok":"true"})",
                                   R"({"ok":true)",
                                   "{\"ok\":true,\"value\":\"\xff\"}"}) {
    const Reply reply = put_answered(answer);
    CPPUNIT_ASSERT_MESSAGE(answer, reply.outcome == Outcome::kUnknown);
    CPPUNIT_ASSERT_MESSAGE(answer, !reply.message.empty());
    CPPUNIT_ASSERT_MESSAGE(answer, reply.json.empty());
  }
}

TEST(the_answer_is_handed_on_as_it_came) {
  const std::string answer = R"({ "x":1, "ok":true, "value":"v" })";
  CPPUNIT_ASSERT_EQUAL(answer, put_answered(answer).json);
}

TEST(the_requests_of_a_client_share_a_connection) {
  std::vector<std::string> answers(20, R"({"ok":true})");
  answers[10] = R"({"ok":false,"error":"not_found"})";
  ScriptedServer server({answering(answers)});
  Client client(server.address());
  for (int i = 0; i < 20; ++i) client.remove("k");
  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, server.connections());
  CPPUNIT_ASSERT_EQUAL(std::size_t{20}, server.received().size());
}

// Sends a put of `value` to a server that runs `hang_up` instead of responding:
// first on a new connection, and then on one that has served a request.
void check_unknown_and_sent_once(const std::string& value,
                                 const ScriptedServer::Script& hang_up) {
  for (const bool is_reused : {false, true}) {
    const auto first_script = [&](Connection& connection) {
      if (is_reused && connection.receive()) connection.send("{\"ok\":true}\n");
      hang_up(connection);
    };
    std::atomic<bool> is_sent_again = false;
    const auto later_script = [&](Connection& connection) {
      if (connection.receive()) is_sent_again = true;
      connection.send("{\"ok\":true}\n");
    };
    const ScriptedServer server({first_script, later_script});
    Client client(server.address());
    if (is_reused) client.put("earlier", "v");

    const Reply reply = client.put("k", value);

    const std::string where =
        is_reused ? "On a reused connection" : "On a new connection";
    CPPUNIT_ASSERT_MESSAGE(
        where + ", the put fails, and the client sends it again.",
        !is_sent_again);
    CPPUNIT_ASSERT_EQUAL_MESSAGE(where + ", the outcome is wrong.",
                                 equal::shown(Outcome::kUnknown),
                                 equal::shown(reply.outcome));
  }
}

// The request is larger than the buffers, so the client is still sending when
// the server hangs up. It can't know what the server has read.
TEST(a_write_that_was_sent_in_part_means_unknown) {
  check_unknown_and_sent_once(
      std::string(20'000'000, 'x'),
      [](Connection& connection) { connection.receive(1); });
}

// The server may have executed the write before it hung up.
TEST(a_write_without_a_response_means_unknown) {
  check_unknown_and_sent_once(
      "v", [](Connection& connection) { connection.receive(); });
}

TEST(half_an_answer_to_a_write_means_unknown) {
  ScriptedServer server({[](Connection& connection) {
    connection.receive();
    connection.send(R"({"ok":true})");  // without a newline
  }});
  const Reply reply = Client(server.address()).put("k", "v");
  ASSERT_EQUAL(Outcome::kUnknown, reply.outcome);
  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, server.received().size());
}

}  // namespace raft::client_test
