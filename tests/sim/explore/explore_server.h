// One server as the explorer sees it: a RaftNode that takes whole steps, and
// whose clock is the explorer's.
//
// Time only ever forbids something in the core: a node waits for its timeout,
// asks for pre-votes, and ignores candidates while it hears a leader. The
// explorer lets a server stand for election at any moment, and nobody ignores
// it. So it sees all that any clocks, and any random timeouts, can bring about.
//
// A step is one input, and all that the server does then until it waits for the
// next one: it writes, and sends what had to wait for that.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "raft/raft_node.h"

namespace raft {

inline constexpr NodeId kExploredServers = 3;

// By id: another name for each server. States that differ by nothing but the
// names of the servers count once.
using Renaming = std::array<NodeId, kExploredServers + 1>;

// What a step has left behind.
struct ServerStep {
  RaftNode node;
  std::vector<Envelope> messages = {};
};

// A server that starts for the first time. It is not a founder if it is not
// among them.
RaftNode new_server(NodeId id, const std::vector<NodeId>& founders);

// The inputs. Nothing comes back where an input can't come, or does nothing.
std::optional<ServerStep> deliver(const RaftNode& node,
                                  const Envelope& envelope);
std::optional<ServerStep> time_out(const RaftNode& node);
std::optional<ServerStep> beat(const RaftNode& node, NodeId peer);
std::optional<ServerStep> propose(const RaftNode& node,
                                  const std::string& command);
std::optional<ServerStep> change(const RaftNode& node,
                                 const std::vector<NodeId>& members);

// The planted bug: the leader goes over to other members at once (Fig. 10).
std::optional<ServerStep> switch_directly(const RaftNode& node,
                                          const std::vector<NodeId>& members);

// Whether a leader has a reason to send a heartbeat to `peer`: it waits for a
// result, or the peer leaves the cluster and does not know it yet.
bool owes_heartbeat(const RaftNode& node, NodeId peer);

// Whether the node will ignore the message, now and for ever.
bool is_void(const RaftNode& node, const Message& message);

// The server restarts from its disk.
std::optional<ServerStep> restart(const RaftNode& node);

// All that decides what comes next, as text: two nodes with the same text
// behave alike.
std::string text_of(const RaftNode& node, const Renaming& names);
std::string text_of(const Envelope& envelope, const Renaming& names);
std::string text_of(const Entry& entry, const Renaming& names);

}  // namespace raft
