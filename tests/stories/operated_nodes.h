// Three nodes that an operator starts one by one, with a data directory for
// each start.
//
//   OperatedNodes nodes(RAFT_STAGE);
//   nodes.start(2, "data");
//   nodes.start(3, "data");
//   nodes.put("k", "v");
//   nodes.start(1, "other");
//   nodes.expect_end(1, {"the data of another cluster"});
#pragma once

#include <cppunit/extensions/HelperMacros.h>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "tests/stories/data_directories.h"
#include "tests/support/client_program.h"
#include "tests/support/expect_part.h"
#include "tests/support/http_cluster.h"
#include "tests/support/port_block.h"
#include "tests/support/program.h"
#include "tests/support/reserved_port.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/wait_until.h"

namespace raft {

class OperatedNodes {
 public:
  using Words = std::vector<std::string>;

  // The programs are those of `stage`.
  explicit OperatedNodes(std::string stage) : stage_(std::move(stage)) {
    name("first");
  }

  void start(int id, const std::string& data, const Words& more = {}) {
    Words words = {stage_ + "/server",
                   "--id",
                   std::to_string(id),
                   "--cluster",
                   cluster_file_,
                   "--data-dir",
                   directory_.file(data)};
    words.insert(words.end(), more.begin(), more.end());
    programs_.erase(id);
    programs_.try_emplace(id, words);
  }

  // Starts a node that responds to clients, but that no other node can call.
  void start_deaf(int id, const std::string& data) {
    const std::string listen = ports_.address(id) + "," + elsewhere_.address();
    start(id, data, {"--listen", listen});
    wait_until_served(id);
  }

  // Returns the options that make a node listen at the addresses of node
  // `other`.
  Words in_place_of(int other) const {
    return {"--listen",
            ports_.address(other) + "," + ports_.address(100 + other)};
  }

  void stop(int id) {
    end(programs_.at(id));
    programs_.erase(id);
  }
  void kill(int id) { programs_.erase(id); }
  void stop_all() {
    while (!programs_.empty()) stop(programs_.begin()->first);
  }

  // Checks that the node exits with status 1, and that its stderr has all
  // `parts`.
  void expect_end(int id, const Words& parts) {
    Program& program = programs_.at(id);
    CPPUNIT_ASSERT_EQUAL(1, program.wait().code);
    for (const std::string& part : parts) expect_part(part, program.error());
    programs_.erase(id);
  }

  void put(const std::string& key, const std::string& value) const {
    const ClientResult done = client(ports_.servers(), {"put", key, value});
    CPPUNIT_ASSERT_EQUAL(printed(""), done);
  }

  // The same, but repeats the put while the client refuses two clusters.
  void put_at_last(const std::string& key, const std::string& value) const {
    ClientResult done;
    wait_until("a put that finds one cluster", [&] {
      done = client(ports_.servers(), {"put", key, value});
      return !done.error.contains("two clusters");
    });
    CPPUNIT_ASSERT_EQUAL(printed(""), done);
  }

  // Checks the key's value by a get at this node. Afterwards, the node is known
  // to have applied the write.
  void expect_at(int id,
                 const std::string& key,
                 const std::string& value) const {
    const ClientResult got = client(ports_.address(id), {"get", key});
    CPPUNIT_ASSERT_EQUAL_MESSAGE(logs(), printed(value + "\n"), got);
  }

  // Checks that the node refuses the client's command, with `why` in the error.
  // Until a leader is elected, it refuses for another reason.
  void expect_refused(int id, Words command, const std::string& why) const {
    command.insert(command.begin(), {"--timeout-ms", "2000"});
    wait_until(why, [&] {
      const ClientResult result = client(ports_.address(id), command);
      CPPUNIT_ASSERT(result.status != 0);
      return result.error.contains(why);
    });
  }

  // Repeats an HTTP request until the node's response contains `why`. This is
  // for requests that the client program would not send.
  void wait_until_refused(int id,
                          const HttpRequest& request,
                          const std::string& why) const {
    wait_until(why, [&] {
      return ask(ports_.address(id), request).body.contains(why);
    });
  }

  // A backup in which `key` has the value, of a cluster that is gone.
  std::string back_up(const std::string& key, const std::string& value) {
    const std::string backup = directory_.file("backup-" + value);
    const std::string data = "old-" + value;
    for (int id = 1; id <= kNodes; ++id) start(id, data);
    put(key, value);
    const ClientResult done =
        client(ports_.servers(), {"snapshot", "--output", backup});
    CPPUNIT_ASSERT_EQUAL(0, done.status);
    stop_all();
    name("restored");
    return backup;
  }

  // Saves a backup of one node's data, and returns its path.
  std::string save(int id, const std::string& file, Words options = {}) const {
    const std::string backup = directory_.file(file);
    options.insert(options.end(), {"snapshot", "--output", backup});
    const ClientResult done = client(ports_.address(id), options);
    CPPUNIT_ASSERT_EQUAL_MESSAGE(done.error, 0, done.status);
    return backup;
  }

  // Checks that `snapshot --stale`, given all nodes' addresses, fails with
  // `why` and writes no file.
  void expect_not_saved(const std::string& why) const {
    const std::string backup = directory_.file("none");
    const ClientResult done =
        client(ports_.servers(), {"snapshot", "--stale", "--output", backup});
    CPPUNIT_ASSERT_EQUAL(3, done.status);
    expect_part(why, done.error);
    CPPUNIT_ASSERT(!std::filesystem::exists(backup));
  }

  // Waits until the node responds to clients, even if it has no leader.
  void wait_until_served(int id) const {
    CPPUNIT_ASSERT_EQUAL(0, client(ports_.address(id), {"status"}).status);
  }

  std::string node_directory(const std::string& data, int id) const {
    return directory_.file(data) + "/node-" + std::to_string(id);
  }

  // Writes the cluster file for later starts. A restored cluster needs a new
  // `cluster_id`.
  void name(const std::string& cluster_id, int nodes = kNodes) {
    std::string list;
    for (int id = 1; id <= nodes; ++id) {
      list += (id == 1 ? "" : ",") + std::string(R"({"id":)") +
              std::to_string(id) + R"(,"client":")" + ports_.address(id) +
              R"(","peer":")" + ports_.address(100 + id) + "\"}";
    }
    cluster_file_ = directory_.write(
        "cluster-" + cluster_id,
        R"({"cluster_id":")" + cluster_id + R"(","nodes":[)" + list + "]}");
  }

 private:
  static constexpr int kNodes = 3;

  ClientResult client(const std::string& servers, const Words& words) const {
    return run_client(stage_, servers, words);
  }

  // Returns what each node has written to stderr since its latest start.
  std::string logs() const {
    std::string all;
    for (const auto& [id, program] : programs_) {
      all += "node " + std::to_string(id) + ":\n" + program.error();
    }
    return all;
  }

  const std::string stage_;
  const TemporaryDirectory directory_;
  const PortBlock ports_{kNodes};
  const ReservedPort elsewhere_;  // which is in no cluster file
  std::string cluster_file_;
  std::map<int, Program> programs_;
};

}  // namespace raft
