// An operator turns on TLS in a running cluster, without downtime. From then
// on, the nodes accept Raft's calls only from holders of a node's certificate.
#include <ctime>
#include <string>
#include <vector>

#include "common/net/http/http_connection.h"
#include "common/net/tls/tls.h"
#include "tests/chaos/chaos_load.h"
#include "tests/stories/members.h"
#include "tests/support/expect_part.h"
#include "tests/support/http_cluster.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"
#include "tests/support/test_authority.h"
#include "tests/support/test_cluster.h"
#include "tests/support/wait_until.h"

namespace raft::story_tls_test {

using namespace std::string_literals;

constexpr std::uint64_t kNodes = 3;

struct Fixture : Test {
  // The options of all servers from their next start on.
  void configure(const std::string& options) const {
    directory_.write("options", options);
  }

  // Makes the test's own connections use TLS, with this certificate ("" for
  // none).
  void use(const std::string& certificate) const {
    TlsOptions options{.authority_file = directory_.file("ca")};
    if (!certificate.empty()) {
      options.certificate_file = directory_.write("own", certificate);
    }
    CPPUNIT_ASSERT(init_tls(options));
  }

  void start_with_tls(const std::string& options) {
    configure(options);
    use(node_);
    http_.start();
  }

  void restart_all(const std::string& options, ChaosLoad& load) {
    configure(options);
    for (NodeId id = 1; id <= kNodes; ++id) {
      await_writes(load, 100);
      CPPUNIT_ASSERT(cluster_.node(id).stop() == ExitStatus{});
      cluster_.node(id).start();
      http_.wait_until_ready();
    }
  }

  // Runs a put and a get with the client program and these options. Returns the
  // get's result, or the put's if that fails.
  ClientResult write_and_read_with(std::vector<std::string> options) const {
    options.insert(options.end(), {"--timeout-ms", "5000"});
    std::vector<std::string> put = options;
    put.insert(put.end(), {"put", "k", "v"});
    const ClientResult done = cluster_.run_client(1, put);
    if (done.status != 0) return done;
    options.insert(options.end(), {"get", "k"});
    return cluster_.run_client(1, options);
  }

  void expect_one_line(const std::string& line) {
    wait_until(line, [&] { return cluster_.node(1).log().contains(line); });
    const std::string log = cluster_.node(1).log();
    CPPUNIT_ASSERT_MESSAGE(log, log.find(line) == log.rfind(line));
  }

  const TestAuthority authority_;
  const std::string node_ = authority_.certify("IP:127.0.0.1");
  const TemporaryDirectory directory_;
  const std::string kTls =
      "tls-ca = " + directory_.write("ca", authority_.pem()) +
      "\ntls-cert = " + directory_.write("node", node_) + "\n";
  // with_lasting_leader() sets election timeouts of just over two seconds.
  TestCluster cluster_{
      RAFT_STAGE,
      {.nodes = kNodes,
       .newcomers = 1,
       .server_options = with_lasting_leader(
           RAFT_STAGE, {"--config", directory_.file("options")})}};
  const HttpCluster http_{cluster_};
};

// First the nodes accept TLS as an option, then the clients use it, and at last
// the nodes require it. No write fails.
TEST(cluster_gets_tls_node_by_node) {
  configure("");
  http_.start();
  ChaosLoad load({.servers = cluster_.servers(), .numbers_all_writes = true});

  restart_all(kTls + "tls-optional\n", load);
  CPPUNIT_ASSERT_EQUAL(printed("v\n"), write_and_read_with({}));
  use(node_);  // the load's next connections, too
  restart_all(kTls, load);
  load.stop();

  expect_no_failed_write(load.history());
  CPPUNIT_ASSERT_EQUAL(
      printed("v\n"), write_and_read_with({"--tls-ca", directory_.file("ca")}));
  const ClientResult refused = write_and_read_with({});
  CPPUNIT_ASSERT_EQUAL(failed(2), refused);
  expect_part("with TLS only, see --tls-ca", refused.error);
}

// The node logs why it refuses each kind of stranger, but repeats a line at
// most once a minute, however often the stranger connects.
TEST(nodes_take_nothing_from_strangers) {
  start_with_tls(kTls);
  const TestAuthority foreign("another one");
  const std::string& address = cluster_.peer_address(1);
  // With a node's certificate, a call gets through, and is refused only for its
  // empty message.
  const HttpRequest call{.method = "POST",
                         .target = "/raft.v1.RaftService/RequestVote",
                         .headers = {{"Content-Type", "application/json"}},
                         .body = "{}"};
  CPPUNIT_ASSERT_EQUAL(400, ask(address, call).status);

  struct Stranger {
    std::string certificate = {};
    std::string log = {};
  };
  for (const auto& [certificate, log] : std::vector<Stranger>{
           {"", "it shows no certificate"},
           {foreign.certify("IP:127.0.0.1"),
            "its certificate is refused: it is not signed by the certificate "
            "authority in --tls-ca"},
           {authority_.certify("IP:127.0.0.1", -1),
            "its certificate is refused: it has expired"},
           {authority_.certify("DNS:client.test"),
            "its certificate is refused: it names no node"}}) {
    use(certificate);
    for (int i = 0; i < 5; ++i) {
      CPPUNIT_ASSERT_MESSAGE(log,
                             !HttpConnection::connect(address, patience()));
    }
    expect_one_line("refused a connection from 127.0.0.1: " + log);
  }
}

// The node's certificate is valid for an hour, and the authority's for a day.
TEST(metrics_say_when_the_first_certificate_expires) {
  configure(kTls);
  use(node_);
  cluster_.start();

  const std::string metrics = http_.ask(1, get_request("/metrics")).body;

  const std::string name =
      "raft_certificate_expiry_timestamp_seconds{node=\"1\",stage=\"" RAFT_STAGE
      "\"} ";
  expect_part(name, metrics);
  const double left_s =
      std::stod(metrics.substr(metrics.find(name) + name.size())) -
      static_cast<double>(std::time(nullptr));
  CPPUNIT_ASSERT_DOUBLES_EQUAL(3600, left_s, 300);
}

// The new node knows the members' hosts from its cluster file.
TEST(newcomer_joins_with_a_certificate) {
  start_with_tls(kTls + "tls-client-auth\n");
  cluster_.node(kNodes + 1).start();

  const ClientResult added = run_client(RAFT_STAGE,
                                        cluster_.client_addresses(),
                                        {"--tls-ca",
                                         directory_.file("ca"),
                                         "--tls-cert",
                                         directory_.file("node"),
                                         "add-member",
                                         std::to_string(kNodes + 1),
                                         cluster_.client_address(kNodes + 1),
                                         cluster_.peer_address(kNodes + 1)});

  CPPUNIT_ASSERT_EQUAL_MESSAGE(added.error, 0, added.status);
  const ClientResult refused =
      write_and_read_with({"--tls-ca", directory_.file("ca")});
  CPPUNIT_ASSERT_EQUAL(failed(3), refused);
  expect_part("the other end demands a certificate, see --tls-cert",
              refused.error);
}

// The name in a client's certificate decides its rights: a viewer can't read a
// key, and a user can't remove a node.
TEST(client_may_do_what_its_name_allows) {
  start_with_tls(kTls +
                 "tls-client-names = admin.test\n"
                 "tls-user-names = shop.test\n"
                 "tls-viewer-names = prometheus.test\n");
  const auto run_as = [&](const std::string& name,
                          const std::vector<std::string>& command) {
    std::vector<std::string> words = {
        "--tls-ca",
        directory_.file("ca"),
        "--tls-cert",
        directory_.write(name, authority_.certify("DNS:" + name))};
    words.insert(words.end(), command.begin(), command.end());
    return cluster_.run_client(1, words);
  };

  CPPUNIT_ASSERT_EQUAL(printed(""), run_as("shop.test", {"put", "k", "v"}));
  CPPUNIT_ASSERT_EQUAL(0, run_as("prometheus.test", {"status"}).status);
  const ClientResult read = run_as("prometheus.test", {"get", "k"});
  CPPUNIT_ASSERT_EQUAL(failed(2), read);
  expect_part("--tls-viewer-names", read.error);
  const ClientResult removal = run_as("shop.test", {"remove-member", "3"});
  CPPUNIT_ASSERT_EQUAL(failed(2), removal);
  expect_part("--tls-user-names", removal.error);
  CPPUNIT_ASSERT_EQUAL(printed(""),
                       run_as("admin.test", {"remove-member", "3"}));
}

// One list is enough: a reader may not write, and a client that is in no list
// may not even read.
TEST(a_list_of_readers_keeps_all_other_clients_out) {
  start_with_tls(kTls + "tls-reader-names = ann@corp.test\n");
  const auto write_as = [&](const std::string& name) {
    return write_and_read_with(
        {"--tls-ca",
         directory_.file("ca"),
         "--tls-cert",
         directory_.write(name, authority_.certify("email:" + name))});
  };

  const ClientResult reader = write_as("ann@corp.test");
  const ClientResult unlisted = write_as("bob@corp.test");

  CPPUNIT_ASSERT_EQUAL(failed(2), reader);
  expect_part("--tls-reader-names, which may only read keys", reader.error);
  CPPUNIT_ASSERT_EQUAL(failed(3), unlisted);
  expect_part("refuses this certificate, for its name", unlisted.error);
}

}  // namespace raft::story_tls_test
