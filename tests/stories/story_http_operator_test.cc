// What an operator asks a node for: its status, its health, its metrics.
#include <algorithm>
#include <optional>
#include <sstream>
#include <string>
#include <vector>

#include "common/net/http/http_connection.h"
#include "tests/support/expect_part.h"
#include "tests/support/http_cluster.h"
#include "tests/support/raw_connection.h"
#include "tests/support/test.h"
#include "tests/support/test_cluster.h"
#include "tests/support/wait_until.h"

namespace raft::story_http_operator_test {

using namespace std::string_literals;

constexpr std::uint64_t kNodes = 3;

// The number behind the first line of `text` that begins with `begin` and has
// all of `parts`.
double sample_in(const std::string& text,
                 const std::string& begin,
                 const std::vector<std::string>& parts) {
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    const bool has_all =
        std::all_of(parts.begin(), parts.end(), [&](const std::string& part) {
          return line.contains(part);
        });
    if (line.starts_with(begin) && has_all) {
      return std::stod(line.substr(line.rfind(' ')));
    }
  }
  CPPUNIT_FAIL("no " + begin + " in " + text);
  return 0;
}

bool peers_have_all(const JsonObject& status) {
  const std::uint64_t last = status.number("last_log_index").value();
  const auto peers = status.objects("peers").value();
  CPPUNIT_ASSERT_EQUAL(std::size_t{kNodes - 1}, peers.size());
  for (const JsonObject& peer : peers) {
    CPPUNIT_ASSERT(peer.number("id").value() <= kNodes);
    CPPUNIT_ASSERT(peer.number("last_contact_ms").has_value());
    const std::uint64_t match = peer.number("match_index").value();
    CPPUNIT_ASSERT(peer.number("next_index").value() > match);
    if (match < last) return false;
  }
  return true;
}

struct Fixture : Test {
  void start(const std::vector<std::string>& server_options = {}) {
    cluster_.emplace(
        RAFT_STAGE,
        TestClusterOptions{.nodes = kNodes, .server_options = server_options});
    http_.emplace(*cluster_);
    http_->start();
  }

  void expect_members(const JsonObject& status) {
    const auto members = status.objects("members").value();
    CPPUNIT_ASSERT_EQUAL(std::size_t{kNodes}, members.size());
    for (NodeId id = 1; id <= kNodes; ++id) {
      const JsonObject& member = members[id - 1];
      CPPUNIT_ASSERT_EQUAL(id, member.number("id").value());
      CPPUNIT_ASSERT_EQUAL(cluster_->client_address(id),
                           member.string("client").value());
      CPPUNIT_ASSERT_EQUAL(cluster_->peer_address(id),
                           member.string("peer").value());
    }
  }

  // Prometheus sees it, too, where leaders are elected.
  void wait_until_has_leader(bool has_leader, NodeId id) {
    if (!RAFT_HAS_ELECTIONS) return;
    wait_until("the metric follows /readyz", [&] {
      const HttpResponse answer = http_->ask(id, get_request("/metrics"));
      return sample_in(answer.body, "raft_has_leader{", {}) == has_leader;
    });
  }

  std::optional<TestCluster> cluster_;
  std::optional<HttpCluster> http_;
};

TEST(status_has_what_the_protocol_names) {
  start();
  const HttpResponse put = http_->ask_leader(put_request("k", "v"));
  const std::uint64_t index = json_of(put).number("index").value();
  const NodeId leader = http_->leader();
  // On the leader that is so when the answer is there.
  CPPUNIT_ASSERT(http_->number_at(leader, "last_applied") >= index);
  for (NodeId id = 1; id <= kNodes; ++id) {
    wait_until("all have applied it",
               [&] { return http_->number_at(id, "last_applied") >= index; });
    const HttpResponse answer = http_->ask(id, get_request("/v1/status"));
    CPPUNIT_ASSERT_EQUAL(200, answer.status);
    const JsonObject status = json_of(answer);
    CPPUNIT_ASSERT_EQUAL(std::string(RAFT_STAGE),
                         status.string("stage").value());
    CPPUNIT_ASSERT_EQUAL("test"s, status.string("cluster_id").value());
    CPPUNIT_ASSERT_EQUAL(id, status.number("id").value());
    CPPUNIT_ASSERT_EQUAL(id == leader ? "leader"s : "follower"s,
                         status.string("role").value());
    CPPUNIT_ASSERT(status.number("term").value() >= 1);
    CPPUNIT_ASSERT_EQUAL(leader, status.number("leader").value());
    CPPUNIT_ASSERT_EQUAL(cluster_->client_address(leader),
                         status.string("leader_client_address").value());
    const std::uint64_t applied = status.number("last_applied").value();
    CPPUNIT_ASSERT(applied >= index);
    CPPUNIT_ASSERT(status.number("commit_index").value() >= applied);
    CPPUNIT_ASSERT(status.number("last_log_index").value() >= applied);
    CPPUNIT_ASSERT_EQUAL(std::uint64_t{1},
                         status.number("first_log_index").value());
    CPPUNIT_ASSERT_EQUAL(std::uint64_t{0},
                         status.number("snapshot_index").value());
    expect_members(status);
    CPPUNIT_ASSERT_EQUAL(id == leader, status.has("peers"));
    if (!RAFT_HAS_MEMBERS) continue;
    CPPUNIT_ASSERT_EQUAL(id == leader ? 200 : 503,
                         http_->ask(id, get_request("/leaderz")).status);
  }
  wait_until("the leader knows how far its peers are", [&] {
    return peers_have_all(
        json_of(http_->ask(leader, get_request("/v1/status"))));
  });
}

// As `wget --spider` asks, on all paths, and for what is not there.
TEST(head_gets_the_status_of_a_get_and_no_body) {
  start();
  for (const std::string path : {"/healthz",
                                 "/readyz",
                                 "/v1/kv/absent?consistency=stale",
                                 "/v1/kv?consistency=stale",
                                 "/v1/status",
                                 "/metrics",
                                 "/v1/nothing"}) {
    const int status = http_->ask(1, get_request(path)).status;
    RawConnection client(cluster_->client_address(1));
    client.send("HEAD " + path +
                " HTTP/1.1\r\nHost: test\r\nConnection: close\r\n\r\n");
    const std::string head = client.rest();
    CPPUNIT_ASSERT_MESSAGE(
        head, head.starts_with("HTTP/1.1 " + std::to_string(status)));
    CPPUNIT_ASSERT_MESSAGE(head, head.ends_with("\r\n\r\n"));
  }
}

// Those that were let in time out; then none is let in any more.
TEST(without_a_majority_a_write_is_refused_or_its_outcome_unknown) {
  start({"--request-timeout-ms", "200"});
  wait_until("a write is in time", [&] {
    return http_->ask_leader(put_request("k", "v")).status == 200;
  });
  const NodeId leader = http_->leader();
  for (NodeId id = 1; id <= kNodes; ++id) {
    if (id != leader) cluster_->node(id).kill();
  }
  wait_until("writes are refused", [&] {
    const HttpResponse answer = http_->ask(leader, put_request("k", "w"));
    // Its time was over, or its leader gave up.
    if (summary_of(answer).ends_with(" unknown")) return false;
    CPPUNIT_ASSERT_EQUAL("503 unavailable not_executed"s, summary_of(answer));
    CPPUNIT_ASSERT(header_in(answer.headers, "Retry-After") == "1");
    return true;
  });
  CPPUNIT_ASSERT_EQUAL(200, http_->ask(leader, get_request("/healthz")).status);
}

// It would deny what was acknowledged: its log has it, its store not yet.
TEST(a_restarted_node_is_not_ready_before_it_knows_what_is_committed) {
  start();
  http_->expect("200 ok", put_request("k", "v"));
  for (NodeId id = 1; id <= kNodes; ++id) http_->wait_for_value(id, "k", "v");
  for (NodeId id = 1; id <= kNodes; ++id) cluster_->node(id).kill();
  cluster_->node(1).start();
  const HttpResponse answer = http_->ask(1, get_request("/readyz"));
  CPPUNIT_ASSERT_EQUAL(503, answer.status);
  expect_part(RAFT_HAS_ELECTIONS ? "no leader with a majority can be reached"
                                 : "does not know yet what is committed",
              answer.body);
  CPPUNIT_ASSERT(header_in(answer.headers, "Retry-After").has_value());
  wait_until_has_leader(false, 1);
  CPPUNIT_ASSERT_EQUAL(200, http_->ask(1, get_request("/healthz")).status);
  for (NodeId id = 2; id <= kNodes; ++id) cluster_->node(id).start();
  http_->wait_until_ready();
  wait_until_has_leader(true, 1);
  for (NodeId id = 1; id <= kNodes; ++id) {
    CPPUNIT_ASSERT(http_->value_at(id, "k") == "v");
  }
}

// Requests are counted by their answers.
TEST(metrics_are_prometheus_text_and_count) {
  start();
  const NodeId leader = http_->leader();
  for (int i = 0; i < 3; ++i) {
    CPPUNIT_ASSERT_EQUAL(200, http_->ask(leader, put_request("k", "v")).status);
  }
  http_->ask(leader, {.method = "POST", .target = "/readyz"});
  const HttpResponse answer = http_->ask(leader, get_request("/metrics"));
  CPPUNIT_ASSERT_EQUAL(200, answer.status);
  // A health check is no request of a client.
  CPPUNIT_ASSERT(!answer.body.contains("method=\"POST\""));
  CPPUNIT_ASSERT_EQUAL("text/plain; version=0.0.4"s,
                       header_in(answer.headers, "Content-Type").value());
  CPPUNIT_ASSERT_EQUAL(3.0,
                       sample_in(answer.body,
                                 "raft_http_requests_total{",
                                 {"method=\"PUT\"", "status=\"200\""}));
  CPPUNIT_ASSERT_EQUAL(3.0,
                       sample_in(answer.body,
                                 "raft_http_request_duration_seconds_count{",
                                 {"method=\"PUT\""}));
  CPPUNIT_ASSERT_EQUAL(1.0, sample_in(answer.body, "raft_is_leader{", {}));
  CPPUNIT_ASSERT_EQUAL(1.0, sample_in(answer.body, "raft_keys{", {}));
  CPPUNIT_ASSERT(sample_in(answer.body, "raft_commit_index{", {}) >= 3);
}

TEST(a_client_too_many_is_told_to_come_again) {
  const std::string limited = "ulimit -n 100; exec \"$0\" \"$@\"";
  TestCluster cluster(
      RAFT_STAGE,
      {.nodes = 3, .places = {{1, {.launcher = {"/bin/sh", "-c", limited}}}}});
  cluster.start();
  std::vector<HttpConnection> clients;
  std::optional<HttpResponse> answer;
  while (!answer) {
    CPPUNIT_ASSERT(clients.size() < 80);
    clients.push_back(
        *HttpConnection::connect(cluster.client_address(1), patience()));
    CPPUNIT_ASSERT(clients.back().send(get_request("/healthz"), patience()));
    const HttpResponse health = clients.back().receive(patience()).value();
    if (health.status != 200) answer = health;
  }
  CPPUNIT_ASSERT_EQUAL("503 unavailable not_executed"s, summary_of(*answer));
  CPPUNIT_ASSERT(header_in(answer->headers, "Retry-After").has_value());
}

}  // namespace raft::story_http_operator_test
