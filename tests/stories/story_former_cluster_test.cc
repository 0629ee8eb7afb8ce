// A cluster of three outlives its program: it goes on with the directories
// that stage 7 of release fadf0825 has written, also with restored ones.
//
// The release's own servers wrote the archive, as the built-in cluster. Never
// write it anew. It has:
//
//   data      The cluster put "a", each node took a snapshot, and it put "b".
//   backup    The client saved it between these two puts.
//   restored  A second cluster began with `backup`, and put "c". A third one
//             began with a backup of the second, and has this directory. It put
//             "d", nodes 1 and 2 took a snapshot, and it put "e".
#include <map>
#include <string>
#include <vector>

#include "tests/stories/data_directories.h"
#include "tests/support/client_program.h"
#include "tests/support/expect_part.h"
#include "tests/support/http_cluster.h"
#include "tests/support/port_block.h"
#include "tests/support/program.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"

namespace raft::story_former_cluster_test {

using Words = std::vector<std::string>;

const std::string kServer = RAFT_STAGE "/server";
const std::string kData = "a\t1\nb\t2\n";
const std::string kRestored = "a\t1\nc\t3\nd\t4\ne\t5\n";

struct Fixture : Test {
  void setUp() override {
    unpack_stored("stage7_cluster_fadf0825", files_.path());
  }

  Words command(const std::string& program, const std::string& data) const {
    return {program,
            "--nodes=3",
            "--base-port=" + std::to_string(ports_.base()),
            "--data-dir=" + files_.file(data)};
  }

  // Stops all nodes, and starts nodes 1 to `last`.
  void start(const std::string& program,
             const std::string& data,
             int last = 3,
             const Words& more = {}) {
    stop();
    for (int id = 1; id <= last; ++id) {
      Words words = command(program, data);
      words.push_back("--id=" + std::to_string(id));
      words.insert(words.end(), more.begin(), more.end());
      nodes_.try_emplace(id, words);
    }
    for (auto& [id, node] : nodes_) node.wait_for_output("serves clients");
  }

  void stop() {
    for (auto& [id, node] : nodes_) end(node);
    nodes_.clear();
  }

  // The client asks all nodes, and refuses if they seem to be of two clusters.
  void put(const std::string& key, const std::string& value) const {
    CPPUNIT_ASSERT_EQUAL(
        printed(""),
        run_client(RAFT_STAGE, ports_.servers(), {"put", key, value}));
  }

  // A running node takes a snapshot. Returns the bytes of its file.
  std::string take_snapshot(int id, const std::string& data) const {
    const ClientResult taken =
        run_client(RAFT_STAGE, ports_.address(id), {"snapshot"});
    CPPUNIT_ASSERT_EQUAL_MESSAGE(taken.error, 0, taken.status);
    const std::string index = std::to_string(std::stoull(taken.output));
    return text_of_file(files_.file(data) + "/node-" + std::to_string(id) +
                        "/" + std::string(20 - index.size(), '0') + index +
                        ".snapshot");
  }

  void expect_at_each_node(const std::string& list) const {
    for (int id = 1; id <= 3; ++id) {
      CPPUNIT_ASSERT_EQUAL(
          printed(list), run_client(RAFT_STAGE, ports_.address(id), {"list"}));
    }
  }

  void expect_status(const char* field, const std::string& value) const {
    for (int id = 1; id <= 3; ++id) {
      const HttpResponse status =
          ask(ports_.address(id), get_request("/v1/status"));
      CPPUNIT_ASSERT_EQUAL(value, json_of(status).string(field).value());
    }
  }

  void expect_opens_whole(const std::string& data, const std::string& list) {
    start(kServer, data);
    expect_at_each_node(list);
    put("x", "before");
    for (int id = 1; id <= 3; ++id) take_snapshot(id, data);
    put("y", "after");

    start(kServer, data);
    expect_at_each_node(list + "x\tbefore\ny\tafter\n");
  }

  const TemporaryDirectory files_;
  const PortBlock ports_{3};
  std::map<int, Program> nodes_;
};

TEST(its_directories_open_whole_also_after_a_further_snapshot) {
  expect_opens_whole("data", kData);
}

TEST(its_restored_directories_open_whole_also_after_a_further_snapshot) {
  expect_opens_whole("restored", kRestored);

  expect_status("cluster_id", "local-562067763");
  expect_part("cluster local-3765037502", take_snapshot(1, "restored"));
}

// It checks the directories of all nodes first.
TEST(one_command_starts_its_restored_cluster) {
  Program cluster(command(kServer, "restored"));
  cluster.wait_for_output("ready");

  expect_at_each_node(kRestored);
  end(cluster);
}

#if RAFT_HAS_GUARD
const std::string kStage7 = "stage7_compaction/node_server";

TEST(its_backup_is_restored_whole) {
  start(kServer, "new", 3, {"--restore=" + files_.file("backup")});

  expect_at_each_node("a\t1\n");
}

// Node 3 stays as the release has left it, and later needs a snapshot.
TEST(it_stays_one_cluster_if_stage_7_has_gone_on_without_a_node) {
  start(kStage7, "restored", 2);
  put("x", "before");
  for (int id = 1; id <= 2; ++id) take_snapshot(id, "restored");
  put("y", "after");

  start(kServer, "restored");

  expect_at_each_node(kRestored + "x\tbefore\ny\tafter\n");
  expect_status("log_origin", "562067763-868234032");
  put("z", "new");
}

TEST(a_new_cluster_of_stage_7_opens_whole) {
  start(kStage7, "new");
  put("a", "1");
  for (int id = 1; id <= 2; ++id) take_snapshot(id, "new");
  put("b", "2");

  expect_opens_whole("new", kData);
}
#else
TEST(the_refusal_of_a_restore_names_the_stage_that_reads_the_backup) {
  Words restore = command(kServer, "new");
  restore.push_back("--restore=" + files_.file("backup"));

  expect_part("has no option --restore; stage8_membership adds it. That stage",
              expect_refusal(restore));
}

TEST(the_refusal_of_a_backup_names_the_stage_that_saves_one) {
  for (const std::string option : {"--output=file", "--keep=3", "--stale"}) {
    const ClientResult refused =
        run_client(RAFT_STAGE, ports_.servers(), {"snapshot", option});

    CPPUNIT_ASSERT_EQUAL(failed(2), refused);
    expect_part("stage8_membership adds it. For a backup", refused.error);
  }
}
#endif

}  // namespace raft::story_former_cluster_test
