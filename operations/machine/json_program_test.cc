// Tests which output lines JsonProgram accepts as a response.
#include "operations/machine/json_program.h"

#include <utility>

#include "common/logging.h"
#include "tests/support/captured_stderr.h"
#include "tests/support/expect_part.h"
#include "tests/support/test.h"

namespace raft::json_program_test {

// A program that prints one line, and ends.
class OneLine : public LineChannel {
 public:
  explicit OneLine(std::string line) : line_(std::move(line)) {}

  void send(std::string_view /*text*/) override {}

  Response receive(const Wait& /*wait*/) override {
    return std::exchange(line_,
                         failed(ProgramFailure::kRequest, "no response"));
  }

  std::optional<ProgramFailure> wait_until_idle(const Wait& /*wait*/) override {
    return {};
  }
  std::optional<ProgramFailure> end_without_request() override { return {}; }

 private:
  Response line_;
};

// Sends a query with the id 1 to a program that prints `line`, and returns the
// result.
Response response_in(const std::string& line) {
  return JsonProgram(std::make_unique<OneLine>(line), "", 0).query("q");
}

TEST(a_response_may_be_written_as_any_json_library_does) {
  const std::pair<std::string, std::string> rows[] = {
      {R"({"id":1,"result":"a"})", "a"},
      {R"({"id": 1, "result": "a"})", "a"},
      {R"({ "id" : 1 , "result" : "a" })", "a"},
      {R"({"id":1 ,"result":"a"})", "a"},
      {R"({"result":"a","id":1})", "a"},
      {R"({"id":1,"result":"a","error":null})", "a"},
      {R"({"id":1,"result":"\"a\"\n"})", "\"a\"\n"},
      {R"({"id":"1","result":"a"})", "a"},
      {R"({"id":1.0,"result":"a"})", "a"},
      {R"({"id":1})", ""},
      {R"({"id":1,"error":null})", ""},
      {R"({"id":1,"result":null})", ""}};
  for (const auto& [line, result] : rows) {
    CPPUNIT_ASSERT_EQUAL_MESSAGE(
        line, result, response_in(line).value_or("none"));
  }
}

TEST(an_error_or_a_result_that_is_no_string_fails_the_request) {
  const std::pair<std::string, std::string> rows[] = {
      {R"({"id":1,"error":"no seat"})", "no seat"},
      {R"({"id":1,"result":"a","error":"no seat"})", "no seat"},
      {R"({"id":1,"error":{"code":42}})", R"({"code":42})"},
      {R"({"id":1,"result":"a","error":""})", "that is not null"},
      {R"({"id":1,"result":5})", "\"result\""}};
  for (const auto& [line, why] : rows) {
    const Response response = response_in(line);
    CPPUNIT_ASSERT_MESSAGE(line, !response);
    CPPUNIT_ASSERT_EQUAL(ProgramFailure::kDeclined, response.error().cause);
    expect_part(why, response.error().why);
  }
}

TEST(a_line_without_the_id_of_the_request_or_a_result_is_no_response) {
  for (const char* line : {R"({"id":2,"result":"a"})",
                           R"({"result":"a","id":2})",
                           R"({"id":1.5,"result":"a"})",
                           R"({"id":1,"message":"applying"})",
                           R"({"id":1,"result":"a)",
                           R"(INFO applying {"id":1,"result":"a"})",
                           R"({"id":1,"result":"a"} was the command)",
                           R"({"id":1)"}) {
    const Response response = response_in(line);
    CPPUNIT_ASSERT_MESSAGE(line, !response);
    CPPUNIT_ASSERT_EQUAL(std::string("no response"), response.error().why);
  }
}

TEST(ignored_output_is_logged_except_for_the_greeting) {
  const CapturedStderr log;
  CPPUNIT_ASSERT(init_logging("information"));

  CPPUNIT_ASSERT(!response_in(R"({"protocol":"raft-state-machine\/1"})"));
  CPPUNIT_ASSERT(!response_in(R"(I speak "raft-state-machine/1")"));

  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, log.lines().size());
  expect_part("I speak", log.text());
}

}  // namespace raft::json_program_test
