// The simulated cluster of the lab's experiments: see lab_cluster.h.
//
// In the base class Elections, nothing happens unless it is asked for. Messages
// wait "on the wire" until they are delivered; settle() delivers them until
// none is left. process() carries out a node's output, such as writes and
// messages. Two servers are connected if one of groups_ has both, so a server
// in no group is not even connected to itself, and gets no ticks.
#include "learn/lab/lab_cluster.h"

#include <algorithm>
#include <utility>

#include "common/check.h"
#include "tests/paper/bounded_while.h"
#include "tests/paper/changing_cluster.h"

namespace raft {
namespace {

bool contains(const std::vector<Entry>& entries, const std::string& command) {
  return std::ranges::find(entries, command, &Entry::command) != entries.end();
}

}  // namespace

// The base class has started all servers as members. They restart here, so that
// LabCluster::start() can leave the servers beyond setup.members outside.
LabCluster::LabCluster(const Setup& setup)
    : Elections({.term = 0,
                 .logs = std::vector<std::vector<Term>>(setup.servers),
                 .message_bytes_max = setup.message_bytes_max}),
      setup_(setup),
      groups_(1) {
  // Otherwise the base class would help candidates: it would grant their
  // pre-votes itself, and mark their requests so that no voter ignores them.
  is_favoring_ = false;
  for (NodeId id = 1; id <= size(); ++id) {
    groups_.front().insert(id);
    restart(id);
  }
}

bool LabCluster::is_committed(const std::string& command) const {
  for (NodeId id = 1; id <= size(); ++id) {
    if (contains(applied(id), command)) return true;
  }
  return false;
}

bool LabCluster::holds(NodeId id, const std::string& command) const {
  return contains(disk(id), command);
}

void LabCluster::change_members(NodeId leader,
                                const std::set<NodeId>& members) {
  CHECK(node(leader).change_members(servers_of(members)));
  process(leader);
}

void LabCluster::begin_change(NodeId leader, const std::set<NodeId>& members) {
  const Index before = node(leader).log().configuration().index;
  change_members(leader, members);
  BOUNDED_WHILE (node(leader).log().configuration().index == before) {
    deliver_once();
  }
}

void LabCluster::connect(std::vector<std::set<NodeId>> groups) {
  groups_ = std::move(groups);
  for (NodeId from = 1; from <= size(); ++from) {
    for (NodeId to = 1; to <= size(); ++to) {
      if (!is_connected(from, to)) lose(from, to, /*count=*/SIZE_MAX);
    }
  }
}

void LabCluster::deliver_once() {
  for (std::size_t left = on_the_wire(); left > 0; --left) deliver_next();
}

void LabCluster::tick_all(int ticks) {
  for (; ticks > 0; --ticks) {
    for (NodeId id = 1; id <= size(); ++id) {
      if (is_connected(id, id)) tick(id);
    }
    settle();
  }
}

void LabCluster::time_out(NodeId id) {
  CHECK(!leads(id));
  candidates_.erase(id);
  for (int ticks = 0; !candidates_.contains(id); ++ticks) {
    // A server that is not a member never campaigns.
    CHECK(ticks < 1000);
    tick(id);
  }
}

void LabCluster::hold_election(NodeId id) {
  BOUNDED_WHILE (!leads(id) && on_the_wire() > 0) deliver_once();
}

// Lets the server stand for election. First the others' clocks advance, because
// a voter that has recently heard from a leader would ignore it (§6).
void LabCluster::stand(NodeId id) {
  for (NodeId voter = 1; voter <= size(); ++voter) {
    if (voter == id || !is_connected(id, voter)) continue;
    tick(voter, kElectionTicksMin);
  }
  drop_all();
  candidates_.clear();
  answers_.clear();
  time_out(id);
  hold_election(id);
}

bool LabCluster::could_elect(const std::set<NodeId>& group) const {
  return std::ranges::any_of(group, [&](NodeId candidate) {
    LabCluster copy(setup_);
    copy.connect({group});
    for (NodeId id : group) {
      copy.changeable_disk(id) = whole_disk(id);
      copy.restart(id);
    }
    if (copy.node(candidate).is_outside()) return false;  // not a member
    copy.stand(candidate);
    return copy.leads(candidate);
  });
}

std::string LabCluster::votes_for(NodeId id) {
  std::set<NodeId> voters = {id};
  for (const Answer& answer : answers_) {
    const bool is_vote = answer.candidate == id && answer.is_granted;
    if (is_vote) voters.insert(answer.voter);
  }
  const auto count = [&](const std::vector<NodeAddress>& members) {
    const auto votes = std::ranges::count_if(
        members,
        [&](const NodeAddress& member) { return voters.contains(member.id); });
    return std::to_string(votes) + " of " + std::to_string(members.size());
  };
  const Configuration& latest = node(id).log().configuration();
  if (!latest.is_joint()) return count(latest.members);
  return count(latest.members) + ", and " + count(latest.new_members);
}

std::set<NodeId> LabCluster::take_candidates() {
  return std::exchange(candidates_, {});
}

std::vector<LabCluster::Answer> LabCluster::take_answers() {
  return std::exchange(answers_, {});
}

RaftNode LabCluster::start(NodeId id, const Disk& disk, const NodeSpec& spec) {
  NodeSpec own = spec;
  // A server that is not a founding member starts without a configuration.
  own.nodes = id <= setup_.members ? setup_.members : 0;
  return Elections::start(id, disk, own);
}

void LabCluster::send(Envelope envelope) {
  if (std::holds_alternative<RequestVote>(envelope.message)) {
    candidates_.insert(envelope.from);
  }
  if (!is_connected(envelope.from, envelope.to)) return;
  if (const auto* vote = std::get_if<RequestVoteResult>(&envelope.message)) {
    answers_.push_back({envelope.from, envelope.to, vote->vote_granted});
  }
  Elections::send(std::move(envelope));
}

bool LabCluster::is_connected(NodeId one, NodeId other) const {
  return std::ranges::any_of(groups_, [&](const std::set<NodeId>& group) {
    return group.contains(one) && group.contains(other);
  });
}

}  // namespace raft
