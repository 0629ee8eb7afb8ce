// The client program as its users meet it: what it prints, where, and with
// which exit status.
#include <csignal>
#include <map>
#include <random>
#include <sstream>
#include <string>
#include <vector>

#include "common/cli/client_options.h"
#include "common/escapes.h"
#include "common/json.h"
#include "tests/support/client_program.h"
#include "tests/support/expect_part.h"
#include "tests/support/proxy.h"
#include "tests/support/reserved_port.h"
#include "tests/support/scripted_server.h"
#include "tests/support/seeds.h"
#include "tests/support/test.h"
#include "tests/support/test_cluster.h"
#include "tests/support/wait_until.h"

namespace raft::story_client_command_line_test {

using Words = std::vector<std::string>;

struct Fixture : Test {
  ClientResult run(const Words& words) const {
    return cluster_.run_client(1, words);
  }

  void expect(const ClientResult& expected, const Words& words) const {
    CPPUNIT_ASSERT_EQUAL_MESSAGE(words.front(), expected, run(words));
  }

  // It says what is wrong in one line on stderr, and nothing on stdout.
  ClientResult expect_failure(Outcome outcome, const Words& words) const {
    const ClientResult result = run(words);
    CPPUNIT_ASSERT_EQUAL_MESSAGE(words.empty() ? "" : words.front(),
                                 failed(exit_status(outcome)),
                                 result);
    CPPUNIT_ASSERT(result.error.starts_with("error: "));
    CPPUNIT_ASSERT_EQUAL_MESSAGE(
        result.error, result.error.size() - 1, result.error.find('\n'));
    return result;
  }

  TestCluster cluster_{RAFT_STAGE};
};

// Values go to stdout; a write that is done needs no words.
TEST(a_command_that_is_done_prints_its_result_and_ends_with_0) {
  cluster_.start();
  expect(printed(""), {"put", "k", "v"});
  expect(printed("v\n"), {"get", "k"});
  expect(printed(""), {"cas", "k", "v", "w"});
  expect(printed("w\n"), {"get", "k"});
  expect(printed(""), {"delete", "k"});
  expect(printed(""), {"cas", "--expect-absent", "k", "new"});
  expect(printed("new\n"), {"get", "k"});
  expect(printed(""), {"--", "put", "--json", "--expect-absent"});
  expect(printed("--expect-absent\n"), {"get", "--", "--json"});
  expect(printed(""), {"put", "empty", ""});
  expect(printed("\n"), {"get", "empty"});
  const ClientResult status = run({"status"});
  CPPUNIT_ASSERT_EQUAL(exit_status(Outcome::kDone), status.status);
  expect_part("\"stage\":\"" RAFT_STAGE "\"", status.output);
  expect_part("\"id\":1", status.output);
  cluster_.stop();
}

// The server has answered, and changed nothing.
TEST(an_absent_key_and_a_mismatch_end_with_1) {
  cluster_.start();
  expect_failure(Outcome::kNotFoundOrMismatch, {"get", "k"});
  expect_failure(Outcome::kNotFoundOrMismatch, {"delete", "k"});
  expect_failure(Outcome::kNotFoundOrMismatch, {"cas", "k", "v", "w"});
  expect(printed(""), {"put", "k", "v"});
  expect_failure(Outcome::kNotFoundOrMismatch, {"cas", "k", "x", "w"});
  expect_failure(Outcome::kNotFoundOrMismatch,
                 {"cas", "--expect-absent", "k", "w"});
  expect(printed("v\n"), {"get", "k"});
}

// client_options.transcript has all that can't be right.
TEST(wrong_usage_and_a_bad_request_end_with_2) {
  expect_failure(Outcome::kBadRequest, {"get"});
  expect_failure(Outcome::kBadRequest, {"--frobnicate", "get", "k"});
  cluster_.start();
  expect_failure(Outcome::kBadRequest, {"get", ""});
  expect_failure(Outcome::kBadRequest, {"put", std::string(1025, 'k'), "v"});
}

// Nothing was executed, and the message says where nobody was found.
TEST(nobody_there_ends_with_3) {
  Words options;
  if (RAFT_HAS_RETRIES) options = {"--timeout-ms", "100"};
  for (const Words& command :
       std::vector<Words>{{"get", "k"}, {"put", "k", "v"}, {"status"}}) {
    Words words = options;
    words.insert(words.end(), command.begin(), command.end());
    const ClientResult result = expect_failure(Outcome::kNotExecuted, words);
    expect_part(cluster_.client_address(1), result.error);
  }
}

// The request is gone and no answer has come: the truth is that nobody knows,
// however often it was sent.
TEST(a_write_without_an_answer_ends_with_4) {
  cluster_.start();
  Proxy proxy(cluster_.client_address(1));
  // The status passes, for which a client asks first.
  proxy.to_client().drop(RAFT_HAS_HTTP ? R"("ok":true,"index")" : "");

  Words words = {"put", "k", "v"};
  if (RAFT_HAS_RETRIES) words.insert(words.end(), {"--timeout-ms", "2000"});
  const ClientResult put = run_client(RAFT_STAGE, proxy.address(), words);

  CPPUNIT_ASSERT_EQUAL(failed(exit_status(Outcome::kUnknown)), put);
  expect(printed("v\n"), {"get", "k"});
}

// A script that saves values on a full disk must not go on.
TEST(an_answer_that_cannot_be_written_ends_with_5) {
  cluster_.start();
  expect(printed(""), {"put", "k", "v"});
  for (const std::string command : {"get k", "--json get k", "--help"}) {
    Program client({"/bin/sh",
                    "-c",
                    RAFT_STAGE "/client --server " +
                        cluster_.client_address(1) + " " + command +
                        " >/dev/full"});
    CPPUNIT_ASSERT_EQUAL_MESSAGE(command, 5, client.wait().code);
  }
}

#if RAFT_HAS_HTTP
// A line for each key, with a tab before the value; of all keys or of those
// with a prefix.
TEST(list_prints_keys_and_values_in_the_order_of_keys) {
  cluster_.start();
  expect(printed(""), {"list"});
  for (const std::string key : {"b/2", "a", "b/1", "c"}) {
    expect(printed(""), {"put", key, "value of " + key});
  }
  expect(printed("a\tvalue of a\nb/1\tvalue of b/1\nb/2\tvalue of b/2\n"
                 "c\tvalue of c\n"),
         {"list"});
  expect(printed("b/1\tvalue of b/1\nb/2\tvalue of b/2\n"), {"list", "b/"});
  expect(printed("{\"entries\":[{\"key\":\"c\",\"value\":\"value of c\"}],"
                 "\"more\":false}\n"),
         {"--json", "list", "c"});
  expect(printed(""), {"list", "d"});
}
#endif

// For programs: the whole answer on stdout, errors too, and the same status.
TEST(json_prints_the_answer_as_it_is) {
  cluster_.start();
  expect(printed(""), {"put", "k", "v"});
  const ClientResult got = run({"--json", "get", "k"});
  CPPUNIT_ASSERT_EQUAL(exit_status(Outcome::kDone), got.status);
  expect_part("\"value\":\"v\"", got.output);
  const ClientResult conflict = run({"cas", "k", "x", "w", "--json"});
  CPPUNIT_ASSERT_EQUAL(exit_status(Outcome::kNotFoundOrMismatch),
                       conflict.status);
  expect_part("\"error\":\"conflict\"", conflict.output);
  expect_part("\"value\":\"v\"", conflict.output);
  CPPUNIT_ASSERT_EQUAL(std::string(), conflict.error);
}

#if RAFT_HAS_PROMPT
// Without a terminal, the prompt runs a script. A get of an absent key does not
// end it.
TEST(the_prompt_reads_commands_from_a_pipe) {
  cluster_.start();
  for (const std::string end : {"exit\nget never\n", ""}) {
    ClientProgram client(RAFT_STAGE, cluster_.client_address(1), {});
    client.program().write_input(
        "put \"two words\" v\n\n# a comment\nget absent\n"
        "cas --expect-absent new w\nget \"two words\"\nget new\n"
        "delete new\n" +
        std::string(RAFT_HAS_HTTP ? "list tw\n" : "") + end);
    const ClientResult result = client.wait();
    const std::string list = RAFT_HAS_HTTP ? "two words\tv\n" : "";
    CPPUNIT_ASSERT_EQUAL(printed("v\nw\n" + list), result);
    expect_part("no such key", result.error);
  }
}

// The commands after a failed write may rely on it.
TEST(a_script_ends_at_its_first_failed_write) {
  cluster_.start();
  ClientProgram client(RAFT_STAGE, cluster_.client_address(1), {});

  client.program().write_input("put k 'a\nb'\ncas k x y\ndelete k\n");

  const ClientResult result = client.wait();
  CPPUNIT_ASSERT_EQUAL(failed(1), result);
  expect_part("stopped at line 3", result.error);
  expect(printed("a\nb\n"), {"get", "k"});
}
#endif

#if RAFT_HAS_HTTP
// Mostly of characters that mean something to the prompt, a list or a terminal.
std::string random_text(std::mt19937_64& random, std::uint64_t pieces_min) {
  static const Words kPieces = {"a",
                                "n",
                                "7",
                                " ",
                                "\t",
                                "\n",
                                "\r",
                                "\r\n",
                                "\"",
                                "'",
                                "\\",
                                "#",
                                "$",
                                "--",
                                "\033",
                                "\x7F",
                                "\u009B",
                                "\u2028",
                                "é",
                                "😀",
                                "\uFEFF",
                                "run",
                                std::string(1, '\0')};
  std::string text;
  for (auto count = pieces_min + random() % 6; count > 0; --count) {
    text += kPieces[random() % kPieces.size()];
  }
  return text;
}

// Quotes `text` for the prompt in one of three ways. A NUL needs an escape.
std::string random_quoting(std::mt19937_64& random, const std::string& text) {
  const auto way = text.find('\0') == text.npos ? random() % 3 : 0;
  if (way == 0) return "$" + quoted_as_in_c(text);
  const char quote = way == 1 ? '\'' : '"';
  std::string word(1, quote);
  for (const char byte : text) {
    if (quote == '\'' && byte == '\'') word += "'\\'";
    if (quote == '"' && (byte == '"' || byte == '\\')) word += '\\';
    word += byte;
  }
  return word + quote;
}

// Reads a key or a value of a list, as docs/api.md describes it.
std::string unquoted(const std::string& field) {
  if (!field.starts_with('"')) return field;
  const std::string names = "abtnvfr\"\\";
  std::string text;
  for (std::size_t i = 1; i + 1 < field.size(); ++i) {
    if (field[i] != '\\') {
      text += field[i];
    } else if (const auto at = names.find(field[++i]); at != names.npos) {
      text += "\a\b\t\n\v\f\r\"\\"[at];
    } else {
      text += static_cast<char>(std::stoi(field.substr(i, 3), nullptr, 8));
      i += 2;
    }
  }
  return text;
}

using Entries = std::map<std::string, std::string>;

Entries entries_in(const std::string& list) {
  Entries entries;
  std::istringstream lines(list);
  for (std::string line; std::getline(lines, line);) {
    const std::size_t tab = line.find('\t');
    entries[unquoted(line.substr(0, tab))] = unquoted(line.substr(tab + 1));
  }
  return entries;
}

// Random keys and values go in through stdin, and come out of a plain list.
TEST(a_list_shows_exactly_what_a_script_has_written) {
  cluster_.start();
  const auto run_script = [&](const std::string& script) {
    ClientProgram client(RAFT_STAGE, cluster_.client_address(1), {});
    client.program().write_input(script);
    CPPUNIT_ASSERT_EQUAL_MESSAGE(script, printed(""), client.wait());
  };
  for_each_seed(10, [&](std::uint64_t seed) {
    std::mt19937_64 random(seed);
    Entries written;
    std::string puts;
    for (int i = 0; i < 30; ++i) {
      const std::string key = random_text(random, 1);
      written[key] = random_text(random, 0);
      puts += "put -- " + random_quoting(random, key) + " \\\n ";
      puts += random_quoting(random, written[key]) + " # it's done\n";
    }

    run_script(puts);
    const std::string list = run({"list"}).output;

    CPPUNIT_ASSERT_MESSAGE(puts + list, written == entries_in(list));
    CPPUNIT_ASSERT_EQUAL(with_escaped_controls(list), list);
    // The manual's recipe deletes keys that are quoted as in JSON.
    std::string deletes;
    for (const auto& [key, value] : written) {
      const std::string json = JsonWriter().add("", key).text();  // {"":KEY}
      deletes += "delete -- $" + json.substr(4, json.size() - 5) + "\n";
    }
    run_script(deletes);
    expect(printed(""), {"list"});
  });
}
#endif

// Also when a signal ends it early.
TEST(a_bench_leaves_the_store_as_it_was) {
  cluster_.start();
  expect(printed(""), {"put", "bench-1", "mine"});
  ClientProgram bench(RAFT_STAGE,
                      cluster_.client_address(1),
                      {"bench",
                       "--op=mixed",
                       "--seconds=3600",
                       "--keys=20",
                       "--connections=3"});
  bench.program().wait_for_error("1 of 3600 s");

  bench.program().send_signal(SIGTERM);

  const Finished finished = bench.program().finish();
  CPPUNIT_ASSERT_EQUAL(SIGTERM, finished.status.signal);
  const std::size_t at = finished.error.rfind("bench-");
  const std::string prefix =
      finished.error.substr(at, finished.error.find('\n', at) - at);
  expect_failure(Outcome::kNotFoundOrMismatch, {"get", prefix + "0"});
  expect(printed("mine\n"), {"get", "bench-1"});
  if (RAFT_HAS_HTTP) expect(printed("bench-1\tmine\n"), {"list"});
}

#if RAFT_HAS_RETRIES  // and so --timeout-ms
// The first signal waits for the keys' deletion, which a frozen server
// prevents.
TEST(a_second_signal_ends_a_bench_at_once) {
  cluster_.start();
  expect(printed(""), {"put", "k", "v"});  // waits for a leader
  ClientProgram bench(
      RAFT_STAGE,
      cluster_.client_address(1),
      {"--timeout-ms=3600000", "bench", "--seconds=3600", "--keys=20"});
  bench.program().wait_for_error("1 of 3600 s");
  cluster_.node(1).pause();

  wait_until("the end of the bench", [&] {
    bench.program().send_signal(SIGTERM);
    return !bench.program().wait_for_more_error(SIZE_MAX, deadline_in_ms(100));
  });

  CPPUNIT_ASSERT_EQUAL(SIGTERM, bench.program().finish().status.signal);
  cluster_.node(1).resume();
}
#endif

// All stages share their ports, and not each port of a client's list is in use.
TEST(a_server_of_the_other_protocol_is_named_as_the_cause) {
  const ScriptedServer server({[](ScriptedServer::Connection& connection) {
    while (connection.receive()) {
      connection.send(RAFT_HAS_SESSIONS ? "{\"ok\":false}\n"
                                        : "HTTP/1.1 400 Bad Request\r\n\r\n");
    }
  }});
  const ReservedPort dead;
  std::string servers = server.address();
  Words put = {"put", "k", "v"};
  if (RAFT_HAS_SESSIONS) {
    servers += "," + dead.address();
    put.emplace_back("--timeout-ms=2000");
  }

  expect_part("another stage?", run_client(RAFT_STAGE, servers, put).error);
}

}  // namespace raft::story_client_command_line_test
