#include "common/net/loop/reactor.h"

#include <algorithm>
#include <climits>
#include <utility>

namespace raft {

void Reactor::run(const ReactorHooks& hooks) {
  for (hooks.before_wait(); !is_stopped_; hooks.before_wait()) {
    const auto ready = poller_.wait(timeout_ms());  // the only call that blocks
    hooks.after_wait();
    for (const epoll_event& one : ready) dispatch(one.data.u64, one.events);
    run_due_tasks();
  }
}

// Returns the time until the first task is due. It is rounded up, because the
// loop would spin if a wait ended early.
int Reactor::timeout_ms() const {
  if (tasks_.empty()) return INT_MAX;
  const std::int64_t ms = microseconds_until(tasks_.begin()->first) / 1000 + 1;
  return static_cast<int>(std::min<std::int64_t>(ms, INT_MAX));
}

void Reactor::dispatch(WatchId id, std::uint32_t events) {
  // An earlier handler of this iteration may have closed the connection.
  const auto found = watches_.find(id);
  if (found == watches_.end()) return;
  // Copy the handler, because it may forget its own watch while it runs.
  const Handler handler = found->second.handler;
  handler(id, events);
}

void Reactor::run_due_tasks() {
  const TimePoint now = Clock::now();
  while (!tasks_.empty() && tasks_.begin()->first <= now) {
    tasks_.extract(tasks_.begin()).mapped()();
  }
}

WatchId Reactor::watch(int descriptor, std::uint32_t events, Handler handler) {
  const WatchId id = next_id_++;
  poller_.add(descriptor, id, events);
  watches_.emplace(id, Watch{descriptor, events, std::move(handler)});
  return id;
}

void Reactor::change(WatchId id, std::uint32_t events) {
  Watch& watched = watches_.at(id);
  if (watched.events == events) return;  // saves a system call
  watched.events = events;
  poller_.change(watched.descriptor, id, events);
}

void Reactor::forget(WatchId id) {
  poller_.remove(watches_.at(id).descriptor);
  watches_.erase(id);
}

void Reactor::call_at(TimePoint time, std::function<void()> task) {
  tasks_.emplace(time, std::move(task));
}

}  // namespace raft
