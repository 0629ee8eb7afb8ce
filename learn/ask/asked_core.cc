// Runs real RaftNodes without a network or a clock, to decide single facts
// about votes, replication and commits: see asked_core.h.
#include "learn/ask/asked_core.h"

#include <iterator>

#include "common/check.h"
#include "tests/paper/bounded_while.h"
#include "tests/support/logs.h"

namespace raft {
namespace {

using Messages = std::vector<Envelope>;

constexpr NodeId kFirst = 1;  // the candidate or leader
constexpr NodeId kSecond = 2;  // the voter or follower

// More round trips than any hand-written log needs.
constexpr int kRoundsMax = 1000;

Messages messages_to(NodeId id, Messages all) {
  std::erase_if(all, [&](const Envelope& one) { return one.to != id; });
  return all;
}

// Gives the server its messages, and returns the messages that it sends. Unless
// `is_stored`, its disk write never finishes, as if it crashed meanwhile.
Messages give(RaftNode& server, const Messages& given, bool is_stored = true) {
  Messages sent;
  for (const Envelope& message : given) server.receive(message);
  BOUNDED_WHILE (true) {
    Output output = server.take_output();
    if (output.empty()) break;
    std::ranges::move(output.messages, std::back_inserter(sent));
    if (!output.write || !is_stored) continue;
    // These messages may be sent only once the write is durable.
    std::ranges::move(output.write->messages, std::back_inserter(sent));
    server.written();
  }
  return sent;
}

// Ticks the server until it starts an election, and returns its RequestVotes.
Messages campaign(RaftNode& server) {
  const Term term = server.current_term();
  BOUNDED_WHILE (server.current_term() == term) server.tick();
  return give(server, {});
}

// Returns a server with the given log and term. Its timeouts don't matter,
// because only campaign() sends ticks.
RaftNode start(std::size_t servers, NodeId id, const Terms& log, Term term) {
  RaftOptions options{.id = id,
                      .election_ticks_min = 2,
                      .election_ticks_max = 2,
                      .heartbeat_ticks = 1,
                      .seed = id,
                      .message_bytes_max = 0};  // one entry a message
  for (NodeId i = 1; i <= servers; ++i) options.members.push_back(i);
  return RaftNode(std::move(options),
                  {.hard_state = {.current_term = term}, .log = log_of(log)});
}

// Returns the results that give a candidate `votes` votes, including its own.
Messages answers(std::size_t servers, Term term, std::size_t votes) {
  Messages all;
  for (NodeId id = kSecond; id <= servers; ++id) {
    const RequestVoteResult result{.term = term, .vote_granted = id <= votes};
    all.push_back({id, kFirst, result});
  }
  return all;
}

// Returns a leader with `log`, which ends with entries of its own term, and is
// durable up to `stored`. `sent` gets its first messages.
RaftNode elected(std::size_t servers,
                 const Terms& log,
                 Index stored,
                 Messages& sent) {
  const Term term = last_term(log);
  RaftNode server = start(
      servers, kFirst, {log.begin(), std::ranges::find(log, term)}, term - 1);
  campaign(server);
  const RaftLog& written = server.log();
  // On winning, the leader appends a no-op entry, at last_index() + 1.
  sent = give(server,
              answers(servers, term, /*votes=*/servers),
              /*is_stored=*/written.last_index() < stored);
  CHECK(server.role() == Role::kLeader);
  while (written.last_index() < log.size()) {
    server.propose("x");
    give(server, {}, /*is_stored=*/written.last_index() <= stored);
  }
  return server;
}

}  // namespace

bool AskedCore::votes(const Terms& voter, const Terms& candidate) const {
  const Term term = std::max(last_term(voter), last_term(candidate));
  RaftNode asks = start(servers_, kFirst, candidate, term);
  RaftNode asked = start(servers_, kSecond, voter, term);
  const Messages answers = give(asked, messages_to(kSecond, campaign(asks)));
  return std::ranges::any_of(answers, [](const Envelope& answer) {
    const auto* vote = std::get_if<RequestVoteResult>(&answer.message);
    return vote != nullptr && vote->vote_granted;
  });
}

bool AskedCore::wins(std::size_t votes) const {
  RaftNode server = start(servers_, kFirst, /*log=*/{}, /*term=*/0);
  campaign(server);
  give(server, answers(servers_, /*term=*/1, votes));
  return server.role() == Role::kLeader;
}

std::vector<FollowerState> AskedCore::follower_states(
    const Terms& leader, const Terms& follower) const {
  std::vector<FollowerState> all = {{.log = follower}};
  Messages sent;
  RaftNode leads = elected(servers_, leader, leader.size(), sent);
  RaftNode follows = start(servers_, kSecond, follower, last_term(follower));
  for (int round = 0; round < kRoundsMax; ++round) {
    const Messages requests = messages_to(kSecond, sent);
    if (requests.empty()) break;
    sent = give(leads, messages_to(kFirst, give(follows, requests)));
    FollowerState copy{terms_of(entries_in(follows.log())),
                       leads.match_index(kSecond)};
    if (std::ranges::count(all, copy) == 0) all.push_back(std::move(copy));
  }
  return all;
}

Index AskedCore::committed(const Terms& leader,
                           Index stored,
                           const std::vector<Index>& match_indexes) const {
  Messages sent;
  RaftNode leads = elected(servers_, leader, stored, sent);
  NodeId id = kFirst;
  for (Index match : match_indexes) {
    ++id;
    if (match == 0) continue;
    const AppendEntriesResult result{.term = last_term(leader),
                                     .success = true,
                                     .match_index = match,
                                     .match_term = leader[match - 1]};
    give(leads, {{id, kFirst, result}}, /*is_stored=*/stored == leader.size());
  }
  return leads.commit_index();
}

}  // namespace raft
