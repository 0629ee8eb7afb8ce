#include "tests/compare/story_cluster.h"

#include <cppunit/TestAssert.h>
#include <sstream>
#include <utility>

#include "common/json.h"
#include "tests/support/client_program.h"
#include "tests/support/wait_until.h"

namespace raft {
namespace {

// An election takes a third of a second, and longer on a busy machine.
constexpr const char* kTimeLimitMs = "10000";

std::string value_of(const ClientResult& result) {
  return result.status == 0 ? result.output : "";
}

}  // namespace

StoryCluster::StoryCluster(std::string stage, std::string trace, Report report)
    : stage_(std::move(stage)),
      trace_(std::move(trace)),
      report_(std::move(report)) {}

void StoryCluster::start(TestClusterOptions options) {
  if (has("peers")) {
    options.server_options.insert(options.server_options.end(),
                                  {"--trace", trace_});
  }
  nodes_.emplace(stage_, options);
  nodes_->start();
  if (has("peers")) nodes_->make_leader(kLeader);
}

Proxy& StoryCluster::start_with_proxy() {
  nodes_.emplace(stage_,
                 TestClusterOptions{.nodes = 3,
                                    .server_options = with_lasting_leader(
                                        stage_, {"--trace", trace_})});
  proxy_.emplace(nodes_->peer_address(kThird));
  nodes_->route({.from = kLeader, .to = kThird}, proxy_->address());
  nodes_->start();
  nodes_->make_leader(kLeader);
  return *proxy_;
}

bool StoryCluster::put(const std::string& key, const std::string& value) {
  const bool is_done =
      run_client_from(kLeader, {"put", key, value}) == printed("");
  if (is_done) acknowledged_[key] = value;
  report("A client puts " + key + " = " + value + ". " +
         (is_done ? "It is acknowledged." : "Nobody can do it."));
  return is_done;
}

bool StoryCluster::get_from(NodeId first, const std::string& key) {
  const bool is_done = run_client_from(first, {"get", key}) ==
                       printed(acknowledged_.at(key) + "\n");
  report("A client asks " + name_of(first) + " for " + key + ". " +
         (is_done ? "It gets the value." : "It gets no response."));
  return is_done;
}

void StoryCluster::kill(NodeId id) {
  node(id).kill();
  report(name_of(id) + " dies.");
}

void StoryCluster::freeze(NodeId id) {
  node(id).pause();
  frozen_.insert(id);
  report(name_of(id) + " freezes: it keeps its connections, and says nothing.");
}

void StoryCluster::lose(NodeId id) {
  node(id).kill();
  lost_.insert(id);
  report("The machine of " + name_of(id) + " burns down.");
}

void StoryCluster::replace(NodeId lost) {
  const std::string id = std::to_string(kNewcomer);
  node(kNewcomer).start();
  CPPUNIT_ASSERT_EQUAL(printed(""),
                       run_client_from(kLeader,
                                       {"add-member",
                                        id,
                                        nodes_->client_address(kNewcomer),
                                        nodes_->peer_address(kNewcomer)}));
  CPPUNIT_ASSERT_EQUAL(
      printed(""),
      run_client_from(kLeader, {"remove-member", std::to_string(lost)}));
  report("Node " + id + " takes its place.");
}

void StoryCluster::repair() {
  for (const NodeId id : std::exchange(frozen_, {})) nodes_->node(id).resume();
  for (NodeId id = 1; id <= nodes_->nodes(); ++id) {
    if (nodes_->node(id).is_running() || lost_.contains(id)) continue;
    nodes_->node(id).start();
    report(name_of(id) + " starts again.");
  }
}

// Once a node has applied one more write, it has applied all earlier writes
// that it will ever get.
bool StoryCluster::has_every_write() {
  const std::string last = "last";
  wait_until("a write after the repair", [&] {
    return run_client_from(kLeader, {"put", last, "v"}) == printed("");
  });
  wait_until_all_have(last, "v");
  bool has_all = true;
  for (NodeId id = 1; id <= nodes_->nodes(); ++id) {
    if (!nodes_->node(id).is_running()) continue;
    for (const auto& [key, value] : acknowledged_) {
      const std::string found = value_of(get_at(id, key));
      if (found == value + "\n") continue;
      has_all = false;
      report(name_of(id) + (found.empty()
                                ? " has no " + key + "."
                                : " has " + key + " = " +
                                      found.substr(0, found.size() - 1) + "."));
    }
  }
  return has_all;
}

void StoryCluster::wait_until_all_have(const std::string& key,
                                       const std::string& value) {
  for (NodeId id = 1; id <= nodes_->nodes(); ++id) {
    if (!nodes_->node(id).is_running()) continue;
    wait_until(key + " at node " + std::to_string(id),
               [&] { return get_at(id, key) == printed(value + "\n"); });
  }
}

std::uint64_t StoryCluster::status_number(const std::string& field) const {
  const ClientResult status = nodes_->run_client(kLeader, {"status"});
  return JsonObject::parse(status.output)->number(field).value_or(0);
}

bool StoryCluster::was_unanswered_when_applied(NodeId follower,
                                               const std::string& key) const {
  int in_flight = 0;
  std::istringstream lines(text_of_file(trace_));
  for (std::string line; std::getline(lines, line);) {
    const JsonObject event = JsonObject::parse(line).value();
    if (event.number("node").value() != 1) continue;
    const std::string kind = event.string("event").value();
    if (kind == "send" && event.number("to") == follower) ++in_flight;
    // A message with "sent" 0 was dropped before it was sent.
    if (kind == "drop" && event.number("to") == follower &&
        event.number("sent") != 0) {
      --in_flight;
    }
    if (kind == "receive" && event.number("from") == follower) --in_flight;
    if (kind != "apply") continue;
    if (event.string("command")->contains(key)) return in_flight > 0;
  }
  CPPUNIT_FAIL("no write of " + key + " was applied");
  return false;
}

std::string StoryCluster::name_of(NodeId id) const {
  return has("peers") ? "Node " + std::to_string(id) : "The server";
}

ClientResult StoryCluster::run_client_from(
    NodeId first, std::vector<std::string> words) const {
  // Stage 0's client does not retry, and has no timeout option.
  if (has("retries")) {
    words.insert(words.end(), {"--timeout-ms", kTimeLimitMs});
  }
  std::string servers = nodes_->client_address(has("peers") ? first : kLeader);
  for (NodeId id = 1; has("sessions") && id <= nodes_->nodes(); ++id) {
    if (id != first) servers += "," + nodes_->client_address(id);
  }
  return run_client(stage_, servers, words);
}

ClientResult StoryCluster::get_at(NodeId id, const std::string& key) const {
  return nodes_->run_client(id, {"get", key});
}

}  // namespace raft
