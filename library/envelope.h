// Messages as text, for programs that send them by themselves.
//
// Programs of different versions understand each other: a later one may have
// more fields in a message. An earlier one ignores them, and what it does not
// send keeps its default.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "raft/raft_node.h"

namespace raft {

std::string encode(Envelope envelope);

// Nothing if `text` is damaged, or if this program does not know such a
// message. Then it counts as lost.
std::optional<Envelope> decode_envelope(std::string_view text);

// Why `node` must not receive the message, if it must not. It may come from
// another cluster. Or it says that two nodes lead one term, changes what is
// committed, or names an entry that `node` has acknowledged and lacks: then a
// node has lost what it had stored, or the network has damaged the message.
std::optional<Objection> objection_to(const Envelope& envelope,
                                      const RaftNode& node);

}  // namespace raft
