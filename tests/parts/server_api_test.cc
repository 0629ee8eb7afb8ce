// A server's responses and logging in states that a real cluster passes through
// too quickly, or reaches too rarely. Node 1 is a real server, the test plays
// node 2, and nobody runs at the addresses of nodes 3 and 4.
#include <algorithm>
#include <array>
#include <atomic>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "common/server/server_options.h"
#include "disk/data_directory.h"
#include "disk/snapshot_file.h"
#include "peers/transport.h"
#include "server/api.h"
#include "server/server.h"
#include "tests/parts/captured_log.h"
#include "tests/support/expect_part.h"
#include "tests/support/http_cluster.h"
#include "tests/support/reserved_port.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"
#include "tests/support/three_ports.h"
#include "tests/support/wait_until.h"

namespace raft::server_api_test {

using namespace std::string_literals;

constexpr std::int64_t kHourMs = 3'600'000;

HttpRequest set_members(const std::vector<NodeAddress>& members) {
  return {.method = "PUT",
          .target = "/v1/members",
          .body = JsonWriter().add_objects("members", json_of(members)).text()};
}

// Node 2. It grants every vote and acknowledges every entry.
class PlayedPeer {
 public:
  // `ports` must outlive this.
  explicit PlayedPeer(const ThreePorts& ports)
      : transport_(
            2,
            ports.cluster().cluster_id,
            ports.members(),
            [this](const Letter& letter) { receive(letter); },
            trace_,
            faults_,
            3'600'000) {}

  // Sends a request to node 1, and returns when its result has come.
  void call(Letter request) {
    request.from = 2;
    request.to = 1;
    const int before = results_;
    transport_.send(std::move(request));
    wait_until("a result", [&] { return results_ > before; });
  }

  // From here on, its results to AppendEntries have term 0. A leader ignores
  // them.
  void stop_acknowledging() { acknowledges_ = false; }

  // From here on, it no longer claims that node 3 has responded in the past.
  void forget_the_founding() { founding_ = Founding::kWaiting; }

 private:
  void receive(const Letter& letter) {
    auto result = rejection_of(letter.message, 0);
    if (!result) {
      ++results_;
      return;
    }
    if (const auto* vote = std::get_if<RequestVote>(&letter.message)) {
      result = RequestVoteResult{.term = vote->term, .vote_granted = true};
    }
    const auto* args = std::get_if<AppendEntries>(&letter.message);
    if (args != nullptr && acknowledges_) {
      result = AppendEntriesResult{
          .term = args->term,
          .success = true,
          .match_index = args->prev_log_index + args->entries.size(),
          .read_round = args->read_round};
    }
    transport_.send(
        {.from = 2,
         .to = 1,
         .message = std::move(*result),
         .guard = {.founding = static_cast<std::uint32_t>(founding_.load())}});
  }

  Trace trace_{"", 2};
  Faults faults_;
  std::atomic<int> results_ = 0;
  std::atomic<bool> acknowledges_ = true;
  std::atomic<Founding> founding_ = Founding::kFounded;
  Transport transport_;  // last: its threads use the rest
};

struct Fixture : Test {
  ~Fixture() override {
    if (api_) api_->stop();
    if (server_) server_->stop();
  }

  NodeAddress node(NodeId id) const {
    return {.id = id,
            .client = client_ports_[id - 1].address(),
            .peer = id <= 3 ? ports_.peer(id) : fourth_port_.address()};
  }

  void start() {
    server_.emplace(options_);
    api_.emplace(*server_, options_.client_address);
  }

  ServerStatus status() const { return server_->status(); }

  // Node 2 leads a term that is later than any election of node 1.
  void follow() {
    term_ += 10;
    two_.call({.message = AppendEntries{.term = term_, .leader_id = 2}});
    wait_until("node 1 follows", [&] { return status().term == term_; });
  }

  // Makes node 1 the leader, by a handover from node 2. It may take several
  // attempts, because on a busy machine node 2's vote may come too late.
  void lead() {
    wait_until("node 1 leads", [&] {
      follow();
      two_.call({.message = TimeoutNow{.term = term_}});
      const Deadline end = deadline_in_ms(2000);
      Backoff pause(1, 16);
      while (status().role != Role::kLeader && pause.wait(end)) {
      }
      return status().role == Role::kLeader;
    });
    wait_until("its first entry is applied", [&] {
      return status().last_applied == status().last_log_index;
    });
  }

  HttpResponse ask(const HttpRequest& request) const {
    return raft::ask(options_.client_address, request);
  }

  // Sends the request to node 1, without waiting for the response.
  HttpConnection send(const HttpRequest& request) const {
    auto connection =
        HttpConnection::connect(options_.client_address, patience());
    CPPUNIT_ASSERT(connection);
    CPPUNIT_ASSERT(connection->send(request, patience()));
    return std::move(*connection);
  }

  // Node 4 never catches up, so this change does not enter the log.
  HttpConnection begin_to_add_node_4() const {
    HttpConnection change =
        send(set_members({node(1), node(2), node(3), node(4)}));
    wait_until("node 4 is a peer", [&] { return status().peers.size() == 3; });
    return change;
  }

  // C_old,new enters the log, and is never committed.
  HttpConnection begin_to_remove_the_others() {
    two_.stop_acknowledging();
    HttpConnection change = send(set_members({node(1)}));
    wait_until("C_old,new", [&] { return status().configuration.is_joint(); });
    return change;
  }

  // Repeats the request until its response has these words.
  HttpResponse ask_until(const std::string& words,
                         const HttpRequest& request) const {
    HttpResponse response;
    wait_until(words, [&] {
      response = ask(request);
      return response.body.contains(words);
    });
    return response;
  }

  // Cuts node 1 off while polls wait there: for the key "k", for an absent key,
  // for a list, and a stale one. Then calls `end_them`.
  std::vector<int> statuses_of_polls_that_are_cut_off(
      int wait_s, const std::function<void()>& end_them) {
    const std::string query =
        "wait_s=" + std::to_string(wait_s) +
        "&changed_after=" + std::to_string(status().last_applied);
    std::vector<HttpConnection> polls;
    for (const char* path : {"/v1/kv/k?",
                             "/v1/kv/absent?",
                             "/v1/kv?",
                             "/v1/kv/k?consistency=stale&"}) {
      polls.push_back(send(get_request(path + query)));
    }
    wait_until("all polls wait", [&] {
      return status().operations.waiting_clients == polls.size();
    });
    two_.stop_acknowledging();
    end_them();
    std::vector<int> statuses;
    for (HttpConnection& poll : polls) {
      statuses.push_back(poll.receive(patience()).value().status);
    }
    return statuses;
  }

  void expect_one_line(const std::string& words) {
    const auto has_words = [&](const std::string& line) {
      return line.contains(words);
    };
    CPPUNIT_ASSERT_EQUAL(std::ptrdiff_t{1},
                         std::ranges::count_if(log_.take_lines(), has_words));
  }

  // Makes the server begin with an empty backup of the cluster "old".
  void restore_a_backup() {
    PosixDirectory backups(directory_.file("backups"));
    CPPUNIT_ASSERT(write_snapshot(backups,
                                  {.cluster_id = "old"},
                                  {.index = 5, .term = 1},
                                  {.members = options_.cluster.nodes},
                                  {}));
    options_.restore_file = directory_.file("backups/" + snapshot_name(5));
    two_.forget_the_founding();
  }

  // Stores a write as an earlier release did.
  std::unique_ptr<Storage> store_as_an_earlier_release(Origin origin,
                                                       Index stored_by_node_3) {
    auto storage = open_storage(options_);
    storage->remember(
        {.origin = origin, .stored = {{1, 1}, {2, 1}, {3, stored_by_node_3}}});
    const std::string put = encode({.key = "k", .value = "v"});
    storage->append(HardState{.current_term = 1},
                    {{.term = 1, .index = 1, .command = put}});
    two_.forget_the_founding();
    return storage;
  }

  HttpResponse put_as_new_leader() {
    start();
    lead();
    return ask(put_request("k", "w"));
  }

  CapturedLog log_;
  const TemporaryDirectory directory_;
  const ThreePorts ports_;
  const ReservedPort fourth_port_;
  const std::array<ReservedPort, 4> client_ports_{};
  // The timeouts are an hour long, so none expires unless a test shortens it.
  ServerOptions options_ = {
      .stage = RAFT_STAGE,
      .id = 1,
      .cluster = {.cluster_id = "test", .nodes = {node(1), node(2), node(3)}},
      .client_address = node(1).client,
      .data_dir = directory_.path(),
      .election_timeout = {kHourMs, kHourMs},
      .request_timeout_ms = kHourMs};
  PlayedPeer two_{ports_};
  Term term_ = 0;  // the last term that node 2 has led
  std::optional<Server> server_;
  std::optional<Api> api_;
};

TEST(second_change_is_refused_while_a_new_member_catches_up_6) {
  start();
  lead();
  const HttpConnection first = begin_to_add_node_4();

  const HttpResponse second = ask(set_members({node(1), node(2)}));

  CPPUNIT_ASSERT_EQUAL("409 change_in_progress not_executed"s,
                       summary_of(second));
  follow();  // ends the first change
}

TEST(operator_sees_how_many_entries_a_new_member_lacks) {
  start();
  lead();
  const HttpConnection change = begin_to_add_node_4();

  CPPUNIT_ASSERT_EQUAL("200 ok"s, summary_of(ask(put_request("k", "v"))));

  expect_part(R"("non_voting":[{"id":4,"match_index":0}])",
              ask(get_request("/v1/members")).body);
  expect_part("raft_catch_up_entries{node=\"1\",stage=\"" RAFT_STAGE "\"} " +
                  std::to_string(status().last_log_index) + "\n",
              ask(get_request("/metrics")).body);
  follow();  // ends the change
}

TEST(change_that_is_not_in_the_log_is_redirected_to_the_next_leader_6) {
  start();
  lead();
  HttpConnection change = begin_to_add_node_4();

  follow();

  const auto response = change.receive(patience());
  CPPUNIT_ASSERT_EQUAL("307 not_leader not_executed"s,
                       summary_of(response.value()));
  expect_part("the leader is at " + node(2).client, response->body);
}

// The next leader may have C_old,new, and complete the change.
TEST(change_in_the_log_of_a_deposed_leader_has_an_unknown_outcome_6) {
  start();
  lead();
  HttpConnection change = begin_to_remove_the_others();

  follow();

  CPPUNIT_ASSERT_EQUAL("503 leadership_lost unknown"s, summary_of_next(change));
}

TEST(member_that_is_being_removed_does_not_get_the_leadership) {
  start();
  lead();
  const HttpConnection change = begin_to_remove_the_others();

  const HttpResponse response = ask(
      {.method = "POST", .target = "/v1/leadership", .body = R"({"to":2})"});

  CPPUNIT_ASSERT_EQUAL("400 bad_request not_executed"s, summary_of(response));
  expect_part("is not being removed", response.body);
  follow();  // ends the change
}

// Node 3 is dead, and nobody has reached node 2 at its new address.
TEST(change_that_leaves_no_majority_names_all_unreachable_members) {
  options_.election_timeout = {150, 200};
  start();
  NodeAddress moved = node(4);
  moved.id = 2;

  const HttpResponse response =
      ask_until("not a majority", set_members({node(1), moved, node(3)}));

  expect_part("nodes 2, 3 would be unreachable", response.body);
  CPPUNIT_ASSERT(options_.cluster.nodes == status().configuration.members);
}

// A leader without a quorum steps down only at its next heartbeat. A write that
// it accepted until then would have an unknown outcome. Node 2 keeps reelecting
// it, so that a put can arrive in that interval.
TEST(leader_without_a_quorum_says_that_a_write_was_not_executed) {
  options_.election_timeout = {200, 200};
  options_.heartbeat_ms = 190;
  options_.request_timeout_ms = 50;
  two_.stop_acknowledging();
  start();

  const HttpResponse response = ask_until(
      "no majority can be reached; nothing was changed", put_request("k", "v"));

  CPPUNIT_ASSERT_EQUAL("503 unavailable not_executed"s, summary_of(response));
}

// Like a server of an earlier release, node 2 does not report which format of
// commands it supports.
TEST(write_that_an_older_member_cannot_apply_is_refused) {
  options_.cluster.nodes = {node(1), node(2)};
  start();
  lead();
  HttpRequest lease = put_request("k", "v");
  lease.body = R"({"value":"v","ttl_s":5})";

  const HttpResponse response = ask(lease);

  CPPUNIT_ASSERT_EQUAL("503 unavailable not_executed"s, summary_of(response));
  expect_part("upgrade all nodes", response.body);
  CPPUNIT_ASSERT_EQUAL("200 ok"s, summary_of(ask(put_request("k", "v"))));
}

// Node 1 is cut off while the polls wait, so another leader may have changed
// the key.
TEST(poll_that_runs_out_is_confirmed_as_a_get_is) {
  start();
  lead();
  CPPUNIT_ASSERT_EQUAL("200 ok"s, summary_of(ask(put_request("k", "v"))));
  const std::string poll =
      "?wait_s=1&changed_after=" + std::to_string(status().last_applied);
  CPPUNIT_ASSERT_EQUAL(200, ask(get_request("/v1/kv/k" + poll)).status);
  CPPUNIT_ASSERT_EQUAL(200, ask(get_request("/v1/kv" + poll)).status);

  const std::vector<int> statuses =
      statuses_of_polls_that_are_cut_off(5, [] {});

  CPPUNIT_ASSERT(statuses == std::vector({503, 503, 503, 200}));
}

TEST(poll_at_a_node_that_stops_is_confirmed_as_a_get_is) {
  start();
  lead();
  CPPUNIT_ASSERT_EQUAL("200 ok"s, summary_of(ask(put_request("k", "v"))));

  const std::vector<int> statuses = statuses_of_polls_that_are_cut_off(
      60, [this] { server_->prepare_stop(); });

  CPPUNIT_ASSERT(statuses == std::vector({503, 503, 503, 200}));
}

TEST(watch_beyond_the_limit_is_refused_and_writes_go_on) {
  start();
  lead();
  const Index seen = status().last_applied;
  for (int i = 0; i < 20'000; ++i) {
    server_->post(Watch{.range = {.key = "other"},
                        .changed_after = seen,
                        .wait_s = kHourMs / 1000,
                        .done = [](WatchEnd) {}});
  }

  const HttpResponse response =
      ask(get_request("/v1/kv/k?changed_after=" + std::to_string(seen)));

  CPPUNIT_ASSERT_EQUAL("503 unavailable not_executed"s, summary_of(response));
  expect_part("too many clients wait", response.body);
  CPPUNIT_ASSERT_EQUAL("200 ok"s, summary_of(ask(put_request("k", "v"))));
}

TEST(watch_with_an_invalid_time_is_refused) {
  start();

  for (const char* query : {"changed_after=x", "changed_after=1&wait_s=61"}) {
    CPPUNIT_ASSERT_EQUAL("400 bad_request not_executed"s,
                         summary_of(ask(get_request("/v1/kv/k?"s + query))));
  }
}

TEST(client_of_another_cluster_gets_no_keys_but_may_check_the_health) {
  start();
  const auto status_of = [&](const std::string& target) {
    return ask({.target = target, .headers = {{"Raft-Cluster", "other"}}})
        .status;
  };

  CPPUNIT_ASSERT_EQUAL(421, status_of("/v1/kv/k?consistency=stale"));
  CPPUNIT_ASSERT_EQUAL(200, status_of("/healthz"));
}

TEST(retry_that_reaches_another_cluster_has_an_unknown_outcome) {
  start();
  HttpRequest retry = put_request("k", "v");
  retry.headers = {
      {"Raft-Cluster", "other"}, {"Raft-Client-Id", "c"}, {"Raft-Serial", "1"}};

  CPPUNIT_ASSERT_EQUAL("421 other_cluster unknown"s, summary_of(ask(retry)));
}

TEST(node_that_waits_to_join_does_not_blame_the_majority) {
  options_.join = true;
  start();

  expect_part("not in the cluster", ask(get_request("/readyz")).body);
  expect_part("not in the cluster", ask(put_request("k", "v")).body);
}

TEST(follower_that_is_behind_says_so_to_a_health_check_and_to_a_get) {
  start();
  const Entry entry{.term = 1, .index = 1, .type = EntryType::kNoOp};

  two_.call(
      {.message = AppendEntries{
           .term = 1, .leader_id = 2, .entries = {entry}, .leader_commit = 9}});
  wait_until("its only entry is applied",
             [&] { return status().last_applied == 1; });

  for (const char* path : {"/readyz", "/v1/kv/k"}) {
    const HttpResponse response = ask(get_request(path));
    CPPUNIT_ASSERT_EQUAL(503, response.status);
    expect_part("has not caught up with its leader, node 2", response.body);
  }
}

TEST(stall_is_reported_by_status_readiness_and_one_line_of_logging) {
  const std::string report = "nothing was committed for 10 s";
  start();
  follow();
  const Letter heartbeat{
      .message = AppendEntries{.term = term_, .leader_id = 2},
      .guard = {.is_stalled = true}};

  two_.call(heartbeat);
  two_.call(heartbeat);

  const HttpResponse response = ask_until(report, get_request("/v1/status"));
  expect_part("ping -M do -s 1472 HOST",
              json_of(response).string("stall").value());
  const HttpResponse readiness = ask(get_request("/readyz"));
  CPPUNIT_ASSERT_EQUAL(503, readiness.status);
  expect_part(report, readiness.body);
  expect_one_line(report);
}

TEST(stalled_leader_names_the_host_of_a_member_that_does_not_store) {
  const ServerStatus stalled{
      .last_log_index = 9,
      .configuration = {.members = {{.id = 1, .peer = "one:7101"},
                                    {.id = 2, .peer = "two:7102"},
                                    {.id = 3, .peer = "three:7103"}}},
      .operations = {.is_stalled = true},
      .peers = {{.id = 2, .match_index = 8}, {.id = 3, .match_index = 9}}};

  const std::string report = stall_warning(stalled);

  CPPUNIT_ASSERT_MESSAGE(report, report.ends_with(": ping -M do -s 1472 two"));
}

TEST(restored_leader_logs_that_it_leads_although_it_does_not_serve) {
  restore_a_backup();
  start();
  lead();
  expect_part("node 3 has never responded", ask(put_request("k", "v")).body);
  expect_one_line("node 1 leads term");
}

constexpr Origin kBegunEmpty{.number = 7, .is_final = true};
constexpr Origin kRestored{.backup = 5, .number = 7, .is_final = true};

TEST(earlier_releases_cluster_serves_while_a_member_is_down) {
  store_as_an_earlier_release(kBegunEmpty, /*stored_by_node_3=*/1);

  CPPUNIT_ASSERT_EQUAL("200 ok"s, summary_of(put_as_new_leader()));
}

// Nodes 1 and 2 may have lost their disks, and node 3 may have the data.
TEST(earlier_releases_cluster_waits_for_a_member_that_it_has_never_heard) {
  store_as_an_earlier_release(kBegunEmpty, /*stored_by_node_3=*/0);

  expect_part("node 3 has never responded", put_as_new_leader().body);
}

TEST(earlier_releases_restored_cluster_waits_for_no_founder) {
  store_as_an_earlier_release(kRestored, /*stored_by_node_3=*/0);

  CPPUNIT_ASSERT_EQUAL("200 ok"s, summary_of(put_as_new_leader()));
}

TEST(earlier_releases_cluster_with_a_restore_line_waits_for_its_founder) {
  store_as_an_earlier_release(kRestored, /*stored_by_node_3=*/0);
  options_.restore_stays = true;

  expect_part("node 3 has never responded", put_as_new_leader().body);
}

TEST(earlier_releases_snapshot_without_a_number_waits_for_no_founder) {
  auto storage =
      store_as_an_earlier_release({.backup = 5}, /*stored_by_node_3=*/0);
  const EntryId base{.index = 1, .term = 1};
  const Configuration members{.members = options_.cluster.nodes};
  CPPUNIT_ASSERT(write_snapshot(storage->directory(),
                                storage->owner(),
                                base,
                                members,
                                {.last_applied = 1}));
  storage->compact({.base = base, .configuration = members}, {}, {});
  storage.reset();

  CPPUNIT_ASSERT_EQUAL("200 ok"s, summary_of(put_as_new_leader()));
}

// The operator has restored the backup on nodes 1 and 2, and forgotten node 3.
TEST(restored_cluster_names_the_member_that_still_runs_in_the_old_one) {
  restore_a_backup();
  start();
  lead();
  expect_part("node 3 has never responded", ask(put_request("k", "v")).body);
  for (const char* path : {"/readyz", "/leaderz"}) {
    expect_part("began with a backup", ask(get_request(path)).body);
  }
  expect_one_line("node 3 has never responded");

  raft::ask(node(1).peer,
            {.method = "POST",
             .target = "/raft.v1.RaftService/RequestVote",
             .headers = {{"Content-Type", "application/json"}},
             .body = R"({"cluster_id":"old","from":3,"to":1})"});

  const HttpResponse response = ask_until(
      "node 3 still runs in the other cluster old", put_request("k", "v"));
  CPPUNIT_ASSERT_EQUAL("503 unavailable not_executed"s, summary_of(response));
}

TEST(node_with_the_data_of_another_cluster_is_logged_once) {
  start();
  lead();
  const Letter foreign{
      .message = AppendEntries{.term = term_ + 10, .leader_id = 2},
      .origin = {.backup = 7, .number = 1}};

  two_.call(foreign);
  two_.call(foreign);

  expect_one_line("ignoring node 2: ");
  CPPUNIT_ASSERT(status().role == Role::kLeader);
}

// The leader sends the first chunk again with each heartbeat.
TEST(snapshot_that_is_larger_than_the_disk_is_logged_once) {
  start();
  follow();
  const Letter chunk{.message = InstallSnapshot{.term = term_,
                                                .leader_id = 2,
                                                .last_included_index = 5,
                                                .last_included_term = 1,
                                                .data = "first",
                                                .size = UINT64_MAX}};

  two_.call(chunk);
  two_.call(chunk);

  expect_one_line("the disk has no room for the leader's snapshot");
}

}  // namespace raft::server_api_test
