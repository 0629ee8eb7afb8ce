#include "common/net/socket/socket.h"

#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <map>
#include <poll.h>
#include <utility>

#include <Poco/Net/NetException.h>
#include <Poco/Net/SocketAddress.h>

#include "common/check.h"
#include "common/net/socket/open_files.h"

namespace raft {

namespace {

// Where to listen, by the address that others know.
std::map<std::string, std::string>& own_addresses() {
  static std::map<std::string, std::string> addresses;
  return addresses;
}

std::string own_address(const std::string& address) {
  const auto found = own_addresses().find(address);
  return found == own_addresses().end() ? address : found->second;
}

std::function<void(const std::string&)>& open_address_guard() {
  static std::function<void(const std::string&)> guard;
  return guard;
}

// Poco takes "::" for a name, whose look-up fails on a machine that has only
// IPv4 addresses. Throws Poco::Exception.
Poco::Net::SocketAddress socket_address(const std::string& address) {
  if (!address.starts_with("[::]:")) return Poco::Net::SocketAddress(address);
  const auto port = std::stoi(address.substr(address.rfind(':') + 1));
  return {Poco::Net::SocketAddress::IPv6, static_cast<Poco::UInt16>(port)};
}

// Returns the address to bind for `address`, after the guard has seen it. Each
// look-up is judged, because a name may resolve differently the next time.
// Throws Poco::Exception.
Poco::Net::SocketAddress guarded_address(const std::string& address) {
  const Poco::Net::SocketAddress own = socket_address(own_address(address));
  if (open_address_guard() && !own.host().isLoopback()) {
    open_address_guard()(own.toString());
  }
  return own;
}

// Throws Poco::Exception.
Poco::Net::ServerSocket open_at(const std::string& address, bool listens) {
  constexpr int kBacklog = 1024;
  lift_limit_of_open_files();
  const Poco::Net::SocketAddress own = guarded_address(address);
  Poco::Net::ServerSocket socket;
  socket.init(own.af());
  const int descriptor = socket.impl()->sockfd();
  // A child that outlives this process would keep the port.
  fcntl(descriptor, F_SETFD, FD_CLOEXEC);
  if (const int error = bind_to(descriptor, own.addr(), own.length())) {
    throw Poco::Net::NetException(std::strerror(error), error);
  }
  if (listens) socket.listen(kBacklog);
  return socket;
}

std::string cannot_listen(const std::string& address,
                          const Poco::Exception& exception) {
  return "cannot listen on " + own_address(address) + ": " + why_of(exception);
}

// What the user can do when a server can't listen. This names only an option
// that every server has.
std::string advice_for_server(const Poco::Exception& exception) {
  switch (exception.code()) {
    case EADDRINUSE:
      return "Stop that process, or choose other ports (--base-port)";
    case EACCES:
      return "Choose ports from 1024 on";
    default:
      return "Check that this machine has that address";
  }
}

// The same for a node of a cluster, which has more options.
std::string advice_for_node(const Poco::Exception& exception) {
  switch (exception.code()) {
    case EADDRINUSE:
      return "Stop that process, or choose other ports (--base-port, "
             "--cluster)";
    case EADDRNOTAVAIL:
      return "Is --id that of another machine? If not, give an address of this "
             "one, in the file of --cluster or with --listen";
    case EACCES:
      return advice_for_server(exception);
    default:
      return "Give an address of this machine, in the file of --cluster or "
             "with --listen";
  }
}

}  // namespace

int bind_to(int socket, const sockaddr* address, socklen_t size) {
  // Not SO_REUSEPORT, which would let two running servers share the port.
  const int yes = 1;
  ::setsockopt(socket, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
  return ::bind(socket, address, size) == 0 ? 0 : errno;
}

Result<Poco::Net::ServerSocket> listen_on(const std::string& address) {
  try {
    return open_at(address, true);
  } catch (const Poco::Exception& exception) {
    return failure(cannot_listen(address, exception));
  }
}

Poco::Net::ServerSocket listen_or_die(const std::string& address) {
  try {
    return open_at(address, true);
  } catch (const Poco::Exception& exception) {
    fatal(cannot_listen(address, exception) + "; nothing was changed. " +
          advice_for_server(exception));
  }
}

void check_address(const std::string& address, const std::string& advice) {
  try {
    open_at(address, false);
  } catch (const Poco::Exception& exception) {
    fatal(cannot_listen(address, exception) + "; nothing was changed. " +
          (advice.empty() ? advice_for_node(exception) : advice));
  }
}

void listen_elsewhere(const std::string& address, const std::string& own) {
  own_addresses()[address] = own;
}

void guard_open_addresses(std::function<void(const std::string&)> guard) {
  open_address_guard() = std::move(guard);
}

void consult_guard(const std::string& address) {
  try {
    guarded_address(address);
  } catch (const Poco::Exception&) {
    // The attempt to listen there reports the error, or calls the guard.
  }
}

bool is_ready_for(int socket, int events) {
  pollfd wanted = {
      .fd = socket, .events = static_cast<short>(events), .revents = 0};
  return ::poll(&wanted, 1, 0) != 0;
}

std::string why_of(const Poco::Exception& exception) {
  return exception.code() == EADDRINUSE
             ? "the port is in use by another process"
             : exception.displayText();
}

}  // namespace raft
