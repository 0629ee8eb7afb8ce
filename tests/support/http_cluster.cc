#include "tests/support/http_cluster.h"

#include <utility>

#include "common/deadline.h"
#include "tests/support/response_summary.h"
#include "tests/support/subject.h"
#include "tests/support/wait_until.h"

namespace raft {
namespace {

constexpr int kTemporaryRedirect = 307;
constexpr int kServiceUnavailable = 503;

HttpConnection send(const std::string& address, const HttpRequest& request) {
  auto connection = HttpConnection::connect(address, patience());
  CPPUNIT_ASSERT_MESSAGE(connection ? "" : connection.error().message,
                         connection);
  const auto sent = connection->send(request, patience());
  CPPUNIT_ASSERT_MESSAGE(sent ? "" : sent.error().message, sent);
  return std::move(*connection);
}

HttpResponse next_answer(HttpConnection& connection) {
  auto answer = connection.receive(patience());
  CPPUNIT_ASSERT_MESSAGE(answer ? "" : answer.error().message, answer);
  return std::move(*answer);
}

// One that may be executed twice: the second time changes nothing.
bool is_plain_put(const HttpRequest& request) {
  return request.method == "PUT" && !request.body.contains("\"expected\"");
}

}  // namespace

std::string path_of(const std::string& key) {
  return "/v1/kv/" + percent_encode(key);
}

HttpRequest get_request(const std::string& target) {
  return {.target = target};
}

HttpRequest put_request(const std::string& key, const std::string& value) {
  return {.method = "PUT",
          .target = path_of(key),
          .body = JsonWriter().add("value", value).text()};
}

HttpRequest delete_request(const std::string& key) {
  return {.method = "DELETE", .target = path_of(key)};
}

HttpRequest cas_request(const std::string& key,
                        const std::optional<std::string>& expected,
                        const std::string& value) {
  return {.method = "PUT",
          .target = path_of(key),
          .body = JsonWriter()
                      .add("value", value)
                      .add_or_null("expected", expected)
                      .text()};
}

HttpRequest in_session(HttpRequest request,
                       const std::string& client_id,
                       std::uint64_t serial) {
  request.headers.emplace_back("Raft-Client-Id", client_id);
  request.headers.emplace_back("Raft-Serial", std::to_string(serial));
  return request;
}

JsonObject json_of(const HttpResponse& answer) {
  const auto json = JsonObject::parse(answer.body);
  CPPUNIT_ASSERT_MESSAGE("no JSON: " + answer.body, json);
  return *json;
}

std::string summary_of(const HttpResponse& answer) {
  return std::to_string(answer.status) + " " + summary_of(answer.body);
}

std::string summary_of_next(HttpConnection& connection) {
  return summary_of(next_answer(connection));
}

HttpResponse ask(const std::string& address, const HttpRequest& request) {
  HttpConnection connection = send(address, request);
  return next_answer(connection);
}

void HttpCluster::start() const {
  cluster_.start();
  wait_until_ready();
}

HttpResponse HttpCluster::ask(NodeId id, const HttpRequest& request) const {
  return raft::ask(cluster_.client_address(id), request);
}

HttpResponse HttpCluster::ask_leader(const HttpRequest& request) const {
  const Deadline deadline = patience();
  while (true) {
    HttpResponse answer = ask(leader(), request);
    const bool has_no_leader = answer.status == kTemporaryRedirect ||
                               answer.status == kServiceUnavailable;
    const bool may_repeat =
        is_plain_put(request) ||
        json_of(answer).string("outcome").value_or("") == "not_executed";
    if (!has_no_leader || !may_repeat || Clock::now() >= deadline) {
      return answer;
    }
  }
}

void HttpCluster::expect(const std::string& expected,
                         const HttpRequest& request) const {
  CPPUNIT_ASSERT_EQUAL(expected, summary_of(ask_leader(request)));
}

HttpConnection HttpCluster::send(NodeId id, const HttpRequest& request) const {
  return raft::send(cluster_.client_address(id), request);
}

HttpResponse HttpCluster::ask_follower(const HttpRequest& request) const {
  HttpResponse answer;
  wait_until("a follower that knows its leader", [&] {
    answer = ask(follower(), request);
    return answer.status == kTemporaryRedirect;
  });
  return answer;
}

NodeId HttpCluster::leader() const {
  std::optional<NodeId> leader;
  wait_until("a leader", [&] {
    leader = find_leader();
    return leader.has_value();
  });
  return *leader;
}

std::optional<NodeId> HttpCluster::find_leader() const {
  for (NodeId id = 1; id <= cluster_.nodes(); ++id) {
    if (!cluster_.node(id).is_running()) continue;
    if (!leads(id)) continue;
    if (ask(id, get_request("/readyz")).status == 200) return id;
  }
  return std::nullopt;
}

bool HttpCluster::leads(NodeId id) const {
  const JsonObject status = json_of(ask(id, get_request("/v1/status")));
  return status.string("role").value() == "leader";
}

NodeId HttpCluster::follower() const {
  const NodeId leading = leader();
  for (NodeId id = 1; id <= cluster_.nodes(); ++id) {
    if (id != leading && cluster_.node(id).is_running()) return id;
  }
  CPPUNIT_FAIL("no follower runs");
  return kNoNode;
}

void HttpCluster::wait_until_ready() const {
  for (NodeId id = 1; id <= cluster_.nodes(); ++id) {
    if (!cluster_.node(id).is_running()) continue;
    wait_until("node " + std::to_string(id) + " is ready",
               [&] { return ask(id, get_request("/readyz")).status == 200; });
  }
}

std::optional<std::string> HttpCluster::value_at(NodeId id,
                                                 const std::string& key) const {
  const HttpResponse answer =
      ask(id, get_request(path_of(key) + "?consistency=stale"));
  if (answer.status == 404) return std::nullopt;
  CPPUNIT_ASSERT_EQUAL_MESSAGE(answer.body, 200, answer.status);
  return json_of(answer).string("value").value();
}

void HttpCluster::wait_for_value(
    NodeId id,
    const std::string& key,
    const std::optional<std::string>& value) const {
  wait_until("node " + std::to_string(id) + " has " + key,
             [&] { return value_at(id, key) == value; });
}

std::uint64_t HttpCluster::number_at(NodeId id,
                                     const std::string& field) const {
  const auto number = json_of(ask(id, get_request("/v1/status"))).number(field);
  CPPUNIT_ASSERT_MESSAGE(number ? "" : number.error().message, number);
  return *number;
}

std::uint64_t HttpCluster::silence_ms(NodeId leader, NodeId other) const {
  const JsonObject status = json_of(ask(leader, get_request("/v1/status")));
  const auto peers = status.objects("peers").value();
  for (const JsonObject& peer : peers) {
    if (peer.number("id") == other) {
      return peer.number("last_contact_ms").value();
    }
  }
  CPPUNIT_FAIL("the leader does not know that node");
  return 0;
}

std::vector<NodeId> HttpCluster::others(NodeId id) const {
  std::vector<NodeId> others;
  for (NodeId other = 1; other <= cluster_.nodes(); ++other) {
    if (other != id) others.push_back(other);
  }
  return others;
}

NodeId HttpCluster::leader_besides(NodeId id) const {
  NodeId leader = kNoNode;
  wait_until("another leader", [&] {
    for (NodeId other : others(id)) {
      if (leads(other)) leader = other;
    }
    return leader != kNoNode;
  });
  return leader;
}

void HttpCluster::cut_off(NodeId id, const std::vector<NodeId>& peers) const {
  ask_for_faults(id,
                 {.method = "PUT",
                  .target = "/v1/faults",
                  .body = JsonWriter()
                              .add_numbers("drop_to", peers)
                              .add_numbers("drop_from", peers)
                              .text()});
}

void HttpCluster::heal(NodeId id) const {
  ask_for_faults(id, {.method = "DELETE", .target = "/v1/faults"});
}

void HttpCluster::ask_for_faults(NodeId id, const HttpRequest& request) const {
  const HttpResponse answer = ask(id, request);
  CPPUNIT_ASSERT_EQUAL_MESSAGE(answer.body, 200, answer.status);
}

}  // namespace raft
