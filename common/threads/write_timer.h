// Times out clients' writes on a thread of its own, so that they get a timely
// response even while the server's event loop is blocked.
//
//   WriteTimer<WriteResult> timer(1500, {.status = WriteStatus::kTimeout});
//   loop.post(Proposal{.command = command, .done = timer.start(done)});
//
// Any thread may call.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <utility>
#include <variant>

#include "common/deadline.h"
#include "common/threads/event_loop.h"

namespace raft {

template <typename Result>
class WriteTimer {
 public:
  using Done = std::function<void(const Result&)>;

  WriteTimer(std::int64_t timeout_ms, Result late)
      : timeout_ms_(timeout_ms),
        late_(std::move(late)),
        loop_([this](const auto&) { return expire(); }) {
    loop_.start();
  }

  // Starts the timeout for one client. `done` is called once: with the first
  // result that is passed to the returned function, or with `late` at the
  // timeout. The write itself goes on, and may still be applied.
  Done start(Done done) {
    const std::lock_guard lock(mutex_);
    const std::uint64_t id = ++last_id_;
    clients_[id] = {.done = std::move(done), .deadline = next_deadline()};
    return [this, id](const Result& result) { answer(id, result); };
  }

  // Makes all current and future clients time out at `deadline` at the latest.
  void set_last_deadline(Deadline deadline) {
    {
      const std::lock_guard lock(mutex_);
      last_deadline_ = deadline;
      for (auto& [id, client] : clients_) {
        client.deadline = std::min(client.deadline, deadline);
      }
    }
    loop_.post({});
  }

 private:
  // The minimum interval between two checks for timeouts.
  static constexpr std::int64_t kPauseMs = 10;

  struct Client {
    Done done = {};
    Deadline deadline = {};
  };

  void answer(std::uint64_t id, const Result& result) {
    std::unique_lock lock(mutex_);
    const auto client = clients_.extract(id);
    lock.unlock();
    if (!client.empty()) client.mapped().done(result);
  }

  // Times out the overdue clients, and returns when to check again. A client
  // that starts to wait meanwhile has a later deadline, so it need not wake the
  // thread.
  TimePoint expire() {
    std::unique_lock lock(mutex_);
    while (!clients_.empty() &&
           clients_.begin()->second.deadline <= Clock::now()) {
      const auto client = clients_.extract(clients_.begin());
      lock.unlock();
      client.mapped().done(late_);
      lock.lock();
    }
    const Deadline next =
        clients_.empty() ? next_deadline() : clients_.begin()->second.deadline;
    return std::max(next, deadline_in_ms(kPauseMs));
  }

  Deadline next_deadline() const {
    return std::min(deadline_in_ms(timeout_ms_), last_deadline_);
  }

  const std::int64_t timeout_ms_;
  const Result late_;
  std::mutex mutex_;  // guards the next three members
  std::map<std::uint64_t, Client> clients_;  // in the order of their deadlines
  std::uint64_t last_id_ = 0;
  Deadline last_deadline_ = Deadline::max();
  EventLoop<std::monostate> loop_;  // last, because its thread uses the rest
};

}  // namespace raft
