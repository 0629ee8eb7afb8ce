#include "learn/console/local_nodes.h"

#include <algorithm>
#include <csignal>
#include <cstdio>
#include <unistd.h>
#include <utility>

#include "common/check.h"
#include "common/program/signals.h"

namespace raft {
namespace {

constexpr std::int64_t kStopTimeoutMs = 10'000;

// Copies the node's stderr line by line, so that lines of different nodes never
// mix.
void copy_output(LocalNodes::Node& node) {
  const std::string front = std::to_string(node.address.id) + " | ";
  std::string text;
  while (node.process.read_error(text, Deadline::max())) {
    std::size_t end = 0;
    while ((end = text.find('\n')) != std::string::npos) {
      say_on_stderr(front + text.substr(0, end));
      text.erase(0, end + 1);
    }
  }
  if (!text.empty()) say_on_stderr(front + text);
}

}  // namespace

void say_on_stderr(const std::string& line) {
  std::fprintf(stderr, "%s\n", line.c_str());
}

std::string LocalNodes::Node::name() const {
  return "node " + std::to_string(address.id) + " (pid " +
         std::to_string(process.pid()) + ")";
}

LocalNodes::~LocalNodes() {
  clear();
}

LocalNodes::Node& LocalNodes::start(const NodeAddress& address,
                                    std::vector<std::string> command,
                                    const std::string& pipe_variable) {
  if (Node* old = find(address.id)) {
    CHECK(!old->is_running);
    if (old->output.joinable()) old->output.join();
    nodes_.erase(address.id);
  }
  // After `bazel clean`, the program is gone, but /proc/self/exe still works.
  if (access(command.front().c_str(), X_OK) != 0) {
    command.front() = "/proc/self/exe";
  }
  const ChildProcess::Spec spec{.command = std::move(command),
                                .environment = environment_,
                                .captures_stderr = true,
                                .pipe_variable = pipe_variable};
  Node& node = nodes_.try_emplace(address.id, address, spec).first->second;
  node.output = std::thread(copy_output, std::ref(node));
  return node;
}

LocalNodes::Node* LocalNodes::find(NodeId id) {
  const auto found = nodes_.find(id);
  return found == nodes_.end() ? nullptr : &found->second;
}

std::int64_t LocalNodes::running() const {
  return std::ranges::count_if(
      nodes_, [](const auto& item) { return item.second.is_running; });
}

std::optional<LocalNodes::Death> LocalNodes::take_death() {
  for (auto& [id, node] : nodes_) {
    if (!node.is_running) continue;
    const auto status = node.process.wait(Clock::now());  // It does not block.
    if (!status) continue;
    node.is_running = false;
    return Death{.node = &node, .status = *status};
  }
  return std::nullopt;
}

void LocalNodes::kill(Node& node) {
  node.process.send_signal(SIGKILL);
  node.process.wait(Deadline::max());
  node.is_running = false;
}

void LocalNodes::clear() {
  for (auto& [id, node] : nodes_) node.process.send_signal(SIGKILL);
  for (auto& [id, node] : nodes_) kill(node);
  join_outputs();
  nodes_.clear();
}

bool LocalNodes::stop() {
  for (auto& [id, node] : nodes_) {
    // A paused node must wake up. This signal comes first, because during the
    // node's exit it would make LeakSanitizer wait forever.
    node.process.send_signal(SIGCONT);
    node.process.close_pipe();  // the one for its trace events
    node.process.send_signal(SIGINT);
  }
  const Deadline deadline = deadline_in_ms(kStopTimeoutMs);
  bool is_clean = true;
  for (auto& [id, node] : nodes_) {
    if (!node.is_running) continue;
    auto status = node.process.wait(deadline);
    if (!status) {
      say_on_stderr(node.name() + " did not stop in time and is killed");
      node.process.send_signal(SIGKILL);
      status = node.process.wait(Deadline::max());
    }
    node.is_running = false;
    // A stop signal kills a node that has not yet set up its signal handling.
    // That is not a crash.
    const sigset_t early = stop_signals();
    const bool was_early = sigismember(&early, status->signal) == 1;
    if (*status != ExitStatus{} && !was_early) {
      is_clean = false;
      say_on_stderr(node.name() + " " + describe(*status));
    }
  }
  join_outputs();
  return is_clean;
}

void LocalNodes::join_outputs() {
  for (auto& [id, node] : nodes_) {
    if (node.output.joinable()) node.output.join();
  }
}

}  // namespace raft
