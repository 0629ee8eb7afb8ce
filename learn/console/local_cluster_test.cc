// Tests how the launcher starts, watches and stops the nodes of a local
// cluster. //tests/support:test_program is both the launcher and the nodes.
#include "learn/console/local_cluster.h"

#include <csignal>
#include <filesystem>
#include <fstream>
#include <poll.h>
#include <sstream>
#include <sys/syscall.h>
#include <unistd.h>
#include <vector>

#include "common/files/files.h"
#include "common/json.h"
#include "common/net/lines/line_connection.h"
#include "common/net/lines/line_server.h"
#include "learn/console/local_nodes.h"
#include "tests/support/expect_part.h"
#include "tests/support/program.h"
#include "tests/support/reserved_port.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"
#include "tests/support/wait_until.h"

namespace raft::local_cluster_test {

using namespace std::string_literals;

// A launcher with three nodes. `how` is "serve" for nodes that listen and wait,
// "exit" for nodes that end at once with status 7, or "shout" for serving nodes
// that log 200 lines each. A serving node's last output is "half a line",
// without a newline. `taken` replaces node 1's client address. With `has_data`,
// the nodes get a temporary directory.
class Launched {
 public:
  explicit Launched(const std::string& how,
                    const std::string& taken = "",
                    bool has_data = false)
      : ports_(6),  // three for clients, then three for peers
        file_(directory_.write("cluster.json", cluster(taken))),
        launcher_({kTestProgram,
                   "launch",
                   file_,
                   how,
                   has_data ? directory_.file("data-XXXXXX") : ""}) {}

  Program& process() { return launcher_; }

  std::string client(std::size_t id) const { return ports_[id - 1].address(); }
  std::string peer(std::size_t id) const { return ports_[id + 2].address(); }

  // Returns once the launcher has said that the nodes answer.
  void await_ready() { launcher_.wait_for_output("talk to them\n"); }

  // Reads the node's pid from the fifth column of the launcher's table.
  // REQUIRES: await_ready() has returned.
  pid_t pid(std::size_t id) const {
    std::istringstream lines(launcher_.output());
    std::string line;
    for (std::size_t i = 0; i <= id; ++i) std::getline(lines, line);
    std::istringstream words(line);
    std::string word;
    for (int i = 0; i < 5; ++i) words >> word;
    return std::stoi(word);
  }

  // The nodes' temporary directory; empty if there is none.
  std::string data_dir() const {
    for (const auto& entry :
         std::filesystem::directory_iterator(directory_.path())) {
      if (entry.is_directory()) return entry.path();
    }
    return "";
  }

 private:
  // The first node's client address is `taken`, unless that is empty.
  std::string cluster(const std::string& taken) const {
    std::string nodes;
    for (std::size_t id = 1; id <= 3; ++id) {
      nodes += nodes.empty() ? "[" : ",";
      const bool is_taken = id == 1 && !taken.empty();
      nodes += JsonWriter()
                   .add("id", std::uint64_t{id})
                   .add("client", is_taken ? taken : client(id))
                   .add("peer", peer(id))
                   .text();
    }
    return JsonWriter()
        .add("cluster_id", "test")
        .add("leader", std::uint64_t{2})
        .add_json("nodes", nodes + "]")
        .text();
  }

  const TemporaryDirectory directory_;
  const std::vector<ReservedPort> ports_;
  const std::string file_;
  Program launcher_;
};

// Waits until a process ends. It is not our child, so waitpid() can't be used.
void await_end_of(pid_t pid) {
  constexpr long kPidfdOpen = 434;  // glibc 2.28's headers have no name for it
  const int process = static_cast<int>(syscall(kPidfdOpen, pid, 0));
  if (process < 0) return;
  pollfd wanted{.fd = process, .events = POLLIN, .revents = 0};
  const int ready = poll(&wanted, 1, 50'000);
  close(process);
  CPPUNIT_ASSERT_EQUAL(1, ready);
}

int count_in(const std::string& part, const std::string& text) {
  int times = 0;
  for (std::size_t at = 0; (at = text.find(part, at)) != std::string::npos;
       ++at) {
    ++times;
  }
  return times;
}

// A stop signal may arrive at any moment, also during startup.
TEST(a_signal_before_the_nodes_are_ready_ends_them_too) {
  Launched cluster("serve");
  cluster.process().wait_for_output("pid");

  cluster.process().send_signal(SIGTERM);

  CPPUNIT_ASSERT_EQUAL("exited with status 0"s,
                       describe(cluster.process().finish().status));
}

// Lines of different nodes never mix, and a last line needs no newline.
TEST(each_line_of_output_has_its_node_in_front) {
  Launched cluster("shout");
  cluster.await_ready();
  cluster.process().send_signal(SIGTERM);

  const std::string log = cluster.process().finish().error;

  for (const std::string id : {"1", "2", "3"}) {
    CPPUNIT_ASSERT_EQUAL(1, count_in("\n" + id + " | half a line\n", log));
  }
  CPPUNIT_ASSERT_EQUAL(600, count_in(" Information this is a line", log));
  std::istringstream lines(log);
  for (std::string line; std::getline(lines, line);) {
    CPPUNIT_ASSERT_MESSAGE(line, line.substr(1, 3) == " | ");
    CPPUNIT_ASSERT_MESSAGE(line, line[0] >= '1' && line[0] <= '3');
    CPPUNIT_ASSERT_MESSAGE(
        line,
        line.ends_with(" Information this is a line of a node") ||
            line.ends_with(" Information serving") ||
            line.ends_with("| half a line"));
  }
}

// The report says how the node ended, and how many nodes are left.
TEST(a_dead_node_is_reported_and_the_others_go_on) {
  Launched cluster("serve");
  cluster.await_ready();

  CPPUNIT_ASSERT_EQUAL(0, kill(cluster.pid(3), SIGKILL));

  cluster.process().wait_for_error("To restart it");
  CPPUNIT_ASSERT_EQUAL(
      1,
      count_in("node 3 (pid " + std::to_string(cluster.pid(3)) +
                   ") was killed by signal 9 (Killed); it is not restarted, "
                   "and this terminal still runs 2 of its 3 nodes\n",
               cluster.process().error()));
  // patience() is a deadline so late that only a broken program misses it.
  for (const std::size_t id : {1U, 2U}) {
    CPPUNIT_ASSERT(LineConnection::connect(cluster.client(id), patience()));
  }
  CPPUNIT_ASSERT(!LineConnection::connect(cluster.client(3), patience()));
  cluster.process().send_signal(SIGTERM);
  CPPUNIT_ASSERT_EQUAL("exited with status 0"s,
                       describe(cluster.process().finish().status));
}

// A launcher that misses one death while it handles another waits forever.
TEST(nodes_that_die_at_once_are_all_noticed) {
  for (int i = 0; i < 8; ++i) {
    Launched cluster("exit");

    const Finished finished = cluster.process().finish();

    CPPUNIT_ASSERT_EQUAL("exited with status 1"s, describe(finished.status));
    CPPUNIT_ASSERT_EQUAL_MESSAGE(
        finished.error,
        3,
        count_in(" exited with status 7; it is not restarted", finished.error));
    CPPUNIT_ASSERT_EQUAL(3, count_in("first fix the cause", finished.error));
    CPPUNIT_ASSERT_EQUAL(0, count_in("talk to them", finished.output));
    CPPUNIT_ASSERT(
        finished.error.ends_with("\nno node is left in this terminal\n"));
  }
}

// The nodes end even if the launcher is killed and can't stop them.
TEST(no_node_survives_its_launcher) {
  Launched cluster("serve");
  cluster.await_ready();

  cluster.process().send_signal(SIGKILL);

  for (std::size_t id = 1; id <= 3; ++id) await_end_of(cluster.pid(id));
}

// The launcher exits with status 0, and leaves no process and no data, which
// would take 16 MiB for each node.
TEST(each_signal_ends_all_nodes_with_their_temporary_directory) {
  for (const int signal : {SIGTERM, SIGINT, SIGHUP}) {
    Launched cluster("serve", /*taken=*/"", /*has_data=*/true);
    cluster.await_ready();
    std::filesystem::create_directory(cluster.data_dir() + "/node-1");

    cluster.process().send_signal(signal);

    const Finished finished = cluster.process().finish();
    CPPUNIT_ASSERT_EQUAL_MESSAGE(
        finished.error, "exited with status 0"s, describe(finished.status));
    for (std::size_t id = 1; id <= 3; ++id) {
      CPPUNIT_ASSERT_EQUAL(-1, kill(cluster.pid(id), 0));
    }
    CPPUNIT_ASSERT_EQUAL(""s, cluster.data_dir());
  }
}

// The data may show the cause of the crash.
TEST(after_a_crash_the_temporary_directory_is_kept_and_named) {
  Launched cluster("serve", /*taken=*/"", /*has_data=*/true);
  cluster.await_ready();
  CPPUNIT_ASSERT_EQUAL(0, kill(cluster.pid(3), SIGKILL));
  cluster.process().wait_for_error("To restart it");

  cluster.process().send_signal(SIGTERM);

  const std::string error = cluster.process().finish().error;
  CPPUNIT_ASSERT(!cluster.data_dir().empty());
  expect_part("a node has crashed, so the nodes' data is kept in " +
                  cluster.data_dir() + "\n",
              error);
}

// The launcher has not made that file, and can't know what a damaged log held.
TEST(a_directory_with_a_users_file_or_a_damaged_log_is_kept) {
  for (const std::string name : {"backup", "00000001.log"}) {
    Launched cluster("serve", /*taken=*/"", /*has_data=*/true);
    cluster.await_ready();
    const std::string file = cluster.data_dir() + "/" + name;
    std::ofstream(file) << "precious";

    cluster.process().send_signal(SIGINT);

    expect_part("is not empty", cluster.process().finish().error);
    CPPUNIT_ASSERT_EQUAL("precious"s, text_of_file(file));
  }
}

// The user may paste the command after the launcher has ended.
TEST(no_signal_removes_a_directory_that_a_printed_command_needs) {
  for (const int signal : {SIGTERM, SIGINT, SIGHUP}) {
    Launched cluster("serve", /*taken=*/"", /*has_data=*/true);
    cluster.await_ready();
    CPPUNIT_ASSERT_EQUAL(0, kill(cluster.pid(3), SIGTERM));
    cluster.process().wait_for_error("To restart it, run");

    cluster.process().send_signal(signal);

    const std::string error = cluster.process().finish().error;
    CPPUNIT_ASSERT(!cluster.data_dir().empty());
    CPPUNIT_ASSERT_EQUAL_MESSAGE(
        error, 1, count_in("a command above can restart", error));
  }
}

// A node that has joined by hand is unknown to the launcher.
TEST(no_signal_removes_a_directory_that_another_node_uses) {
  for (const int signal : {SIGTERM, SIGINT, SIGHUP}) {
    Launched cluster("serve", /*taken=*/"", /*has_data=*/true);
    cluster.await_ready();
    const PosixDirectory joined(cluster.data_dir() + "/more/node-4");

    cluster.process().send_signal(signal);

    const std::string error = cluster.process().finish().error;
    CPPUNIT_ASSERT(std::filesystem::exists(joined.path()));
    CPPUNIT_ASSERT_EQUAL(1, count_in("started elsewhere still runs", error));
  }
}

// The launcher prints one error, instead of one from each node.
TEST(an_address_in_use_starts_no_node) {
  LineServer other({.address = "127.0.0.1:0"});
  const std::string taken = "127.0.0.1:" + std::to_string(other.port());
  Launched cluster("serve", taken);

  const Finished finished = cluster.process().finish();

  CPPUNIT_ASSERT_EQUAL("exited with status 1"s, describe(finished.status));
  CPPUNIT_ASSERT_EQUAL(""s, finished.output);
  CPPUNIT_ASSERT_EQUAL(
      "error: cannot listen on " + taken +
          ": the port is in use by another process; nothing was changed. "
          "Stop that process, or choose other ports (--base-port, "
          "--cluster)\n",
      finished.error);
}

// No process is in the way, so the user is not told to stop one.
TEST(a_name_that_does_not_resolve_starts_no_node) {
  Launched cluster("serve", "no-such-host.invalid:7001");

  const Finished finished = cluster.process().finish();

  CPPUNIT_ASSERT_EQUAL("exited with status 1"s, describe(finished.status));
  CPPUNIT_ASSERT_MESSAGE(
      finished.error,
      finished.error.starts_with(
          "error: cannot listen on no-such-host.invalid:7001: ") &&
          finished.error.ends_with(
              "; nothing was changed. Give an address of this machine, in "
              "the file of --cluster or with --listen\n"));
}

// `bazel clean` may delete the program of a running cluster before a node is
// restarted. The launcher then runs its own executable. Here that is this test
// program, whose argument selects no test.
TEST(a_node_starts_though_its_program_was_deleted) {
  LocalNodes nodes(/*environment=*/{});
  auto& node = nodes.start({.id = 1}, {"/no/such/program", "no such test"});
  CPPUNIT_ASSERT_EQUAL(0, node.process.wait(patience()).value().signal);
}

}  // namespace raft::local_cluster_test
