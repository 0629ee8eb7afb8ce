// All nodes are lost for good, and there is a backup: a new cluster begins with
// it (§7). Nodes of the old one, should they come back, never join it.
#include <filesystem>
#include <string>
#include <vector>

#include "common/journal/last_file.h"
#include "tests/stories/data_directories.h"
#include "tests/support/http_cluster.h"
#include "tests/support/port_block.h"
#include "tests/support/program.h"
#include "tests/support/reserved_port.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"
#include "tests/support/test_cluster.h"

namespace raft::story_backup_test {

using namespace std::string_literals;

using Words = std::vector<std::string>;

constexpr int kNodes = 3;

// Gives a node's directory the file "lock" that a restore writes first.
void begin_restore_in(const std::string& path) {
  PosixDirectory directory(path);
  std::filesystem::resize_file(path + "/lock", 0);
  note_creation(directory);
}

struct Fixture : Test {
  // A local cluster keeps its data there. Each test has a process of its own.
  Fixture() { setenv("TMPDIR", temporary_.path().c_str(), 1); }

  // A server's command, for the built-in addresses.
  Words local(const Words& more) const {
    Words words = {RAFT_STAGE "/server",
                   "--nodes",
                   std::to_string(kNodes),
                   "--base-port",
                   std::to_string(ports_.base())};
    words.insert(words.end(), more.begin(), more.end());
    return words;
  }

  // Which has k = v, and then is gone. Returns the file.
  std::string back_up_a_local_cluster(const Words& options = {}) const {
    std::string backup = directory_.file("backup");
    Program server(local(options));
    server.wait_for_output("ready");
    expect(printed(""), {"put", "k", "v"});
    CPPUNIT_ASSERT_EQUAL(0, client({"snapshot", "--output", backup}).status);
    end(server);
    return backup;
  }

  ClientResult client(const Words& words) const {
    return run_client(RAFT_STAGE, ports_.servers(), words);
  }

  void expect(const ClientResult& expected, const Words& words) const {
    CPPUNIT_ASSERT_EQUAL_MESSAGE(words.front(), expected, client(words));
  }

  const TemporaryDirectory temporary_;
  const TemporaryDirectory directory_;
  const PortBlock ports_{kNodes};
};

// On the built-in addresses, as a learner has them. The backup is for the first
// start only, and the data directory knows the rest.
TEST(a_restored_cluster_goes_on_when_it_is_started_again) {
  const std::string backup = back_up_a_local_cluster();
  const Words data = {"--data-dir", directory_.file("data")};
  {
    Program first(local({data[0], data[1], "--restore", backup}));
    first.wait_for_output("ready");
    expect(printed("v\n"), {"get", "k"});
    expect(printed(""), {"put", "k", "w"});
    end(first);
  }
  Program second(local(data));
  second.wait_for_output("ready");
  expect(printed("w\n"), {"get", "k"});
  end(second);

  expect_part("is not empty",
              expect_refusal(local({data[0], data[1], "--restore", backup})));
}

// The backup can't know of the first restore, nor of the tokens since.
TEST(fencing_tokens_rise_when_a_backup_is_restored_twice) {
  const std::string backup = back_up_a_local_cluster();
  std::uint64_t highest = 0;
  for (const char* data : {"first", "second"}) {
    Program server(
        local({"--data-dir", directory_.file(data), "--restore", backup}));
    server.wait_for_output("ready");
    for (int owner = 0; owner < 2; ++owner) {
      const std::uint64_t token = std::stoull(
          client({"lock", "l", "--", "sh", "-c", "echo $RAFT_LOCK_INDEX"})
              .output);
      CPPUNIT_ASSERT(token > highest);
      highest = token;
    }
    end(server);
  }
}

// It would begin without the backup's data, if the others are a majority.
TEST(a_cluster_that_was_restored_in_part_does_not_start) {
  const std::string backup = back_up_a_local_cluster();
  const std::string data = directory_.file("data");
  Program first(local({"--id", "1", "--data-dir", data, "--restore", backup}));
  first.wait_for_output("serves clients");
  end(first);
  std::filesystem::create_directory(data + "/node-2");
  begin_restore_in(data + "/node-3");
  directory_.write("data/node-3/taken.part", "x");

  expect_part("a --restore was interrupted",
              expect_refusal(local({"--id", "3", "--data-dir", data})));
}

// It has the same address as before, and would be a majority with one more.
TEST(a_node_of_the_old_cluster_does_not_join_the_new_one) {
  const Words old_data = {"--data-dir", directory_.file("old")};
  const std::string backup = back_up_a_local_cluster(old_data);
  const Words new_data = {"--data-dir", directory_.file("new")};
  std::vector<std::unique_ptr<Program>> nodes;
  for (const char* id : {"1", "2", "3"}) {
    nodes.push_back(std::make_unique<Program>(
        local({"--id", id, new_data[0], new_data[1], "--restore", backup})));
  }
  for (const auto& node : nodes) node->wait_for_output("serves clients");
  expect(printed("v\n"), {"get", "k"});
  end(*nodes.back());
  nodes.pop_back();

  // It asks the others for their votes, and they say who they are.
  Program old(local({"--id", "3", old_data[0], old_data[1]}));
  CPPUNIT_ASSERT_EQUAL(1, old.wait().code);
  expect_part("which was restored from a backup of local.", old.error());

  expect(printed(""), {"put", "k", "w"});
  for (const auto& node : nodes) end(*node);
}

// A majority is lost for good, and nobody has saved anything. The file of a
// snapshot that the last node takes is a backup.
TEST(the_last_node_of_a_lost_majority_has_a_backup) {
  std::string backup;
  {
    TestCluster cluster(RAFT_STAGE, {.nodes = kNodes});
    cluster.start();
    const HttpCluster http(cluster);
    http.ask_leader(put_request("k", "v"));
    http.wait_for_value(3, "k", "v");
    for (NodeId id : {1, 2}) cluster.node(id).kill();
    // The node can't know whether it has the last writes.
    const HttpResponse refused =
        http.ask(3, {.method = "POST", .target = "/v1/snapshot"});
    CPPUNIT_ASSERT_EQUAL("503 unavailable not_executed"s, summary_of(refused));
    const HttpResponse taken = http.ask(
        3, {.method = "POST", .target = "/v1/snapshot?consistency=stale"});
    CPPUNIT_ASSERT_EQUAL("200 ok"s, summary_of(taken));
    cluster.node(3).stop();
    for (const auto& [name, bytes] : files_in(cluster.data_directory(3))) {
      if (name.ends_with(".snapshot")) {
        backup = directory_.write("copy", bytes);
      }
    }
  }
  Program restored(local({"--restore", backup}));
  restored.wait_for_output("ready");
  expect(printed("v\n"), {"get", "k"});
  end(restored);
}

// It has all that was acknowledged before the command.
TEST(a_backup_is_made_while_clients_write_and_snapshots_are_taken) {
  TestCluster cluster(
      RAFT_STAGE,
      {.nodes = kNodes, .server_options = {"--snapshot-log-bytes", "50000"}});
  cluster.start();
  const std::string value(100'000, 'x');
  for (int i = 0; i < 30; ++i) {
    const std::string key = "k" + std::to_string(i);
    const ClientResult put =
        run_client(RAFT_STAGE, cluster.client_addresses(), {"put", key, value});
    CPPUNIT_ASSERT_EQUAL(printed(""), put);
  }
  ClientProgram load(RAFT_STAGE,
                     cluster.client_addresses(),
                     {"bench", "--seconds", "2", "--value-bytes", "1000"});
  const std::string backup = directory_.file("backup");
  for (int i = 0; i < 3; ++i) {
    const ClientResult made = run_client(RAFT_STAGE,
                                         cluster.client_addresses(),
                                         {"snapshot", "--output", backup});
    CPPUNIT_ASSERT_EQUAL_MESSAGE(made.error, 0, made.status);
    CPPUNIT_ASSERT(std::stoull(made.output) > 30);
  }
  CPPUNIT_ASSERT_EQUAL(0, load.wait().status);
  cluster.stop();

  Program restored(local({"--restore", backup}));
  restored.wait_for_output("ready");
  for (const char* key : {"k0", "k29"}) {
    expect(printed(value + "\n"), {"get", key});
  }
  end(restored);
}

// And nothing else goes there: a pipe may lead to another machine.
TEST(a_backup_may_go_to_stdout) {
  TestCluster cluster(RAFT_STAGE, {.nodes = 1});
  cluster.start();
  CPPUNIT_ASSERT_EQUAL(printed(""), cluster.run_client(1, {"put", "k", "v"}));
  const std::string file = directory_.file("backup");
  CPPUNIT_ASSERT_EQUAL(
      0, cluster.run_client(1, {"snapshot", "--output", file}).status);

  for (const char* name : {"-", "/dev/stdout"}) {
    CPPUNIT_ASSERT_EQUAL(
        printed(text_of_file(file)),
        cluster.run_client(1, {"snapshot", "--json", "--output", name}));
  }
}

// Status 5 is for output that could not be written.
TEST(a_backup_that_fails_leaves_the_old_one) {
  TestCluster cluster(RAFT_STAGE, {.nodes = 1});
  cluster.start();
  const std::string old = directory_.write("backup", "old");

  const ClientResult no_directory = cluster.run_client(
      1, {"snapshot", "--output", directory_.file("no/backup")});
  CPPUNIT_ASSERT_EQUAL(failed(5), no_directory);
  expect_part("No such file or directory", no_directory.error);

  cluster.node(1).kill();
  const ClientResult no_server = cluster.run_client(
      1, {"--timeout-ms", "300", "snapshot", "--output", old});
  CPPUNIT_ASSERT_EQUAL(failed(3), no_server);
  CPPUNIT_ASSERT_EQUAL("old"s, text_of_file(old));
  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, files_in(directory_.path()).size());
}

// The first attempt has written the snapshot, and died before it had a log.
// Node 1 had not finished its snapshot.
TEST(a_restore_that_was_interrupted_can_be_repeated) {
  const std::string data = directory_.file("data");
  const Words restore =
      local({"--data-dir", data, "--restore", back_up_a_local_cluster()});
  {
    Program first(restore);
    first.wait_for_output("ready");
    end(first);
  }
  for (const auto& [file, bytes] : files_in(data)) {
    if (file.ends_with(".log")) std::filesystem::remove(file);
    if (file.ends_with("/lock")) {
      begin_restore_in(std::filesystem::path(file).parent_path());
    }
    if (file.starts_with(data + "/node-1/") && file.ends_with(".snapshot")) {
      std::filesystem::rename(file, data + "/node-1/taken.part");
    }
  }

  Program second(restore);
  second.wait_for_output("ready");

  expect(printed("v\n"), {"get", "k"});
  end(second);
}

// A clean-up job has emptied all files named *.log.
TEST(a_restore_line_that_has_stayed_does_not_replace_a_truncated_log) {
  const std::string data = directory_.file("data");
  const std::string config = directory_.write(
      "server.conf", "restore = " + back_up_a_local_cluster() + "\n");
  const Words command =
      local({"--id", "1", "--data-dir", data, "--config", config});
  Program first(command);
  first.wait_for_output("serves clients");
  end(first);
  for (const auto& [file, bytes] : files_in(data)) {
    if (file.ends_with(".log")) std::filesystem::resize_file(file, 0);
  }
  const auto before = files_in(data);

  expect_part(".log was truncated to 0 bytes", expect_refusal(command));

  CPPUNIT_ASSERT(before == files_in(data));
}

// The log is lost, so this snapshot may be the last copy of later writes.
TEST(a_restore_does_not_delete_another_snapshot) {
  const std::string backup = back_up_a_local_cluster();
  const std::string data = directory_.file("data");
  begin_restore_in(data + "/node-1");
  const std::string snapshot = directory_.write(
      "data/node-1/00000000000000000900.snapshot", "later writes");

  const std::string error = expect_refusal(
      local({"--id", "1", "--data-dir", data, "--restore", backup}));

  expect_part("is not empty", error);
  CPPUNIT_ASSERT_EQUAL("later writes"s, text_of_file(snapshot));
}

// And no directory is made.
TEST(what_cannot_be_restored_is_refused_in_one_line) {
  TestCluster cluster(RAFT_STAGE, {.nodes = 1});
  cluster.start();
  const std::string backup = directory_.file("backup");
  CPPUNIT_ASSERT_EQUAL(
      0, cluster.run_client(1, {"snapshot", "--output", backup}).status);
  cluster.stop();
  const std::string data = directory_.file("data");
  const auto refusal = [&](const std::string& file, Words more) {
    more.insert(more.end(), {"--data-dir", data, "--restore", file});
    const std::string error = expect_refusal(local(more));
    CPPUNIT_ASSERT(!std::filesystem::exists(data));
    return error;
  };

  std::string bytes = text_of_file(backup);
  bytes[bytes.size() / 2] ^= 1;
  const std::string damaged = directory_.write("damaged", bytes);
  for (const Words& who : {Words{}, Words{"--id", "1"}}) {
    expect_part(damaged + " is damaged at offset ", refusal(damaged, who));
    expect_part("cannot read", refusal(directory_.file("none"), who));
    expect_part("is damaged at offset 0",
                refusal(directory_.write("empty", ""), who));
  }
  const ReservedPort client;
  const ReservedPort peer;
  expect_part("Leave out --join or --restore",
              refusal(backup,
                      {"--id",
                       "4",
                       "--join",
                       "--client-address",
                       client.address(),
                       "--peer-address",
                       peer.address()}));
  const std::string same = directory_.write(
      "cluster",
      R"({"cluster_id":"test","nodes":[{"id":1,"client":")" +
          ports_.address(1) + R"(","peer":")" + ports_.address(2) + "\"}]}");
  const std::string error = expect_refusal({RAFT_STAGE "/server",
                                            "--id",
                                            "1",
                                            "--cluster",
                                            same,
                                            "--data-dir",
                                            data,
                                            "--restore",
                                            backup});
  expect_part("is that of cluster test", error);
  CPPUNIT_ASSERT(!std::filesystem::exists(data));
}

}  // namespace raft::story_backup_test
