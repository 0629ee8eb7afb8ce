#include "learn/console/cluster_control.h"

#include <algorithm>
#include <csignal>
#include <filesystem>
#include <optional>
#include <system_error>
#include <utility>

#include "common/check.h"
#include "common/files/files.h"
#include "common/net/lines/line_connection.h"
#include "common/net/socket/socket.h"
#include "common/program/signals.h"
#include "common/shell_words.h"
#include "common/trace/trace.h"
#include "learn/console/client_commands.h"
#include "learn/console/node_faults.h"
#include "learn/console/preset_log.h"

namespace raft {
namespace {

constexpr std::uint64_t kNodesMaxOnPage = 9;

// Returns whether a stop signal waits for the launcher. Ctrl-C also reaches the
// nodes, which may end before the launcher handles it. That is not a crash.
bool is_stop_pending() {
  sigset_t pending;
  CHECK(sigpending(&pending) == 0);
  const sigset_t stops = stop_signals();
  for (const int signal : {SIGINT, SIGTERM, SIGHUP}) {
    const bool is_stop = sigismember(&stops, signal) == 1;
    if (is_stop && sigismember(&pending, signal) == 1) return true;
  }
  return false;
}

// Returns the node's default addresses, whose ports derive from `base_port`.
NodeAddress built_in_address(std::uint64_t base_port, NodeId id) {
  return built_in_cluster(id, base_port).nodes.back();
}

// Returns the error that `ability` needs the first stage that has `feature`.
std::unexpected<ApiError> needs_later_stage(const std::string& ability,
                                            const std::string& feature) {
  const std::string stage = std::to_string(first_with().at(feature));
  return refusal(409, ability + " from stage " + stage + " on");
}

// Fails if another process listens on the node's client or peer address.
ApiResult<void> check_free(const NodeAddress& address) {
  for (const std::string& one : {address.client, address.peer}) {
    const auto socket = listen_on(one);
    if (!socket) return refusal(409, socket.error().message);
  }
  return {};
}

// Parses "MIN:MAX" into two numbers. Returns none if there is no colon.
std::vector<std::uint64_t> range_of(const std::string& timeout) {
  const std::size_t colon = timeout.find(':');
  if (colon == std::string::npos) return {};
  return {std::stoull(timeout), std::stoull(timeout.substr(colon + 1))};
}

}  // namespace

ClusterControl::ClusterControl(ConsoleOptions options,
                               LocalNodes& nodes,
                               TraceMerger& events)
    : options_(std::move(options)),
      nodes_(nodes),
      events_(events),
      size_(options_.cluster.nodes.size()),
      snapshot_log_bytes_(options_.snapshot_log_bytes) {}

void ClusterControl::launch() {
  events_.add("cluster", wall_clock_us(), JsonWriter().add("size", size_));
  for (const NodeAddress& address : options_.cluster.nodes) {
    Node& node = known_[address.id];
    node = {.address = address,
            .joins = options_.nodes_get_join,
            .faults = no_faults()};
    start(node, options_.election_timeout_ms, options_.first_options);
  }
}

ApiResult<std::string> ClusterControl::renew(const NewCluster& wanted) {
  if (!options_.is_temporary || !options_.base_port) {
    return refusal(409,
                   "this cluster has persistent data or fixed addresses, so "
                   "it can't be replaced. Start one without --data-dir and "
                   "--cluster");
  }
  if (wanted.nodes < 1 || wanted.nodes > kNodesMaxOnPage) {
    return refusal(400, "a cluster has 1 to 9 nodes here");
  }
  for (NodeId id = 1; id <= wanted.nodes; ++id) {
    if (known_.contains(id)) continue;
    const auto free = check_free(built_in_address(*options_.base_port, id));
    if (!free) return std::unexpected(free.error());
  }
  for (const auto& [id, node] : known_) {
    if (is_alive(node)) continue;
    const auto unused = check_data_unused(id);
    if (!unused) return std::unexpected(unused.error());
  }
  nodes_.clear();
  options_.on_renewal(wanted.nodes);
  for (const auto& [id, node] : known_) {
    events_.forget(id);
    remove_data(id);
  }
  known_.clear();
  size_ = wanted.nodes;
  snapshot_log_bytes_ = wanted.snapshot_log_bytes != 0
                            ? wanted.snapshot_log_bytes
                            : options_.snapshot_log_bytes;
  events_.add("cluster", wall_clock_us(), JsonWriter().add("size", size_));
  for (NodeId id = 1; id <= size_; ++id) {
    Node& node = known_[id];
    node = {.address = built_in_address(*options_.base_port, id),
            .faults = no_faults()};
    start(node, wanted.election_timeout_ms);
  }
  return "server --nodes " + std::to_string(size_);
}

ApiResult<std::string> ClusterControl::kill(NodeId id) {
  return signal(id, SIGKILL, State::kKilled);
}

ApiResult<std::string> ClusterControl::pause(NodeId id) {
  return signal(id, SIGSTOP, State::kPaused);
}

ApiResult<std::string> ClusterControl::resume(NodeId id) {
  return signal(id, SIGCONT, State::kRunning);
}

ApiResult<std::string> ClusterControl::signal(NodeId id,
                                              int signal,
                                              State state) {
  const auto node = find(id);
  if (!node) return std::unexpected(node.error());
  if (!is_alive(**node)) {
    return refusal(409, "node " + std::to_string(id) + " is not running");
  }
  LocalNodes::Node& process = *nodes_.find(id);
  const std::string name = signal == SIGKILL   ? "-9"
                           : signal == SIGSTOP ? "-STOP"
                                               : "-CONT";
  if (signal == SIGKILL) {
    nodes_.kill(process);
  } else {
    process.process.send_signal(signal);
  }
  (*node)->state = state;
  const std::string command =
      "kill " + name + " " + std::to_string(process.process.pid());
  // "by" tells the page that the learner has done this.
  record_process_event(**node,
                       JsonWriter().add("by", "you").add("command", command));
  return command;
}

ApiResult<std::string> ClusterControl::restart(
    NodeId id, const std::string& election_timeout_ms) {
  const auto node = find(id);
  if (!node) return std::unexpected(node.error());
  if (is_alive(**node)) {
    return refusal(409, "node " + std::to_string(id) + " is already running");
  }
  start(**node, election_timeout_ms);
  return in_shell(command_for(**node, election_timeout_ms));
}

ApiResult<std::string> ClusterControl::join(NodeId id) {
  if (!has("members")) return needs_later_stage("nodes can join", "members");
  if (!options_.base_port || !options_.is_temporary) {
    return refusal(409,
                   "this cluster has persistent data or fixed addresses, so "
                   "the page can't add a node to it");
  }
  if (id < 1 || id > kNodesMaxOnPage) {
    return refusal(400, "a node id must be 1 to 9 here");
  }
  const auto known = known_.find(id);
  if (known != known_.end() && is_alive(known->second)) {
    return refusal(409, "node " + std::to_string(id) + " is already running");
  }
  const NodeAddress address = built_in_address(*options_.base_port, id);
  const auto free = check_free(address);
  if (!free) return std::unexpected(free.error());
  const auto unused = check_data_unused(id);
  if (!unused) return std::unexpected(unused.error());
  remove_data(id);
  Node& node = known_[id];
  node = {.address = address, .joins = true, .faults = no_faults()};
  start(node, options_.election_timeout_ms);
  return in_shell(command_for(node, options_.election_timeout_ms));
}

std::string ClusterControl::data_of(NodeId id) const {
  return options_.data_dir + "/node-" + std::to_string(id);
}

// The page shows each node's command, so a learner may have run it by hand.
// REQUIRES: the console's own process of this node has ended.
ApiResult<void> ClusterControl::check_data_unused(NodeId id) const {
  if (options_.data_dir.empty() || !is_in_use(data_of(id))) return {};
  return refusal(409,
                 "a node that was started elsewhere uses " + data_of(id) +
                     ". Stop it first");
}

// REQUIRES: the data is temporary.
void ClusterControl::remove_data(NodeId id) const {
  if (options_.data_dir.empty() || is_in_use(data_of(id))) return;
  std::error_code ignored;  // if it fails, the node reports the problem
  std::filesystem::remove_all(data_of(id), ignored);
}

ApiResult<std::string> ClusterControl::set_faults(NodeId id,
                                                  const JsonObject& change) {
  if (!has("http")) return needs_later_stage("links can be cut", "http");
  const auto node = find(id);
  if (!node) return std::unexpected(node.error());
  auto faults = changed_faults((*node)->faults, change);
  if (!faults) return refusal(400, faults.error().message);
  change_faults(**node, std::move(*faults));
  return curl_command(faults_request(**node));
}

ApiResult<std::string> ClusterControl::set_link(NodeId one,
                                                NodeId other,
                                                bool is_cut) {
  if (!has("http")) return needs_later_stage("links can be cut", "http");
  if (one == other) return refusal(400, "a link needs two different nodes");
  const auto here = find(one);
  if (!here) return std::unexpected(here.error());
  const auto there = find(other);
  if (!there) return std::unexpected(there.error());
  change_faults(**here, faults_with_link((*here)->faults, other, is_cut));
  change_faults(**there, faults_with_link((*there)->faults, one, is_cut));
  return curl_command(faults_request(**here));
}

void ClusterControl::change_faults(Node& node, std::string faults) {
  if (node.faults == faults) return;
  node.faults = std::move(faults);
  node.has_undelivered_faults = true;
  node.next_delivery = {};
  events_.add("faults",
              wall_clock_us(),
              JsonWriter()
                  .add("node", node.address.id)
                  .add_json("faults", node.faults));
  deliver_faults(node);
}

NodeRequest ClusterControl::faults_request(const Node& node) {
  return {.address = node.address.client,
          .method = "PUT",
          .target = "/v1/faults",
          .json = node.faults};
}

// Sends the node its faults if it lacks them. If the node is paused or still
// starting, a later call tries again.
void ClusterControl::deliver_faults(Node& node) {
  constexpr std::int64_t kPauseMs = 200;
  if (!node.has_undelivered_faults || node.state != State::kRunning) return;
  if (Clock::now() < node.next_delivery) return;
  node.has_undelivered_faults = !call_node(faults_request(node));
  node.next_delivery = deadline_in_ms(kPauseMs);
}

ApiResult<std::string> ClusterControl::preset_log(NodeId id,
                                                  const JsonObject& history) {
  if (!has("elections")) {
    return needs_later_stage("a log can be dictated", "elections");
  }
  const auto node = find(id);
  if (!node) return std::unexpected(node.error());
  const auto requests =
      preset_log_requests((*node)->address, history, has("members"));
  if (!requests) return refusal(400, requests.error().message);
  for (const NodeRequest& request : *requests) {
    const auto done = call_node(request);
    if (!done) return refusal(502, done.error().message);
  }
  return curl_command(requests->front());
}

void ClusterControl::run_iteration() {
  while (!is_stop_pending()) {
    const auto death = nodes_.take_death();
    if (!death) break;
    Node& node = known_.at(death->node->address.id);
    node.state = State::kEnded;
    if (death->status != ExitStatus{}) has_seen_crash_ = true;
    say_on_stderr(death->node->name() + " " + describe(death->status) +
                  "; restart it on the page");
    record_process_event(node,
                         JsonWriter().add("how", describe(death->status)));
  }
  for (auto& [id, node] : known_) deliver_faults(node);
}

bool ClusterControl::is_ready(NodeId id) {
  const auto node = known_.find(id);
  if (node == known_.end() || !is_alive(node->second)) return true;
  constexpr std::int64_t kConnectMs = 20;
  return LineConnection::connect(node->second.address.client,
                                 deadline_in_ms(kConnectMs))
      .has_value();
}

JsonWriter ClusterControl::description() const {
  std::vector<JsonWriter> nodes;
  for (const auto& [id, node] : known_) {
    nodes.push_back(JsonWriter()
                        .add("id", id)
                        .add("state", name_of(node.state))
                        .add("client", node.address.client)
                        .add("peer", node.address.peer));
  }
  JsonWriter all;
  for (const auto& [what, first] : first_with()) all.add(what, has(what));
  const bool can_renew = options_.is_temporary && options_.base_port;
  // Whether the nodes replicate a user's program, to which the page can send
  // commands.
  const bool has_program =
      std::ranges::any_of(options_.command, [](const std::string& word) {
        return word.starts_with("--state-machine");
      });
  JsonWriter result;
  result.add("stage", options_.stage)
      .add_json("number", std::to_string(stage_number(options_.stage)))
      .add_json("has", all.text())
      .add("size", size_)
      .add("heartbeat_ms", options_.heartbeat_ms)
      .add_numbers("election_timeout_ms",
                   range_of(options_.election_timeout_ms))
      .add_objects("nodes", nodes)
      .add_objects("commands", commands_for_page(options_.stage))
      .add_json("can",
                JsonWriter()
                    .add("faults", has("http"))
                    .add("elect", has("elections"))
                    .add("join", has("members") && can_renew)
                    .add("renew", can_renew)
                    .add("run", has_program)
                    .text());
  if (!has("elections")) result.add("leader", options_.cluster.leader);
  return result;
}

std::vector<NodeAddress> ClusterControl::addresses() const {
  std::vector<NodeAddress> result;
  for (const auto& [id, node] : known_) result.push_back(node.address);
  if (!has("elections")) {
    const auto leads = [&](const NodeAddress& address) {
      return address.id == options_.cluster.leader;
    };
    std::stable_partition(result.begin(), result.end(), leads);
  }
  return result;
}

std::string ClusterControl::name_of(State state) {
  switch (state) {
    case State::kRunning:
      return "running";
    case State::kPaused:
      return "paused";
    case State::kKilled:
      return "killed";
    case State::kEnded:
      break;
  }
  return "ended";
}

bool ClusterControl::is_alive(const Node& node) {
  return node.state == State::kRunning || node.state == State::kPaused;
}

ApiResult<ClusterControl::Node*> ClusterControl::find(NodeId id) {
  const auto node = known_.find(id);
  if (node == known_.end()) {
    return refusal(404, "there is no node " + std::to_string(id));
  }
  return &node->second;
}

std::vector<std::string> ClusterControl::command_for(
    const Node& node, const std::string& election_timeout_ms) const {
  std::vector<std::string> command = options_.command;
  const auto add = [&](std::initializer_list<std::string> words) {
    command.insert(command.end(), words);
  };
  if (options_.base_port) add({"--nodes", std::to_string(size_)});
  if (!options_.data_dir.empty()) add({"--data-dir", options_.data_dir});
  if (has("http")) add({"--enable-faults"});
  if (has("elections")) {
    add({"--election-timeout-ms",
         election_timeout_ms.empty() ? options_.election_timeout_ms
                                     : election_timeout_ms});
  }
  if (has("snapshots")) {
    add({"--snapshot-log-bytes", std::to_string(snapshot_log_bytes_)});
  }
  if (node.joins) {
    add({"--join",
         "--client-address",
         node.address.client,
         "--peer-address",
         node.address.peer});
  }
  add({"--id", std::to_string(node.address.id)});
  return command;
}

void ClusterControl::start(Node& node,
                           const std::string& election_timeout_ms,
                           const std::vector<std::string>& more_options) {
  const bool has_faults = node.faults != no_faults();
  std::vector<std::string> command = command_for(node, election_timeout_ms);
  command.insert(command.end(), more_options.begin(), more_options.end());
  events_.forget(node.address.id);
  nodes_.start(node.address, command, kTracePipeVariable);
  node.state = State::kRunning;
  node.has_undelivered_faults = has_faults;
  node.next_delivery = {};
  record_process_event(
      node,
      JsonWriter()
          .add("is_new", true)  // a new process, not a resumed one
          .add_numbers("election_timeout_ms",
                       range_of(election_timeout_ms.empty()
                                    ? options_.election_timeout_ms
                                    : election_timeout_ms)));
}

void ClusterControl::record_process_event(const Node& node,
                                          const JsonWriter& more) {
  const auto pid =
      static_cast<std::uint64_t>(nodes_.find(node.address.id)->process.pid());
  events_.add("process",
              wall_clock_us(),
              JsonWriter()
                  .add("node", node.address.id)
                  .add("state", name_of(node.state))
                  .add("pid", pid)
                  .add_fields(more));
}

}  // namespace raft
