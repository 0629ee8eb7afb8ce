// A server's integration with systemd: detects that it runs as a service,
// chooses its exit status accordingly, and sends notifications.
#pragma once

#include <string>

#include "common/result.h"

namespace raft {

// Whether systemd says that this very process is a service.
bool is_service();

// Exits with a one-line error, like fatal(), for a problem that only a person
// can fix, such as wrong options, another node's data, or a damaged log. A
// service exits with status 78, which tells systemd not to restart it: see
// packaging/raft-kv.service.
[[noreturn]] void refuse(std::string message);

// Calls refuse() if `result` is a failure. REQUIRES: the failed step has
// changed nothing, because the message says so.
void or_refuse(const Result<void>& result);

// Tells systemd, or another parent that listens on $NOTIFY_SOCKET, that this
// server is ready.
void notify_ready();

// Sets the status line that `systemctl status` shows. Never blocks.
void notify_status(const std::string& status);

}  // namespace raft
