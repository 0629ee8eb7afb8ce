// A reactor: an event loop in which one thread serves many sockets.
//
// A blocking recv() waits for one socket. The reactor waits for all of them at
// once, and calls the handler of each one that is ready:
//
//   Reactor reactor;
//   reactor.watch(socket, EPOLLIN, [&](auto, auto) { recv(socket, …); });
//   reactor.call_at(deadline_in_ms(1000), [&] { reactor.stop(); });
//   reactor.run();
//
// Handlers take turns, so they need no lock. In return none of them may block:
// all other sockets would wait for it. So the sockets must be non-blocking.
//
// Belongs to one thread at a time; wake() may be called from any.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <unordered_map>

#include "common/deadline.h"
#include "common/net/loop/poller.h"

namespace raft {

// Names a watched descriptor. The descriptor's own number would not do: the
// kernel gives it to the next connection as soon as it is closed.
using WatchId = std::uint64_t;

// Callbacks around each wait of the event loop. Between the two, the reactor
// touches no watch. So another thread may add, change and forget watches, under
// a lock that `before_wait` releases and `after_wait` takes.
struct ReactorHooks {
  std::function<void()> before_wait = [] {};
  std::function<void()> after_wait = [] {};
};

class Reactor {
 public:
  // `events` are those that are ready: EPOLLIN, EPOLLOUT, EPOLLERR, EPOLLHUP.
  using Handler = std::function<void(WatchId id, std::uint32_t events)>;

  // Calls `handler` in each iteration in which `descriptor` is ready for one of
  // `events` (level-triggered), or has failed. EPOLLIN: recv() or accept()
  // would not block. EPOLLOUT: send() would not.
  WatchId watch(int descriptor, std::uint32_t events, Handler handler);

  // Replaces the events that the watch waits for. With 0, it reports only
  // failures.
  void change(WatchId id, std::uint32_t events);

  // Removes the watch, so its handler is not called again. A handler may remove
  // its own watch.
  // REQUIRES: the descriptor is still open.
  void forget(WatchId id);

  // Calls `task` once, at `time` or soon after it.
  void call_at(TimePoint time, std::function<void()> task);

  // Runs the loop until a handler, a task or a hook calls stop().
  void run(const ReactorHooks& hooks = {});
  void stop() { is_stopped_ = true; }

  // Interrupts the reactor's current wait for events, or its next wait if it is
  // not waiting.
  void wake() { poller_.wake(); }

 private:
  struct Watch {
    int descriptor = -1;
    std::uint32_t events = 0;
    Handler handler = {};
  };

  int timeout_ms() const;
  void dispatch(WatchId id, std::uint32_t events);
  void run_due_tasks();

  Poller poller_;
  std::unordered_map<WatchId, Watch> watches_;
  WatchId next_id_ = 1;
  std::multimap<TimePoint, std::function<void()>> tasks_;
  bool is_stopped_ = false;
};

}  // namespace raft
