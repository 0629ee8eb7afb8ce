// Tests how a client's request changes the members (§6), and the errors for
// invalid requests.
#include "server/members_request.h"

#include <string>
#include <utility>
#include <vector>

#include "tests/support/test.h"

namespace raft::members_request_test {

using namespace std::string_literals;

const std::string kTwo = R"({"id":2,"client":"host:7002","peer":"host:7102"})";

HttpRequest put(const std::string& body) {
  return {.method = "PUT", .target = "/v1/members", .body = body};
}
HttpRequest post(const std::string& body) {
  return {.method = "POST", .target = "/v1/members", .body = body};
}
HttpRequest remove(const std::string& id) {
  return {.method = "DELETE", .target = "/v1/members/" + id};
}

std::vector<NodeAddress> members_with(const std::vector<NodeId>& ids) {
  std::vector<NodeAddress> members;
  for (const NodeId id : ids) {
    const std::string number = std::to_string(id);
    members.push_back(
        {.id = id, .client = "host:700" + number, .peer = "host:710" + number});
  }
  return members;
}

// The members {1, 2} after the request.
Result<std::vector<NodeAddress>> after(const HttpRequest& request) {
  const auto update = members_update_in(request);
  if (!update) return std::unexpected(update.error());
  return updated(members_with({1, 2}), *update);
}

TEST(members_are_added_removed_and_replaced) {
  const std::string three =
      R"({"id":3,"client":"host:7003","peer":"host:7103"})";
  const std::string all = R"({"members":[)" + three + "," + kTwo + "]}";
  CPPUNIT_ASSERT(members_with({1, 2, 3}) == after(post(three)).value());
  CPPUNIT_ASSERT(members_with({2}) == after(remove("1")).value());
  CPPUNIT_ASSERT(members_with({2, 3}) == after(put(all)).value());
}

// Only a PUT supports the condition `config_index`.
TEST(condition_of_a_removal_is_refused) {
  HttpRequest removal = remove("1");
  removal.body = "{}";
  CPPUNIT_ASSERT(members_with({2}) == after(removal).value());
  removal.body = R"({"config_index":7})";
  CPPUNIT_ASSERT_EQUAL("there is no field \"config_index\" here"s,
                       complaint_of(after(removal)));
}

// A mistyped address would cut a member off, and perhaps the majority.
TEST(member_that_is_added_again_stays_where_it_is) {
  CPPUNIT_ASSERT(members_with({1, 2}) == after(post(kTwo)).value());
  const std::string moved = R"({"id":1,"client":"h:1","peer":"h:2"})";
  CPPUNIT_ASSERT(complaint_of(after(post(moved)))
                     .starts_with("node 1 is a member already, at other"));
}

TEST(put_may_name_the_configuration_that_it_replaces) {
  const auto without = members_update_in(put(R"({"members":[)" + kTwo + "]}"));
  CPPUNIT_ASSERT(!without->config_index);
  const auto with =
      members_update_in(put(R"({"config_index":17,"members":[)" + kTwo + "]}"));
  CPPUNIT_ASSERT(std::uint64_t{17} == with->config_index);
}

TEST(members_that_make_no_sense_are_refused) {
  const std::string number = "a member's id must be a positive integer";
  for (const auto& [request, complaint] :
       {std::pair{remove("0"), number},
        {remove("18446744073709551616"), number},
        {post(""), "empty, not JSON"s},
        {put(R"({"config_index":"7","members":[)" + kTwo + "]}"),
         "field \"config_index\" must be an integer from 0 to "
         "18446744073709551615, not a string"s},
        {post(R"({"id":3,"client":"host:7003","peer":"host:7102"})"),
         "node 2 is a member at this address. If it has lost its disk, remove "
         "it first"s},
        {put(R"({"members":[]})"), "\"members\" is empty"s},
        {put(R"({"members":[)" + kTwo + "," + kTwo + "]}"),
         "id 2 appears twice"s},
        {put(R"({"members":[{"id":1,"client":"h:1","peer":"h:2"},)" + kTwo +
             "]}"),
         "half of the members or more would move to other addresses. Add new "
         "nodes there, and remove the old ones"},
        {post(R"({"id":3,"client":"h:1","peer":"h:2","vote":false})"),
         "there is no field \"vote\" here, only id, client, peer"s},
        {post(R"({"id":3,"client":"h","peer":"h:2"})"),
         "\"h\" is not a valid address: expected HOST:PORT or [IPV6]:PORT"s},
        {post(R"({"id":3,"client":"host:7001","peer":"h:2"})"),
         "node 1 is a member at this address. If it has lost its disk, remove "
         "it first"s}}) {
    CPPUNIT_ASSERT_EQUAL(complaint, complaint_of(after(request)));
  }
  MembersUpdate last{.removed = 1};
  CPPUNIT_ASSERT_EQUAL("a cluster needs a node"s,
                       complaint_of(updated(members_with({1}), last)));
}

// Each other machine would look for that member on its own loopback address.
TEST(no_remote_member_can_join_a_member_on_localhost) {
  std::vector<NodeAddress> members = members_with({1, 2, 3});
  members[0].peer = "localhost:7101";
  const auto after = [&](const MembersUpdate& update) {
    return complaint_of(updated(members, update));
  };

  CPPUNIT_ASSERT(after({.members = members_with({4})})
                     .starts_with("node 1 is at localhost:7101, a loopback"));
  CPPUNIT_ASSERT(!after({.replaces_all = true, .members = members}).empty());
  CPPUNIT_ASSERT(updated(members, {.removed = 2}));
  CPPUNIT_ASSERT(updated(
      members, {.replaces_all = true, .members = members_with({1, 2, 3})}));
}

TEST(new_leader_is_a_number) {
  const auto leader = [](const std::string& body) {
    return new_leader_in(
        {.method = "POST", .target = "/v1/leadership", .body = body});
  };
  CPPUNIT_ASSERT_EQUAL(NodeId{3}, leader(R"({"to":3})").value());
  CPPUNIT_ASSERT(!leader("{}"));
  CPPUNIT_ASSERT(!leader("3"));
  CPPUNIT_ASSERT(!leader(R"({"to":3,"if_term":7})"));
}

}  // namespace raft::members_request_test
