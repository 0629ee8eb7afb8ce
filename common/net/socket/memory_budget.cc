#include "common/net/socket/memory_budget.h"

#include <algorithm>
#include <linux/sockios.h>
#include <malloc.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <utility>

#include "common/check.h"

namespace raft {
namespace {

constexpr std::int64_t kProgressBytesMin = std::int64_t{32} * 1024;

// When so much less is in use than before, the system gets it back.
constexpr std::size_t kShrinkBytes = std::size_t{8} << 20;
constexpr std::int64_t kShrinkMs = 1000;

// What was sent, and has not reached the client.
std::int64_t undelivered_bytes(int socket) {
  int bytes = 0;
  return socket >= 0 && ::ioctl(socket, SIOCOUTQ, &bytes) == 0 ? bytes : 0;
}

// Fails every call on the socket, and lets close() discard its send buffer.
void break_off(int socket) {
  const linger reset = {.l_onoff = 1, .l_linger = 0};
  ::setsockopt(socket, SOL_SOCKET, SO_LINGER, &reset, sizeof reset);
  ::shutdown(socket, SHUT_RDWR);
}

}  // namespace

bool MemoryBudget::Claim::take(std::size_t bytes,
                               const std::function<void()>& wake) {
  if (bytes == 0) return true;
  const std::lock_guard lock(budget_->mutex_);
  if (bytes_ >= bytes) return true;
  CHECK(bytes_ == 0);
  if (wanted_ > 0) return false;
  is_unused_ = false;
  if (budget_->pools_[use_].queue.empty() && budget_->has_room(use_, bytes)) {
    budget_->hold(*this, bytes);
    return true;
  }
  if (!wake) return false;
  wanted_ = bytes;
  wake_ = wake;
  budget_->enqueue(*this);
  return false;
}

void MemoryBudget::Claim::wait(std::size_t bytes) {
  std::condition_variable granted;
  if (take(bytes, [&] { granted.notify_one(); })) return;
  std::unique_lock lock(budget_->mutex_);
  granted.wait(lock, [this] { return wanted_ == 0; });
}

void MemoryBudget::Claim::set(std::size_t bytes) {
  if (bytes == 0 && is_unused_) return;
  const std::lock_guard lock(budget_->mutex_);
  is_unused_ = bytes == 0;
  if (std::exchange(wanted_, 0) > 0) budget_->pools_[use_].queue.remove(this);
  if (is_unused_ && std::exchange(is_watched_, false)) {
    budget_->watched_.erase(this);
  }
  budget_->hold(*this, bytes);
  budget_->serve_queue(use_);
}

void MemoryBudget::Claim::await_client(int events, std::uint64_t moved_bytes) {
  awaited_.store(events, std::memory_order_relaxed);
  moved_bytes_.store(moved_bytes, std::memory_order_relaxed);
  if (events == 0 || bytes_ == 0 || std::exchange(is_watched_, true)) return;
  const std::lock_guard lock(budget_->mutex_);
  budget_->watched_.insert(this);
  progress_bytes_ =
      static_cast<std::int64_t>(moved_bytes) - undelivered_bytes(socket_);
  progress_at_ = Clock::now();
}

// A socket that is ready waits for the server, and not for the client.
bool MemoryBudget::Claim::is_stalled(TimePoint now) {
  const std::int64_t bytes =
      static_cast<std::int64_t>(moved_bytes_) - undelivered_bytes(socket_);
  if (awaited_ == 0 || bytes >= progress_bytes_ + kProgressBytesMin) {
    progress_bytes_ = bytes;
    progress_at_ = now;
  }
  const std::chrono::milliseconds patience(budget_->limits_.patience_ms);
  pollfd wanted = {
      .fd = socket_, .events = static_cast<short>(awaited_), .revents = 0};
  return now > progress_at_ + patience && ::poll(&wanted, 1, 0) == 0;
}

MemoryBudget::~MemoryBudget() {
  {
    const std::lock_guard lock(mutex_);
    is_ending_ = true;
  }
  changed_.notify_one();
  if (thread_.joinable()) thread_.join();
}

std::size_t MemoryBudget::used_bytes(Use use) const {
  const std::lock_guard lock(mutex_);
  return pools_[use].used;
}

// Large writes leave room for small ones. Otherwise they would fill a leader's
// queue of pending writes, and it would refuse those of all clients.
bool MemoryBudget::has_room(Use use, std::size_t bytes) const {
  constexpr std::size_t kShareOfRequest = 32;
  if (use == kRequests) bytes *= kShareOfRequest;
  return pools_[use].used == 0 ||
         pools_[use].used + bytes <= limits_.bytes[use];
}

bool MemoryBudget::is_scarce(Use use) const {
  return !pools_[use].queue.empty() || !has_room(use, 0);
}

void MemoryBudget::hold(Claim& claim, std::size_t bytes) {
  if (!thread_.joinable()) thread_ = std::thread([this] { run(); });
  const std::size_t before = claim.bytes_.exchange(bytes);
  pools_[claim.use_].used += bytes - before;
  used_ += bytes - before;
  recent_peak_ = std::max(recent_peak_, used_);
}

// A client that has not read its last responses is in no hurry for the next.
void MemoryBudget::enqueue(Claim& claim) {
  std::list<Claim*>& queue = pools_[claim.use_].queue;
  if (queue.empty()) changed_.notify_one();
  claim.is_behind_ = undelivered_bytes(claim.socket_) >= kProgressBytesMin;
  queue.insert(claim.is_behind_
                   ? queue.end()
                   : std::ranges::find_if(queue, &Claim::is_behind_),
               &claim);
  serve_queue(claim.use_);
}

// It gets its place back once it has read them.
void MemoryBudget::sort_queue(Pool& pool) {
  for (Claim* const claim : pool.queue) {
    claim->is_behind_ = claim->is_behind_ &&
                        undelivered_bytes(claim->socket_) >= kProgressBytesMin;
  }
  pool.queue.sort([](const Claim* left, const Claim* right) {
    return !left->is_behind_ && right->is_behind_;
  });
}

void MemoryBudget::serve_queue(Use use) {
  std::list<Claim*>& queue = pools_[use].queue;
  while (!queue.empty() && has_room(use, queue.front()->wanted_)) {
    Claim& first = *queue.front();
    queue.pop_front();
    hold(first, std::exchange(first.wanted_, 0));
    std::exchange(first.wake_, {})();
  }
}

void MemoryBudget::run() {
  std::unique_lock lock(mutex_);
  Deadline next_shrink = deadline_in_ms(kShrinkMs);
  while (!is_ending_) {
    const bool has_queue = std::ranges::any_of(
        pools_, [](const Pool& pool) { return !pool.queue.empty(); });
    changed_.wait_until(
        lock,
        has_queue ? deadline_in_ms(limits_.patience_ms / 10) : next_shrink);
    for (Pool& pool : pools_) sort_queue(pool);
    drop_stalled_clients();
    if (Clock::now() < next_shrink) continue;
    next_shrink = deadline_in_ms(kShrinkMs);
    if (!has_shrunk()) continue;
    lock.unlock();
    // The allocator would keep what was freed, see free_memory.h.
    malloc_trim(0);
    lock.lock();
  }
}

void MemoryBudget::drop_stalled_clients() {
  const TimePoint now = Clock::now();
  for (Claim* const claim : watched_) {
    if (claim->is_stalled(now) && is_scarce(claim->use_)) {
      break_off(claim->socket_);
    }
  }
}

// Whether the last second has needed much less than an earlier one.
bool MemoryBudget::has_shrunk() {
  const std::size_t recent = std::exchange(recent_peak_, used_);
  const bool is_less = recent + kShrinkBytes <= peak_;
  peak_ = is_less ? recent : std::max(peak_, recent);
  return is_less;
}

}  // namespace raft
