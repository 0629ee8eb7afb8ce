#include "common/net/socket/memory_budget.h"

#include <algorithm>
#include <bit>
#include <linux/sockios.h>
#include <malloc.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <utility>

#include "common/check.h"
#include "common/logging.h"
#include "common/net/socket/socket.h"

namespace raft {
namespace {

constexpr std::int64_t kProgressBytesMin = std::int64_t{32} * 1024;

// A client can save up credit for this many periods of patience_ms, because TCP
// reveals a receiver's reading only in large steps.
constexpr int kPeriodsMax = 8;

// The budget's thread looks at the clients at least this often.
constexpr std::chrono::seconds kRoundMax(1);

// When usage has fallen by this much, free memory is returned to the operating
// system.
constexpr std::size_t kShrinkBytes = std::size_t{8} << 20;

// Returns the bytes in the socket's send queue, which have not reached the
// client yet.
std::int64_t undelivered_bytes(int socket) {
  int bytes = 0;
  return socket >= 0 && ::ioctl(socket, SIOCOUTQ, &bytes) == 0 ? bytes : 0;
}

// Aborts the connection, which wakes every call that waits on the socket. From
// now on send() fails, recv() returns only what has arrived, and close()
// discards the send buffer.
void break_off(int socket) {
  const linger reset = {.l_onoff = 1, .l_linger = 0};
  ::setsockopt(socket, SOL_SOCKET, SO_LINGER, &reset, sizeof reset);
  ::shutdown(socket, SHUT_RDWR);
}

// Logs how much a counter of memory_shortages has grown, at a bounded rate.
class ShortageLog {
 public:
  ShortageLog(const std::atomic<std::uint64_t>& counter, const char* what)
      : counter_(counter), what_(what) {}

  void log_news() {
    constexpr std::int64_t kBetweenLinesMs = 10'000;
    const std::uint64_t count = counter_;
    if (count == logged_ || Clock::now() < next_line_) return;
    next_line_ = deadline_in_ms(kBetweenLinesMs);
    log_warning(std::string("large requests wait for the memory budget; ") +
                what_ + ": " +
                std::to_string(count - std::exchange(logged_, count)));
  }

 private:
  const std::atomic<std::uint64_t>& counter_;
  const char* const what_;
  std::uint64_t logged_ = 0;
  TimePoint next_line_ = {};
};

void log_shortages() {
  static std::mutex mutex;
  static std::array logs = {
      ShortageLog(memory_shortages.waits, "new waits"),
      ShortageLog(memory_shortages.refusals, "requests refused as overloaded"),
      ShortageLog(memory_shortages.cuts, "slow clients cut off")};
  const std::lock_guard lock(mutex);
  for (ShortageLog& log : logs) log.log_news();
}

}  // namespace

// Scales down the default limits, which let clients take up to 768 MiB: see
// docs/api.md.
MemoryLimits memory_limits_for(std::uint64_t memory_bytes) {
  constexpr std::uint64_t kEnoughMiB = std::uint64_t{4} * 768;
  const std::uint64_t mebibytes = std::min(memory_bytes >> 20, kEnoughMiB);
  MemoryLimits limits;
  for (std::size_t& bytes : limits.bytes) {
    bytes = bytes * mebibytes / kEnoughMiB;
  }
  // Even in a tiny budget, the response for a single value, with all its JSON
  // escapes, must not make is_overdrawn() true.
  std::size_t& overdraft = limits.bytes[MemoryBudget::kSlowResults];
  overdraft = std::max(overdraft, std::size_t{8} << 20);
  return limits;
}

bool MemoryBudget::Claim::take(std::size_t bytes,
                               const std::function<void()>& wake,
                               Deadline deadline) {
  if (bytes == 0) return true;
  const std::lock_guard lock(budget_->mutex_);
  if (bytes_ >= bytes) return true;
  CHECK(bytes_ == 0);
  if (wanted_ > 0 || is_refused_) return false;
  is_unused_ = false;
  if (budget_->pools_[use_].queue.empty() && budget_->has_room(use_, bytes)) {
    budget_->hold(*this, bytes);
    return true;
  }
  if (!wake) return false;
  wanted_ = bytes;
  wake_ = wake;
  queued_at_ = Clock::now();
  deadline_ = deadline;
  budget_->enqueue(*this);
  return false;
}

bool MemoryBudget::Claim::wait(std::size_t bytes, Deadline deadline) {
  std::condition_variable ended;
  const auto wake = [&] { ended.notify_one(); };
  if (take(bytes, wake, deadline)) return true;
  std::unique_lock lock(budget_->mutex_);
  ended.wait(lock, [this] { return wanted_ == 0; });
  return !is_refused_;
}

void MemoryBudget::Claim::end_wait(bool is_refused) {
  wanted_ = 0;
  waited_ = Clock::now() - queued_at_;
  is_refused_ = is_refused;
  std::exchange(wake_, {})();
}

void MemoryBudget::Claim::set(std::size_t bytes) {
  if (bytes == 0 && is_unused_) return;
  const std::lock_guard lock(budget_->mutex_);
  is_unused_ = bytes == 0;
  is_refused_ = false;
  waited_ = Clock::duration::zero();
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
  judged_at_ = Clock::now();
  credit_ =
      kPeriodsMax * std::chrono::milliseconds(budget_->limits_.patience_ms);
}

// Whether the client has run out of credit. It earns credit by transferring
// bytes, and spends credit only while the server waits for it: not while its
// socket is ready, and at most kRoundMax for a pause of this process.
bool MemoryBudget::Claim::is_stalled(TimePoint now) {
  const Clock::duration patience =
      std::chrono::milliseconds(budget_->limits_.patience_ms);
  const std::int64_t bytes = std::max(
      progress_bytes_,
      static_cast<std::int64_t>(moved_bytes_) - undelivered_bytes(socket_));
  const std::int64_t news = bytes - std::exchange(progress_bytes_, bytes);
  credit_ += patience / kProgressBytesMin * news;
  const auto passed = now - std::exchange(judged_at_, now);
  const bool is_awaited = awaited_ != 0 && !is_ready_for(socket_, awaited_);
  if (is_awaited) credit_ -= std::min<Clock::duration>(passed, kRoundMax);
  credit_ = std::clamp(credit_, {}, kPeriodsMax * patience);
  return is_awaited && credit_ == Clock::duration::zero();
}

MemoryBudget::~MemoryBudget() {
  {
    const std::lock_guard lock(mutex_);
    is_ending_ = true;
  }
  changed_.notify_one();
  if (thread_.joinable()) thread_.join();
}

void MemoryBudget::set_stopping(bool is_stopping) {
  const std::lock_guard lock(mutex_);
  is_stopping_ = is_stopping;
  refuse_late_claims();
}

void MemoryBudget::count_connection(int change) {
  constexpr std::size_t kBytes = 2 * kOwnBytes;  // for input and output
  const std::lock_guard lock(mutex_);
  used_ = change > 0 ? used_ + kBytes : used_ - kBytes;
  recent_peak_ = std::max(recent_peak_, used_);
  if (used_ >= kShrinkBytes) start_thread();
}

std::size_t MemoryBudget::used_bytes(Use use) const {
  const std::lock_guard lock(mutex_);
  return pools_[use].used;
}

bool MemoryBudget::is_overdrawn() const {
  return used_bytes(kResponses) >
         limits_.bytes[kResponses] + limits_.bytes[kSlowResults];
}

bool MemoryBudget::has_room(Use use, std::size_t bytes) const {
  return pools_[use].used == 0 ||
         pools_[use].used + bytes <= limits_.bytes[use];
}

bool MemoryBudget::is_scarce(Use use) const {
  return !pools_[use].queue.empty() || !has_room(use, 0);
}

void MemoryBudget::start_thread() {
  if (!thread_.joinable()) thread_ = std::thread([this] { run(); });
}

void MemoryBudget::hold(Claim& claim, std::size_t bytes) {
  start_thread();
  const std::size_t before = claim.bytes_.exchange(bytes);
  pools_[claim.use_].used += bytes - before;
  used_ += bytes - before;
  recent_peak_ = std::max(recent_peak_, used_);
}

// A client that has not read its last responses queues behind the others,
// because it does not need the next one yet.
void MemoryBudget::enqueue(Claim& claim) {
  ++memory_shortages.waits;
  if (refuse_if_late(claim)) return;
  std::list<Claim*>& queue = pools_[claim.use_].queue;
  if (queue.empty()) changed_.notify_one();
  claim.is_behind_ = undelivered_bytes(claim.socket_) >= kProgressBytesMin;
  queue.insert(claim.is_behind_
                   ? queue.end()
                   : std::ranges::find_if(queue, &Claim::is_behind_),
               &claim);
  serve_queue(claim.use_);
}

// Moves a client ahead of the slow readers once it has read its responses.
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
    if (refuse_if_late(first)) continue;
    hold(first, first.wanted_);
    first.end_wait(false);
  }
}

bool MemoryBudget::refuse_if_late(Claim& claim) const {
  if (claim.deadline_ == Deadline::max()) return false;
  if (!is_stopping_ && Clock::now() < claim.deadline_) return false;
  ++memory_shortages.refusals;
  claim.end_wait(true);
  return true;
}

void MemoryBudget::refuse_late_claims() {
  for (std::size_t use = 0; use < pools_.size(); ++use) {
    pools_[use].queue.remove_if(
        [this](Claim* claim) { return refuse_if_late(*claim); });
    serve_queue(static_cast<Use>(use));
  }
}

void MemoryBudget::run() {
  std::unique_lock lock(mutex_);
  Deadline next_shrink = Clock::now() + kRoundMax;
  while (!is_ending_) {
    const bool has_queue = std::ranges::any_of(
        pools_, [](const Pool& pool) { return !pool.queue.empty(); });
    changed_.wait_until(
        lock,
        has_queue ? deadline_in_ms(limits_.patience_ms / 10) : next_shrink);
    for (Pool& pool : pools_) sort_queue(pool);
    refuse_late_claims();
    drop_stalled_clients();
    const bool is_due = Clock::now() >= next_shrink;
    if (is_due) next_shrink = Clock::now() + kRoundMax;
    const bool gives_back = is_due && is_time_to_give_back();
    lock.unlock();
    log_shortages();
    // The allocator would keep what was freed, see free_memory.h.
    if (gives_back) malloc_trim(0);
    lock.lock();
  }
}

void MemoryBudget::drop_stalled_clients() {
  const TimePoint now = Clock::now();
  memory_shortages.cuts += std::erase_if(watched_, [&](Claim* claim) {
    if (!claim->is_stalled(now) || !is_scarce(claim->use_)) return false;
    break_off(claim->socket_);
    return true;
  });
}

// Whether to return free memory to the operating system; called once a second.
// True if the last second has needed much less than an earlier one. Other
// threads free their copies later, on a busy machine much later, so this is
// also true after 1, 2, 4, … further seconds.
bool MemoryBudget::is_time_to_give_back() {
  const std::size_t recent = std::exchange(recent_peak_, used_);
  const bool is_less = recent + kShrinkBytes <= peak_;
  peak_ = is_less ? recent : std::max(peak_, recent);
  if (is_less) seconds_since_shrink_ = 0;
  if (!seconds_since_shrink_) return false;
  return std::popcount((*seconds_since_shrink_)++) <= 1;
}

}  // namespace raft
