// Simulates the system calls that connect, bind, accept, change and close
// sockets.
#include <algorithm>
#include <cerrno>
#include <cstdarg>
#include <cstring>
#include <fcntl.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <utility>

#include "tests/kernel/calls.h"
#include "tests/kernel/sandbox.h"

namespace raft::simulated {
namespace {

// Fails the trial unless connect() or bind() got the caller's address. Returns
// the negated errno with which the kernel refuses that address, or 0.
int check_address(const Socket& socket,
                  const sockaddr* address,
                  socklen_t size) {
  const std::string& due = socket.address;
  if (size < due.size() || std::memcmp(address, due.data(), due.size()) != 0) {
    broken(Rule::kAddress,
           "The kernel gets " + std::to_string(size) +
               " bytes that are not the caller's address of " +
               std::to_string(due.size()) + " bytes.");
  }
  return socket.refusal != 0 ? report(socket.refusal) : 0;
}

// Two sockets may share a port if both have SO_REUSEPORT, or if both have
// SO_REUSEADDR and `other` does not listen.
bool may_share_a_port(Socket& socket, Socket& other) {
  const auto both_have = [&](int option) {
    return socket.options[option] != 0 && other.options[option] != 0;
  };
  return both_have(SO_REUSEPORT) ||
         (both_have(SO_REUSEADDR) && other.state != Socket::kListening);
}

std::string name_of_option(int level, int option) {
  if (level == SOL_SOCKET && option == SO_ERROR) return "SO_ERROR";
  if (level == SOL_SOCKET && option == SO_REUSEADDR) return "SO_REUSEADDR";
  if (level == SOL_SOCKET && option == SO_REUSEPORT) return "SO_REUSEPORT";
  return "option " + std::to_string(option);
}

}  // namespace

extern "C" {

int __wrap_connect(int descriptor, const sockaddr* address, socklen_t size) {
  return call("connect", descriptor, "", [&](Socket& socket) {
    if (socket.state == Socket::kConnecting) return -EALREADY;
    if (socket.state == Socket::kBroken) {
      socket.state = Socket::kIdle;
      const int error = std::exchange(socket.error, 0);
      return report(error != 0 ? error : ECONNABORTED);
    }
    if (socket.state == Socket::kIdle) {
      if (const int error = check_address(socket, address, size)) return error;
      would_block(socket);
      socket.state = Socket::kConnecting;
      socket.on_connect();
      if (socket.state != Socket::kConnected) return -EINPROGRESS;
    }
    // connect() reports its success once, and EISCONN from then on.
    return std::exchange(socket.is_bound, true) ? -EISCONN : 0;
  });
}

int __wrap_getpeername(int descriptor, sockaddr* address, socklen_t* size) {
  return call("getpeername", descriptor, "", [&](Socket& socket) {
    if (socket.state != Socket::kConnected) return -ENOTCONN;
    socket.address.copy(reinterpret_cast<char*>(address), *size);
    *size = static_cast<socklen_t>(socket.address.size());
    return 0;
  });
}

int __wrap_bind(int descriptor, const sockaddr* address, socklen_t size) {
  return call("bind", descriptor, "", [&](Socket& socket) {
    if (const int error = check_address(socket, address, size)) return error;
    if (socket.is_bound) return -EINVAL;
    for (auto& [number, other] : kernel.open) {
      if (other.is_bound && !may_share_a_port(socket, other))
        return -EADDRINUSE;
    }
    socket.is_bound = true;
    return 0;
  });
}

int __wrap_listen(int, int) {
  broken(Rule::kOwnership, "The caller decides whether its socket listens.");
}

int __wrap_accept4(int descriptor, sockaddr*, socklen_t*, int flags) {
  return call("accept4", descriptor, "", [&](Socket& socket) {
    if (flags & ~(SOCK_NONBLOCK | SOCK_CLOEXEC)) return -EINVAL;
    if (socket.queue.empty()) return would_block(socket);
    const int error = socket.queue.front();
    for (const int shortage : {EMFILE, ENFILE, ENOBUFS, ENOMEM}) {
      if (error == shortage) return report(error);  // a shortage lasts
    }
    socket.queue.pop_front();
    kernel.fruitless_calls = 0;
    if (error != 0) return -error;
    const int accepted = open_new(Socket::kConnected);
    kernel.open[accepted].is_blocking = !(flags & SOCK_NONBLOCK);
    kernel.open[accepted].closes_on_exec = flags & SOCK_CLOEXEC;
    return accepted;
  });
}

int __wrap_accept(int descriptor, sockaddr* address, socklen_t* size) {
  return __wrap_accept4(descriptor, address, size, 0);
}

int __wrap_getsockopt(
    int descriptor, int level, int option, void* value, socklen_t* size) {
  const std::string name = name_of_option(level, option);
  if (name.starts_with("option")) leave_the_model("this getsockopt() option");
  int number = 0;
  const auto act = [&](Socket& socket) {
    number = option == SO_ERROR ? std::exchange(socket.error, 0)
                                : socket.options[option];
    *size = std::min<socklen_t>(*size, sizeof number);
    std::memcpy(value, &number, *size);
    return 0;
  };
  const int result = call("getsockopt",
                          descriptor,
                          name + ", " + std::to_string(*size) + " bytes",
                          act);
  if (option == SO_ERROR && number != 0) {
    report(number);
    note("(SO_ERROR was " + name_of(number) + ")");
  }
  return result;
}

int __wrap_setsockopt(
    int descriptor, int level, int option, const void* value, socklen_t size) {
  const bool has_int = value != nullptr && size >= sizeof(int);
  int number = 0;
  if (has_int) std::memcpy(&number, value, sizeof number);
  const std::string arguments =
      name_of_option(level, option) +
      (has_int ? " = " + std::to_string(number)
               : ", " + std::to_string(size) + " bytes");
  return call("setsockopt", descriptor, arguments, [&](Socket& socket) {
    if (!has_int) return size < sizeof(int) ? -EINVAL : -EFAULT;
    if (level == SOL_SOCKET) socket.options[option] = number;
    return 0;
  });
}

int __real_fcntl(int descriptor, int command, ...);

int __wrap_fcntl(int descriptor, int command, ...) {
  std::va_list arguments;
#ifdef F_SETLKW  // a web page has no file locks
  // Under ./check --coverage, each program locks its file of counters.
  if (command == F_SETLKW) {
    va_start(arguments, command);
    auto* const lock = va_arg(arguments, struct flock*);
    va_end(arguments);
    return __real_fcntl(descriptor, command, lock);
  }
#endif
  int flags = 0;
  if (command == F_SETFL || command == F_SETFD) {
    va_start(arguments, command);
    flags = va_arg(arguments, int);
    va_end(arguments);
  } else if (command != F_GETFL && command != F_GETFD) {
    leave_the_model("this fcntl() command");
  }
  return call("fcntl", descriptor, "...", [&](Socket& socket) {
    if (command == F_GETFL)
      return O_RDWR | (socket.is_blocking ? 0 : O_NONBLOCK);
    if (command == F_GETFD) return socket.closes_on_exec ? FD_CLOEXEC : 0;
    if (command == F_SETFL) socket.is_blocking = !(flags & O_NONBLOCK);
    if (command == F_SETFD) socket.closes_on_exec = flags & FD_CLOEXEC;
    return 0;
  });
}

int __wrap_ioctl(int descriptor, unsigned long request, ...) {
  if (request != FIONREAD) leave_the_model("this ioctl() request");
  std::va_list arguments;
  va_start(arguments, request);
  int* const bytes = va_arg(arguments, int*);
  va_end(arguments);
  return call("ioctl", descriptor, "FIONREAD", [&](Socket& socket) {
    *bytes = static_cast<int>(socket.arrived.size() - socket.received);
    return 0;
  });
}

int __wrap_close(int descriptor) {
  const std::string name = "Socket " + std::to_string(descriptor);
  if (call("close", descriptor, "", [](Socket&) { return 0; }) != 0) {
    broken(Rule::kOwnership,
           name + " is not open. Another thread may have its number by now.");
  }
  if (kernel.is_running && kernel.open[descriptor].is_callers) {
    broken(Rule::kOwnership,
           name + " belongs to the caller, who will use it or close it again.");
  }
  if (kernel.is_running && kernel.is_reactor &&
      kernel.open[descriptor].state == Socket::kConnected) {
    broken(Rule::kOwnership, name + " had a client, which is dropped.");
  }
  kernel.open.erase(descriptor);
  kernel.free_from = std::min(kernel.free_from, descriptor);
  return 0;
}

int __wrap_shutdown(int descriptor, int) {
  return call("shutdown", descriptor, "", [](Socket& socket) {
    if (socket.state == Socket::kBroken) return -ENOTCONN;
    broken(Rule::kOwnership,
           "shutdown() ends a connection that belongs to the caller.");
  });
}

}  // extern "C"
}  // namespace raft::simulated
