// Linux's <poll.h>, for the socket exercises in a web page. The header of WASI,
// WebAssembly's system interface, lacks ppoll(). Also, its POLL constants
// differ from the EPOLL ones, whereas on Linux both have the same values.
#pragma once

#include <time.h>

#define POLLIN 0x1
#define POLLPRI 0x2
#define POLLOUT 0x4
#define POLLERR 0x8
#define POLLHUP 0x10
#define POLLNVAL 0x20
#define POLLRDHUP 0x2000

using nfds_t = unsigned long;

struct pollfd {
  int fd;
  short events;
  short revents;
};

extern "C" {
int poll(pollfd*, nfds_t, int);
int ppoll(pollfd*, nfds_t, const timespec*, const void*);
}
