// Linux's <sys/socket.h>, for a web page: WASI's header, plus the declarations
// that it lacks. Each exercise with system calls includes this file, so it also
// adds the missing error numbers and thread functions. two_threads.h has the
// latter, for a second thread that the page only simulates.
#pragma once

#include <errno.h>
#include_next <sys/socket.h>
#include <two_threads.h>

// These have Linux's values, except MSG_OOB. Its 1 is taken: WASI's MSG_PEEK
// and MSG_WAITALL are 1 and 2.
#define MSG_OOB 0x10
#define MSG_DONTWAIT 0x40
#define MSG_NOSIGNAL 0x4000
#define MSG_MORE 0x8000

#define SO_REUSEADDR 2
#define SO_ERROR 4
#define SO_SNDBUF 7
#define SO_RCVBUF 8
#define SO_KEEPALIVE 9
#define SO_LINGER 13
#define SO_REUSEPORT 15
#define SO_RCVTIMEO 20
#define SO_SNDTIMEO 21

#define ESHUTDOWN 108
#define EHOSTDOWN 112
#define EHWPOISON 133

extern "C" {
int bind(int, const sockaddr*, socklen_t);
int connect(int, const sockaddr*, socklen_t);
int listen(int, int);
int getpeername(int, sockaddr*, socklen_t*);
int setsockopt(int, int, int, const void*, socklen_t);
ssize_t sendmsg(int, const msghdr*, int);
ssize_t recvmsg(int, msghdr*, int);
ssize_t sendto(int, const void*, size_t, int, const sockaddr*, socklen_t);
ssize_t recvfrom(int, void*, size_t, int, sockaddr*, socklen_t*);
}
