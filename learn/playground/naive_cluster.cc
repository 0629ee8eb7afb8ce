// The playground's simulated cluster for stage 2: see naive_cluster.h.
#include "learn/playground/naive_cluster.h"

#include <utility>

#include "learn/playground/message_view.h"

namespace raft::playground {
namespace {

constexpr NodeId kLeader = 1;
constexpr std::uint64_t kCallTimeoutMs = 500;  // as in peers/transport.cc

}  // namespace

Cluster::Cluster(const Action& setup) {
  for (NodeId id = 1; id <= setup.logs.size(); ++id) members_.push_back(id);
}

void Cluster::begin_command(Crashes crashes, StepWatcher watcher) {
  steps_ = Steps(std::move(crashes), std::move(watcher));
}

Report Cluster::end_command() {
  for (const NodeId id : members_) report_.cluster.nodes.push_back(view_of(id));
  steps_.begin_engine_work();
  links_.add_to(report_.cluster);
  traffic_.tell(std::exchange(story_, {}), /*reads=*/{}, report_);
  return std::exchange(report_, {});
}

void Cluster::restart(NodeId id) {
  kill(id);
  steps_.begin_engine_work();
  nodes_[id] = {.core = std::make_unique<RaftNode>(RaftOptions{
                    .id = id, .members = members_, .leader = kLeader}),
                .store = std::make_unique<KvStore>()};
}

void Cluster::use_store(const Action& action,
                        const std::string& command,
                        NodeId id) {
  if (!take_step(id)) return fail(command, is_down(id));
  keys_.insert(action.key);
  Ending ending;
  if (action.verb == Verb::kGet) {
    ending.text = nodes_.at(id).store->get(action.key).value_or(kNoSuchKey);
  } else {
    ending = write(action, command, id);
  }
  report_.answers.push_back(answer_to(command, ending));
}

void Cluster::fail(const std::string& command, const std::string& why) {
  report_.answers.push_back(answer_to(command, {Outcome::kFailed, why}));
}

void Cluster::wait(std::uint64_t ms) {
  const std::uint64_t end_ms = now_ms_ + ms;
  while (deliver_next(end_ms)) {
  }
}

// Handles a write at node `id`, as stage 2's Server::handle(Proposal) does.
Ending Cluster::write(const Action& action,
                      const std::string& command,
                      NodeId id) {
  const std::string node = named({id});
  const auto index = nodes_.at(id).core->propose(encode(command_of(action)));
  if (!index) return {Outcome::kFailed, node + " is not the leader"};
  progress_ = {.index = *index};
  std::optional<ApplyStatus> status;
  while (take_step(id)) {
    const Output output = nodes_.at(id).core->take_output();
    if (output.empty()) break;
    if (const auto applied = apply(id, output)) status = applied;
    for (const Envelope& request : output.messages) call(request, command);
  }
  const Progress progress = *std::exchange(progress_, std::nullopt);
  describe_followers(progress);
  if (!take_step(id)) return {Outcome::kUnknown, node + kHasDied};

  // No further result is awaited for this entry.
  nodes_.at(id).core->forget(*index);
  story_.push_back(
      {subject(id) + " hears from " +
           (progress.heard.empty() ? "nobody" : named(progress.heard)) +
           (status ? ", and applies it." : ", and does not apply it."),
       progress.responses});
  if (progress.applied_by.empty()) append(progress.calls, story_.back().turns);
  if (status) return ending_of(*status);
  if (progress.may_have_arrived) {
    return {Outcome::kUnknown, node + " has given up"};
  }
  return {Outcome::kFailed, node + " reaches no follower"};
}

// Makes an RPC to a follower, and waits for its result or the timeout. `write`
// is the typed command, for the story.
void Cluster::call(const Envelope& request, const std::string& write) {
  if (!nodes_.at(request.from).core) return;
  progress_->calls.insert(traffic_.begin_turn());
  // A node that is down refuses the connection at once.
  if (!nodes_.at(request.to).core) {
    return traffic_.note_lost(traffic_.note_sent(message_view_of(request)));
  }
  progress_->may_have_arrived = true;
  progress_->called = request.to;
  const std::uint64_t deadline_ms = now_ms_ + kCallTimeoutMs;
  send(request, write);
  while (!progress_->heard.contains(request.to) && deliver_next(deadline_ms)) {
  }
  progress_->called = kNoNode;
}

void Cluster::describe_followers(const Progress& progress) {
  const std::set<NodeId>& ids = progress.applied_by;
  if (ids.empty()) return;
  story_.push_back({ids.size() == 1
                        ? subject(*ids.begin()) + " applies the write."
                        : subject(ids, "apply") + " the write.",
                    progress.calls});
  if (progress.without_effect.empty()) return;
  story_.back().text +=
      " At " + named(progress.without_effect) + ", it changes nothing.";
}

void Cluster::send(const Envelope& envelope, const std::string& write) {
  const Link link = {envelope.from, envelope.to};
  const MessageId id = traffic_.note_sent(message_view_of(envelope));
  if (links_.is_cut(link)) return traffic_.note_lost(id);
  trips_.insert({now_ms_ + links_.delay_ms_of(link),
                 {envelope, write, links_.breaks_of(link), id}});
}

// Advances the time to the next arrival, and handles that message. If the
// deadline comes first, advances the time to the deadline, and returns false.
bool Cluster::deliver_next(std::uint64_t deadline_ms) {
  if (trips_.empty() || trips_.begin()->first > deadline_ms) {
    now_ms_ = deadline_ms;
    return false;
  }
  now_ms_ = trips_.begin()->first;
  const Trip trip = trips_.extract(trips_.begin()).mapped();
  const Envelope& envelope = trip.envelope;
  // A message is lost if its link was cut, or a node has died, on its way.
  if (links_.breaks_of({envelope.from, envelope.to}) > trip.breaks) {
    traffic_.note_lost(trip.id);
    return true;
  }
  traffic_.begin_turn();
  traffic_.note_read(trip.id);
  if (std::holds_alternative<AppendEntries>(envelope.message)) {
    deliver_request(trip);
  } else {
    deliver_result(envelope);
  }
  return true;
}

void Cluster::deliver_request(const Trip& trip) {
  const NodeId id = trip.envelope.to;
  if (!take_step(id)) return;
  nodes_.at(id).core->receive(trip.envelope);
  const Output output = nodes_.at(id).core->take_output();
  const std::optional<ApplyStatus> status = apply(id, output);
  for (const Envelope& result : output.messages) send(result, trip.write);
  if (!status) return;
  const Index index =
      std::get<AppendEntries>(trip.envelope.message).entry.index;
  if (progress_ && progress_->index == index) {
    progress_->applied_by.insert(id);
    progress_->responses.insert(traffic_.turn());
    if (status != ApplyStatus::kDone) progress_->without_effect.insert(id);
  } else {
    story_.push_back(
        {subject(id) + " applies \"" + trip.write + "\", which arrives late.",
         {traffic_.turn()}});
  }
}

// After a timeout the leader has closed the connection, and hears no result.
void Cluster::deliver_result(const Envelope& result) {
  const Index index = std::get<AppendEntriesResult>(result.message).index;
  const bool is_awaited = progress_ && progress_->called == result.from &&
                          progress_->index == index;
  if (!is_awaited || !take_step(result.to)) return;
  progress_->heard.insert(result.from);
  nodes_.at(result.to).core->receive(result);
}

// Applies the output's committed entries. Returns the status of the last entry,
// or std::nullopt if there is none.
std::optional<ApplyStatus> Cluster::apply(NodeId id, const Output& output) {
  std::optional<ApplyStatus> status;
  for (const Entry& entry : output.committed) {
    if (const auto command = decode(entry.command)) {
      status = nodes_.at(id).store->apply(*command).status;
    }
  }
  return status;
}

bool Cluster::take_step(NodeId id) {
  if (!nodes_.at(id).core) return false;
  const std::optional<std::string> crash = steps_.take();
  if (!crash) return true;
  story_.push_back({subject(id) + " " + *crash, {traffic_.turn()}});
  end(id, "crashed");
  return false;
}

void Cluster::end(NodeId id, const std::string& role) {
  nodes_[id] = {.role_when_down = role};
  links_.break_all_of(id);
}

NodeView Cluster::view_of(NodeId id) {
  const bool is_running = take_step(id);
  const Node& node = nodes_.at(id);
  if (!is_running) return {.id = id, .role = node.role_when_down};
  const bool leads = node.core->role() == Role::kLeader;
  NodeView view{
      .id = id, .is_running = true, .role = leads ? "leader" : "follower"};
  for (const std::string& key : keys_) {
    if (const auto value = node.store->get(key)) view.store[key] = *value;
  }
  return view;
}

}  // namespace raft::playground
