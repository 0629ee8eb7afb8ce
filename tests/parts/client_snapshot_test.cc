// The client asks for a snapshot and, in a stage with backups, saves it. The
// server says what the test wants.
#include <filesystem>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "client/client.h"
#include "common/deadline.h"
#include "tests/support/expect_part.h"
#include "tests/support/http_script.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"

namespace raft::client_snapshot_test {

using namespace std::string_literals;

constexpr std::int64_t kTimeoutMs = 50'000;

// Lists its keys, and then sends `taken`. Without that, it vanishes.
ScriptedServer::Script snapshot_server(std::optional<HttpResponse> taken) {
  return [=](ScriptedServer::Connection& connection) {
    receive_request(connection);
    connection.send(bytes_of({.body = "{}"}));
    const auto request = receive_request(connection);
    const bool is_wanted = request && request->method == "POST" &&
                           request->target == "/v1/snapshot";
    if (is_wanted && taken) connection.send(bytes_of(*taken));
  };
}

TEST(the_reply_has_the_snapshots_last_index) {
  const ScriptedNode node({snapshot_server(
      HttpResponse{.body = R"({"ok":true,"snapshot_index":5})"})});

  const Reply reply = Client({node.address()}, kTimeoutMs).snapshot();

  CPPUNIT_ASSERT(reply.outcome == Outcome::kDone);
  CPPUNIT_ASSERT(reply.value == "5");
}

TEST(a_snapshot_without_a_response_may_have_been_taken) {
  const ScriptedNode dying({snapshot_server(std::nullopt)});

  const Reply reply = Client({dying.address()}, kTimeoutMs).snapshot();

  CPPUNIT_ASSERT(reply.outcome == Outcome::kUnknown);
  expect_part("; try again", reply.message);
}

TEST(the_reason_for_a_refused_snapshot_is_quoted) {
  const ScriptedNode full({snapshot_server(HttpResponse{
      .status = 503,
      .body = R"({"ok":false,"error":"unavailable","message":"no room",)"
              R"("outcome":"not_executed"})"})});

  const Reply reply = Client({full.address()}, kTimeoutMs).snapshot();

  CPPUNIT_ASSERT(reply.outcome == Outcome::kNotExecuted);
  CPPUNIT_ASSERT(reply.message.starts_with("no room; "));
}

#if RAFT_HAS_GUARD
// It ends at entry 5.
constexpr char kStoredSnapshot[] =
    "tests/parts/stored/stage7_compaction.snapshot";

// The first `bytes.size()` of `size` bytes.
HttpResponse part(const std::string& bytes, std::size_t size) {
  return {.headers = {{"Raft-Snapshot-Index", "5"},
                      {"Raft-Snapshot-Bytes", std::to_string(size)}},
          .body = bytes};
}

struct Fixture : Test {
  // What a backup comes to when the server sends these parts and then vanishes.
  // The old one stays.
  Reply save(const std::vector<HttpResponse>& parts,
             const HttpResponse& taken = {
                 .body = R"({"ok":true,"snapshot_index":5})"}) {
    std::vector<HttpResponse> answers = {{.body = R"({"ok":true})"}, taken};
    answers.insert(answers.end(), parts.begin(), parts.end());
    ScriptedNode server({[&](ScriptedServer::Connection& connection) {
      for (const HttpResponse& answer : answers) {
        const auto request = receive_request(connection);
        if (!request) return;
        targets_ += request->target + " ";
        connection.send(bytes_of(answer));
      }
      const auto last = receive_request(connection);
      if (last) targets_ += last->target + " ";
    }});
    Reply reply = Client({server.address()}, kTimeoutMs).snapshot(path_);
    CPPUNIT_ASSERT_EQUAL("old"s, text_of_file(path_));
    CPPUNIT_ASSERT(!std::filesystem::exists(path_ + ".part"));
    return reply;
  }

  const TemporaryDirectory directory_;
  const std::string path_ = directory_.write("backup", "old");
  std::string targets_;
};

// The next part names the snapshot that has begun, and where to go on.
TEST(a_download_that_breaks_off_leaves_the_old_backup) {
  const Reply reply = save({part("abc", 9), part("def", 9)});

  CPPUNIT_ASSERT(reply.outcome == Outcome::kOutputLost);
  CPPUNIT_ASSERT_EQUAL(
      "/v1/kv?limit=1 /v1/snapshot /v1/snapshot?index=0&offset=0 "
      "/v1/snapshot?index=5&offset=3 /v1/snapshot?index=5&offset=6 "s,
      targets_);
}

// An error must not become a part of the backup, and an empty part would be
// requested forever.
TEST(a_response_that_is_no_part_ends_the_download) {
  const Reply gone = save({part("abc", 9), {.status = 404, .body = "gone"}});
  const Reply empty = save({part("abc", 9), part("", 9)});

  CPPUNIT_ASSERT(gone.outcome == Outcome::kOutputLost);
  expect_part("invalid response from the server: status 404 gone; ",
              gone.message);
  expect_part("invalid response from the server: status 200 ; ", empty.message);
}

// Only silence has a limit.
TEST(a_slow_download_goes_on_past_the_timeout) {
  constexpr std::int64_t kSilenceMs = 2000;
  const ScriptedNode server({[&](ScriptedServer::Connection& connection) {
    const Deadline end = deadline_in_ms(kSilenceMs * 3 / 2);
    for (const HttpResponse& answer :
         {HttpResponse{.body = "{}"},
          HttpResponse{.body = R"({"ok":true,"snapshot_index":5})"},
          part(std::string(100, 'a'), 100)}) {
      if (!receive_request(connection)) return;
      for (const char byte : bytes_of(answer)) {
        const bool is_late = answer.body.size() < 100 || Clock::now() > end;
        if (!is_late)
          std::this_thread::sleep_for(std::chrono::milliseconds(20));
        connection.send({&byte, 1});
      }
    }
  }});

  const Reply reply = Client({server.address()}, kSilenceMs).snapshot(path_);

  expect_part("is damaged at offset 0", reply.message);
}

TEST(a_damaged_backup_gets_no_name) {
  const Reply reply = save({part("abc", 3)});

  CPPUNIT_ASSERT(reply.outcome == Outcome::kOutputLost);
  CPPUNIT_ASSERT(
      reply.message.starts_with("cannot verify the snapshot that 127.0.0.1:"));
  expect_part(" has sent: " + path_ + ".", reply.message);
  CPPUNIT_ASSERT_EQUAL(
      ".part is damaged at offset 0, or is not a snapshot; there is no backup, "
      "and an older one in " +
          path_ +
          " is unchanged. Try again, with a longer --timeout-ms if it timed "
          "out",
      reply.message.substr(reply.message.find(".part")));
}

// The server has dropped the one that it took, and its newest is an old one.
TEST(a_snapshot_older_than_the_one_that_was_taken_is_no_backup) {
  const std::string old = text_of_file(kStoredSnapshot);

  const Reply reply = save({part(old, old.size())},
                           {.body = R"({"ok":true,"snapshot_index":6})"});

  CPPUNIT_ASSERT(reply.outcome == Outcome::kOutputLost);
  expect_part("the server sent an older snapshot", reply.message);
}

// The server dies. No key was written, so the outcome is not in doubt.
TEST(a_snapshot_without_a_response_is_no_backup) {
  const ScriptedNode dying({[](ScriptedServer::Connection& connection) {
    receive_request(connection);
    connection.send(bytes_of({.body = "{}"}));
    receive_request(connection);
  }});

  const Reply reply = Client({dying.address()}, kTimeoutMs).snapshot(path_);

  CPPUNIT_ASSERT(reply.outcome == Outcome::kOutputLost);
  expect_part("there is no backup", reply.message);
}

TEST(a_server_that_has_no_room_is_quoted) {
  const std::string refusal =
      R"({"ok":false,"error":"unavailable","message":"no room",)"
      R"("outcome":"not_executed"})";

  const Reply reply = save({}, {.status = 503, .body = refusal});

  CPPUNIT_ASSERT(reply.outcome == Outcome::kNotExecuted);
  CPPUNIT_ASSERT(reply.message.starts_with("no room; "));
}

// Such a server is never ready, and refuses anything else.
TEST(without_a_majority_a_stale_backup_can_be_had) {
  const ScriptedServer server({[&](ScriptedServer::Connection& connection) {
    while (const auto request = receive_request(connection)) {
      const bool is_stale = request->target == "/healthz" ||
                            request->target.ends_with("?consistency=stale");
      connection.send(
          is_stale ? bytes_of({.body = R"({"ok":true,"snapshot_index":5})"})
                   : bytes_of({.status = 503,
                               .body = R"({"ok":false,"error":"unavailable",)"
                                       R"("message":"alone"})"}));
    }
  }});

  const Reply refused = Client({server.address()}, 200).snapshot("");
  const Reply taken = Client({server.address()}, kTimeoutMs).snapshot("", true);

  CPPUNIT_ASSERT(refused.outcome == Outcome::kNotExecuted);
  CPPUNIT_ASSERT(refused.message.contains("; with --stale, "));
  CPPUNIT_ASSERT(taken.outcome == Outcome::kDone);
  CPPUNIT_ASSERT(taken.value.has_value() || !taken.json.empty());
}

// A server whose log ends there, and began in that way.
ScriptedServer::Script server(int term,
                              int index,
                              const std::string& log_origin = "0-1") {
  return [=](ScriptedServer::Connection& connection) {
    const std::string last = std::to_string(index);
    while (receive_request(connection)) {
      connection.send(
          bytes_of({.body = R"({"ok":true,"id":1,"last_log_term":)" +
                            std::to_string(term) + R"(,"last_log_index":)" +
                            last + R"(,"snapshot_index":)" + last +
                            R"(,"log_origin":")" + log_origin + "\"}"}));
    }
  };
}

// Of two that are left, it has all that was acknowledged (§5.4.1).
TEST(a_stale_backup_is_that_of_the_latest_log) {
  const ScriptedServer longer({server(3, 9)});
  const ScriptedServer later({server(4, 7)});
  const ScriptedServer shorter({server(4, 6)});

  const Reply taken =
      Client({longer.address(), later.address(), shorter.address()}, kTimeoutMs)
          .snapshot("", true);

  CPPUNIT_ASSERT(taken.value == "7");
  expect_part(later.address() + " has, up to entry 7", taken.message);
}

// One of them has begun anew without its disk, and had more elections since.
TEST(no_stale_backup_is_made_of_one_of_two_different_logs) {
  const ScriptedServer last_copy({server(3, 1000)});
  const ScriptedServer anew({server(9, 5, "0-2")});
  const ScriptedServer empty({server(0, 0, "")});

  const Reply refused =
      Client({empty.address(), last_copy.address(), anew.address()}, kTimeoutMs)
          .snapshot("", true);
  const Reply taken = Client({last_copy.address(), empty.address()}, kTimeoutMs)
                          .snapshot("", true);

  CPPUNIT_ASSERT(refused.outcome == Outcome::kNotExecuted);
  for (const ScriptedServer* named : {&last_copy, &anew}) {
    expect_part(named->address(), refused.message);
  }
  CPPUNIT_ASSERT(taken.value == "1000");
}

TEST(a_stale_backup_says_that_its_server_may_lack_keys) {
  const ScriptedServer doubtful({answering_always(
      {.body = R"({"snapshot_index":5,"doubt":"keys may be missing"})"})});

  const Reply taken =
      Client({doubtful.address()}, kTimeoutMs).snapshot("", true);

  CPPUNIT_ASSERT(taken.outcome == Outcome::kDone);
  expect_part(". But keys may be missing", taken.message);
}

TEST(a_stale_backup_that_fails_does_not_recommend_stale) {
  const ScriptedServer server({answering_always(
      {.status = 403, .body = R"({"error":"forbidden","message":"no"})"})});

  CPPUNIT_ASSERT_EQUAL(
      "no"s, Client({server.address()}, kTimeoutMs).snapshot("", true).message);
}

TEST(an_empty_server_has_no_stale_backup) {
  const ScriptedServer empty({server(0, 0, "")});

  const Reply refused =
      Client({empty.address()}, kTimeoutMs).snapshot("", true);

  CPPUNIT_ASSERT(refused.outcome == Outcome::kNotExecuted);
  expect_part("has no data", refused.message);
}
#endif

}  // namespace raft::client_snapshot_test
