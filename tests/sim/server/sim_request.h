// What a client of a simulated cluster asks for, and how it is answered.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "raft/raft_message.h"
#include "tests/sim/server/sim_store.h"

namespace raft {

struct ClientRequest {
  ClientId client = 0;
  std::uint64_t number = 0;  // of the client's requests
  bool is_read = false;
  Index known = 0;  // when a read began, somebody had seen this entry
  Serial serial = 0;  // of a write
  std::string command = {};
  // Of a probe, which is client 0: the request's place in the history, and the
  // key that it reads.
  std::optional<std::size_t> probe = {};
  std::string key = {};
  std::optional<std::size_t> guest = {};  // also client 0: see sim_guests.h
};

// A client waits for a change of the key.
struct KeyWatch {
  std::string key = {};
  Index changed_after = 0;  // it knows all changes up to this entry
};

// Of an operator: other members or, if there are none, another leader.
struct OperatorRequest {
  std::set<NodeId> members = {};
  NodeId successor = kNoNode;  // the leader chooses
};

enum class AnswerStatus {
  kDone,
  kRefused,  // surely not executed; `leader` may know better
  kUnknown,  // it may be executed
};

struct ClientAnswer {
  ClientRequest request = {};
  AnswerStatus status = AnswerStatus::kDone;
  bool is_not_executed = false;  // the API would say so of this write
  NodeId responder = kNoNode;
  NodeId leader = kNoNode;
  Index index = 0;  // of the write's entry; how far a reader has applied
  ApplyStatus result = ApplyStatus::kDone;  // of a write that is done
  std::string fault = {};  // what is wrong with that, for a simulated client
  std::vector<Serial> serials = {};  // that a read finds, by client from 1
  std::optional<std::string> value = {};  // that a probe or a conflict finds
};

}  // namespace raft
