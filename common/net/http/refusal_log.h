// Log lines about clients whose connections or requests are refused. Inside
// common/ only.
#pragma once

#include <string>

namespace raft {

// Logs `line` as a warning, at most once a minute. Any thread may call.
void log_now_and_then(const std::string& line);

// Returns the IP address of the socket's peer, or "" if the peer has
// disconnected.
std::string host_of(int descriptor);

// Logs that the connection from the socket's peer is refused, and `why`. It
// uses log_now_and_then(), because a refused client keeps retrying.
void log_refusal(int descriptor, const std::string& why);

}  // namespace raft
