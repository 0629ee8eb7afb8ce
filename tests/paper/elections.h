// A cluster that is driven by hand, in which nobody leads until the test has
// let somebody win an election, with real votes.
//
//   Elections cluster({.term = 1, .logs = {{1}, {1}, {1}}});
//   cluster.elect(2, {3});  // leads term 2
//   cluster.read(2, 7);
//
// Or node 1 has won already: Elections cluster = led();
#pragma once

#include <algorithm>
#include <cppunit/extensions/HelperMacros.h>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "tests/paper/bounded_while.h"
#include "tests/paper/hand_driven.h"
#include "tests/support/subject.h"

namespace raft {

class Elections : public HandDriven {
 public:
  explicit Elections(Spec spec) : HandDriven(without_leader(std::move(spec))) {}

  Role role(NodeId id) { return node(id).role(); }
  Term term(NodeId id) { return node(id).current_term(); }
  // Its term and its vote.
  HardState stored(NodeId id) const {
    return term_and_vote(whole_disk(id).hard_state);
  }

  void tick(NodeId id, int ticks = 1) {
    for (int i = 0; i < ticks; ++i) {
      node(id).tick();
      process(id);
    }
  }

  // The same for a leader that leads on, whoever answers it.
  void tick_leader(NodeId id, int ticks) {
    for (; ticks > 0; --ticks) {
      hear_from_followers(node(id));
      tick(id);
    }
  }

  // Time passes for all nodes. All messages arrive between two ticks.
  void pass(int ticks) {
    for (; ticks > 0; --ticks) {
      for (NodeId id = 1; id <= size(); ++id) {
        if (is_running(id)) tick(id);
      }
      settle();
    }
  }

  // Ticks the node until it stands for election. Its requests are on the wire.
  // REQUIRES: it does not lead.
  void campaign(NodeId id) {
    CPPUNIT_ASSERT(role(id) != Role::kLeader);
    const Term before = term(id);
    BOUNDED_WHILE (term(id) == before) tick(id);
    CPPUNIT_ASSERT(role(id) == Role::kCandidate);
  }

  // The same, in the first term that none of these has seen: nobody among them
  // has voted in it.
  void campaign_in_new_term(NodeId id, const std::set<NodeId>& voters) {
    Term seen = term(id);
    for (NodeId voter : voters) seen = std::max(seen, term(voter));
    BOUNDED_WHILE (term(id) <= seen) {
      lose(id);
      campaign(id);
    }
  }

  // The node wins an election in which these are asked, and no others, in the
  // first term that none of them has seen. Of what is on the wire between
  // others, nothing is delivered.
  void elect(NodeId id, const std::set<NodeId>& voters) {
    campaign_in_new_term(id, voters);
    for (NodeId voter : voters) call(id, voter);
    CPPUNIT_ASSERT(role(id) == Role::kLeader);
    for (NodeId other = 1; other <= size(); ++other) {
      if (!voters.contains(other)) lose(id, other, 1);
    }
  }

  // The same, and all of them hear of it.
  void elect_and_settle(NodeId id, const std::set<NodeId>& voters) {
    elect(id, voters);
    settle_heartbeats(1, id);
  }

  // Loses what is on the wire to and from a node, or `count` from one to one.
  void lose(NodeId id) {
    for (NodeId other = 1; other <= size(); ++other) {
      lose(id, other, SIZE_MAX);
      lose(other, id, SIZE_MAX);
    }
  }
  void lose(NodeId from, NodeId to, std::size_t count) {
    for (; count > 0 && has(from, to); --count) take(from, to);
  }

  void read(NodeId id, ReadId read) {
    node(id).read(read);
    process(id);
  }

  // What became of reads since the node last started, in this order: "7 ok, 8
  // failed".
  std::string reads(NodeId id) const {
    std::string text;
    for (const Output& output : outputs(id)) {
      for (const ReadResult& result : output.reads) {
        text += (text.empty() ? "" : ", ") + std::to_string(result.id) +
                (result.ok ? " ok" : " failed");
      }
    }
    return text;
  }

  // The nodes that say that they lead.
  std::set<NodeId> leaders() {
    std::set<NodeId> found;
    for (NodeId id = 1; id <= size(); ++id) {
      if (is_running(id) && role(id) == Role::kLeader) found.insert(id);
    }
    return found;
  }

 protected:
  void send(Envelope envelope) override {
    if (is_favoring_) {
      if (grant_pre_vote(node(envelope.from), envelope)) return;
      if (auto* vote = std::get_if<RequestVote>(&envelope.message)) {
        *vote = favored(*vote);
      }
    }
    HandDriven::send(std::move(envelope));
  }

  bool is_favoring_ = true;  // candidates: see members_in_log.h

 private:
  static Spec without_leader(Spec spec) {
    spec.is_led = false;
    return spec;
  }
};

// Node 1 has won the election for term 2, and all know that its first entry is
// committed.
template <typename Cluster = Elections>
Cluster led(std::size_t nodes = 3) {
  Cluster cluster({.term = 1, .logs = std::vector<std::vector<Term>>(nodes)});
  std::set<NodeId> voters;
  for (NodeId id = 2; id <= nodes; ++id) voters.insert(id);
  cluster.elect_and_settle(1, voters);
  return cluster;
}

// Of a candidate whose log ends with entry `last` of the term before.
inline Envelope vote_request(NodeId candidate_id,
                             NodeId to,
                             Term term,
                             Index last = 9) {
  return {.from = candidate_id,
          .to = to,
          .message = favored({.term = term,
                              .candidate_id = candidate_id,
                              .last_log_index = last,
                              .last_log_term = last == 0 ? 0 : term - 1})};
}

inline const RequestVoteResult& vote_in(const Envelope& envelope) {
  return std::get<RequestVoteResult>(envelope.message);
}

inline const ReadIndexResult& answer_in(const Envelope& envelope) {
  return std::get<ReadIndexResult>(envelope.message);
}

// Commands of the entries, without what is Raft's own: "a b".
inline std::string commands_in(const std::vector<Entry>& entries) {
  std::string text;
  for (const Entry& entry : entries) {
    if (entry.type != EntryType::kCommand) continue;
    text += (text.empty() ? "" : " ") + entry.command;
  }
  return text;
}

}  // namespace raft
