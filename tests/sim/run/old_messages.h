// The messages of a run so far. Raft allows a network to deliver any of them
// again, at any later time (§2), and an aimed run does that.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <vector>

#include "tests/sim/run/transit.h"

namespace raft {

class OldMessages {
 public:
  void add(const Transit& transit);

  // Some messages for `receiver`, all of one kind and one term. Empty if
  // nothing was sent to it. The kinds are equally likely, or nearly all would
  // be heartbeats. If `are_responses`, the kind is the one that answers the
  // receiver's last request, so that it may take an old response for the new
  // one.
  std::vector<Transit> draw(NodeId receiver,
                            bool are_responses,
                            std::uint64_t seed) const;

  // A message reaches its receiver.
  void note_delivery(const Transit& transit);

  // Returns an *echo*: copies of the last messages that `receiver` has got, in
  // their order. Unlike draw(), this repeats requests together with the
  // responses that followed them.
  std::vector<Transit> draw_echo(NodeId receiver, std::uint64_t seed) const;

 private:
  using BySender = std::map<NodeId, std::vector<Transit>>;
  using ByTerm = std::map<Term, BySender>;
  using ByKind = std::map<std::size_t, ByTerm>;

  std::map<NodeId, ByKind> by_receiver_;
  std::map<NodeId, std::size_t> awaited_kinds_;
  std::map<NodeId, std::deque<Transit>> last_delivered_;  // by receiver
};

}  // namespace raft
