// Snapshots over HTTP: one is taken when a client asks for it. In a stage with
// backups, it can be read in parts.
#include <filesystem>
#include <fstream>
#include <optional>
#include <string>
#include <vector>

#include "tests/stories/slow_disk.h"
#include "tests/support/expect_part.h"
#include "tests/support/http_cluster.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"
#include "tests/support/test_cluster.h"
#include "tests/support/wait_until.h"

namespace raft::story_http_snapshot_test {

using namespace std::string_literals;

const HttpRequest kTake = {.method = "POST", .target = "/v1/snapshot"};

struct Fixture : Test {
  void start(const TestClusterOptions& options) {
    cluster_.emplace(RAFT_STAGE, options);
    http_.emplace(*cluster_);
    http_->start();
  }
  void start(std::uint64_t nodes) { start(TestClusterOptions{.nodes = nodes}); }

  void put(const std::string& key, const std::string& value) {
    http_->expect("200 ok", put_request(key, value));
  }

  // Returns the last index of a snapshot that node 1 takes.
  std::uint64_t take() {
    const HttpResponse taken = http_->ask(1, kTake);
    CPPUNIT_ASSERT_EQUAL("200 ok"s, summary_of(taken));
    return json_of(taken).number("snapshot_index").value();
  }

  // That node 1 still has open.
  int deleted_files() {
    const std::string files =
        "/proc/" + std::to_string(cluster_->node(1).pid()) + "/fd";
    int count = 0;
    for (const auto& file : std::filesystem::directory_iterator(files)) {
      std::error_code error;  // it may be closed meanwhile
      const std::string name = std::filesystem::read_symlink(file, error);
      if (name.ends_with(".snapshot (deleted)")) ++count;
    }
    return count;
  }

  HttpResponse read(const std::string& query) {
    return http_->ask(1, get_request("/v1/snapshot" + query));
  }

  // Returns part `number` of the snapshot, counted from 0.
  std::string read_part(std::uint64_t index, std::uint64_t number) {
    const HttpResponse part =
        read("?index=" + std::to_string(index) +
             "&offset=" + std::to_string(number * 1024 * 1024));
    CPPUNIT_ASSERT_EQUAL(200, part.status);
    return part.body;
  }

  void start_with_three_parts() {
    start(1);
    for (const char* key : {"k1", "k2", "k3"}) {
      put(key, std::string(900'000, 'a'));
    }
  }

  std::string read_three_parts(std::uint64_t index) {
    std::string file;
    for (std::uint64_t i = 0; i < 3; ++i) file += read_part(index, i);
    return file;
  }

  // Like take(), but the snapshot replaces the previous one.
  std::uint64_t take_newer() {
    put("k", "new");
    return take();
  }

  // Waits for the response to begin, and closes the connection.
  void break_off(const HttpRequest& request) {
    const HttpConnection unread = http_->send(1, request);
    wait_until("the response has begun", [&] { return !unread.is_quiet(); });
  }

  // Returns the index of a snapshot of eleven parts. That is more than the
  // sockets' buffers take, so its end is never sent.
  std::uint64_t start_with_a_broken_download() {
    start(1);
    for (char key = 'a'; key < 'm'; ++key) {
      put({key}, std::string(900'000, 'a'));
    }
    const std::uint64_t index = take();
    break_off(get_request("/v1/snapshot"));
    // Smaller snapshots keep the other backups short.
    for (char key = 'b'; key < 'm'; ++key) put({key}, "");
    return index;
  }

  bool can_resume(std::uint64_t index) {
    return read("?offset=1&index=" + std::to_string(index)).status == 200;
  }

  SlowDisk disk_;
  std::optional<TestCluster> cluster_;
  std::optional<HttpCluster> http_;
};

// On each node, whoever leads.
TEST(a_snapshot_has_all_that_was_acknowledged) {
  start(3);
  const HttpResponse put = http_->ask_leader(put_request("k", "v"));
  const std::uint64_t index = json_of(put).number("index").value();
  for (NodeId id = 1; id <= 3; ++id) {
    const HttpResponse taken = http_->ask(id, kTake);
    CPPUNIT_ASSERT_EQUAL("200 ok"s, summary_of(taken));
    const auto last = json_of(taken).number("snapshot_index").value();
    CPPUNIT_ASSERT(last >= index);
    CPPUNIT_ASSERT(http_->number_at(id, "snapshot_index") >= last);
  }
}

// Nobody writes, so each new snapshot has the name of the bad file.
TEST(a_snapshot_whose_file_has_gone_bad_is_taken_again) {
  start(1);
  put("k", "precious");
  const std::string index = std::to_string(take());
  const std::string file = cluster_->data_directory(1) + "/" +
                           std::string(20 - index.size(), '0') + index +
                           ".snapshot";
  const std::string whole = text_of_file(file);
  const auto newest = [&] {
    return RAFT_HAS_GUARD ? read("").body : text_of_file(file);
  };
  std::string flipped = whole;
  flipped.at(whole.find("precious")) ^= 1;

  for (const std::string& bad : {flipped, whole.substr(0, 30), ""s}) {
    std::ofstream(file, std::ios::binary) << bad;
    take();
    CPPUNIT_ASSERT(whole == newest());
  }
  std::filesystem::remove(file);
  take();

  CPPUNIT_ASSERT(whole == newest());
  expect_part(file + " is damaged", cluster_->node(1).log());
}

#if RAFT_HAS_GUARD
// As `curl -o backup` gets it, which knows nothing of parts.
TEST(a_snapshot_is_a_whole_file) {
  start(1);
  for (const char* key : {"k1", "k2", "k3"}) {
    put(key, std::string(900'000, 'a'));
  }
  const std::string index = std::to_string(take());

  const HttpResponse whole = read("");

  CPPUNIT_ASSERT_EQUAL(200, whole.status);
  CPPUNIT_ASSERT(header_in(whole.headers, "Raft-Snapshot-Index") == index);
  CPPUNIT_ASSERT(text_of_file(cluster_->data_directory(1) + "/" +
                              std::string(20 - index.size(), '0') + index +
                              ".snapshot") == whole.body);
  CPPUNIT_ASSERT(whole.body == read("?index=" + index).body);
}

// A newer snapshot replaces the file. A client that reads the old one still
// gets all of it.
TEST(a_snapshot_is_read_in_parts_while_newer_ones_are_taken) {
  start(1);
  put("k1", std::string(900'000, 'a'));
  put("k2", std::string(900'000, 'b'));
  const std::string index = std::to_string(take());

  const HttpResponse first = read("?offset=0");
  for (int i = 0; i < 3; ++i) {
    put("k1", "new");
    take();
  }
  const std::string offset = std::to_string(first.body.size());
  const HttpResponse second = read("?index=" + index + "&offset=" + offset);

  for (const HttpResponse& part : {first, second}) {
    CPPUNIT_ASSERT_EQUAL(200, part.status);
    CPPUNIT_ASSERT(header_in(part.headers, "Content-Type") ==
                   "application/octet-stream");
    CPPUNIT_ASSERT(header_in(part.headers, "Raft-Snapshot-Index") == index);
    CPPUNIT_ASSERT(header_in(part.headers, "Raft-Snapshot-Bytes") ==
                   std::to_string(first.body.size() + second.body.size()));
  }
  CPPUNIT_ASSERT_EQUAL(std::size_t{1024 * 1024}, first.body.size());
  // No further download begins with it.
  CPPUNIT_ASSERT_EQUAL("404 not_found"s, summary_of(read("?index=" + index)));
  CPPUNIT_ASSERT_EQUAL(200, read("").status);
}

// One other client reads the same snapshot to its end, and five begin to read
// newer ones.
TEST(a_download_outlasts_those_of_other_clients) {
  start(1);
  put("k1", std::string(900'000, 'a'));
  put("k2", std::string(900'000, 'b'));
  const std::string second_part =
      "?index=" + std::to_string(take()) + "&offset=1048576";
  CPPUNIT_ASSERT_EQUAL(200, read("?offset=0").status);
  const std::string expected = read(second_part).body;

  for (int i = 0; i < 5; ++i) {
    put("k1", "new");
    take();
    CPPUNIT_ASSERT_EQUAL(200, read("?offset=0").status);

    CPPUNIT_ASSERT(expected == read(second_part).body);
  }
}

// Otherwise a few backups in a row would fill the disk.
TEST(finished_backups_keep_at_most_one_replaced_snapshot) {
  start_with_three_parts();

  for (int i = 0; i < 4; ++i) read_three_parts(take_newer());
  CPPUNIT_ASSERT_LESSEQUAL(1, deleted_files());

  for (int i = 0; i < 4; ++i) {
    take_newer();
    CPPUNIT_ASSERT_EQUAL(200, read("").status);
  }
  CPPUNIT_ASSERT_LESSEQUAL(1, deleted_files());
}

// A faster client reads the same snapshot, and even repeats its last request.
// Then others read newer snapshots.
TEST(finished_backups_do_not_end_a_slower_one) {
  start_with_three_parts();
  const std::uint64_t index = take();
  std::string slower = read_part(index, 0);
  const std::string faster = read_three_parts(index);
  read_part(index, 2);

  for (std::uint64_t number = 1; number < 3; ++number) {
    read_three_parts(take_newer());
    slower += read_part(index, number);
  }

  CPPUNIT_ASSERT(faster == slower);
}

// The server has sent the whole file, but can't know that it has arrived.
TEST(a_lost_last_part_can_be_read_again_after_another_backup) {
  start_with_three_parts();
  const std::uint64_t index = take();
  const std::string whole = read_three_parts(index);

  read_three_parts(take_newer());

  CPPUNIT_ASSERT(whole.ends_with(read_part(index, 2)));
}

TEST(finished_backups_do_not_end_a_whole_file_download_that_broke_off) {
  const std::uint64_t index = start_with_a_broken_download();

  for (int i = 0; i < 2; ++i) read_part(take_newer(), 0);

  CPPUNIT_ASSERT_EQUAL(std::size_t{1024 * 1024}, read_part(index, 1).size());
}

// The client resumes at a byte that the server has long sent.
TEST(a_download_that_was_resumed_to_its_end_is_finished) {
  const std::uint64_t index = start_with_a_broken_download();

  for (int part = 0; part < 11; ++part) {
    const std::string offset = std::to_string(1000 + part * 1024 * 1024);
    CPPUNIT_ASSERT_EQUAL(200, read("?offset=" + offset).status);
  }
  for (int i = 0; i < 2; ++i) read_part(take_newer(), 0);

  CPPUNIT_ASSERT(!can_resume(index));
}

// All of a small file may have been in the sockets' buffers, and been lost.
TEST(backups_in_parts_do_not_end_a_small_whole_file_download) {
  start_with_three_parts();
  const std::uint64_t index = take();
  CPPUNIT_ASSERT_EQUAL(200, read("").status);

  for (int i = 0; i < 2; ++i) read_three_parts(take_newer());

  CPPUNIT_ASSERT(can_resume(index));
}

TEST(a_head_request_keeps_no_old_snapshot) {
  start_with_three_parts();
  const std::uint64_t index = take();

  break_off({.method = "HEAD", .target = "/v1/snapshot"});
  break_off({.method = "HEAD", .target = "/v1/snapshot?offset=0"});
  take_newer();

  CPPUNIT_ASSERT(!can_resume(index));
}

// Its file would take room on the disk until the node restarts.
TEST(a_client_that_gives_up_keeps_no_old_snapshot) {
  start(1);
  put("k1", std::string(900'000, 'a'));
  put("k2", std::string(900'000, 'b'));
  take();
  CPPUNIT_ASSERT_EQUAL(200, read("?offset=0").status);
  put("k1", "new");
  take();
  wait_until("a newer file has replaced the old one",
             [this] { return deleted_files() == 1; });

  wait_until("the old file is closed", [this] { return deleted_files() == 0; });
}

// Its file is still on the disk, and open for an earlier download.
TEST(a_stale_snapshot_that_a_later_leader_has_overruled_is_no_backup) {
  const HttpRequest take_stale = {.method = "POST",
                                  .target = "/v1/snapshot?consistency=stale"};
  start({.nodes = 3,
         .server_options = {"--enable-faults",
                            "--election-timeout-ms=1500:2000"}});
  cluster_->make_leader(1);
  put("k", "v");
  const std::uint64_t committed = http_->number_at(1, "last_log_index");
  const std::uint64_t last = committed + 10;
  http_->cut_off(1, {2, 3});
  std::vector<HttpConnection> writers;
  for (int i = 0; i < 10; ++i) {
    writers.push_back(http_->send(1, put_request("k", "uncommitted")));
  }
  wait_until("the writes are in the log",
             [&] { return http_->number_at(1, "last_log_index") == last; });
  CPPUNIT_ASSERT_EQUAL("200 ok"s, summary_of(http_->ask(1, take_stale)));
  expect_part("uncommitted", read("").body);

  wait_until("the others have acknowledged a write", [&] {
    const NodeId leader = http_->leader_besides(1);
    return http_->ask(leader, put_request("k", "acknowledged")).status == 200;
  });
  http_->heal(1);
  http_->wait_for_value(1, "k", "acknowledged");
  // Downloads go by the status, which changes a moment after the store.
  wait_until("node 1 has applied an entry of the later leader",
             [&] { return http_->number_at(1, "last_applied") > committed; });

  CPPUNIT_ASSERT_EQUAL(404, read("").status);
  CPPUNIT_ASSERT_EQUAL(404, read("?index=" + std::to_string(last)).status);
  // The next snapshot gets the same index, and so the same name.
  const Deadline end = patience();
  while (http_->number_at(http_->leader(), "last_log_index") < last) {
    CPPUNIT_ASSERT_MESSAGE("the log does not grow", Clock::now() < end);
    put("k", "acknowledged");
  }
  wait_until("node 1 has the writes",
             [&] { return http_->number_at(1, "last_log_index") >= last; });
  CPPUNIT_ASSERT_EQUAL("200 ok"s, summary_of(http_->ask(1, take_stale)));
  expect_part("acknowledged", read("").body);
}

TEST(what_is_no_snapshot_is_refused) {
  start(1);
  CPPUNIT_ASSERT_EQUAL("404 not_found"s, summary_of(read("")));
  CPPUNIT_ASSERT_EQUAL("404 not_found"s, summary_of(read("?index=7")));
  for (const char* query : {"?offset=x", "?offset=-1", "?index=%zz"}) {
    CPPUNIT_ASSERT_EQUAL_MESSAGE(
        query, "400 bad_request not_executed"s, summary_of(read(query)));
  }
  const HttpResponse wrong =
      http_->ask(1, {.method = "DELETE", .target = "/v1/snapshot"});
  CPPUNIT_ASSERT_EQUAL("405 method_not_allowed not_executed"s,
                       summary_of(wrong));
  CPPUNIT_ASSERT(header_in(wrong.headers, "Allow") == "GET, HEAD, POST");
}
#else
// Otherwise a script would keep the response as its backup.
TEST(a_request_for_a_backup_is_refused) {
  start(1);
  take();

  const HttpResponse stale = http_->ask(
      1, {.method = "POST", .target = "/v1/snapshot?consistency=stale"});

  CPPUNIT_ASSERT_EQUAL("400 bad_request not_executed"s, summary_of(stale));
  CPPUNIT_ASSERT_EQUAL(405, read("").status);
}
#endif

// The log has room that was reserved before.
TEST(a_full_disk_costs_a_snapshot_and_no_write) {
  start({.nodes = 1, .places = {{1, disk_.place(RAFT_STAGE)}}});
  put("k", "v");
  disk_.fill();

  const HttpResponse refused = http_->ask(1, kTake);
  CPPUNIT_ASSERT_EQUAL("503 unavailable not_executed"s, summary_of(refused));
  CPPUNIT_ASSERT(refused.body.contains("no room"));
  put("k", "w");
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{0}, http_->number_at(1, "snapshot_index"));
  const std::string metrics = http_->ask(1, get_request("/metrics")).body;
  const std::size_t line = metrics.find("\nraft_snapshot_failures_total{");
  CPPUNIT_ASSERT(line != std::string::npos);
  CPPUNIT_ASSERT(metrics.substr(metrics.find("} ", line)).starts_with("} 1\n"));

  disk_.make_room();
  CPPUNIT_ASSERT(take() > 0);
}

}  // namespace raft::story_http_snapshot_test
