// A program of somebody's own on real servers: docs/own_machine.md.
#include <filesystem>
#include <future>
#include <string>
#include <vector>

#include "common/net/http/http_connection.h"
#include "tests/stories/data_directories.h"
#include "tests/support/expect_part.h"
#include "tests/support/http_cluster.h"
#include "tests/support/port_block.h"
#include "tests/support/proxy.h"
#include "tests/support/raw_connection.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"
#include "tests/support/test_authority.h"
#include "tests/support/test_cluster.h"
#include "tests/support/wait_until.h"

namespace raft::story_own_program_test {

// Returns a shell program that adds `step` for each "add", and exits at
// "crash".
std::string counter(const std::string& step) {
  return "n=0; while read -r word rest; do case $word in add) n=$((n + " +
         step + "));; set) n=$rest;; crash) exit 3;; esac; echo set $n; done";
}

// Returns a shell program that speaks the explicit JSON protocol, and counts
// its commands. "wait" waits until the file `gate` exists, "large" has a
// response of 5000 bytes, and "binary" has one that is not valid UTF-8.
std::string json_counter(const std::string& gate = "") {
  return R"(echo '{"protocol": "raft-state-machine/1"}'; n=0
    while IFS='"' read -r _ _ id _ _ kind _ _ _ text _; do
      format=%d
      case $kind:$text in
        snapshot:*) echo $n > "$text";;
        restore:*) n=$(cat "$text");;
        apply:wait) until [ -e ")" +
         gate + R"(" ]; do sleep 0.01; done;;
        apply:large) format=%05000d;;
        apply:binary) format='\377%d';;
      esac
      [ $kind != apply ] || n=$((n + 1))
      printf "{\"id\"$id\"result\":\"$format\"}\n" $n
    done)";
}

HttpRequest run_request(const std::string& command) {
  return {.method = "POST", .target = "/v1/run", .body = command};
}

// A cluster of one node, whose options may differ from start to start.
struct Fixture : Test {
  void start(const std::string& step, const std::vector<std::string>& more) {
    std::vector<std::string> command = {
        RAFT_STAGE "/server",
        "--nodes=1",
        "--id=1",
        "--base-port",
        std::to_string(ports.base()),
        "--data-dir",
        data.path(),
        "--state-machine",
        program.empty() ? counter(step) : program};
    command.insert(command.end(), more.begin(), more.end());
    server.emplace(command);
    server->wait_for_output("serves clients");
  }

  ClientResult client(const std::vector<std::string>& words) {
    return run_client(RAFT_STAGE, ports.address(1), words);
  }

  void expect_count(const std::string& count) {
    CPPUNIT_ASSERT_EQUAL(printed("set " + count + "\n"),
                         client({"ask", "state"}));
  }

  std::string get(const std::string& target) {
    auto connection = HttpConnection::connect(ports.address(1), patience());
    CPPUNIT_ASSERT(connection->send({.target = target}, patience()));
    return connection->receive(patience())->body;
  }

  // Copies a stored directory of an earlier release to node-1 in `parent`. Its
  // history is "add", "crash", "add", a put, a snapshot, "crash", "add" and a
  // stop.
  static void lay_out(const std::string& name,
                      const TemporaryDirectory& parent) {
    const std::string stored = "tests/parts/stored/" + name;
    std::filesystem::create_directories(parent.file("node-1"));
    const std::string index = name == "stage8_program_dump" ? "11" : "08";
    parent.write("node-1/000000000000000000" + index + ".snapshot",
                 text_of_file(stored + ".snapshot"));
    parent.write("node-1/lock", "");
    std::filesystem::resize_file(
        parent.write("node-1/00000002.log", text_of_file(stored + ".log")),
        std::uintmax_t{16} << 20);
    const std::string left = text_of_file(stored + ".program");
    if (!left.empty()) parent.write("node-1/.program", left);
  }

  const TemporaryDirectory data;
  const PortBlock ports{1};
  std::string program;  // in place of the counter
  std::optional<Program> server;
};

// Each of three leaders executes an "add", and is killed. Then a new version of
// the program adds 10 instead of 1, but only for new commands.
TEST(each_command_is_executed_once_and_by_the_version_of_its_time) {
  const TemporaryDirectory directory;
  const std::string file = directory.write("counter", counter("1"));
  TestCluster cluster(
      RAFT_STAGE,
      {.nodes = 3,
       .server_options = {
           "--state-machine", "sh " + file, "--dump-query", "state"}});
  cluster.start();
  for (NodeId id = 1; id <= 3; ++id) {
    cluster.make_leader(id);
    cluster.run_client(id, {"run", "add"});
    cluster.node(id).restart();
  }

  directory.write("counter", counter("10"));
  for (NodeId id = 1; id <= 3; ++id) {
    CPPUNIT_ASSERT(cluster.node(id).stop() == ExitStatus{});
    cluster.node(id).start();
  }

  CPPUNIT_ASSERT_EQUAL(printed("set 13\n"),
                       cluster.run_client(1, {"run", "add"}));
  CPPUNIT_ASSERT_EQUAL(printed("set 13\n"),
                       cluster.run_client(2, {"ask", "state"}));
}

// A crash leaves no dump, so the new version of the program replays the "add",
// and gets another result.
TEST(a_version_that_changes_the_past_shows_at_once_and_answers_nobody) {
  start("1", {"--dump-query=state"});
  client({"run", "add"});
  server.reset();

  start("10", {"--dump-query=state"});

  wait_until("it is not ready",
             [&] { return get("/readyz").contains("diverged"); });
  expect_part("diverged", get("/v1/status"));
  expect_part("diverged", client({"status"}).output);
  expect_part("diverged", get("/v1/ask?query=state"));
  CPPUNIT_ASSERT_EQUAL(std::string("503 unavailable not_executed"),
                       summary_of(ask(ports.address(1), run_request("add"))));
  const std::string metrics = get("/metrics");
  const std::size_t at = metrics.find("\nraft_program_healthy{");
  CPPUNIT_ASSERT(metrics.at(metrics.find('\n', at + 1) - 1) == '0');
  end(*server);
  start("1", {"--dump-query=state"});
  expect_count("1");
}

// The leader learns that its program is broken only when the second command is
// already in its log.
TEST(an_unhealthy_leader_hands_over_and_its_open_command_is_applied_once) {
  const TemporaryDirectory directory;
  TestClusterOptions options = {
      .nodes = 3,
      .server_options = {"--state-machine",
                         "n=0; while read -r x; do [ -e " +
                             directory.file("broken-$NODE") +
                             " ] && exit 3; n=$((n + 1)); echo $n; done"}};
  for (NodeId id = 1; id <= 3; ++id) {
    options.places[id] = {{"/usr/bin/env", "NODE=" + std::to_string(id)}};
  }
  TestCluster cluster(RAFT_STAGE, options);
  const HttpCluster http(cluster);
  http.start();
  // Retries at each node in turn, as a client does.
  const auto run = [&](std::uint64_t serial) {
    HttpResponse response;
    NodeId id = 0;
    wait_until("a response", [&] {
      id = id % 3 + 1;
      response = http.ask(id, in_session(run_request("add"), "c", serial));
      return response.status == 200;
    });
    return summary_of(response);
  };
  CPPUNIT_ASSERT_EQUAL(std::string("200 ok 1"), run(1));
  const NodeId leader = http.leader();
  directory.write("broken-" + std::to_string(leader), "");

  CPPUNIT_ASSERT_EQUAL(std::string("200 ok 2"), run(2));

  CPPUNIT_ASSERT_EQUAL(std::string("200 ok 3"), run(3));
  expect_part("cannot replay",
              http.ask(leader, get_request("/v1/status")).body);
}

// Only the first leader's program hangs at the command "wait".
TEST(a_stuck_leader_hands_over_and_still_takes_a_backup) {
  const TemporaryDirectory directory;
  TestClusterOptions options = {
      .nodes = 3,
      .server_options = {"--state-machine",
                         json_counter(directory.file("$NODE")),
                         "--request-timeout-ms=1000"}};
  for (NodeId id = 1; id <= 3; ++id) {
    options.places[id] = {{"/usr/bin/env", "NODE=" + std::to_string(id)}};
  }
  TestCluster cluster(RAFT_STAGE, options);
  const HttpCluster http(cluster);
  http.start();
  const NodeId stuck = http.leader();
  for (const NodeId id : http.others(stuck))
    directory.write(std::to_string(id), "");

  wait_until("the command is applied", [&] {
    return http.ask_leader(in_session(run_request("wait"), "c", 1)).status ==
           200;
  });

  wait_until("it has a snapshot", [&] {
    return http.ask(stuck, {.method = "POST", .target = "/v1/snapshot"})
               .status == 200;
  });
  directory.write(std::to_string(stuck), "");
}

// The program has no dump, and its new version adds 10 instead of 1.
TEST(a_restore_that_accepts_responses_lists_the_differences_and_is_healthy) {
  const TemporaryDirectory other;
  start("1", {});
  CPPUNIT_ASSERT_EQUAL(printed("set 1\n"), client({"run", "add"}));
  end(*server);
  start("10", {});
  wait_until("it is not ready",
             [&] { return get("/readyz").contains("diverged"); });
  client({"snapshot", "--output", other.file("backup")});
  server.reset();
  std::filesystem::remove_all(data.file("node-1"));

  start("10", {"--restore", other.file("backup"), "--accept-responses"});

  expect_count("10");
  end(*server);
  expect_part(R"(was "set 1", and is now "set 10")", server->error());
  start("10", {});
  CPPUNIT_ASSERT_EQUAL(printed("set 20\n"), client({"run", "add"}));
}

// The text "add" changes the state, so every replica must get it.
TEST(with_plain_lines_a_query_goes_through_the_log) {
  TestCluster cluster(RAFT_STAGE,
                      {.nodes = 3,
                       .server_options = with_lasting_leader(
                           RAFT_STAGE, {"--state-machine", counter("1")})});
  const HttpCluster http(cluster);
  http.start();
  const NodeId follower = http.follower();
  const HttpRequest query = get_request("/v1/ask?query=add");

  CPPUNIT_ASSERT_EQUAL(printed("set 1\n"),
                       cluster.run_client(follower, {"ask", "add"}));
  CPPUNIT_ASSERT_EQUAL(
      "http://" + cluster.client_address(http.leader()) + query.target,
      header_in(http.ask(follower, query).headers, "Location").value_or(""));
  for (int tries = 0; tries < 2; ++tries) {
    CPPUNIT_ASSERT_EQUAL(
        std::string("200 ok set 2"),
        summary_of(http.ask_leader(in_session(query, "c", 1))));
  }

  cluster.node(http.leader()).kill();
  CPPUNIT_ASSERT_EQUAL(
      printed("set 2\n"),
      cluster.run_client(follower, {"--timeout-ms=60000", "ask", "state"}));
}

TEST(with_plain_lines_a_query_whose_response_is_lost_is_applied_once) {
  start("1", {});
  Proxy proxy(ports.address(1));
  proxy.to_client().drop("set 1");
  auto asked = std::async(std::launch::async, [&] {
    return run_client(RAFT_STAGE, proxy.address(), {"ask", "add"});
  });
  proxy.to_client().wait_until_dropped();

  proxy.to_client().pass();

  CPPUNIT_ASSERT_EQUAL(printed("set 1\n"), asked.get());
  expect_count("1");
}

TEST(with_plain_lines_a_query_that_must_not_write_is_refused) {
  start("1", {});
  expect_count("0");
  const auto summary = [&](const std::string& more, HttpHeaders headers) {
    return summary_of(ask(
        ports.address(1),
        {.target = "/v1/ask?query=add" + more, .headers = std::move(headers)}));
  };

  expect_part("400 bad_request", summary("&consistency=stale", {}));
  expect_part("400 bad_request", summary("&consistency=any", {}));
  expect_part("409 not_read_only", summary("", {{"Raft-Read-Only", "true"}}));
  expect_part("403 forbidden",
              summary("",
                      {{"Sec-Fetch-Site", "cross-site"},
                       {"Sec-Fetch-Mode", "navigate"}}));
  RawConnection head(ports.address(1));
  expect_part(
      " 405 ",
      head.ask_line("HEAD /v1/ask?query=add HTTP/1.1\r\nHost: test\r\n\r"));

  expect_count("0");
}

TEST(a_reader_may_query_only_a_program_with_the_explicit_protocol) {
  const TestAuthority authority;
  const TemporaryDirectory files;
  const std::string ca = "--tls-ca=" + files.write("ca", authority.pem());
  const auto certificate = [&](const std::string& name) {
    return "--tls-cert=" + files.write(name, authority.certify(name));
  };
  const auto asked_by_reader = [&] {
    std::filesystem::remove_all(data.file("node-1"));
    start("1",
          {ca,
           certificate("IP:127.0.0.1"),
           "--tls-client-auth",
           "--tls-reader-names=reader.test"});
    ClientResult result =
        client({ca, certificate("DNS:reader.test"), "ask", "add"});
    server.reset();
    return result;
  };

  expect_part("permits only reads", asked_by_reader().error);
  program = json_counter();
  CPPUNIT_ASSERT_EQUAL(printed("0\n"), asked_by_reader());
}

TEST(a_retry_gets_its_response_at_the_data_limit) {
  TestCluster cluster(
      RAFT_STAGE,
      {.server_options = {
           "--state-machine", counter("1"), "--max-data-bytes=1000"}});
  const HttpCluster http(cluster);
  http.start();
  const HttpRequest large = run_request("add " + std::string(600, 'x'));
  http.expect("200 ok set 1", in_session(large, "c", 1));
  wait_until("the command counts as data", [&] {
    return http.ask(1, put_request("k", std::string(600, 'x'))).status == 507;
  });

  http.expect("200 ok set 1", in_session(large, "c", 1));
  http.expect("507 data_full not_executed", in_session(large, "c", 2));
}

TEST(a_retry_gets_the_response_that_came_too_late) {
  const TemporaryDirectory directory;
  TestCluster cluster(RAFT_STAGE,
                      {.server_options = {"--state-machine",
                                          json_counter(directory.file("gate")),
                                          "--request-timeout-ms=200"}});
  const HttpCluster http(cluster);
  http.start();
  const HttpRequest request = in_session(run_request("wait"), "c", 1);
  // Retry, because on a busy machine a request may time out before it even
  // reaches the program.
  const auto response_with = [&](const char* part, const HttpRequest& sent) {
    HttpResponse response;
    wait_until(part, [&] {
      response = http.ask(1, sent);
      return response.body.contains(part);
    });
    return summary_of(response);
  };
  CPPUNIT_ASSERT_EQUAL(std::string("504 timeout unknown"),
                       response_with("has not responded yet", request));
  CPPUNIT_ASSERT_EQUAL(
      std::string("503 unavailable not_executed"),
      response_with("the program is busy", get_request("/v1/ask?query=n")));

  directory.write("gate", "");

  CPPUNIT_ASSERT_EQUAL(std::string("200 ok 1"),
                       response_with("\"value\"", request));
}

// The snapshot at the stop omits the large response.
TEST(a_retry_whose_response_is_forgotten_is_not_applied_again) {
  TestCluster cluster(RAFT_STAGE,
                      {.server_options = {"--state-machine", json_counter()}});
  const HttpCluster http(cluster);
  http.start();
  const HttpRequest large = in_session(run_request("large"), "c", 1);
  http.expect("200 ok " + std::string(4999, '0') + "1", large);
  http.expect("400 bad_request not_executed", run_request("binary"));

  cluster.stop();
  cluster.node(1).start();

  http.expect("409 session_expired unknown", large);
  http.expect("200 ok 1", get_request("/v1/ask?query=n"));
}

TEST(a_bad_request_never_reaches_the_program) {
  start("1", {});
  const auto summary = [&](const HttpRequest& request) {
    return summary_of(ask(ports.address(1), request));
  };
  CPPUNIT_ASSERT_EQUAL(printed("set 1\n"), client({"run", "add"}));
  CPPUNIT_ASSERT_EQUAL(std::string("200 ok set 2"),
                       summary(in_session(run_request("add\r\n"), "c", 1)));

  for (const HttpRequest& request : {run_request(""),
                                     run_request("add\nadd"),
                                     run_request("add \xFF"),
                                     get_request("/v1/ask"),
                                     get_request("/v1/ask?query=%zz")}) {
    CPPUNIT_ASSERT_EQUAL(std::string("400 bad_request not_executed"),
                         summary(request));
  }
  expect_part("409 session_expired",
              summary(in_session(run_request("add"), "unknown", 2)));

  expect_count("2");
}

TEST(a_node_without_a_program_names_the_option) {
  TestCluster cluster(RAFT_STAGE);
  const HttpCluster http(cluster);
  http.start();
  const HttpResponse response = http.ask(1, run_request("add"));
  CPPUNIT_ASSERT_EQUAL(400, response.status);
  expect_part("--state-machine", response.body);
}

TEST(the_trace_has_each_command_with_its_response_or_error) {
  start("1", {"--trace", data.file("trace")});
  client({"run", "add"});
  client({"run", "crash"});
  end(*server);
  const std::string trace = text_of_file(data.file("trace"));
  expect_part(R"("line":"add","value":"set 1")", trace);
  expect_part(R"("line":"crash","error":"the program exited with status 3)",
              trace);
}

TEST(a_restored_directory_has_the_snapshot_and_the_commands_after_it) {
  const TemporaryDirectory other;
  start("1", {});
  client({"run", "add"});
  client({"snapshot", "--output", other.file("backup")});
  client({"run", "crash"});
  client({"run", "add"});
  server.reset();
  std::filesystem::rename(data.file("node-1"), other.file("node-1"));

  start("1", {"--restore", other.file("node-1")});

  expect_count("2");
}

// A server with a user's program refuses to restore a damaged directory. The
// keys could be salvaged, but the program can't use a part of its state.
TEST(a_damaged_directory_is_not_restored_for_a_program) {
  const TemporaryDirectory old;
  lay_out("stage8_program", old);
  std::filesystem::resize_file(old.file("node-1/00000000000000000008.snapshot"),
                               150);
  expect_part("the program's state may not be whole",
              expect_refusal({RAFT_STAGE "/server",
                              "--nodes=1",
                              "--id=1",
                              "--base-port=" + std::to_string(ports.base()),
                              "--data-dir=" + data.path(),
                              "--state-machine=cat",
                              "--restore=" + old.file("node-1")}));
}

// The user's program must end when its node is killed, even if it would keep
// running after the end of its input.
TEST(a_program_ends_with_its_node) {
  TestCluster cluster(
      RAFT_STAGE,
      {.server_options = {"--state-machine",
                          "while read x; do echo $$; done; sleep 99"}});
  cluster.start();
  const int pid = std::stoi(cluster.run_client(1, {"ask", "pid"}).output);

  cluster.node(1).kill();

  wait_until("the program has ended", [&] {
    return text_of_file("/proc/" + std::to_string(pid) + "/cmdline").empty();
  });
}

TEST(a_directory_of_release_15384488_without_a_dump_opens_whole) {
  lay_out("stage8_program", data);
  start("1", {});
  expect_count("3");
  CPPUNIT_ASSERT_EQUAL(printed("v\n"), client({"get", "k"}));
}

// The program now adds 10 instead of 1, so the count 3 can only come from the
// hidden file, .program.
TEST(the_hidden_file_of_release_15384488_becomes_a_snapshot) {
  lay_out("stage8_program_dump", data);
  for (int starts = 0; starts < 2; ++starts) {
    start("10", {"--dump-query=state"});
    expect_count("3");
    CPPUNIT_ASSERT_EQUAL(printed("v\n"), client({"get", "k"}));
    CPPUNIT_ASSERT(!std::filesystem::exists(data.file("node-1/.program")));
    server.reset();
  }
}

TEST(a_restore_from_a_directory_of_release_15384488_reads_its_hidden_file) {
  const TemporaryDirectory old;
  lay_out("stage8_program_dump", old);
  start("10", {"--dump-query=state", "--restore", old.file("node-1")});
  expect_count("3");
}

// `rm node-1/*` deletes the log, but leaves the hidden file, .program.
TEST(a_hidden_file_without_its_log_counts_for_nothing) {
  std::filesystem::create_directories(data.file("node-1"));
  data.write("node-1/.program",
             text_of_file("tests/parts/stored/stage8_program_dump.program"));
  start("1", {"--dump-query=state"});
  CPPUNIT_ASSERT_EQUAL(printed("set 1\n"), client({"run", "add"}));
}

// The log has no snapshot. Its entry 2 is a put, and entry 3 is a command.
TEST(a_hidden_file_counts_only_if_the_log_has_its_commands) {
  const std::pair<std::string, std::string> rows[] = {
      {"3 local\nset 7\n\n3 =set 7\n", "7"},
      {"3 local\n\n3 =set 0\n", "0"},
      {"2 local\nset 7\n\n2 =set 7\n", "1"},
      {"99 local\nset 7\n\n3 =set 7\n", "1"},
      {"3 other\nset 7\n\n3 =set 7\n", "1"}};
  const TemporaryDirectory original;
  start("1", {});
  client({"put", "k", "v"});
  expect_part("\"index\":3", ask(ports.address(1), run_request("add")).body);
  server.reset();
  std::filesystem::rename(data.file("node-1"), original.file("node-1"));
  for (const auto& [hidden, count] : rows) {
    std::filesystem::remove_all(data.file("node-1"));
    std::filesystem::copy(original.file("node-1"), data.file("node-1"));
    data.write("node-1/.program", hidden);

    start("1", {});

    expect_count(count);
    CPPUNIT_ASSERT_EQUAL(printed("v\n"), client({"get", "k"}));
    server.reset();
  }
}

// The hidden file .program, which an earlier release wrote, lists entry 4 as
// undecided. But the log says that this command was rejected.
TEST(a_command_in_the_hidden_file_keeps_the_outcome_that_the_log_has) {
  start("1", {});
  expect_part("\"index\":2", client({"--json", "run", "add"}).output);
  expect_part("rejected", ask(ports.address(1), run_request("crash")).body);
  expect_part("\"index\":6", ask(ports.address(1), run_request("add")).body);
  server.reset();
  data.write("node-1/.program", "6 local\nadd\n\n4 ?add\n6 ?add\n");

  start("1", {});

  expect_count("2");
}

// The operator may have a good copy of the snapshot.
TEST(the_hidden_file_stays_if_the_snapshot_before_it_is_damaged) {
  lay_out("stage8_program_dump", data);
  std::filesystem::resize_file(
      data.file("node-1/00000000000000000011.snapshot"), 150);
  expect_part("00000000000000000011.snapshot",
              expect_refusal({RAFT_STAGE "/server",
                              "--nodes=1",
                              "--id=1",
                              "--base-port=" + std::to_string(ports.base()),
                              "--data-dir=" + data.path(),
                              "--state-machine=cat"}));
  CPPUNIT_ASSERT(std::filesystem::exists(data.file("node-1/.program")));
}

// Each directory's history is "add", "crash", "add", a put, a snapshot,
// "crash", "add" and a kill.
TEST(the_directories_and_backups_of_release_d6116505_open_whole) {
  const std::pair<std::string, std::vector<std::string>> rows[] = {
      {"stage8_outcomes", {}},
      {"stage8_outcomes_dump", {"--dump-query=state"}},
      {"stage8_outcomes_json", {}}};
  for (auto [name, options] : rows) {
    program = name.ends_with("json") ? json_counter() : "";
    const std::string prefix = program.empty() ? "set " : "";
    std::filesystem::remove_all(data.file("node-1"));
    lay_out(name, data);
    start("1", options);
    // json_counter() does not know "crash", and counts it.
    CPPUNIT_ASSERT_EQUAL(printed(prefix + (program.empty() ? "3\n" : "5\n")),
                         client({"ask", "state"}));
    CPPUNIT_ASSERT_EQUAL(printed("v\n"), client({"get", "k"}));
    server.reset();

    std::filesystem::remove_all(data.file("node-1"));
    options.push_back("--restore=tests/parts/stored/" + name + ".snapshot");
    start("1", options);
    CPPUNIT_ASSERT_EQUAL(printed(prefix + (program.empty() ? "2\n" : "3\n")),
                         client({"ask", "state"}));
    CPPUNIT_ASSERT_EQUAL(printed("v\n"), client({"get", "k"}));
    server.reset();
  }
}

// A backup is the file of a snapshot.
TEST(the_backups_of_release_15384488_open_whole) {
  for (const std::string name : {"stage8_program", "stage8_program_dump"}) {
    std::filesystem::remove_all(data.file("node-1"));
    start("1", {"--restore", "tests/parts/stored/" + name + ".snapshot"});
    expect_count("2");
    server.reset();
  }
}

}  // namespace raft::story_own_program_test
