// The nodes and the network that a learner's test drives: see nodes.h.
#include "learn/hunts/nodes.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "learn/hunts/observer.h"

namespace raft::hunt {
namespace {

constexpr NodeId kNodesMax = 9;

HandDriven::Spec spec_for(NodeId size) {
  require(1 <= size && size <= kNodesMax, "A cluster has 1 to 9 nodes.");
  return {.logs = std::vector<Log>(size), .is_led = false};
}

}  // namespace

void require(bool condition, const std::string& otherwise) {
  if (!condition) end_test(otherwise);
}

std::string name_of(NodeId id) {
  return "node " + std::to_string(id);
}

Nodes::Nodes(NodeId size, const Follower::Start& start, NodeId shown)
    : HandDriven(spec_for(size)), shown_(shown) {
  const Log& log = start.log;
  require(std::ranges::is_sorted(log) &&
              (log.empty() || (log.front() > 0 && log.back() <= start.term)),
          "No node of term " + std::to_string(start.term) + " has the log " +
              text_of(log) + ":\nterms rise from 1 to the node's own.");
  for (NodeId id = 1; id <= size; ++id) {
    changeable_disk(id) = {.hard_state = {start.term, start.voted_for},
                           .entries = entries_of(/*first=*/1, log)};
    restart(id);
  }
  picture() = [this] { return draw(); };
}

Nodes::~Nodes() {
  picture() = nullptr;
}

void Nodes::require_node(NodeId id) const {
  if (id < 1 || id > size()) end_test("There is no " + name_of(id) + ".");
}

bool Nodes::runs(NodeId id) const {
  require_node(id);
  return is_running(id);
}

bool Nodes::leads(NodeId id) {
  return runs(id) && node(id).role() == Role::kLeader;
}

NodeState Nodes::state(NodeId id) {
  if (!runs(id)) {
    end_test("Node " + std::to_string(id) + " is down, so it has no state.");
  }
  return state_of(id, node(id), size());
}

void Nodes::time_out(NodeId id) {
  if (!runs(id) || leads(id)) return;
  const Term term = node(id).current_term();
  // The timer of a node stands still while its disk is busy.
  for (int i = 0; i < kElectionTicksMax; ++i) {
    if (node(id).current_term() == term) node(id).tick();
  }
  process(id);
}

std::optional<Envelope> Nodes::take_first(const Filter& filter) {
  const auto found = std::ranges::find_if(waiting, filter);
  if (found == waiting.end()) return std::nullopt;
  std::optional<Envelope> taken = *found;
  waiting.erase(found);
  return taken;
}

std::vector<Envelope> Nodes::take_all(const Filter& filter) {
  std::vector<Envelope> taken;
  while (auto envelope = take_first(filter))
    taken.push_back(std::move(*envelope));
  return taken;
}

void Nodes::arrive(const Envelope& envelope) {
  moment = new_moment();
  if (!is_cut_off(envelope)) deliver(envelope);
}

std::string Nodes::draw() {
  std::string text;
  for (NodeId id = 1; id <= shown_; ++id) {
    text += is_running(id) ? describe(state(id))
                           : name_of(id) + "  down, with the log " +
                                 terms_in(disk(id)) + "\n";
  }
  // In the variant Message, each of these requests is followed by its response.
  const std::array kinds = {"AppendEntries", "RequestVote", "ReadIndex"};
  std::map<std::string, std::string> links;
  for (const Envelope& envelope : waiting) {
    std::string& link =
        links[name_of(envelope.from) + " -> " + name_of(envelope.to)];
    link += std::string(link.empty() ? "" : ", ") +
            kinds[envelope.message.index() / 2] +
            (is_result(envelope.message) ? " response" : "");
  }
  for (const auto& [link, messages] : links) {
    text += link + "  " + messages + "\n";
  }
  return text + remark;
}

RaftNode Nodes::start(NodeId id, const Disk& disk, const NodeSpec& spec) {
  moment = new_moment();
  return HandDriven::start(id, disk, spec);
}

void Nodes::apply(NodeId id, const Output& output) {
  moment = new_moment();
  HandDriven::apply(id, output);
  for (const ReadResult& read : output.reads) {
    if (read.ok) answers.at(read.id) = state(id).applied;
  }
  if (on_output) on_output(id);
}

void Nodes::send(Envelope envelope) {
  if (!is_cut_off(envelope)) waiting.push_back(std::move(envelope));
}

bool Nodes::is_cut_off(const Envelope& envelope) const {
  return side.contains(envelope.from) != side.contains(envelope.to);
}

}  // namespace raft::hunt
