// Accounts for all memory that the clients of one port make a server hold.
//
// A connection may hold kOwnBytes without asking. For more it needs a Claim,
// and waits while the budget is used up: its bytes stay in the kernel, whose
// flow control stops the client. A client that neither sends nor reads would
// keep its claim forever, so it loses its connection when others wait.
//
//   MemoryBudget::Claim claim(budget, MemoryBudget::kResponses, socket);
//   if (!claim.wait(1024 * 1024, budget->deadline())) return overloaded();
//   // Now make a response of that size.
//
// Each port has a budget of its own. A connection's own bytes, once for input
// and once for output, are enough for any small request, so such a request
// never waits. Without room, small pipelined writes go one at a time, each with
// its own fsync, and none is refused. A download that has begun waits as long
// as it takes. A write with `expected` claims room for a whole value if that
// field or the key's value is large, because a conflict returns the value.
//
// A client's progress is what its kernel acknowledges, not what its program
// reads. After a fast start, Linux may enlarge the receive buffer to many
// megabytes, and then acknowledge in steps of a sixteenth of it. A reader that
// is too slow for one such step is cut off. Time in which a client waits for
// the server does not count against it.
//
// A node also copies values while it parses and replicates them. The bound in
// "Connections and memory" of docs/api.md includes those copies, and
// tests/greedy_clients_test.py checks it. Memory that is no longer needed goes
// back to the system within seconds. The budget does not see:
//
// - the responses of a user's program on their way to it. The node takes them
//   in portions of 1 MiB, plus at most two responses of any size;
// - the result of a conflict with a large value that the leader did not expect,
//   because the write had timed out, or came from an earlier leader.
//
// Any thread may use a budget. A claim belongs to one thread at a time.
#pragma once

#include <array>
#include <atomic>
#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <list>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <thread>

#include "common/deadline.h"

namespace raft {

struct MemoryLimits {
  // The limit of each pool, in the order of MemoryBudget::Use. A claim that is
  // alone in its pool may exceed the limit. Requests in progress and their
  // results get little, because the server has several copies of each, and a
  // small request has to wait while it works on them.
  std::array<std::size_t, 5> bytes = {
      128 << 20, 8 << 20, 128 << 20, 16 << 20, 128 << 20};
  // While others wait for memory, a client that delays its release must send or
  // read 32 KiB per period of this length, averaged over eight periods.
  std::int64_t patience_ms = 500;
  // How long a request may wait for memory.
  std::int64_t wait_ms = 5000;
};

// The default limits of a MemoryBudget. A program may lower them before it
// starts a server.
inline MemoryLimits usual_memory_limits;

// Returns limits that let clients take about a quarter of `memory_bytes`, but
// that are no higher than those of MemoryLimits{}.
MemoryLimits memory_limits_for(std::uint64_t memory_bytes);

// How often the budgets of this process were short of memory, for metrics.
struct MemoryShortages {
  std::atomic<std::uint64_t> waits = 0;
  std::atomic<std::uint64_t> refusals = 0;  // waits that got no memory
  std::atomic<std::uint64_t> cuts = 0;  // slow clients that were disconnected
};
inline MemoryShortages memory_shortages;

class MemoryBudget {
 public:
  static constexpr std::size_t kOwnBytes = std::size_t{16} * 1024;

  // The pools of the budget, each with its own limit. A request claims from
  // them in this order, and never waits for a pool from which it already holds
  // memory, so there is no deadlock.
  enum Use {
    kInput,  // requests that are still arriving
    kRequests,  // requests that are in progress
    kSlowResults,  // room for slow results; also see is_overdrawn()
    kResults,  // room for all other results
    kResponses,  // responses that are being built, or are not sent yet
  };

  class Claim {
   public:
    // `socket` is the client's socket, or -1 for none. It must stay open while
    // the claim waits.
    Claim(std::shared_ptr<MemoryBudget> budget, Use use, int socket = -1)
        : budget_(std::move(budget)), use_(use), socket_(socket) {}
    ~Claim() { set(0); }

    // Returns true if the claim holds `bytes`, or can reserve them now.
    // Otherwise, if `wake` is given, the claim joins the queue. `wake` is
    // called when the bytes are granted, or refused at `deadline`. It may run
    // on any thread, and must not use the budget.
    // REQUIRES: the claim holds nothing, or at least `bytes`.
    bool take(std::size_t bytes,
              const std::function<void()>& wake = {},
              Deadline deadline = Deadline::max());

    // Like take(), but blocks until the bytes are granted. Returns false if
    // they are refused.
    bool wait(std::size_t bytes, Deadline deadline = Deadline::max());

    // The result and the duration of the claim's finished wait. The next set()
    // resets both.
    bool is_refused() const { return is_refused_; }
    Clock::duration waited() const { return waited_; }

    // Leaves the queue, and makes the claim hold exactly `bytes`. This ignores
    // the limit, because the memory is already allocated.
    void set(std::size_t bytes);

    std::size_t bytes() const { return bytes_; }

    // Declares that the memory stays in use until the client makes the socket
    // ready for these `events` of poll(); 0 means that the client is not the
    // cause. `moved_bytes` is the total sent and received on the connection.
    // REQUIRES: set(0) is called, or the claim is destroyed, before the socket
    // is closed.
    void await_client(int events, std::uint64_t moved_bytes);

   private:
    friend class MemoryBudget;

    bool is_stalled(TimePoint now);
    void end_wait(bool is_refused);

    const std::shared_ptr<MemoryBudget> budget_;
    const Use use_;
    const int socket_;
    std::atomic<std::size_t> bytes_ = 0;
    std::atomic<int> awaited_ = 0;
    std::atomic<std::uint64_t> moved_bytes_ = 0;
    std::atomic<bool> is_refused_ = false;
    std::atomic<Clock::duration> waited_ = {};
    bool is_unused_ = true;  // neither holds nor waits
    bool is_watched_ = false;
    // The budget's mutex guards the members below.
    std::size_t wanted_ = 0;  // the bytes that it is queued for, or 0
    bool is_behind_ = false;  // its client has unread responses
    std::function<void()> wake_;
    TimePoint queued_at_ = {};
    Deadline deadline_ = {};
    std::int64_t progress_bytes_ = 0;  // the bytes transferred by judged_at_
    TimePoint judged_at_ = {};
    Clock::duration credit_ = {};  // how long its client may still stay idle
  };

  explicit MemoryBudget(MemoryLimits limits = usual_memory_limits)
      : limits_(limits) {}
  ~MemoryBudget();

  // While a server stops, each wait that has a deadline is refused at once.
  void set_stopping(bool is_stopping);

  // Records that a connection has opened (+1) or closed (-1). Its kOwnBytes
  // need no claim, but are counted so that they are returned to the operating
  // system after many connections have closed.
  void count_connection(int change);

  // Returns the deadline for a request that begins to wait for memory now.
  Deadline deadline() const { return deadline_in_ms(limits_.wait_ms); }

  std::size_t used_bytes(Use use) const;

  // Responses whose size was not known in advance may exceed the limit of
  // kResponses by the limit of kSlowResults. Returns true if they exceed even
  // that. Then a large response must be dropped, although it is already built.
  bool is_overdrawn() const;

 private:
  struct Pool {
    std::size_t used = 0;
    std::list<Claim*> queue = {};
  };

  bool has_room(Use use, std::size_t bytes) const;
  bool is_scarce(Use use) const;
  void start_thread();
  void hold(Claim& claim, std::size_t bytes);
  void enqueue(Claim& claim);
  static void sort_queue(Pool& pool);
  bool refuse_if_late(Claim& claim) const;
  void refuse_late_claims();
  void serve_queue(Use use);
  void run();
  void drop_stalled_clients();
  bool is_time_to_give_back();

  const MemoryLimits limits_;
  mutable std::mutex mutex_;
  std::condition_variable changed_;  // signals a new queue, or the destructor
  std::array<Pool, 5> pools_;
  std::set<Claim*> watched_;  // the claims that have waited for their clients
  std::size_t used_ = 0;  // the sum of all pools and the connections' own bytes
  std::size_t recent_peak_ = 0;  // the maximum of used_ in this second
  std::size_t peak_ = 0;  // its maximum since memory was last given back
  std::optional<std::uint64_t> seconds_since_shrink_;
  bool is_stopping_ = false;
  bool is_ending_ = false;
  std::thread thread_;  // started on demand; last, because it uses the rest
};

}  // namespace raft
