// Waits, connects, sends and receives on TCP sockets, with plain system calls.
// Each function has a deadline, and sleeps while it waits.
//
// `socket` is always the descriptor of a non-blocking socket: a system call
// that would have to wait fails at once with EAGAIN. One thread at a time uses
// a socket.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <sys/socket.h>

#include "common/deadline.h"
#include "common/result.h"

namespace raft {

// Sleeps until `socket` is ready for `events` (POLLIN, POLLOUT), or its
// connection has ended. False when `deadline` comes first.
bool wait_for(int socket, short events, Deadline deadline);

// Connects `socket` to `address`. Fails when the connection is refused, or is
// not established by `deadline`.
Result<void> connect_to(int socket,
                        const sockaddr* address,
                        socklen_t size,
                        Deadline deadline);

// Hands all of `data` to the kernel. Fails when the connection is broken, or
// when there is no room by `deadline`; then a part may have been sent.
Result<void> send_all(int socket, std::string_view data, Deadline deadline);

// Waits for bytes, appends them to `input`, and returns how many there were:
// 0 at the end of the stream. Fails when the connection is broken, or when
// nothing arrives by `deadline`.
Result<std::size_t> receive_some(int socket,
                                 std::string& input,
                                 Deadline deadline);

// The failure for a value of errno, in words for the user of a program.
std::unexpected<Error> failure_of(int error);

}  // namespace raft
