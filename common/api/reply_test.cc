// What a client concludes from a server's response.
#include "common/api/reply.h"

#include <string>
#include <utility>
#include <vector>

#include "common/api/api_response.h"
#include "tests/support/test.h"

namespace raft::reply_test {

using namespace std::string_literals;

TEST(a_line_has_an_outcome) {
  for (const auto& [line, outcome] :
       {std::pair{R"({"ok":true})"s, Outcome::kDone},
        {R"({"ok":false,"error":"conflict"})", Outcome::kNotFoundOrMismatch},
        {R"({"ok":false,"error":"too_large"})", Outcome::kBadRequest},
        {R"({"ok":false,"error":"unavailable"})", Outcome::kNotExecuted},
        {R"({"ok":false,"outcome":"unknown"})", Outcome::kUnknown}}) {
    const Reply reply = reply_to(line);
    CPPUNIT_ASSERT_MESSAGE(line, reply.outcome == outcome);
    CPPUNIT_ASSERT_EQUAL(line, reply.json);
  }
}

// The server may have applied the write.
TEST(a_line_that_makes_no_sense_leaves_the_outcome_unknown) {
  for (const std::string line : {"", "OK", "{}", R"({"ok":"true"})"}) {
    const Reply reply = reply_to(line);
    CPPUNIT_ASSERT_MESSAGE(line, reply.outcome == Outcome::kUnknown);
    CPPUNIT_ASSERT_EQUAL("invalid response from the server: " + line,
                         reply.message);
  }
}

// A client may send such a write again, also without a session.
TEST(a_write_that_was_not_tried_is_known_as_not_executed) {
  for (const HttpResponse& response :
       {old_member(), overloaded(), data_full(100)}) {
    CPPUNIT_ASSERT_MESSAGE(response.body,
                           reply_to(response).outcome == Outcome::kNotExecuted);
  }
}

TEST(a_conflict_has_the_value_and_an_index_if_the_server_knows_one) {
  const Reply reply = reply_to(conflict("v", 7));
  CPPUNIT_ASSERT(reply.value == "v");
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{7}, reply.index);
  CPPUNIT_ASSERT(!JsonObject::parse(conflict("v").body)->has("index"));
}

TEST(a_page_adds_its_entries_unless_it_is_cut_off) {
  const std::string page = json_of({ListEntry{"b", "2"}});
  std::vector<ListEntry> entries = {{"a", "1"}};

  CPPUNIT_ASSERT(!take_page(page.substr(0, page.size() - 1), entries));
  CPPUNIT_ASSERT_EQUAL(false, take_page(page, entries).value());

  const std::vector<ListEntry> expected = {{"a", "1"}, {"b", "2"}};
  CPPUNIT_ASSERT(expected == entries);
}

// Only the client knows whether it has tried before.
TEST(
    an_expired_session_leaves_the_write_unknown_and_this_attempt_not_executed) {
  const HttpResponse response = session_expired(7);
  CPPUNIT_ASSERT(JsonObject::parse(response.body)->string("outcome") ==
                 "unknown");
  CPPUNIT_ASSERT(reply_to(response).outcome == Outcome::kNotExecuted);
  CPPUNIT_ASSERT_EQUAL(Stamp{7}, reply_to(response).fresh_stamp);
}

TEST(an_early_refusal_means_that_this_attempt_was_not_executed) {
  const HttpResponse response = early_refusal(503, "overloaded", "", nullptr);
  CPPUNIT_ASSERT(reply_to(response).outcome == Outcome::kNotExecuted);
}

TEST(a_message_without_its_claim_of_no_change_keeps_reason_and_advice) {
  const std::vector<std::pair<std::string, std::string>> cases = {
      {"busy; nothing was changed", "busy"},
      {"busy; nothing was changed, try again; gave up", "busy; gave up"},
      {"busy; this attempt changed nothing, try again", "busy"},
      {"full. Nothing was changed. Delete a key", "full. Delete a key"},
      {"removed, and changed nothing; ask h:1", "removed; ask h:1"},
      {"nothing was changed: why", "an attempt was refused: why"},
      {"nothing was changed", "an attempt was refused"},
      {"h:1: no response: timed out", "h:1: no response: timed out"},
      {"", ""}};
  for (const auto& [message, expected] : cases) {
    CPPUNIT_ASSERT_EQUAL(expected, without_claim_of_no_change(message));
  }
}

TEST(each_refusal_of_a_retry_has_a_claim_that_a_client_can_remove) {
  for (const HttpResponse& refusal :
       {early_refusal(403, "forbidden", "its name is in no list", nullptr),
        stale_serial(),
        session_expired(7),
        stamp_too_high(7),
        overloaded(),
        data_full(1),
        old_member()}) {
    const std::string message = reply_to(refusal).message;

    const std::string rest = without_claim_of_no_change(message);

    CPPUNIT_ASSERT_MESSAGE(rest, !rest.contains("changed"));
    CPPUNIT_ASSERT_EQUAL(message.substr(0, 20), rest.substr(0, 20));
  }
}

TEST(a_conflict_says_whether_the_key_has_a_value) {
  CPPUNIT_ASSERT_EQUAL("the key holds another value; nothing was changed"s,
                       reply_to(conflict("", 0)).message);
  CPPUNIT_ASSERT_EQUAL("the key is absent; nothing was changed"s,
                       reply_to(conflict(std::nullopt, 0)).message);
}

}  // namespace raft::reply_test
