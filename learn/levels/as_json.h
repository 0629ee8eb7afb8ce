// Describes messages and servers as JSON, for the page of the levels (see
// README.md). It reads private members of RaftNode, so it must be compiled with
// -fno-access-control.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "common/json_writer.h"
#include "raft/raft_node.h"
#include "store/kv_store.h"
#include "tests/support/message_types.h"
#if RAFT_HAS_LOG
#include "tests/sim/server/sim_members.h"
#endif

namespace raft {

// The only key that the clients use.
inline constexpr char kKey[] = "x";

// Returns the digit that is stored under kKey. servers.cc pads a value to
// control the size of a snapshot, so only its first character counts.
inline std::optional<std::string> value_in(const KvStore& store) {
  const std::optional<std::string> value = store.get(kKey);
  return value ? value->substr(0, 1) : value;
}

#if RAFT_HAS_MEMBERS
// Adds a configuration. "next" has the new members during joint consensus.
inline void add_members(const MemberSets& sets, JsonWriter& json) {
  json.add_numbers("members", {sets.members.begin(), sets.members.end()})
      .add_numbers("next", {sets.new_members.begin(), sets.new_members.end()});
}
#endif

// Adds the field `name` of the struct `any` to `json`, if the struct has it.
// The structs differ between message types, and between stages.
#define FIELD(name) \
  if constexpr (requires { any.name; }) json.add(#name, any.name)

inline JsonWriter json_of_entry(const auto& any) {
  JsonWriter json;
  FIELD(index);
  FIELD(term);
  if (const auto command = decode(any.command)) {
    json.add("x", command->value.substr(0, 1));
  }
#if RAFT_HAS_MEMBERS
  if (const auto sets = members_in(any)) add_members(*sets, json);
#endif
  return json;
}

// Describes a message of any type.
template <typename T>
JsonWriter json_of(const T& any) {
  JsonWriter json;
  FIELD(term);
  FIELD(success);
  FIELD(match_index);
  FIELD(prev_log_index);
  FIELD(prev_log_term);
  FIELD(leader_commit);
  FIELD(last_log_index);
  FIELD(last_log_term);
  FIELD(pre_vote);
  FIELD(vote_granted);
  FIELD(read_index);
  FIELD(last_included_index);
  FIELD(last_included_term);
  if (kIsOneOf<T, ReadIndex, ReadIndexResult>) json.add("is_for_read", true);
  if constexpr (requires { any.entry; }) {
    json.add_objects("entries", {json_of_entry(any.entry)});
  } else if constexpr (requires { any.entries; }) {
    std::vector<JsonWriter> entries;
    for (const Entry& one : any.entries) entries.push_back(json_of_entry(one));
    json.add_objects("entries", entries);
  }
  return json;
}

#undef FIELD

#if RAFT_HAS_ELECTIONS
// Returns the state that messages change and that the page does not show, as a
// flat list that is only compared. The search for a winning sequence of moves
// merges two states only if this is also equal: see page/servers.js.
inline std::vector<std::uint64_t> hidden_state_of(const RaftNode& node) {
  std::vector<std::uint64_t> all = {node.read_round_, node.pending_read_index_};
  if (node.role() != Role::kFollower && node.role() != Role::kLeader) {
    all.insert(all.end(), node.votes_.begin(), node.votes_.end());
  }
  for (const QueuedRead& read : node.reads_.reads_) {
    all.insert(all.end(),
               {read.from, read.round, read.is_confirmed, read.read_index});
  }
  for (const auto& [peer, progress] : node.progress_) {
    all.insert(all.end(),
               {progress.next_index,
                progress.match_index,
                progress.in_flight,
                progress.acked_read_round});
#if RAFT_HAS_SNAPSHOTS
    const Transfer& transfer = progress.transfer;
    all.insert(
        all.end(),
        {transfer.last.index, transfer.offset, transfer.waits_for_heartbeat});
#endif
  }
  return all;
}

inline void add_elections(const RaftNode& node, JsonWriter& json) {
  const bool is_candidate =
      node.role() != Role::kFollower && node.role() != Role::kLeader;
  json.add("term", node.current_term())
      .add("vote", node.voted_for())
      .add("leader", node.leader())
      .add("votes", is_candidate ? node.votes_.size() : 0)
      .add_numbers("hidden", hidden_state_of(node));
}
#endif

inline const char* name_of_role(const RaftNode& node) {
#if RAFT_HAS_ELECTIONS
  if (node.role() == Role::kCandidate) return "candidate";
#endif
  if (node.role() == Role::kLeader) return "leader";
  return node.role() == Role::kFollower ? "follower" : "pre-candidate";
}

// Describes a simulated server. If it is down, the log is the one on its disk.
inline JsonWriter state_as_json(const auto& server) {
  JsonWriter json;
  json.add("id", server.id());
#if RAFT_HAS_LOG
  std::vector<JsonWriter> log;
  for (Index index = 1; index <= server.last_index(); ++index) {
    log.push_back(json_of_entry(server.entry_at(index)));
  }
  json.add_objects("log", log);
#endif
  if (!server.is_running()) return json.add("role", "down");
  const RaftNode& node = server.node();
  json.add("role", name_of_role(node))
      .add_or_null("x", value_in(server.kv_store()));
#if RAFT_HAS_LOG
  json.add("commit", node.commit_index())
      .add("durable", node.durable_index_)
      .add("is_writing", server.is_writing());
#endif
#if RAFT_HAS_SNAPSHOTS
  json.add("snapshot", node.snapshot_index());
#endif
#if RAFT_HAS_ELECTIONS
  add_elections(node, json);
#endif
#if RAFT_HAS_MEMBERS
  add_members(*latest_members(node), json);
#endif
  return json;
}

}  // namespace raft
