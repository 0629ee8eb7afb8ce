// All that can happen to a small cluster: every order in which messages arrive
// or are lost, servers time out and crash, and clients and an operator ask, up
// to the limits below. In each state, what Figure 3 promises must hold.
//
//   const Exploration all = explore({.terms = 2});
//   // all.states; all.violation is empty
//
// The states are visited in the order of their distance from the start. So a
// violation comes with one of the shortest stories that lead to it.
//
// Four things keep the number of states small:
//   - Each distinct server, message and step of a server is stored once. So the
//     core runs once for each of these steps.
//   - A leader asks a server again only when nothing is under way between the
//     two. Until then the same message may as well come late.
//   - A message that its receiver will ignore for ever is gone.
//   - States that differ only in the names of servers count once, if the
//     founders and the new members are the same sets under both names.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/node_id.h"

namespace raft {

struct ExploreOptions {
  std::vector<NodeId> founders = {1, 2, 3};
  std::vector<NodeId> new_members = {1};  // that an operator asks for, once
  std::uint64_t terms = 2;
  std::uint64_t commands = 2;
  std::uint64_t crashes = 1;
  std::uint64_t losses = 1;  // of messages; any of them may also stay under way
  std::uint64_t states_max = 20'000'000;
  // The planted bug: the leader goes over to the new members at once (Fig. 10).
  bool switches_directly = false;
};

struct Exploration {
  std::uint64_t states = 0;
  std::uint64_t servers = 0;  // distinct ones
  std::uint64_t steps = 0;  // of the core
  bool has_new_members = false;  // in some state, by a committed C_new
  bool is_complete = false;  // there are no more states
  std::string violation = {};  // empty if there is none
  std::vector<std::string> story = {};  // what led to it, line by line
};

Exploration explore(const ExploreOptions& options);

}  // namespace raft
