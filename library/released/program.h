// What the programs of all releases of `@raft//stage8_membership:raft` share.
// Each compiles with its own release, too. They stand for users' programs: when
// one fails, fix the library, and never the program.
#pragma once

#include <deque>
#include <map>
#include <set>
#include <string>
#include <tuple>

#include "../expect.h"
#include "stage8_membership/raft/raft_node.h"

// A program has its own network and disk, so it copies field by field.
raft::Envelope over_the_wire(const raft::Envelope& envelope);
raft::HardState on_the_disk(const raft::HardState& state);
raft::RaftOptions options_of(raft::NodeId id, std::uint32_t seed);

// Compiles only if the struct has these fields.
#define FIELDS(Struct, ...)                      \
  struct Uses##Struct : raft::Struct {           \
    auto all() { return std::tie(__VA_ARGS__); } \
  }
FIELDS(NodeAddress, id, client, peer);
FIELDS(Entry, term, index, command, type);
FIELDS(EntryId, index, term);
FIELDS(Configuration, index, members, new_members);
FIELDS(SnapshotChunk, last, offset, data, done);
FIELDS(Compaction, base, configuration, snapshots_in_use, stored);
FIELDS(PersistentState, hard_state, log);
FIELDS(AppendEntries,
       term,
       leader_id,
       prev_log_index,
       prev_log_term,
       entries,
       leader_commit,
       read_round);
FIELDS(AppendEntriesResult,
       term,
       success,
       match_index,
       match_term,
       read_round,
       is_storing,
       commit_index);
FIELDS(RequestVote,
       term,
       candidate_id,
       last_log_index,
       last_log_term,
       pre_vote,
       leadership_transfer);
FIELDS(RequestVoteResult, term, vote_granted);
FIELDS(ReadIndex, term, request_id);
FIELDS(ReadIndexResult, term, request_id, success, read_index);
FIELDS(InstallSnapshot,
       term,
       leader_id,
       last_included_index,
       last_included_term,
       offset,
       data,
       done,
       size);
FIELDS(InstallSnapshotResult, term, last_included_index, offset);
FIELDS(TimeoutNow, term);
FIELDS(TimeoutNowResult, term);
FIELDS(ReadResult, id, ok);
FIELDS(Write, chunk, hard_state, compaction, entries, messages);
FIELDS(Objection, from, reason, must_stop);
FIELDS(Output,
       messages,
       write,
       committed,
       reads,
       received_snapshot,
       change,
       objection);
FIELDS(RaftOptions,
       id,
       election_ticks_min,
       election_ticks_max,
       heartbeat_ticks,
       read_ticks_max,
       seed,
       message_bytes_max,
       apply_bytes_max,
       uncommitted_bytes_max,
       kept_bytes_min,
       catch_up_ticks_max);

// Compiles only if these functions and values are there. Nobody calls it.
inline auto use_functions(raft::RaftNode& node,
                          raft::RaftLog& log,
                          const raft::Message& message) {
  using namespace raft;
  node.read(ReadId{1});
  node.compact(Index{1}, 0);
  node.drop_snapshot({1, Term{1}});
  log.truncate_from(1);
  log.forget_before(1);
  const Configuration& members = log.configuration();
  const auto ignore = [](const auto&...) {};
  ignore(node.idle_ticks(),
         node.install({}, {}),
         node.change_members({}, true),
         node.transfer_leadership(),
         node.transfer_leadership(1),
         node.role(),
         node.leader(),
         node.current_term(),
         node.voted_for(),
         node.commit_index(),
         node.last_applied(),
         node.snapshot_index(),
         node.snapshot_transfers(),
         node.log(),
         node.is_writing(),
         node.is_transferring(),
         node.is_outside(),
         node.non_voting(),
         node.next_index(1),
         node.match_index(1),
         node.ticks_since_response(1),
         node.has_active_quorum(),
         node.is_overloaded());
  ignore(log.base(),
         log.first_index(),
         log.last_index(),
         log.last_term(),
         log.term_at(1),
         log.at(1),
         log.command_at(1),
         log.configuration_at(1),
         log.matches(1, 1),
         log.is_up_to_date(1, 1),
         log.find_conflict_by_term(1, 1),
         log.from(1, 1),
         log.bytes_from(1),
         log.first_within(1));
  ignore(members.is_joint(),
         members.all(),
         members.contains(1),
         members.quorum().is_majority({}),
         members.quorum().reached_by_majority({}),
         ids_of({}),
         contains({}, 1),
         without({}, {}),
         decode_configuration(encode(members)));
  ignore(is_known(Entry()),
         is_known(EntryType::kNoOp),
         is_result(message),
         kIsResult<ReadIndex>,
         rejection(ReadIndex(), 1),
         rejection_of(message, 1),
         Output().empty(),
         kNoNode,
         EntryType::kConfiguration);
  ignore(Role::kFollower, Role::kPreCandidate, Role::kCandidate, Role::kLeader);
  ignore(ChangeResult::kDone,
         ChangeResult::kNotLeader,
         ChangeResult::kInProgress,
         ChangeResult::kConfigChanged,
         ChangeResult::kCatchUpTimeout,
         ChangeResult::kNoMajority,
         ChangeResult::kLeadershipLost);
}

// Three nodes, run as docs/library.md says.
struct Program {
  struct Server {
    raft::RaftNode node;
    raft::PersistentState disk;
    std::string applied = "";
    std::string stop_reason = "";
  };

  Program() {
    for (raft::NodeId id = 1; id <= 3; ++id) start(id, empty_disk());
  }

  static raft::PersistentState empty_disk() {
    return {.log = raft::RaftLog(
                {}, {.members = {{.id = 1}, {.id = 2}, {.id = 3}}})};
  }

  void start(raft::NodeId id, raft::PersistentState disk) {
    servers.erase(id);
    // A node can be copied.
    const raft::RaftNode node(options_of(id, ++starts), disk);
    servers.insert({id, {node, disk}});
  }

  // For three seconds, with these nodes only.
  void run(const std::set<raft::NodeId>& up, std::string command = "") {
    const auto runs = [&](raft::NodeId id) {
      return up.contains(id) && servers.at(id).stop_reason.empty();
    };
    for (int ticks = 0; ticks < 300; ++ticks) {
      for (const raft::NodeId id : up) {
        if (!runs(id)) continue;
        Server& server = servers.at(id);
        server.node.tick();
        if (!command.empty() && server.node.propose(command)) command = "";
        process(server);
      }
      for (; !network.empty(); network.pop_front()) {
        if (!runs(network.front().to)) continue;
        Server& server = servers.at(network.front().to);
        server.node.receive(over_the_wire(network.front()));
        process(server);
      }
    }
  }

  void process(Server& server) {
    const raft::Output output = server.node.take_output();
    if (output.objection && output.objection->must_stop) {
      EXPECT(!output.empty() && output.messages.empty() && !output.write);
      server.stop_reason = output.objection->reason;
    }
    for (const auto& message : output.messages) network.push_back(message);
    if (const auto& write = output.write) {
      if (write->hard_state)
        server.disk.hard_state = on_the_disk(*write->hard_state);
      raft::RaftLog& log = server.disk.log;
      for (const raft::Entry& entry : write->entries) {
        if (entry.index <= log.last_index()) log.truncate_from(entry.index);
        log.append(entry);
      }
      for (const auto& message : write->messages) network.push_back(message);
      server.node.written();
    }
    for (const raft::Entry& entry : output.committed) {
      if (entry.type == raft::EntryType::kCommand)
        server.applied += entry.command;
    }
  }

  void restart_all() {
    for (raft::NodeId id = 1; id <= 3; ++id) start(id, servers.at(id).disk);
  }

  std::map<raft::NodeId, Server> servers;
  std::deque<raft::Envelope> network;
  std::uint32_t starts = 0;
};

inline void test_commands_outlive_restarts() {
  Program program;
  program.run({1, 2, 3}, "a");
  program.run({2, 3}, "b");
  program.restart_all();
  program.run({1, 2, 3}, "c");
  for (const auto& [id, server] : program.servers)
    EXPECT(server.applied == "abc");
}

// With its vote, node 3 would lead without "b", which is committed.
inline void test_node_without_its_disk_is_stopped() {
  Program program;
  program.run({1, 2, 3}, "a");
  program.run({1, 2}, "b");
  program.restart_all();
  program.start(2, Program::empty_disk());

  program.run({2, 3}, "c");

  EXPECT(program.servers.at(2).stop_reason.starts_with("node 2 has lost data"));
  EXPECT(program.servers.at(3).applied == "a");
}

inline void test_node_of_another_cluster_is_stopped() {
  Program other, program;
  program.starts = 100;
  program.restart_all();
  other.run({1, 2, 3}, "x");
  program.run({1, 2, 3}, "a");
  program.start(3, other.servers.at(3).disk);

  program.run({1, 2, 3}, "b");

  EXPECT(program.servers.at(3).stop_reason.starts_with(
      "node 3 has the data of another cluster"));
  EXPECT(program.servers.at(1).applied == "ab");
}
