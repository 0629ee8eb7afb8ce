// Linux's <sys/epoll.h>, for a web page. The simulated kernel of tests/kernel/
// implements the functions.
#pragma once

#include <stdint.h>

#define EPOLLIN 0x1u
#define EPOLLPRI 0x2u
#define EPOLLOUT 0x4u
#define EPOLLERR 0x8u
#define EPOLLHUP 0x10u
#define EPOLLRDHUP 0x2000u
#define EPOLLONESHOT (1u << 30)
#define EPOLLET (1u << 31)

#define EPOLL_CTL_ADD 1
#define EPOLL_CTL_DEL 2
#define EPOLL_CTL_MOD 3
#define EPOLL_CLOEXEC 0x80000

union epoll_data_t {
  void* ptr;
  int fd;
  uint32_t u32;
  uint64_t u64;
};

struct epoll_event {
  uint32_t events;
  epoll_data_t data;
};

extern "C" {
int epoll_create1(int);
int epoll_ctl(int, int, int, epoll_event*);
int epoll_wait(int, epoll_event*, int, int);
}
