// Checks the syntax of HOST:PORT addresses, without any I/O.
#pragma once

#include <string>

namespace raft {

// True for HOST:PORT and [IPV6]:PORT with a port from 1 to 65535. A URL is no
// address, and neither is an IPv6 address without its brackets.
bool is_address(const std::string& address);

// True if the host of HOST:PORT is an IP address, so that it needs no DNS
// lookup.
bool is_numeric(const std::string& address);

}  // namespace raft
