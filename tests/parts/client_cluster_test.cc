// The client library when some servers are dead, silent or not the leader: whom
// it asks, what it sends again, and when it stops.
//
// A client that must not run into its timeout gets a long one.
#include <future>
#include <set>
#include <vector>

#include "client/client.h"
#include "common/api/api_response.h"
#include "tests/support/equal.h"
#include "tests/support/expect_part.h"
#include "tests/support/http_script.h"
#include "tests/support/reserved_port.h"
#include "tests/support/test.h"
#include "tests/support/wait_until.h"

namespace raft::client_cluster_test {

using namespace std::string_literals;

using Connection = ScriptedServer::Connection;

constexpr std::int64_t kLongMs = 50'000;
constexpr std::int64_t kSomeMs = 1000;
constexpr std::int64_t kShortMs = 400;

constexpr char kOk[] = R"({"ok":true,"value":"v"})";

HttpResponse unavailable() {
  return {
      .status = 503,
      .headers = {{"Retry-After", "30"}},
      .body = R"({"ok":false,"error":"unavailable","outcome":"not_executed"})"};
}

HttpResponse redirection_to(const std::string& address) {
  return {.status = 307,
          .headers = {{"Location", "http://" + address + "/v1/kv/k"}},
          .body = R"({"ok":false,"error":"not_leader"})"};
}

// Takes requests and never answers one.
void say_nothing(Connection& connection) {
  while (receive_request(connection)) {
  }
}

// Takes a request and ends the connection.
void drop_one(Connection& connection) {
  receive_request(connection);
}

const ScriptedServer::Script kAnswerAll = answering_always({.body = kOk});

// Gives each of `answers` so many times, and then executes all that comes. So a
// client that insists is done soon, and its test can say what it did.
ScriptedServer::Script at_first(
    std::vector<std::pair<int, HttpResponse>> answers) {
  return [=](Connection& connection) {
    for (const auto& [times, answer] : answers) {
      for (int i = 0; i < times && receive_request(connection); ++i) {
        connection.send(bytes_of(answer));
      }
    }
    kAnswerAll(connection);
  };
}

// Answers one request, then ends the connection, as a server that restarts.
// Says so through `gone` when the client's machine has heard of it.
ScriptedServer::Script answer_one_and_end(std::promise<void>& gone) {
  return [&gone](Connection& connection) {
    receive_request(connection);
    connection.send(bytes_of({.body = kOk}));
    connection.end();
    gone.set_value();
  };
}

std::size_t requests(const ScriptedServer& server) {
  return lines_with(server, "Host: ").size();
}

// At random: 200 reads miss one of three servers once in 10^35 runs. Each
// keeps its connection, apart from that of the opening round.
TEST(reads_go_to_all_servers) {
  const ScriptedNode a({kAnswerAll});
  const ScriptedNode b({kAnswerAll});
  const ScriptedNode c({kAnswerAll});
  Client client({a.address(), b.address(), c.address()}, kLongMs);

  for (int i = 0; i < 200; ++i) {
    ASSERT_EQUAL("v", client.get("k").value);
  }
#if RAFT_HAS_RPCS
  // On a busy machine, a server may miss the opening round. Then it gets no
  // reads until it has responded.
  wait_until("a read at each server", [&] {
    client.get("k");
    return requests(a) > 0 && requests(b) > 0 && requests(c) > 0;
  });
#endif

  for (const ScriptedServer* server : {&a, &b, &c}) {
    CPPUNIT_ASSERT(requests(*server) > 0);
    CPPUNIT_ASSERT(server->connections() <= 2);
  }
}

// Clients send to the leader, and a follower names it (§8). That one answers
// reads itself, and is no leader for that.
TEST(a_write_follows_to_the_leader_and_remembers_it_8) {
  const ScriptedNode leader({kAnswerAll});
  const ScriptedNode follower({[&](Connection& connection) {
    int puts = 0;
    while (const auto request = receive_request(connection)) {
      connection.send(bytes_of(request->method == "GET" || ++puts > 3
                                   ? HttpResponse{.body = kOk}
                                   : redirection_to(leader.address())));
    }
  }});
  Client client({follower.address()}, kLongMs);

  for (int i = 0; i < 3; ++i) {
    ASSERT_EQUAL(Outcome::kDone, client.put("k", "v").outcome);
    ASSERT_EQUAL(Outcome::kDone, client.get("k").outcome);
  }

  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, lines_with(follower, "PUT").size());
  CPPUNIT_ASSERT_EQUAL(std::size_t{3}, requests(leader));
  CPPUNIT_ASSERT_EQUAL(lines_with(follower, "Raft-Serial")[0],
                       lines_with(leader, "Raft-Serial")[0]);
}

// Whoever executes a write is the leader, even if the write changes nothing.
TEST(a_leader_that_was_found_by_chance_is_remembered) {
  const HttpResponse conflict{.status = 409,
                              .body = R"({"ok":false,"error":"conflict"})"};
  for (const HttpResponse& answer : {HttpResponse{.body = kOk}, conflict}) {
    const ScriptedNode a({answering_always(answer)});
    const ScriptedNode b({answering_always(answer)});
    Client client({a.address(), b.address()}, kLongMs);

    for (int i = 0; i < 50; ++i) client.cas("k", "v", "w");

    CPPUNIT_ASSERT_EQUAL(std::size_t{50}, requests(a) + requests(b));
    CPPUNIT_ASSERT_MESSAGE("Each response was " + answer.body,
                           requests(a) == 0 || requests(b) == 0);
  }
}

// False if a server that refuses each put has responded too late, as it may on
// a busy machine. Then the test repeats the put.
bool is_refused_in_time(const Reply& reply) {
  return reply.outcome != Outcome::kUnknown &&
         !reply.message.contains("timed out");
}

// Pauses keep them from being asked more than about ten times each.
TEST(servers_that_point_at_each_other_are_not_followed_for_ever) {
  const ReservedPort port;
  const ScriptedNode a({answering_always(redirection_to(port.address()))});
  const ScriptedNode b({answering_always(redirection_to(a.address()))},
                       port.address());
  Reply reply;
  std::size_t attempts = 0;

  wait_until("a put whose outcome is known", [&] {
    const std::size_t before = requests(a) + requests(b);
    reply = Client({a.address(), b.address()}, kShortMs).put("k", "v");
    attempts = requests(a) + requests(b) - before;
    return is_refused_in_time(reply);
  });

  ASSERT_EQUAL(Outcome::kNotExecuted, reply.outcome);
  CPPUNIT_ASSERT_EQUAL("not_leader"s, reply.error);
  CPPUNIT_ASSERT_MESSAGE(
      "The message does not say \"gave up\": " + reply.message,
      reply.message.contains("gave up"));
  CPPUNIT_ASSERT(attempts >= 6);
  CPPUNIT_ASSERT(attempts < 100);
}

// The second server names itself for a while, which ends a row of redirects.
TEST(after_too_many_redirects_the_count_begins_again) {
  const ReservedPort port;
  const ScriptedNode leader({kAnswerAll});
  const ScriptedNode second({at_first({{7, redirection_to(port.address())},
                                       {2, redirection_to(leader.address())}})},
                            port.address());
  const ScriptedNode first({at_first({{4, redirection_to(port.address())}})});

  Client({first.address()}, kLongMs).put("k", "v");

  ASSERT_EQUAL(1U, requests(leader));
}

// A get is redirected to a server that names itself fifty times.
TEST(a_read_leaves_a_circle_of_redirects_too) {
  const ReservedPort port;
  const ScriptedNode circle({at_first({{50, redirection_to(port.address())}})},
                            port.address());
  const ScriptedNode first({at_first({{1, redirection_to(port.address())}})});

  Client({first.address()}, kLongMs).get("k");

  CPPUNIT_ASSERT_MESSAGE("The client follows all fifty redirects.",
                         requests(circle) < 50);
}

// To another protocol, or nowhere at all.
TEST(a_redirection_that_leads_nowhere_is_no_answer) {
  for (HttpResponse answer : {HttpResponse{.status = 307},
                              redirection_to("127.0.0.1:0"),
                              redirection_to("no address")}) {
    const ScriptedNode server({answering_always(answer)});
    Reply reply;
    wait_until("a put whose outcome is known", [&] {
      reply = Client({server.address()}, kShortMs).put("k", "v");
      return is_refused_in_time(reply);
    });
    CPPUNIT_ASSERT(reply.outcome == Outcome::kNotExecuted);

    const ScriptedNode once({at_first({{1, answer}}), kAnswerAll});
    ASSERT_EQUAL(Outcome::kDone,
                 Client({once.address()}, kLongMs).put("k", "v").outcome);
  }
}

// One that only the leader can answer.
TEST(a_read_is_redirected_too) {
  const ScriptedNode leader({kAnswerAll});
  const ScriptedNode follower(
      {at_first({{3, redirection_to(leader.address())}})});

  ASSERT_EQUAL("v", Client({follower.address()}, kLongMs).get("k").value);
  ASSERT_EQUAL(1U, requests(leader));
}

// At once: with a pause after each of them, the time would be up. One that
// can't serve costs a short pause. Reads and writes alike.
TEST(dead_servers_are_walked_past) {
  const std::vector<ReservedPort> dead(40);
  const ScriptedNode lost({answering_always(unavailable())});
  const ScriptedNode alive({kAnswerAll});
  std::vector<std::string> servers = {lost.address(), alive.address()};
  for (const ReservedPort& port : dead) servers.push_back(port.address());
  for (int i = 0; i < 20; ++i) {
    Client client(servers, kLongMs / 5);
    ASSERT_EQUAL(Outcome::kDone, client.put("k", "v").outcome);
    ASSERT_EQUAL(Outcome::kDone, client.get("k").outcome);
  }
  // On a busy machine, a request whose response is late is sent again.
  CPPUNIT_ASSERT(requests(alive) >= 40);
}

// A process that is stopped takes connections and says nothing. The write is
// the same one there and here.
TEST(a_silent_server_costs_its_share_of_the_time) {
  const ScriptedNode silent({say_nothing});
  const ScriptedNode alive({kAnswerAll});
  bool has_met_it = false;
  // At random: 100 clients miss it once in 10^30 runs.
  for (int i = 0; i < 100 && !has_met_it; ++i) {
    Client client({silent.address(), alive.address()}, kLongMs / 50);
    CPPUNIT_ASSERT(client.put("k", "v").outcome == Outcome::kDone);
    has_met_it = requests(silent) > 0;
  }
  CPPUNIT_ASSERT_EQUAL(lines_with(silent, "Raft-").back(),
                       lines_with(alive, "Raft-").back());
  CPPUNIT_ASSERT_EQUAL(lines_with(silent, "Raft-Client-Id").back(),
                       lines_with(alive, "Raft-Client-Id").back());
}

// From any of the others, who may have heard of the next one.
TEST(a_leader_that_dies_is_asked_for_anew) {
  const ReservedPort port;
  const ScriptedNode next({kAnswerAll});
  std::optional<ScriptedNode> first;
  first.emplace(std::vector<ScriptedServer::Script>{kAnswerAll},
                port.address());
  const ScriptedNode follower({[&](Connection& connection) {
    receive_request(connection);
    connection.send(bytes_of(redirection_to(port.address())));
    while (receive_request(connection)) {
      connection.send(bytes_of(redirection_to(next.address())));
    }
  }});
  Client client({follower.address()}, kLongMs);
  CPPUNIT_ASSERT(client.put("k", "1").outcome == Outcome::kDone);
  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, requests(*first));

  first.reset();

  CPPUNIT_ASSERT(client.put("k", "2").outcome == Outcome::kDone);
  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, requests(next));
}

// The leader has lost its majority, say. The client stays the same one (§8).
TEST(a_leader_that_fails_is_asked_once_8) {
  const ScriptedNode leader(
      {at_first({{1, {.body = kOk}}, {3, unavailable()}})});
  const ScriptedNode follower(
      {at_first({{1, redirection_to(leader.address())}})});
  Client client({follower.address()}, kLongMs);

  for (int i = 0; i < 3; ++i) {
    ASSERT_EQUAL(Outcome::kDone, client.put("k", "v").outcome);
  }

  CPPUNIT_ASSERT_EQUAL(std::size_t{2}, requests(leader));
  const auto ids = lines_with(follower, "Raft-Client-Id");
  CPPUNIT_ASSERT_EQUAL(std::size_t{3}, ids.size());
  ASSERT_EQUAL(1U, std::set<std::string>(ids.begin(), ids.end()).size());
}

// After each error, and after each round of dead servers. The pauses grow.
TEST(servers_that_fail_have_a_pause) {
  const ScriptedNode lost({answering_always(unavailable())});
  const ScriptedNode broken({drop_one});

  Client(std::vector<std::string>(20, lost.address()), kSomeMs).put("k", "v");
  Client({broken.address()}, kSomeMs).put("k", "v");

  CPPUNIT_ASSERT(requests(lost) < 40);
  CPPUNIT_ASSERT(requests(broken) < 40);
}

// So the cluster knows it again if it has executed it (§8).
TEST(a_write_without_an_answer_is_sent_again_with_its_number_8) {
  const ScriptedNode server({drop_one, drop_one, kAnswerAll});
  Client client({server.address()}, kLongMs);

  ASSERT_EQUAL(Outcome::kDone, client.put("k", "v").outcome);
  ASSERT_EQUAL(Outcome::kDone, client.remove("k").outcome);

  const std::vector<std::string> expected = {
      "Raft-Serial: 1", "Raft-Serial: 1", "Raft-Serial: 1", "Raft-Serial: 2"};
  ASSERT_EQUAL(expected, lines_with(server, "Raft-Serial"));
  const auto ids = lines_with(server, "Raft-Client-Id");
  ASSERT_EQUAL(1U, std::set<std::string>(ids.begin(), ids.end()).size());
}

// That the later ones were not executed proves nothing of the first (§8), so
// their answer is not handed on.
TEST(an_earlier_try_leaves_its_doubt_8) {
  Reply reply;
  std::size_t tries = 0;

  // On a busy machine, the time may not suffice for two tries.
  for (int puts = 0; puts < 10 && tries < 2; ++puts) {
    const ScriptedNode server({drop_one, answering_always(unavailable())});
    reply = Client({server.address()}, kShortMs).put("k", "v");
    tries = requests(server);
  }

  ASSERT_EQUAL(Outcome::kUnknown, reply.outcome);
  CPPUNIT_ASSERT(reply.message.contains("may or may not"));
  CPPUNIT_ASSERT_EQUAL(""s, reply.json);
  CPPUNIT_ASSERT(tries > 1);
}

// The first try gets no response. Then come a redirect, and `last`.
TEST(only_a_final_answer_ends_the_doubt_about_a_write_8) {
  const auto outcome = [](const std::string& method, const HttpResponse& last) {
    const ReservedPort port;
    const ScriptedNode server(
        {drop_one, at_first({{1, redirection_to(port.address())}, {1, last}})},
        port.address());
    Client client({port.address()}, kLongMs);
    return (method == "get" ? client.get("k") : client.put("k", "v")).outcome;
  };
  const HttpResponse expired{.status = 409,
                             .body = R"({"ok":false,"error":"session_expired",)"
                                     R"("outcome":"not_executed"})"};

  ASSERT_EQUAL(Outcome::kUnknown, outcome("put", expired));
  ASSERT_EQUAL(Outcome::kDone, outcome("put", {.body = kOk}));
  ASSERT_EQUAL(Outcome::kNotExecuted, outcome("get", expired));
}

// A put is redirected, and its second attempt times out. Then come redirects,
// and at last the session has expired.
TEST(the_doubt_of_a_later_attempt_outlives_redirects_and_dead_servers_8) {
  const ReservedPort dead;
  const HttpResponse timeout{
      .status = 504, .body = R"({"error":"timeout","outcome":"unknown"})"};
  const HttpResponse expired{
      .status = 409,
      .body = R"({"error":"session_expired","outcome":"not_executed"})"};
  const ReservedPort port;
  const ScriptedNode server({at_first({{1, redirection_to(port.address())},
                                       {1, timeout},
                                       {7, redirection_to(port.address())},
                                       {1, redirection_to(dead.address())},
                                       {1, expired}})},
                            port.address());

  const Reply reply = Client({port.address()}, kLongMs).put("k", "v");

  ASSERT_EQUAL(Outcome::kUnknown, reply.outcome);
}

#if RAFT_HAS_RPCS
// Only the client knows whether it has sent the write before.
TEST(an_early_refusal_settles_only_a_first_attempt_8) {
  const auto outcome = [](bool is_retry, const HttpResponse& refusal) {
    std::vector<ScriptedServer::Script> scripts = {answering_always(refusal)};
    if (is_retry) scripts.insert(scripts.begin(), drop_one);
    const ScriptedNode server(scripts);
    return Client({server.address()}, kLongMs).put("k", "v").outcome;
  };
  const HttpResponse forbidden = early_refusal(403, "forbidden", "", nullptr);

  ASSERT_EQUAL(Outcome::kBadRequest, outcome(false, forbidden));
  ASSERT_EQUAL(Outcome::kUnknown, outcome(true, forbidden));
  ASSERT_EQUAL(Outcome::kBadRequest, outcome(true, bad_request("")));
}
#endif

// There is nothing of it that could have been.
TEST(a_read_without_an_answer_was_not_executed) {
  const ScriptedNode server({say_nothing});
  const Reply reply = Client({server.address()}, kShortMs).get("k");
  ASSERT_EQUAL(Outcome::kNotExecuted, reply.outcome);
  expect_part("timed out", reply.message);
  expect_part("gave up", reply.message);
#if RAFT_HAS_RPCS  // A learner's client need not say more.
  expect_part(server.address(), reply.message);
  expect_part("400 ms", reply.message);
#endif
}

#if RAFT_HAS_RPCS
// The client's own limit ends the last try, which then tells nothing.
TEST(a_reason_outlives_a_later_timeout) {
  const auto refuse_once = [](Connection& connection) {
    receive_request(connection);
    connection.send(bytes_of(unavailable()));
  };
  Reply reply;
  // On a busy machine, the time may not suffice for two tries.
  for (std::size_t tries = 0; tries < 2;) {
    const ScriptedNode server({refuse_once, say_nothing});
    reply = Client({server.address()}, kShortMs).get("k");
    tries = server.connections();
  }

  CPPUNIT_ASSERT(reply.outcome == Outcome::kNotExecuted);
  CPPUNIT_ASSERT_EQUAL("unavailable"s, reply.error);
}

// Whichever server is asked last.
TEST(a_reason_outlives_a_dead_server) {
  const ReservedPort dead;
  for (int run = 0; run < 3;) {
    const ScriptedNode server({answering_always(unavailable())});
    const Reply reply =
        Client({server.address(), dead.address()}, kShortMs).get("k");
    // A second request on the same connection: the first one was answered.
    if (requests(server) < 2 || server.connections() > 1) continue;
    CPPUNIT_ASSERT_EQUAL("unavailable"s, reply.error);
    ++run;
  }
}
#endif

TEST(nobody_there_means_surely_not_executed) {
  const ReservedPort a;
  const ReservedPort b;
  const auto start = Clock::now();

  const Reply reply =
      Client({a.address(), b.address()}, kShortMs).put("k", "v");

  CPPUNIT_ASSERT(reply.outcome == Outcome::kNotExecuted);
  expect_part("connection refused (no server there?)", reply.message);
  expect_part("gave up", reply.message);
  // The pauses grow, so the last of them ends well after the first.
  CPPUNIT_ASSERT(Clock::now() - start >= std::chrono::milliseconds(100));
}

TEST(a_server_that_comes_is_found_by_a_request_under_way) {
  const ReservedPort port;
  Client client({port.address()}, kLongMs);
  auto reply =
      std::async(std::launch::async, [&] { return client.put("k", "v"); });
  const ScriptedNode server({kAnswerAll}, port.address());
  CPPUNIT_ASSERT(reply.get().outcome == Outcome::kDone);
}

// Sent into the old connection, the second would have to be sent again.
TEST(a_restart_between_two_writes_is_noticed_before_the_second) {
  std::promise<void> gone;
  const ScriptedNode server({answer_one_and_end(gone), kAnswerAll});
  Client client({server.address()}, kLongMs);
  CPPUNIT_ASSERT(client.put("k", "1").outcome == Outcome::kDone);
  gone.get_future().wait();
  CPPUNIT_ASSERT(client.put("k", "2").outcome == Outcome::kDone);
  CPPUNIT_ASSERT_EQUAL(std::size_t{2}, server.connections());
  CPPUNIT_ASSERT_EQUAL(std::size_t{2}, requests(server));
}

// The first request's answer comes when the second request is under way, or
// when the client leaves the connection.
TEST(a_late_answer_is_not_taken_for_the_next_one) {
  const ScriptedNode server({[](Connection& connection) {
                               receive_request(connection);
                               receive_request(connection);
                               connection.send(
                                   bytes_of({.body = R"({"value":"1"})"}));
                             },
                             answering_always({.body = R"({"value":"2"})"})});
  Client client({server.address()}, kSomeMs);
  CPPUNIT_ASSERT(client.put("1", "").outcome == Outcome::kUnknown);
  CPPUNIT_ASSERT(client.get("2").value == "2");
}

}  // namespace raft::client_cluster_test
