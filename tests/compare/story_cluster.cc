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

StoryCluster::StoryCluster(std::string stage, std::string trace, Tell tell)
    : stage_(std::move(stage)),
      trace_(std::move(trace)),
      tell_(std::move(tell)) {}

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
  const bool is_done = ask(kLeader, {"put", key, value}) == printed("");
  if (is_done) acknowledged_[key] = value;
  tell("A client puts " + key + " = " + value + ". " +
       (is_done ? "It is acknowledged." : "Nobody can do it."));
  return is_done;
}

bool StoryCluster::get_from(NodeId first, const std::string& key) {
  const bool is_done =
      ask(first, {"get", key}) == printed(acknowledged_.at(key) + "\n");
  tell("A client asks " + name_of(first) + " for " + key + ". " +
       (is_done ? "It gets the value." : "It gets no response."));
  return is_done;
}

void StoryCluster::kill(NodeId id) {
  node(id).kill();
  tell(name_of(id) + " dies.");
}

void StoryCluster::freeze(NodeId id) {
  node(id).pause();
  frozen_.insert(id);
  tell(name_of(id) + " freezes: it keeps its connections, and says nothing.");
}

void StoryCluster::lose(NodeId id) {
  node(id).kill();
  lost_.insert(id);
  tell("The machine of " + name_of(id) + " burns down.");
}

void StoryCluster::replace(NodeId lost) {
  const std::string id = std::to_string(kNewcomer);
  node(kNewcomer).start();
  CPPUNIT_ASSERT_EQUAL(printed(""),
                       ask(kLeader,
                           {"add-member",
                            id,
                            nodes_->client_address(kNewcomer),
                            nodes_->peer_address(kNewcomer)}));
  CPPUNIT_ASSERT_EQUAL(printed(""),
                       ask(kLeader, {"remove-member", std::to_string(lost)}));
  tell("Node " + id + " takes its place.");
}

void StoryCluster::repair() {
  for (const NodeId id : std::exchange(frozen_, {})) nodes_->node(id).resume();
  for (NodeId id = 1; id <= nodes_->nodes(); ++id) {
    if (nodes_->node(id).is_running() || lost_.contains(id)) continue;
    nodes_->node(id).start();
    tell(name_of(id) + " starts again.");
  }
}

// A later write at a node shows that the earlier ones have had their time.
bool StoryCluster::has_every_write() {
  const std::string last = "last";
  wait_until("a write after the repair", [&] {
    return ask(kLeader, {"put", last, "v"}) == printed("");
  });
  wait_until_all_have(last, "v");
  bool has_all = true;
  for (NodeId id = 1; id <= nodes_->nodes(); ++id) {
    if (!nodes_->node(id).is_running()) continue;
    for (const auto& [key, value] : acknowledged_) {
      const std::string found = value_of(ask_only(id, key));
      if (found == value + "\n") continue;
      has_all = false;
      tell(name_of(id) + (found.empty()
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
               [&] { return ask_only(id, key) == printed(value + "\n"); });
  }
}

std::uint64_t StoryCluster::number(const std::string& field) const {
  const ClientResult status = nodes_->run_client(kLeader, {"status"});
  return JsonObject::parse(status.output)->number(field).value_or(0);
}

bool StoryCluster::was_unanswered_when_applied(NodeId follower,
                                               const std::string& key) const {
  int out = 0;
  std::istringstream lines(text_of_file(trace_));
  for (std::string line; std::getline(lines, line);) {
    const JsonObject event = JsonObject::parse(line).value();
    if (event.number("node").value() != 1) continue;
    const std::string what = event.string("event").value();
    if (what == "send" && event.number("to") == follower) ++out;
    // Some were dropped before they left.
    if (what == "drop" && event.number("to") == follower &&
        event.number("sent") != 0) {
      --out;
    }
    if (what == "receive" && event.number("from") == follower) --out;
    if (what != "apply") continue;
    if (event.string("command")->find(key) != std::string::npos) return out > 0;
  }
  CPPUNIT_FAIL("no write of " + key + " was applied");
  return false;
}

std::string StoryCluster::name_of(NodeId id) const {
  return has("peers") ? "Node " + std::to_string(id) : "The server";
}

ClientResult StoryCluster::ask(NodeId first,
                               std::vector<std::string> words) const {
  // The first client asks once.
  if (has("retries")) {
    words.insert(words.end(), {"--timeout-ms", kTimeLimitMs});
  }
  std::string servers = nodes_->client_address(has("peers") ? first : kLeader);
  for (NodeId id = 1; has("sessions") && id <= nodes_->nodes(); ++id) {
    if (id != first) servers += "," + nodes_->client_address(id);
  }
  return run_client(stage_, servers, words);
}

ClientResult StoryCluster::ask_only(NodeId id, const std::string& key) const {
  return nodes_->run_client(id, {"get", key});
}

}  // namespace raft
