#include "tests/guard/guarded_cluster.h"

#include <algorithm>
#include <vector>

#include "tests/paper/bounded_while.h"
#include "tests/support/print_message.h"
#include "tests/support/subject.h"

namespace raft {

GuardedCluster::GuardedCluster(Setup setup) : founders_(setup.founders) {
  for (NodeId id = 1; id <= founders_; ++id) {
    servers_[id].disk.hard_state.current_term = 1;
    restart(id);
  }
  if (setup.leader != kNoNode) lead(setup.leader);
}

void GuardedCluster::restart(NodeId id) {
  ++starts_;
  GuardedOptions options = guarded_options_of({.id = id, .seed = starts_});
  options.cluster_number = starts_;
  options.format = kFormat;
  Server& server = servers_.at(id);
  server.node.emplace(guarded_node_on(server.disk, options, founders_));
  server.last_applied = server.disk.base.index;
  server.state = server.disk.snapshot;
  server.chunks.clear();
  server.stop_reason.clear();
  process(id);
}

void GuardedCluster::restore(NodeId id,
                             std::uint32_t backup,
                             EntryId last,
                             const std::string& commands) {
  CPPUNIT_ASSERT(!servers_.at(id).node);
  disk(id) = {.hard_state = {.current_term = last.term},
              .base = last,
              .snapshot = commands,
              .memory = {.origin = {.backup = backup}}};
  has_restored_ = true;
}

void GuardedCluster::campaign_in_new_term(NodeId id,
                                          const std::set<NodeId>& voters) {
  Term seen = term(id);
  for (NodeId voter : voters) seen = std::max(seen, term(voter));
  BOUNDED_WHILE (term(id) <= seen) {
    std::erase_if(wire_, [&](const Letter& letter) {
      return letter.from == id || letter.to == id;
    });
    campaign(id);
  }
}

void GuardedCluster::elect(NodeId id, const std::set<NodeId>& voters) {
  campaign_in_new_term(id, voters);
  std::erase_if(wire_, [&](const Letter& letter) {
    return letter.from == id && !voters.contains(letter.to);
  });
  for (NodeId voter : voters) {
    deliver(take(id, voter));
    deliver(take(voter, id));
  }
  CPPUNIT_ASSERT(role(id) == Role::kLeader);
}

void GuardedCluster::lead(NodeId id) {
  settle();
  campaign(id);
  settle();
  CPPUNIT_ASSERT(role(id) == Role::kLeader);
  settle_heartbeats(1, id);
}

void GuardedCluster::propose_at(NodeId id, std::string command) {
  CPPUNIT_ASSERT(node(id).propose(std::move(command)).has_value());
  process(id);
}

void GuardedCluster::write(NodeId id, std::string command) {
  propose_at(id, std::move(command));
  settle();
}

bool GuardedCluster::change(NodeId id, const std::set<NodeId>& members) {
  std::vector<NodeAddress> addresses;
  for (NodeId member : members) addresses.push_back({.id = member});
  const bool has_begun = node(id).change_members(std::move(addresses));
  process(id);
  return has_begun;
}

void GuardedCluster::tick_to_heartbeat(NodeId id) {
  for (int i = 0; i < kHeartbeatTicks; ++i) node(id).tick();
  process(id);
}

void GuardedCluster::settle_heartbeats(int heartbeats, NodeId id) {
  settle();
  for (int i = 0; i < heartbeats; ++i) {
    tick_to_heartbeat(id);
    settle();
  }
}

void GuardedCluster::pass(int ticks) {
  for (int i = 0; i < ticks; ++i) {
    for (const auto& [id, server] : servers_) {
      if (server.node) tick(id);
    }
    settle();
  }
}

Letter GuardedCluster::take(NodeId from, NodeId to) {
  const auto found = std::ranges::find_if(wire_, [&](const Letter& letter) {
    return letter.from == from && letter.to == to;
  });
  // A learner whose core has sent nothing sees this name.
  const bool expected_message_was_sent = found != wire_.end();
  CHECK(expected_message_was_sent);
  Letter taken = std::move(*found);
  wire_.erase(found);
  return taken;
}

void GuardedCluster::deliver(const Letter& letter) {
  if (!servers_.at(letter.to).node) return;
  print_message_if_asked(letter);
  node(letter.to).receive(letter);
  process(letter.to);
}

void GuardedCluster::settle() {
  BOUNDED_WHILE (!wire_.empty()) {
    deliver(take(wire_.front().from, wire_.front().to));
  }
}

void GuardedCluster::cut_link(NodeId one, NodeId other) {
  cut_links_.insert({one, other});
  cut_links_.insert({other, one});
}

void GuardedCluster::cut(NodeId id) {
  for (NodeId other = 1; other <= founders_; ++other) cut_link(id, other);
}

void GuardedCluster::tick(NodeId id) {
  node(id).tick();
  process(id);
}

// Ticks the node until it stands for election, as a favored candidate.
void GuardedCluster::campaign(NodeId id) {
  CPPUNIT_ASSERT(role(id) != Role::kLeader);
  const Term before = term(id);
  is_favoring_ = true;
  for (int ticks = 0; term(id) == before; ++ticks) {
    CPPUNIT_ASSERT(ticks <= kElectionTicksMax);
    tick(id);
  }
  is_favoring_ = false;
  CPPUNIT_ASSERT(role(id) == Role::kCandidate);
}

// Takes the node's outputs, and performs them as a server does.
void GuardedCluster::process(NodeId id) {
  BOUNDED_WHILE (true) {
    const GuardedOutput output = node(id).take_output();
    if (output.empty()) return;
    if (output.objection && output.objection->must_stop) {
      servers_.at(id).stop_reason = output.objection->reason;
      return crash(id);
    }
    for (const Letter& letter : output.messages) send(letter);
    if (output.write) finish(id, *output.write);
    for (const Entry& entry : output.committed) apply(id, entry);
    if (output.received_snapshot) install(id, *output.received_snapshot);
  }
}

// Stores the write, and sends the messages that have waited for it.
void GuardedCluster::finish(NodeId id, const GuardedWrite& write) {
  GuardedDisk& own = disk(id);
  if (write.chunk) {
    std::string& chunks = servers_.at(id).chunks;
    if (write.chunk->offset == 0) chunks.clear();
    // The file never has a hole.
    CPPUNIT_ASSERT_EQUAL(chunks.size(), std::size_t{write.chunk->offset});
    chunks += write.chunk->data;
  }
  if (write.hard_state) own.hard_state = *write.hard_state;
  if (write.memory) own.memory = *write.memory;
  if (write.compaction) {
    own.base = write.compaction->base;
    own.entries.clear();
  }
  if (!write.entries.empty()) {
    const Index kept = write.entries.front().index - own.base.index - 1;
    CPPUNIT_ASSERT(kept <= own.entries.size());
    own.entries.resize(kept);
    own.entries.insert(
        own.entries.end(), write.entries.begin(), write.entries.end());
  }
  for (const Letter& letter : write.messages) send(letter);
  node(id).written();
}

void GuardedCluster::apply(NodeId id, const Entry& entry) {
  if (!has_restored_) {
    // State Machine Safety (Fig. 3)
    const auto [known, is_new] = committed_.try_emplace(entry.index, entry);
    CPPUNIT_ASSERT(known->second == entry);
  }
  Server& server = servers_.at(id);
  CPPUNIT_ASSERT_EQUAL(++server.last_applied, entry.index);
  if (entry.type != EntryType::kCommand) return;
  if (!server.state.empty()) server.state += ' ';
  server.state += entry.command;
}

// Each snapshot here is a backup, so its members are the founders.
void GuardedCluster::install(NodeId id, EntryId last) {
  if (!node(id).install(last, founded_by(founders_))) return;
  Server& server = servers_.at(id);
  server.disk.snapshot = server.chunks;
  server.state = server.chunks;
  server.last_applied = last.index;
}

void GuardedCluster::send(Letter letter) {
  auto* vote = std::get_if<RequestVote>(&letter.message);
  if (vote != nullptr && is_favoring_) {
    if (vote->pre_vote) {
      const RequestVoteResult yes{.term = vote->term, .vote_granted = true};
      return node(letter.from)
          .receive({.from = letter.to, .to = letter.from, .message = yes});
    }
    *vote = favored(*vote);
  }
  const auto* args = std::get_if<AppendEntries>(&letter.message);
  if (args != nullptr && !has_restored_) {
    // Election Safety (Fig. 3)
    const auto [known, is_new] = led_by_.try_emplace(args->term, letter.from);
    CPPUNIT_ASSERT_EQUAL(known->second, letter.from);
  }
  if (auto* chunk = std::get_if<InstallSnapshot>(&letter.message)) {
    constexpr std::size_t kChunkBytes = 2;  // so a snapshot has several chunks
    const std::string& snapshot = disk(letter.from).snapshot;
    chunk->data = snapshot.substr(chunk->offset, kChunkBytes);
    chunk->done = chunk->offset + chunk->data.size() == snapshot.size();
  }
  if (cut_links_.contains({letter.from, letter.to})) return;
  wire_.push_back(std::move(letter));
}

}  // namespace raft
