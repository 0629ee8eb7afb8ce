// Tests the table of `client status`, with fake servers.
#include "common/cli/node_table.h"

#include <functional>

#include "common/api/api_response.h"
#include "common/cluster/cluster.h"
#include "common/json.h"
#include "common/net/http/http_server.h"
#include "tests/support/expect_part.h"
#include "tests/support/http_test_server.h"
#include "tests/support/reserved_port.h"
#include "tests/support/test.h"

namespace raft::node_table_test {

using namespace std::string_literals;

// A fake node that serves /v1/status, with its members and the extra fields in
// `more`.
class Node {
 public:
  explicit Node(NodeId id) : id_(id) {}

  NodeAddress address() const {
    return {.id = id_,
            .client = "127.0.0.1:" + std::to_string(server_.port()),
            .peer = "127.0.0.1:" + std::to_string(id_)};
  }

  std::vector<NodeAddress> members = {};
  std::string role = "follower";
  std::uint64_t term = 2;
  std::uint64_t last_applied = 0;
  std::uint64_t applied_each_time = 0;
  JsonWriter more = {};

 private:
  HttpResponse status() {
    last_applied += applied_each_time;
    return {.body = JsonWriter()
                        .add("id", id_)
                        .add("role", role)
                        .add("term", term)
                        .add("commit_index", last_applied)
                        .add("last_applied", last_applied)
                        .add("snapshot_index", std::uint64_t{7})
                        .add_objects("members", json_of(members))
                        .add_fields(more)
                        .text()};
  }

  const NodeId id_;
  HttpServer server_{
      http_on_any_port([this](const HttpRequest& request,
                              const HttpServerOptions::Respond& respond) {
        respond(request.target == "/v1/status" ? status()
                                               : HttpResponse{.status = 404});
      })};  // declared last, because it uses the other members
};

// Collapses each run of spaces in `text` into one.
std::string words_of(const std::string& text) {
  std::string words;
  for (const char c : text) {
    if (c != ' ' || !words.ends_with(' ')) words += c;
  }
  return words;
}

std::string table_of(const std::vector<std::string>& servers) {
  const auto table = node_table(servers, 10'000);
  CPPUNIT_ASSERT(table);
  return words_of(*table);
}

// One address is enough: the node there names the others.
TEST(each_member_has_a_row_with_what_it_lacks) {
  Node one(1);
  Node two(2);
  one.members = two.members = {one.address(), two.address()};
  one.last_applied = 100;
  two.last_applied = 130;
  two.role = "leader";
  two.more.add("disk_free_bytes", std::uint64_t{3} << 29);
  two.more.add("version", "0.9.0+964c94b"s);

  const std::string table = table_of({one.address().client});

  CPPUNIT_ASSERT_EQUAL(
      "node role clients applied behind snapshot disk free version term\n"
      "1 follower " +
          one.address().client +
          " 100 30 7 - - 2\n"
          "2 leader " +
          two.address().client + " 130 0 7 1.5 GiB 0.9.0+964c94b 2",
      table);
}

// The wait for a silent address must not make the other nodes appear to lag.
TEST(node_that_applies_all_the_time_is_not_behind) {
  const ReservedPort dead;
  Node one(1);
  Node two(2);
  one.members = two.members = {one.address(), two.address()};
  one.applied_each_time = two.applied_each_time = 50;

  const std::string table = table_of({dead.address(), one.address().client});

  CPPUNIT_ASSERT(table.contains(" 150 0 7 2\n"));
  CPPUNIT_ASSERT(table.contains(" 100 0 7 2\n"));
}

TEST(columns_begin_at_the_same_place) {
  Node one(1);
  one.members = {one.address()};
  one.role = "leader";

  const std::string table = *node_table({one.address().client}, 10'000);

  const std::string second = table.substr(table.find('\n') + 1);
  CPPUNIT_ASSERT_EQUAL(table.find("applied"), second.find("0  "));
  CPPUNIT_ASSERT_EQUAL(table.find("snapshot"), second.find('7', 40));
}

TEST(silent_member_has_a_row_with_the_reason) {
  const ReservedPort dead;
  Node one(1);
  one.members = {one.address(),
                 {.id = 2, .client = dead.address(), .peer = "127.0.0.1:2"}};

  const std::string row =
      "\n2 no response " + dead.address() + " connection refused";

  CPPUNIT_ASSERT(table_of({one.address().client}).contains(row));
  CPPUNIT_ASSERT(
      table_of({dead.address(), one.address().client}).contains(row));
}

// This happens with the five built-in addresses and a cluster of three nodes.
TEST(silent_address_of_no_member_has_no_row) {
  const ReservedPort nobody;
  Node one(1);
  one.members = {one.address()};

  const std::string table = table_of({nobody.address(), one.address().client});

  CPPUNIT_ASSERT_EQUAL(std::string::npos, table.find(nobody.address()));
}

// Node 2 was removed from the cluster, or waits to be added.
TEST(node_that_is_no_member_says_so) {
  Node one(1);
  Node two(2);
  one.members = two.members = {one.address()};

  const std::string table =
      table_of({one.address().client, two.address().client});

  CPPUNIT_ASSERT(table.contains("\n2 no member "));
}

// Nodes 1 and 4 are a restored cluster, and node 2 of the old one is back. Its
// term is later, and it still knows another node 1.
TEST(nodes_of_two_clusters_are_in_the_table_as_such) {
  Node one(1);
  Node two(2);
  Node four(4);
  one.members = four.members = {one.address(), four.address()};
  two.members = {one.address(), two.address()};
  one.role = two.role = "leader";
  two.term = 9;
  two.last_applied = 500;
  two.more.add("cluster_id", "old"s);
  for (Node* node : {&one, &four}) node->more.add("cluster_id", "new"s);

  const std::string table =
      table_of({one.address().client, two.address().client});

  expect_part("\n1 leader in new " + one.address().client + " 0 0 ", table);
  expect_part("\n2 leader in old " + two.address().client + " 500 0 ", table);
  expect_part("\n4 follower in new ", table);
  expect_part("\nthese are two clusters (split brain): ", table);
}

// The logs have different origins, as when two of three nodes have started
// without their disks.
TEST(last_line_says_that_nodes_of_one_name_have_different_data) {
  Node one(1);
  Node two(2);
  one.members = two.members = {one.address(), two.address()};
  two.role = "leader";
  one.more.add("log_origin", "0-1"s);
  two.more.add("log_origin", "0-2"s);

  const std::string table = table_of({one.address().client});

  expect_part("\nnode 1 and node 2 have different data", table);
  expect_part("/0-1 " + one.address().client, table);
  expect_part("/0-2 " + two.address().client, table);
}

TEST(last_line_says_that_keys_may_be_missing) {
  Node one(1);
  one.members = {one.address()};
  one.role = "leader";
  one.more.add("doubt", "keys may be missing"s);

  CPPUNIT_ASSERT(
      table_of({one.address().client}).ends_with("\nkeys may be missing"));
}

TEST(last_line_says_that_no_node_leads) {
  Node one(1);
  one.members = {one.address()};

  CPPUNIT_ASSERT(
      table_of({one.address().client})
          .ends_with(
              "\nno leader responds: writes need a majority of the members"));
}

// Node 2 has stepped down, and node 1 does not know it yet.
TEST(former_leader_that_responds_is_not_named_as_the_leader) {
  Node one(1);
  Node two(2);
  one.members = two.members = {one.address(), two.address()};
  one.more.add("leader", NodeId{2});

  expect_part("\nno leader responds: ", table_of({one.address().client}));
}

TEST(last_line_says_that_all_nodes_wait_to_join) {
  const Node one(1);

  expect_part("\nno node is a member: each was started with `join`",
              table_of({one.address().client}));
}

TEST(last_line_says_why_the_leader_lets_writes_wait) {
  Node one(1);
  one.members = {one.address()};
  one.role = "leader";
  one.more.add("stall", "the disk is slow"s);

  CPPUNIT_ASSERT(
      table_of({one.address().client}).ends_with("\nthe disk is slow"));
}

TEST(last_line_names_the_node_whose_program_has_a_problem) {
  Node one(1);
  Node two(2);
  one.members = two.members = {one.address(), two.address()};
  one.role = "leader";
  two.more.add("program_problem", "it has exited"s);

  CPPUNIT_ASSERT(table_of({one.address().client})
                     .ends_with(" 0 0 7 2\nnode 2: it has exited"));
}

// The leader has no room for another connection, but still serves its connected
// clients.
TEST(last_line_says_who_leads_if_another_node_knows) {
  HttpServer full(http_on_any_port([](const HttpRequest&, const auto& respond) {
    respond(unavailable("too many connections"));
  }));
  const std::string address = "127.0.0.1:" + std::to_string(full.port());
  Node one(1);
  one.members = {one.address(),
                 {.id = 2, .client = address, .peer = "127.0.0.1:2"}};
  one.more.add("leader", NodeId{2});

  const std::string table = table_of({one.address().client});

  CPPUNIT_ASSERT(table.ends_with("\n2 no response " + address +
                                 " too many connections\nnode 2 leads, says "
                                 "node 1, but does not respond to "
                                 "this client"));
}

TEST(without_an_answer_each_address_has_its_reason) {
  const ReservedPort one;
  const ReservedPort two;

  const auto table = node_table({one.address(), two.address()}, 10'000);

  CPPUNIT_ASSERT(!table);
  const std::string text = words_of(table.error().message);
  CPPUNIT_ASSERT(text.starts_with("no node responds\nnode role clients "));
  for (const ReservedPort* port : {&one, &two}) {
    CPPUNIT_ASSERT(text.contains("\n? no response " + port->address() +
                                 " connection refused"));
  }
}

}  // namespace raft::node_table_test
