// The look-up of names. Inside common/ only.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include <Poco/Net/SocketAddress.h>

#include "common/deadline.h"
#include "common/result.h"

namespace raft {

// All addresses of HOST:PORT, at least one, and those of IPv4 first: a server
// listens on the first one of its name. Fails when that is no address, its name
// is unknown, or the name server does not answer before `deadline`. Any thread
// may call.
Result<std::vector<Poco::Net::SocketAddress>> resolve(
    const std::string& address, Deadline deadline);

// The same without a wait: returns nothing while the look-up is under way.
std::optional<Result<std::vector<Poco::Net::SocketAddress>>> resolve_now(
    const std::string& address);

}  // namespace raft
