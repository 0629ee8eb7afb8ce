// Sessions outlive programs: a node opens the directories and backups of each
// release, replays their entries as that release did, and gives a retry its
// first response.
//
// Each release's own servers wrote the archives in tests/parts/stored, each as
// node 1 of the built-in cluster, alone. Never write them anew.
#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "common/deadline.h"
#include "tests/stories/data_directories.h"
#include "tests/support/client_program.h"
#include "tests/support/http_cluster.h"
#include "tests/support/port_block.h"
#include "tests/support/program.h"
#include "tests/support/response_summary.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"

namespace raft::story_former_sessions_test {

// An archive of fadf0825's store has the directory `data`, with this history:
//
//   1. Alice and then Bob put "price", each with serial 1.
//   2. 10,000 other clients put "crowd", which evicts both sessions.
//   3. Carol's compare-and-swap of "price" fails, because the value is "bob".
//   4. Stage 8 puts "lease", with a ttl of a day.
//   5. Stages 7 and 8 take a snapshot, so the rest is only in the log.
//   6. Alice retries serial 1. The release applies it again, over Bob's write.
//   7. Bob puts "price" with serial 2, and is refused.
//   8. Dave's compare-and-swap creates "seat", and the server is killed.
//
// carol.json and dave.json are the responses that these two clients got. From
// stage 7 on, `backup` was then saved by `client snapshot --output`. The
// release restored it into the directory `restored`, put the key "restored",
// and was killed.
constexpr char kList[] = "crowd\t10000\nprice\talice\nseat\tdave\n";

// An archive of 1.0.0 has the same history, with these differences:
//
//   - The nth client has the stamp kEpoch + n. Bob sends none in step 7.
//   - Alice's retry in step 6 is refused.
//   - Only stage 8 has `backup`. The release restored it, and Erin put "once"
//     into the key "restored". A backup of that cluster was restored into the
//     directory `restored`, Frank put "twice", and the server was killed.
//     erin.json and frank.json are their responses.
constexpr char kStampedList[] = "crowd\t10000\nprice\tbob\nseat\tdave\n";
constexpr std::uint64_t kEpoch = 1'700'000'000'000'000;
// Carol and Dave have each evicted one of the crowd. So have Erin and Frank
// later, in `restored`.
constexpr std::uint64_t kFloor = kEpoch + 4;

struct Fixture : Test {
  void unpack(const std::string& name) const {
    unpack_stored(name, files.path());
  }

  void start(const std::string& directory, std::vector<std::string> options) {
    if (server) end(*server);
    options.insert(options.begin(),
                   {RAFT_STAGE "/server",
                    "--nodes=1",
                    "--id=1",
                    "--base-port=" + std::to_string(ports.base()),
                    "--data-dir=" + files.file(directory)});
    server.emplace(options);
    server->wait_for_output("serves clients");
#if !RAFT_HAS_ELECTIONS
    // Reads may be stale while the node replays its log, but a write waits.
    CPPUNIT_ASSERT_EQUAL(404,
                         ask(ports.address(1), delete_request("none")).status);
#endif
  }

  void expect_output(const std::string& output,
                     const std::vector<std::string>& words) const {
    CPPUNIT_ASSERT_EQUAL(printed(output),
                         run_client(RAFT_STAGE, ports.address(1), words));
  }

  HttpResponse retry(const std::string& client, const HttpRequest& request) {
    return ask(ports.address(1), in_session(request, client, 1));
  }

  void expect_first_response(const std::string& client,
                             const HttpRequest& request) {
    const HttpResponse first = {.body =
                                    text_of_file(files.file(client + ".json"))};
    const HttpResponse response = retry(client, request);
    CPPUNIT_ASSERT_EQUAL(summary_of(first.body), summary_of(response.body));
    // Before stage 8, the response to a conflict has no index.
    if (const auto index = json_of(first).number("index")) {
      CPPUNIT_ASSERT_EQUAL(*index, json_of(response).number("index").value());
    }
  }

  // Starts twice, with a new write in between. `first_options` are only for the
  // first start. The server keeps running.
  void expect_opens_whole(const std::string& directory,
                          const std::string& list,
                          std::vector<std::string> first_options = {}) {
    for (const std::string& known : {list, list + "z\tnew\n"}) {
      start(directory, std::exchange(first_options, {}));
      expect_output(known, {"list"});
      expect_first_response("carol", cas_request("price", "nobody", "carol"));
      expect_first_response("dave", cas_request("seat", std::nullopt, "dave"));
      expect_output("", {"put", "z", "new"});
    }
  }

  // Sends a client's first write, and returns the summary of its response.
  std::string first_write(const std::string& client,
                          std::uint64_t stamp,
                          HttpRequest request = delete_request("none")) {
    request.headers.emplace_back("Raft-Since", std::to_string(stamp));
    return summary_of(retry(client, request));
  }

  // Like expect_opens_whole(), but first checks the floor, and the stamp of the
  // oldest session, which is one higher.
  void expect_opens_with_floor(const std::string& directory,
                               const std::string& list,
                               std::uint64_t floor,
                               std::vector<std::string> first_options = {}) {
    const std::string refused = "409 session_expired unknown";
    start(directory, std::move(first_options));
    expect_output(list, {"list"});
    CPPUNIT_ASSERT_EQUAL(
        refused,
        first_write("alice", kEpoch + 1, put_request("price", "alice")));
    CPPUNIT_ASSERT_EQUAL(refused, first_write("grace", floor));
    // Heidi's session opens, and evicts the oldest, which raises the floor.
    CPPUNIT_ASSERT_EQUAL(std::string("404 not_found not_executed"),
                         first_write("heidi", floor + 1));
    CPPUNIT_ASSERT_EQUAL(refused, first_write("ivan", floor + 1));
    expect_opens_whole(directory, list);
  }

  // The tests that call this state the history of their archives.
  void expect_programs_open_whole() {
    const auto run = [](const std::string& command) {
      return HttpRequest{
          .method = "POST", .target = "/v1/run", .body = command};
    };
    for (const std::string name : {"plain", "dump", "explicit"}) {
      for (const std::string directory : {"/data", "/new"}) {
        // The second start has the booking that the first one has made.
        for (const bool is_first : {true, false}) {
          std::vector<std::string> options;
          if (is_first && directory == "/new") {
            options = restoring(name + "/backup");
          }
          options.push_back("--state-machine=python3 " +
                            files.file(name + "/tickets.py"));
          if (name == "dump") options.push_back("--dump-query=dump");

          start(name + directory, options);

          expect_output("k\tw\n", {"list"});
          expect_output("ada\n", {"ask", "who 1"});
          expect_output("bob\n", {"ask", "who 2"});
          CPPUNIT_ASSERT_EQUAL(std::string("200 ok free"),
                               summary_of(retry("carol", run("who 1"))));
          CPPUNIT_ASSERT_EQUAL(std::string("200 ok free"),
                               summary_of(retry("dave", run("who 2"))));
          expect_output("cy\n", {"run", is_first ? "book 3 cy" : "book 3 eve"});
        }
      }
    }
  }

  // The lease was stored with a whole day, and has run only during this test.
  void expect_lease() const {
    const HttpResponse lease =
        ask(ports.address(1), get_request(path_of("lease")));
    const std::chrono::seconds left(json_of(lease).number("ttl_s").value());
    const std::chrono::days day(1);
    CPPUNIT_ASSERT_MESSAGE(lease.body, left <= day);
    CPPUNIT_ASSERT_MESSAGE(lease.body, left >= day - (Clock::now() - began));
  }

  std::vector<std::string> restoring(const std::string& backup) const {
    return {"--restore=" + files.file(backup)};
  }

  const TimePoint began = Clock::now();
  const TemporaryDirectory files;
  const PortBlock ports{1};
  std::optional<Program> server;
};

// A stage with elections refuses the directory of a fixed leader.
#if !RAFT_HAS_ELECTIONS
TEST(a_directory_of_stage_4_opens_whole) {
  unpack("stage4_fadf0825");
  expect_opens_whole("data", kList);
}

TEST(a_directory_of_stage_4_of_1_0_0_opens_with_its_stamps) {
  unpack("stage4_1.0.0");
  expect_opens_with_floor("data", kStampedList, kFloor);
}
#else
TEST(a_directory_of_stage_6_opens_whole) {
  unpack("stage6_fadf0825");
  expect_opens_whole("data", kList);
}

TEST(a_directory_of_stage_6_of_1_0_0_opens_with_its_stamps) {
  unpack("stage6_1.0.0");
  expect_opens_with_floor("data", kStampedList, kFloor);
}
#endif

#if RAFT_HAS_SNAPSHOTS
TEST(a_directory_of_stage_7_opens_whole) {
  unpack("stage7_fadf0825");
  expect_opens_whole("data", kList);
}

#if RAFT_HAS_GUARD
TEST(a_backup_of_stage_7_is_restored_whole) {
  unpack("stage7_fadf0825");
  expect_opens_whole("new", kList, restoring("backup"));
}
#endif

TEST(a_restored_directory_of_stage_7_opens_whole) {
  unpack("stage7_fadf0825");
  expect_opens_whole("restored",
                     "crowd\t10000\nprice\talice\nrestored\tyes\nseat\tdave\n");
}

TEST(a_directory_of_stage_7_of_1_0_0_opens_with_its_stamps) {
  unpack("stage7_1.0.0");
  expect_opens_with_floor("data", kStampedList, kFloor);
}
#endif

#if RAFT_HAS_MEMBERS
constexpr char kListWithLease[] =
    "crowd\t10000\nlease\tme\nprice\talice\nseat\tdave\n";
constexpr char kStampedListWithLease[] =
    "crowd\t10000\nlease\tme\nprice\tbob\nseat\tdave\n";

TEST(a_directory_of_stage_8_opens_whole) {
  unpack("stage8_fadf0825");
  expect_opens_whole("data", kListWithLease);
  expect_lease();
}

TEST(a_backup_of_stage_8_is_restored_whole) {
  unpack("stage8_fadf0825");
  expect_opens_whole("new", kListWithLease, restoring("backup"));
  expect_lease();
}

TEST(a_restored_directory_of_stage_8_opens_whole) {
  unpack("stage8_fadf0825");
  expect_opens_whole(
      "restored",
      "crowd\t10000\nlease\tme\nprice\talice\nrestored\tyes\nseat\tdave\n");
  expect_lease();
}

TEST(a_directory_of_stage_8_of_1_0_0_opens_with_its_stamps) {
  unpack("stage8_1.0.0");
  expect_opens_with_floor("data", kStampedListWithLease, kFloor);
  expect_lease();
}

TEST(a_backup_of_1_0_0_is_restored_with_its_stamps) {
  unpack("stage8_1.0.0");
  expect_opens_with_floor(
      "new", kStampedListWithLease, kFloor, restoring("backup"));
  expect_lease();
}

// Each restore has raised the indexes that clients see. The first one's offset
// is in the snapshot, and the second one's follows from an entry in the log.
TEST(a_restored_directory_of_1_0_0_opens_with_its_stamps_and_indexes) {
  unpack("stage8_1.0.0");
  expect_opens_with_floor(
      "restored",
      "crowd\t10000\nlease\tme\nprice\tbob\nrestored\ttwice\nseat\tdave\n",
      kFloor + 2);
  expect_first_response("erin", put_request("restored", "once"));
  expect_first_response("frank", put_request("restored", "twice"));
  expect_lease();
}

// The archive has a folder for each program of the release's
// docs/own_machine.md: `plain` lines, plain lines with a `dump` query, and the
// `explicit` protocol. Each has the program, and the directory `data`, with
// this history:
//
//   1. Carol runs "who 1". Then come "book 1 ada", a command that crashes the
//      program, a put, and a snapshot.
//   2. Dave runs "who 2". Then come another crash, "book 2 bob", a put, and
//      the server is killed.
//
// `backup` was then saved by `client snapshot --output`.
TEST(the_directories_and_backups_of_a_replicated_program_open_whole) {
  unpack("stage8_programs_fadf0825");
  expect_programs_open_whole();
}

// The programs and their history are the same, but the sessions have stamps.
// With plain lines, both bookings were sent with `ask`, which 1.0.0 stores.
TEST(a_replicated_program_of_1_0_0_opens_whole_with_its_stored_queries) {
  unpack("stage8_programs_1.0.0");
  expect_programs_open_whole();
}
#endif

}  // namespace raft::story_former_sessions_test
