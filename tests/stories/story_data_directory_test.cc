// A node's data directory as its operators meet it: whose it is, and what
// becomes of a node that can't trust what it finds there.
#include <filesystem>
#include <fstream>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "common/cluster/cluster.h"
#include "common/files/files.h"
#include "common/json.h"
#include "tests/parts/stored_log.h"
#include "tests/stories/data_directories.h"
#include "tests/support/client_program.h"
#include "tests/support/port_block.h"
#include "tests/support/program.h"
#include "tests/support/reserved_port.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"

namespace raft::story_data_directory_test {

using Words = std::vector<std::string>;

std::unique_ptr<Storage> storage_in(const std::string& data) {
  auto storage =
      Storage::open(std::make_unique<PosixDirectory>(data + "/node-1"),
                    owner_in("test", 1, {1}));
  CPPUNIT_ASSERT(storage.has_value());
  return std::move(*storage);
}

struct Fixture : Test {
  std::string cluster_file(const std::vector<NodeAddress>& nodes) const {
    return directory_.write("cluster-of-" + std::to_string(nodes.size()),
                            JsonWriter()
                                .add("cluster_id", "test")
                                .add_objects("nodes", json_of(nodes))
                                .text());
  }

  // Of a server that is a cluster by itself.
  Words command(const std::string& data,
                const ReservedPort& client,
                const ReservedPort& peer) const {
    return {RAFT_STAGE "/server",
            "--id",
            "1",
            "--cluster",
            cluster_file({{1, client.address(), peer.address()}}),
            "--data-dir",
            data};
  }

  Words command(const std::string& data) const {
    return command(data, client_, peer_);
  }

  // A data directory of node 1 that holds something.
  void found(const std::string& data) const {
    Program server(command(data));
    server.wait_for_output("serves clients");
    put("k", "precious");
    put("other", "v");
    end(server);
  }

  // The entry that holds `command` then.
  static Entry append_to(const std::string& data, const std::string& command) {
    const auto storage = storage_in(data);
    const Entry last = take_entries(*storage).back();
    const Entry entry{
        .term = last.term, .index = last.index + 1, .command = command};
    append(*storage, {entry});
    return entry;
  }

  void put(const std::string& key, const std::string& value) const {
    CPPUNIT_ASSERT_EQUAL(
        printed(""),
        run_client(RAFT_STAGE, client_.address(), {"put", key, value}));
  }

  const TemporaryDirectory directory_;
  const ReservedPort client_;
  const ReservedPort peer_;
};

#if RAFT_HAS_SNAPSHOTS
TEST(a_node_does_not_start_with_a_damaged_snapshot) {
  const std::string data = directory_.file("data");
  {
    Program server(command(data));
    server.wait_for_output("serves clients");
    put("k", "precious");
    CPPUNIT_ASSERT_EQUAL(
        0, run_client(RAFT_STAGE, client_.address(), {"snapshot"}).status);
    put("other", "v");  // The log begins after the snapshot by then.
    end(server);
  }
  std::string file;
  for (const auto& one : files_in(data)) {
    if (one.first.ends_with(".snapshot")) file = one.first;
  }
  std::string bytes = text_of_file(file);
  bytes.at(bytes.find("precious")) ^= 1;
  std::ofstream(file, std::ios::binary) << bytes;
  const std::string newer = directory_.write(
      "data/node-1/00000000000000000099.snapshot", "left by a crash");

  const std::string error = expect_refusal(command(data));

  expect_part(".snapshot is damaged", error);
  expect_part("Restore the file, or replace the node", error);
  CPPUNIT_ASSERT(bytes == text_of_file(file));
  CPPUNIT_ASSERT(std::filesystem::exists(newer));

  // Without its last record, all others are valid.
  bytes.at(bytes.find("qrecious")) ^= 1;
  std::ofstream(file, std::ios::binary) << bytes.substr(0, bytes.size() - 9);
  expect_part(".snapshot is damaged", expect_refusal(command(data)));
  CPPUNIT_ASSERT(std::filesystem::exists(newer));

  std::ofstream(file, std::ios::binary) << bytes;
  Program server(command(data));
  server.wait_for_output("serves clients");
  CPPUNIT_ASSERT(!std::filesystem::exists(newer));
}
#endif

#if RAFT_HAS_MEMBERS
// If the new disk is not mounted, the old copy shows through: see operating.md.
TEST(a_node_does_not_start_on_data_that_was_moved_away) {
  const std::string data = directory_.file("data");
  found(data);
  directory_.write("data/node-1/moved", "");
  const auto before = files_in(data);

  expect_part("Is that disk mounted?", expect_refusal(command(data)));

  CPPUNIT_ASSERT(before == files_in(data));
}
#endif

// The operator has chosen other ports, and has taken the file for a stale one.
TEST(a_second_server_is_refused_after_the_file_lock_was_deleted_D_16) {
  const std::string data = directory_.file("data");
  Program server(command(data));
  server.wait_for_output("serves clients");
  std::filesystem::remove(data + "/node-1/lock");
  const ReservedPort client;
  const ReservedPort peer;

  const std::string error = expect_refusal(command(data, client, peer));

  expect_part(data + "/node-1 is in use by another process", error);
  end(server);
}

// A copy in the order of the names takes that file last.
TEST(a_directory_that_lacks_the_file_lock_is_refused) {
  const std::string data = directory_.file("data");
  found(data);
  std::filesystem::remove(data + "/node-1/lock");

  for (const bool is_log_empty : {false, true}) {
    if (is_log_empty) {
      std::filesystem::resize_file(data + "/node-1/00000001.log", 0);
    }
    const auto before = files_in(data);
    expect_part("lock, which notes where the log ends, is missing",
                expect_refusal(command(data)));
    CPPUNIT_ASSERT(before == files_in(data));
  }
}

// Whoever starts a node twice finds its log as it was, or none.
TEST(a_port_in_use_is_refused_before_anything_is_written) {
  const std::string data = directory_.file("data");
  found(data);
  const auto before = files_in(data);
  const std::string trace = directory_.file("trace");
  const std::string fresh = directory_.file("fresh");
  Program server(command(directory_.file("other")));
  server.wait_for_output("serves clients");

  const ReservedPort free;
  for (const std::string& path : {data, fresh}) {
    for (Words words :
         {command(path, client_, free), command(path, free, peer_)}) {
      words.insert(words.end(), {"--trace", trace});
      expect_part("in use by another process", expect_refusal(words));
    }
  }

  CPPUNIT_ASSERT(files_in(data) == before);
  CPPUNIT_ASSERT(!std::filesystem::exists(fresh));
  CPPUNIT_ASSERT(!std::filesystem::exists(trace));
  end(server);
}

#if !RAFT_HAS_MEMBERS
// If node 1 alone refused, the others would be a majority without its data.
// Where the members can change, the log says who they are.
TEST(a_local_cluster_with_other_members_starts_no_node) {
  const std::string data = directory_.file("data");
  found(data);
  const auto before = files_in(data);

  const PortBlock ports(3);
  const Cluster three =
      built_in_cluster(3, static_cast<std::uint64_t>(ports.base()));
  const std::string error = expect_refusal({RAFT_STAGE "/server",
                                            "--cluster",
                                            cluster_file(three.nodes),
                                            "--data-dir",
                                            data});

  expect_part("members {1}", error);
  expect_part("members {1, 2, 3}", error);
  CPPUNIT_ASSERT(files_in(data) == before);
}
#endif

// The log is whole, but says something that only its writer understands, as
// after a step back to an older program.
TEST(a_command_of_another_program_is_not_skipped) {
  const std::string data = directory_.file("data");
  found(data);
  const Entry strange = append_to(data, "6:rename,3:k,1:l,");

  Program server(command(data));
  CPPUNIT_ASSERT_EQUAL(std::string("exited with status 1"),
                       describe(server.wait()));
  expect_part("entry " + std::to_string(strange.index) + " of term " +
                  std::to_string(strange.term) +
                  " holds a command that this program does not know",
              server.error());

  const auto log = take_entries(*storage_in(data));
  CPPUNIT_ASSERT(log.at(strange.index - 1) == strange);
}

}  // namespace raft::story_data_directory_test
