// Compiled without access control, see suites.bzl: the explorer compares whole
// nodes, and takes the clock out of them.
#include "tests/sim/explore/explore_server.h"

#include <algorithm>
#include <set>
#include <utility>

#include "common/check.h"
#include "tests/paper/bounded_while.h"

namespace raft {
namespace {

std::vector<NodeAddress> addresses_of(const std::vector<NodeId>& ids) {
  std::vector<NodeAddress> addresses;
  for (NodeId id : ids) addresses.push_back({.id = id});
  return addresses;
}

// No time has passed since anything.
void stop_clock(RaftNode& node) {
  node.ticks_left_ = 1;
  node.ticks_since_leader_ = 0;
  for (auto& [peer, progress] : node.progress_) {
    progress.ticks_since_response = 0;
  }
  if (node.change_) node.change_->round_ticks = 0;
  // Any server may stand for election anyway: a hand-over brings nothing new.
  node.successor_ = kNoNode;
}

// Nobody reads here. So a leader need not ask in a round whether it still
// leads: that would be one more message beside each of its others.
void confirm_rounds(RaftNode& node) {
  for (auto& [peer, progress] : node.progress_) {
    progress.sent_read_round = node.read_round_;
    progress.acked_read_round = node.read_round_;
  }
}

ServerStep finish(RaftNode node) {
  std::vector<Envelope> messages;
  const auto send = [&](std::vector<Envelope>& sent) {
    for (Envelope& envelope : sent) {
      Message& message = envelope.message;
      const bool is_hand_over =
          std::holds_alternative<TimeoutNow>(message) ||
          std::holds_alternative<TimeoutNowResult>(message);
      if (!is_hand_over) messages.push_back(std::move(envelope));
    }
  };
  BOUNDED_WHILE (true) {
    confirm_rounds(node);
    Output output = node.take_output();
    if (output.empty()) break;
    send(output.messages);
    if (!output.write) continue;
    send(output.write->messages);
    node.written();
  }
  stop_clock(node);
  return {std::move(node), std::move(messages)};
}

// Numbers are small here.
void add(std::string& text, std::uint64_t number) {
  CHECK(number < 256);
  text.push_back(static_cast<char>(number));
}

template <typename Ids>
void add_ids(std::string& text, const Ids& ids, const Renaming& names) {
  std::set<NodeId> renamed;
  for (NodeId id : ids) renamed.insert(names[id]);
  add(text, renamed.size());
  for (NodeId id : renamed) add(text, id);
}

void add_leader(std::string& text,
                const RaftNode& node,
                const Renaming& names) {
  add(text, node.first_own_index_);
  add(text, node.read_round_);
  add_ids(text, ids_of(node.non_voting_), names);
  std::set<std::string> peers;
  for (const auto& [peer, progress] : node.progress_) {
    std::string its;
    add(its, names[peer]);
    for (std::uint64_t number : {progress.next_index,
                                 progress.match_index,
                                 progress.commit_index,
                                 std::uint64_t{progress.in_flight},
                                 std::uint64_t{progress.is_heartbeat_due},
                                 progress.first_read_round,
                                 progress.sent_read_round,
                                 progress.acked_read_round}) {
      add(its, number);
    }
    peers.insert(its);
  }
  for (const std::string& peer : peers) text += peer;
  if (!node.change_) return;
  add_ids(text, ids_of(node.change_->members), names);
  add(text, node.change_->is_in_log);
  add(text, node.change_->round_end);
}

// The fields of each kind of message that the explorer's servers send.
void add_fields(std::string& text,
                const AppendEntries& args,
                const Renaming& names) {
  add(text, args.prev_log_index);
  add(text, args.prev_log_term);
  add(text, args.leader_commit);
  add(text, args.read_round);
  for (const Entry& entry : args.entries) text += text_of(entry, names);
}
void add_fields(std::string& text,
                const AppendEntriesResult& result,
                const Renaming&) {
  add(text, result.success);
  add(text, result.match_index);
  add(text, result.match_term);
  add(text, result.read_round);
  add(text, result.is_storing);
  add(text, result.commit_index);
}
void add_fields(std::string& text, const RequestVote& args, const Renaming&) {
  add(text, args.last_log_index);
  add(text, args.last_log_term);
}
void add_fields(std::string& text,
                const RequestVoteResult& result,
                const Renaming&) {
  add(text, result.vote_granted);
}
template <typename T>
void add_fields(std::string&, const T&, const Renaming&) {
  CHECK(!"a message of which the explorer knows nothing");
}

}  // namespace

RaftNode new_server(NodeId id, const std::vector<NodeId>& founders) {
  Configuration founding;
  if (std::ranges::count(founders, id) > 0) {
    founding.members = addresses_of(founders);
  }
  RaftNode node({.id = id, .seed = id},
                {.log = RaftLog({}, std::move(founding))});
  stop_clock(node);
  return node;
}

std::optional<ServerStep> deliver(const RaftNode& node,
                                  const Envelope& envelope) {
  RaftNode next = node;
  next.receive(envelope);
  return finish(std::move(next));
}

std::optional<ServerStep> time_out(const RaftNode& node) {
  if (node.is_leader() || node.is_outside()) return std::nullopt;
  RaftNode next = node;
  next.become_candidate(true);
  return finish(std::move(next));
}

std::optional<ServerStep> beat(const RaftNode& node, NodeId peer) {
  RaftNode next = node;
  next.progress_.at(peer).is_heartbeat_due = true;
  return finish(std::move(next));
}

bool owes_heartbeat(const RaftNode& node, NodeId peer) {
  const auto found = node.progress_.find(peer);
  if (found == node.progress_.end()) return false;
  return found->second.in_flight ||
         (contains(node.non_voting_, peer) &&
          found->second.commit_index < node.commit_index_);
}

// Of a term that is over for the node: its answer would only tell the sender of
// the later term, as other messages do. Or of a candidacy or a leadership that
// is over, or of one for which the vote is given away.
bool is_void(const RaftNode& node, const Message& message) {
  const Term term =
      std::visit([](const auto& any) { return any.term; }, message);
  if (term != node.current_term()) return term < node.current_term();
  if (const auto* vote = std::get_if<RequestVoteResult>(&message)) {
    return !vote->vote_granted || node.role() != Role::kCandidate;
  }
  if (const auto* args = std::get_if<RequestVote>(&message)) {
    return node.voted_for() != kNoNode &&
           node.voted_for() != args->candidate_id;
  }
  return std::holds_alternative<AppendEntriesResult>(message) &&
         !node.is_leader();
}

std::optional<ServerStep> propose(const RaftNode& node,
                                  const std::string& command) {
  RaftNode next = node;
  if (!next.propose(command)) return std::nullopt;
  return finish(std::move(next));
}

std::optional<ServerStep> change(const RaftNode& node,
                                 const std::vector<NodeId>& members) {
  RaftNode next = node;
  if (!next.change_members(addresses_of(members))) return std::nullopt;
  return finish(std::move(next));
}

std::optional<ServerStep> switch_directly(const RaftNode& node,
                                          const std::vector<NodeId>& members) {
  if (!node.is_leader()) return std::nullopt;
  RaftNode next = node;
  next.append(Configuration{.members = addresses_of(members)});
  return finish(std::move(next));
}

std::optional<ServerStep> restart(const RaftNode& node) {
  RaftNode next(node.options_,
                {.hard_state = node.hard_state_, .log = node.log_});
  stop_clock(next);
  return ServerStep{std::move(next)};
}

std::string text_of(const Entry& entry, const Renaming& names) {
  std::string text;
  add(text, entry.term);
  add(text, static_cast<std::uint64_t>(entry.type));
  if (entry.type != EntryType::kConfiguration)
    return text + entry.command + ";";
  const auto configuration = decode_configuration(entry.command);
  add_ids(text, ids_of(configuration->members), names);
  add_ids(text, ids_of(configuration->new_members), names);
  return text;
}

std::string text_of(const RaftNode& node, const Renaming& names) {
  std::string text;
  add(text, names[node.options_.id]);
  add(text, node.hard_state_.current_term);
  add(text, names[node.hard_state_.voted_for]);
  add(text, node.commit_index_);
  add(text, static_cast<std::uint64_t>(node.role_));
  add(text, names[node.leader_]);
  add(text, node.log_.last_index());
  for (const Entry& entry : node.log_.from(1, SIZE_MAX)) {
    text += text_of(entry, names);
  }
  if (node.role_ == Role::kCandidate) add_ids(text, node.votes_, names);
  if (node.is_leader()) add_leader(text, node, names);
  return text;
}

std::string text_of(const Envelope& envelope, const Renaming& names) {
  std::string text;
  add(text, names[envelope.from]);
  add(text, names[envelope.to]);
  add(text, envelope.message.index());
  std::visit(
      [&](const auto& message) {
        add(text, message.term);
        add_fields(text, message, names);
      },
      envelope.message);
  return text;
}

}  // namespace raft
