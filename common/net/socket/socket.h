// Listening sockets. Inside common/ only: no stage sees a type of Poco::Net.
#pragma once

#include <functional>
#include <string>
#include <sys/socket.h>

#include <Poco/Exception.h>
#include <Poco/Net/ServerSocket.h>
#include <Poco/Net/StreamSocket.h>

#include "common/result.h"

namespace raft {

// Gives `socket` its own address, also while connections of an earlier process
// linger there in TIME-WAIT. Returns 0, or the value of errno: EADDRINUSE when
// another socket listens there.
int bind_to(int socket, const sockaddr* address, socklen_t size);

// A socket that listens on `address` ("HOST:PORT"). A second server on the same
// port fails; a restart right after a crash does not. Also raises this
// process's limit of open files as far as the system allows, since each socket
// is one.
Result<Poco::Net::ServerSocket> listen_on(const std::string& address);

// The same, but ends the process with a clear line instead of a failure.
Poco::Net::ServerSocket listen_or_die(const std::string& address);

// Ends the process in the same way if it could not listen on `address` now.
// Does not listen itself, so no client can connect meanwhile. `advice` says
// what the user can do; without it, that follows from the reason.
void check_address(const std::string& address, const std::string& advice = "");

// From now on, sockets for `address` listen on `own` instead. Others still
// connect to `address`: there may be a container or a router in between. To be
// called before the first thread.
void listen_elsewhere(const std::string& address, const std::string& own);

// From now on, `guard` is called before a socket is bound to an address that
// other machines may be able to reach. It gets that address in numeric form,
// and may end the process. To be called before the first thread.
void guard_open_addresses(std::function<void(const std::string&)> guard);

// Calls that guard now, if a socket for `address` would call it.
void consult_guard(const std::string& address);

// Whether poll() reports one of `events` now, or that the connection has ended.
bool is_ready_for(int socket, int events);

// The reason for an exception, in words for the user of a program.
std::string why_of(const Poco::Exception& exception);

}  // namespace raft
