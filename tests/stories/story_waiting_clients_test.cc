// Clients that wait for a majority that is not there: how many are let in, what
// becomes of the others, and of all of them in the end.
#include <filesystem>
#include <iterator>
#include <list>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "common/net/http/http_connection.h"
#include "common/net/socket/open_files.h"
#include "tests/stories/slow_disk.h"
#include "tests/support/http_cluster.h"
#include "tests/support/test.h"
#include "tests/support/test_cluster.h"
#include "tests/support/wait_until.h"

namespace raft::story_waiting_clients_test {

constexpr std::uint64_t kNodes = 3;
constexpr std::size_t kWriters = 1000;
// Together 68 MiB, of which 8 may be in progress.
constexpr std::size_t kValueBytes = 70 * 1024;
constexpr int kReaders = 100;

// Each socket is one.
std::size_t open_files(pid_t pid) {
  const std::filesystem::directory_iterator files("/proc/" +
                                                  std::to_string(pid) + "/fd");
  return static_cast<std::size_t>(std::distance(begin(files), end(files)));
}

struct Fixture : Test {
  void tearDown() override {
    http_.reset();
    cluster_.reset();
  }

  void start(const std::vector<std::string>& options,
             const std::map<NodeId, NodePlace>& places = {}) {
    cluster_ = std::make_unique<TestCluster>(
        RAFT_STAGE,
        TestClusterOptions{
            .nodes = kNodes, .server_options = options, .places = places});
    http_ = std::make_unique<HttpCluster>(*cluster_);
    http().start();
    leader_ = http().leader();
  }

  HttpCluster& http() const { return *http_; }

  void pause_followers() const {
    for (NodeId id : http().others(leader_)) cluster_->node(id).pause();
  }

  void expect(const std::string& expected, const HttpRequest& request) const {
    CPPUNIT_ASSERT_EQUAL(expected, summary_of(http().ask(leader_, request)));
  }

  // How many requests have had to wait for the leader's memory budget.
  std::size_t memory_waits() const {
    const std::string text = http().ask(leader_, get_request("/metrics")).body;
    const std::size_t line = text.find("\nraft_memory_waits_total{");
    return std::stoul(text.substr(text.find(' ', line)));
  }

  SlowDisk disk_;
  std::unique_ptr<TestCluster> cluster_;
  std::unique_ptr<HttpCluster> http_;
  NodeId leader_ = kNoNode;
};

// The limits hold, others are served, half of the clients leave, and when a
// majority is back it is as if nothing had been.
TEST(K_19_a_thousand_writers_without_a_majority) {
  lift_limit_of_open_files();
  // No majority has the writes: one follower, and the leader's own disk not.
  // But a majority is heard from.
  start(with_lasting_leader(RAFT_STAGE, {"--request-timeout-ms", "600000"}),
        {{1, disk_.place(RAFT_STAGE)}});
  cluster_->make_leader(1);
  http().wait_until_ready();
  leader_ = 1;
  const std::uint64_t before = http().number_at(leader_, "last_log_index");
  cluster_->node(3).pause();
  disk_.stall();
  std::list<HttpConnection> writers;
  for (std::size_t i = 0; i < kWriters; ++i) {
    writers.push_back(http().send(
        leader_,
        put_request("k" + std::to_string(i), std::string(kValueBytes, 'v'))));
  }

  const auto entries = [&] {
    return http().number_at(leader_, "last_log_index") - before;
  };
  wait_until("an entry or a wait for each",
             [&] { return entries() + memory_waits() == kWriters; });
  const std::uint64_t admitted = entries();
  CPPUNIT_ASSERT(admitted > kWriters / 10);
  CPPUNIT_ASSERT(admitted * kValueBytes <= std::size_t{8} << 20);
  writers.push_back(http().send(leader_, put_request("one", "more")));
  wait_until("a small write gets in", [&] { return entries() > admitted; });
  expect("200 ok", get_request("/healthz"));
  expect("200 ok", get_request("/v1/status"));
  CPPUNIT_ASSERT_EQUAL(200,
                       http().ask(leader_, get_request("/metrics")).status);
  expect("404 not_found", get_request("/v1/kv/k0?consistency=stale"));

  for (std::size_t left = kWriters / 2; left > 0; --left) writers.pop_front();
  expect("200 ok", get_request("/healthz"));
  disk_.go_on();
  cluster_->node(3).resume();

  std::size_t done = 0;
  for (HttpConnection& writer : writers) {
    const std::string expected = summary_of_next(writer);
    if (expected == "200 ok") ++done;
    // Whoever was away may have won an election first. Then a writer that has
    // waited for memory finds no leader here.
    CPPUNIT_ASSERT_MESSAGE(expected,
                           expected == "200 ok" ||
                               expected == "503 leadership_lost unknown" ||
                               expected.contains(" not_executed"));
  }
  CPPUNIT_ASSERT_EQUAL(200,
                       http().ask_leader(put_request("one", "more")).status);
  CPPUNIT_ASSERT(http().number_at(http().leader(), "keys") > done);
  writers.clear();
  // Nothing is kept for those who left while they waited, either.
  wait_until("the end of all their connections", [&] {
    return open_files(cluster_->node(leader_).pid()) < kWriters / 10;
  });
  cluster_->stop();
}

// As those that may be asked again, and the server ends well.
TEST(K_25_reads_that_wait_are_answered_when_the_server_stops) {
  start({});
  pause_followers();
  std::list<HttpConnection> readers;
  for (int i = 0; i < kReaders; ++i) {
    readers.push_back(http().send(leader_, get_request(path_of("k"))));
  }
  // The server has read all that was sent before.
  for (int i = 0; i < 2; ++i) expect("200 ok", get_request("/healthz"));

  cluster_->node(leader_).ask_to_stop();

  for (HttpConnection& reader : readers) {
    CPPUNIT_ASSERT_EQUAL(std::string("503 unavailable not_executed"),
                         summary_of_next(reader));
  }
  CPPUNIT_ASSERT(cluster_->node(leader_).stop() == ExitStatus{});
  for (NodeId id : http().others(leader_)) cluster_->node(id).resume();
  cluster_->stop();
}

}  // namespace raft::story_waiting_clients_test
