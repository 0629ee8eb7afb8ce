// The playground's simulated cluster from stage 3 on: see cluster.h.
#include "learn/playground/cluster.h"

#include <algorithm>
#include <utility>

#include "learn/playground/message_view.h"
#include "learn/playground/view.h"
#include "learn/playground/votes.h"

namespace raft::playground {
namespace {

constexpr Microseconds kMicrosecondsPerMs = 1000;
// The time for a heartbeat and all messages that it causes.
constexpr int kExchangeMsMax = 20;

constexpr int kTimeoutTicksMax = 30;  // as on a real server

// A leader gives up on silent followers after the longest election timeout.
// When the learner starts the elections by hand, that timeout is ten minutes,
// so that a leader that is cut off still accepts writes a few commands later.
constexpr int kHeldTimeoutTicksMax = 60'000;

// A node is taken to be in an endless loop if the iterations of its event loop
// and its messages exceed this between two ticks. A correct node has under 200.
constexpr std::size_t kWorkMax = 10'000;

// Returns the initial disk of node `id`, with its log from the "cluster"
// command. All nodes begin in the latest term of any log, and have not voted in
// it.
Durable disk_of(const Action& setup, NodeId id) {
  const std::vector<GivenLog>& logs = setup.logs;
  Durable disk;
  if (id > logs.size()) return disk;
  for (const GivenLog& log : logs) {
    if (log.empty()) continue;
    Term& term = disk.ballot.current_term;
    term = std::max(term, log.back().term);
    // All given logs get the same id, so that the guard sees one cluster.
    disk.cluster_number = 1;
  }
  for (const GivenEntry& given : logs[id - 1]) {
    Entry entry{.term = given.term, .index = disk.entries.size() + 1};
    if (!given.value.empty()) {
      entry.command = encode(Command{.key = setup.key, .value = given.value});
    }
#if RAFT_HAS_ELECTIONS
    if (given.value.empty()) entry.type = EntryType::kNoOp;
#endif
    disk.entries.push_back(entry);
  }
  return disk;
}

// Describes why a server has stopped itself. Uses only the first sentence of
// its reason, because the rest is advice for operators.
std::string stop_sentence(const std::string& reason) {
  return "stops itself: " + reason.substr(0, reason.find(". ")) + ".";
}

}  // namespace

void Cluster::begin_command(Crashes crashes, StepWatcher watcher) {
  steps_ = Steps(std::move(crashes), std::move(watcher));
}

Report Cluster::end_command() {
  Report report{.cluster = view()};
  traffic_.tell(role_story_.take(), std::exchange(reads_, {}), report);
  report.answers = clients_.take_answers();
  return report;
}

void Cluster::restart(NodeId id) {
  if (nodes.contains(id)) kill(id);
  start(id);
}

void Cluster::wipe(NodeId id) {
  kill(id);
  steps_.begin_engine_work();
  nodes.at(id).server->replace_disk({});
  start(id);
}

void Cluster::time_out(NodeId id) {
  SimServer& server = *nodes.at(id).server;
  // Only this node's clock jumps. A node that is no member never times out.
  for (int left = kHeldTimeoutTicksMax; left > 0;) {
    const bool has_timer = server.is_running() && !server.is_writing() &&
                           server.node().role() != Role::kLeader;
    if (!has_timer || !take_step(id)) return;
    // Advances by up to `left` ticks, but stops before the tick that begins an
    // election. So 0 means that this tick is the next.
    const int ticks = server.tick_before_election(left);
    if (ticks == 0) server.tick();
    work_[id] = 0;
    run(nodes.at(id));
    if (ticks == 0) return;
    left -= ticks;
  }
}

bool Cluster::ask(NodeId id, const std::function<void(SimServer&)>& push) {
  if (!is_running(id) || !take_step(id)) return false;
  push(*nodes.at(id).server);
  run(nodes.at(id));
  return true;
}

void Cluster::use_store(const Action& action,
                        const std::string& command,
                        NodeId id) {
  keys_.insert(action.key);
  const Stamp stamp = action.client.empty()
                          ? kNoStamp
                          : session_story_.note_client(action.client);
  const bool is_asked = ask(id, [&](SimServer& server) {
    if (action.verb == Verb::kGet) {
      return clients_.read(command, server, action.key);
    }
    clients_.write(command, server, command_of(action, stamp));
  });
  if (!is_asked) return fail(command, is_down(id));
  if (action.verb == Verb::kGet) reads_.insert(traffic_.turn());
}

void Cluster::wait(std::uint64_t ms) {
  schedule.run_until(schedule.now() + ms * kMicrosecondsPerMs);
  // Let a heartbeat that is under way finish, so that the next command's effect
  // does not depend on it. On a slow network, a heartbeat is always under way.
  if (links_.is_any_slow()) return;
  for (int i = 0; i < kExchangeMsMax && last_sent_at_ == schedule.now(); ++i) {
    schedule.run_until(schedule.now() + kMicrosecondsPerMs);
  }
}

std::unique_ptr<SimServer> Cluster::make_server(NodeId id) {
  steps_.begin_engine_work();
  const NodeId size = setup_.logs.size();
  SimServer::Spec spec{
      .core = {.id = id,
               .nodes = id <= size ? size : 0,  // 0: it waits to be added
               // The id that the log gets if this node is the first leader.
               .cluster_number = id,
               .election_ticks_min = kTimeoutTicksMin,
               .election_ticks_max =
                   has_timers() ? kTimeoutTicksMax : kHeldTimeoutTicksMax,
               .heartbeat_ticks = kLiveHeartbeatTicks},
      .seed = id,
      .watch =
          [this, id](const RaftNode& node, const ReplicaOutput& output) {
            note_snapshots(id, node, output);
            traffic_.note_role({id, role_of(node), node.current_term()});
            role_story_.note_run(id, node);
            log_story_.note_run(id, node, output, traffic_.turn());
            session_story_.note_applied(
                id, nodes.at(id).server->kv_store(), output.applied);
          },
      // For a follower that is behind, a leader then keeps only as many bytes
      // of entries as its snapshot has. So a learner sees snapshots being sent.
      .adjust = [](CoreSpec& core) { core.kept_bytes_max = 0; }};
  return std::make_unique<SimServer>(std::move(spec), disk_of(setup_, id));
}

std::optional<LiveCluster::Trip> Cluster::trip_of(Letter& letter) {
  const SimServer& sender = *nodes.at(letter.from).server;
  Election* election = role_story_.note_sent(letter, sender.node());
  lost_entries_.note_sent(letter, sender.node());
  const Link link = {letter.from, letter.to};
  const bool is_reachable = nodes.contains(letter.to) && is_running(letter.to);
  MessageView view = message_view_of(letter);
  if (is_identity_check(letter)) view.label = "id check";
  const MessageId id = traffic_.note_sent(std::move(view));
  if (links_.is_cut(link) || !is_reachable) {
    traffic_.note_lost(id);
    return std::nullopt;
  }
  const auto is_lost = [this, link, id, before = links_.breaks_of(link)] {
    const bool has_broken = links_.breaks_of(link) > before;
    if (has_broken) traffic_.note_lost(id);
    return has_broken;
  };
  const auto receipt = [this, election, id](const Letter& arrived, bool) {
    traffic_.note_read(id);
    const RaftNode& receiver = nodes.at(arrived.to).server->node();
    role_story_.note_read(arrived, election, receiver, schedule.now());
    take_step(arrived.to);  // A node that crashes on a message has read it.
  };
  last_sent_at_ = schedule.now();
  return Trip{.time = links_.delay_ms_of(link) * kMicrosecondsPerMs,
              .receipt = receipt,
              .is_lost = is_lost};
}

void Cluster::boot(SimServer& server) {
  const NodeId id = server.id();
  log_story_.note_disk(server);
  if (!take_step(id)) return;
  server.start();
  if (!server.refusal().empty()) {  // It rejects the contents of its disk.
    return end_with_story(id, "stopped", stop_sentence(server.refusal()));
  }
  traffic_.note_role(
      {id, role_of(server.node()), server.node().current_term()});
  role_story_.note_start(id, server.node());
  log_story_.note_start(id, server.node());
  session_story_.note_start(id, server.kv_store());
}

void Cluster::tick(SimServer& server) {
  work_[server.id()] = 0;
  if (!server.is_running() || !take_step(server.id())) return;
  if (has_timers()) {  // Elections begin by themselves, not only on command.
    server.tick();
  } else {
    server.tick_before_election(1);
  }
}

void Cluster::before_run(SimServer& server) {
  traffic_.begin_turn();
  if (server.is_running()) take_step(server.id());
}

void Cluster::after_iteration(SimServer& server, const SimServer::Done& done) {
  const NodeId id = server.id();
  if (!server.is_running()) {
    return end_with_story(id, "stopped", stop_sentence(server.end()));
  }
  for (const ClientAnswer& answer : done.answers) {
    clients_.note_answer(server, answer);
    if (answer.request.is_read) reads_.insert(traffic_.turn());
  }
  work_[id] += 1 + done.messages.size();
  if (work_[id] > kWorkMax) {
    return end_with_story(id, "crashed", "is stopped: it never comes to rest.");
  }
  // The server's next iteration, if there is one, is a new step.
  take_step(id);
}

// A SimServer does not expose its snapshot files, so this records the values
// that go into each snapshot.
void Cluster::note_snapshots([[maybe_unused]] NodeId id,
                             [[maybe_unused]] const RaftNode& node,
                             [[maybe_unused]] const ReplicaOutput& output) {
#if RAFT_HAS_SNAPSHOTS
  if (const auto& taken = output.new_snapshot) {
    auto& values = snapshots_[{id, taken->last.index}];
    values.clear();
    for (const std::string& key : keys_) {
      if (const auto value = taken->store->values.find(key)) {
        values[key] = *value;
      }
    }
  }
  if (const auto& last = output.received_snapshot) {
    snapshots_[{id, last->index}] = snapshots_[{node.leader(), last->index}];
  }
#endif
}

bool Cluster::take_step(NodeId id) {
  const std::optional<std::string> crash = steps_.take();
  if (crash) end_with_story(id, "crashed", *crash);
  return !crash;
}

void Cluster::end(NodeId id, const std::string& role) {
  LiveCluster::kill(id);
  nodes.at(id).is_disk_held = false;
  links_.break_all_of(id);
  roles_when_down_[id] = role;
  traffic_.note_role(
      {id, role, nodes.at(id).server->durable().ballot.current_term});
  clients_.note_death(id);
}

void Cluster::end_with_story(NodeId id,
                             const std::string& role,
                             const std::string& how) {
  role_story_.add(subject(id) + " " + how);
  end(id, role);
}

Story Cluster::take_data_story() {
  std::vector<const SimServer*> servers;
  for (const auto& [id, node] : nodes) servers.push_back(node.server.get());
  Story story = log_story_.take(servers);
  for (const std::string& text : session_story_.take()) story.push_back({text});
  return story;
}

ClusterView Cluster::view() {
  ClusterView view{.has_logs = true, .has_elections = RAFT_HAS_ELECTIONS};
  for (const auto& [id, node] : nodes) {
    // A view calls functions of the node's log and store, which may be a
    // learner's. So the view of a running node is a step in which that node may
    // crash.
    if (!is_running(id) || !take_step(id)) steps_.begin_engine_work();
    NodeView& node_view = view.nodes.emplace_back(view_of(*node.server, keys_));
    if (node_view.is_running) {
      node_view.sessions = session_story_.sessions_in(node.server->kv_store());
      append(notes_on_kept_entries(*node.server), view.notes);
    } else {
      node_view.role = roles_when_down_.at(id);
    }
    node_view.snapshot = snapshots_[{id, node_view.snapshot_index}];
    node_view.is_disk_hung = node.is_disk_held;
  }
  steps_.begin_engine_work();
  links_.add_to(view);
  append(lost_entries_.notes_on(view), view.notes);
  return view;
}

}  // namespace raft::playground
