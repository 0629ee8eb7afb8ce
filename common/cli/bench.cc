#include "common/cli/bench.h"

#include <algorithm>
#include <atomic>
#include <csignal>
#include <cstdio>
#include <deque>
#include <optional>
#include <poll.h>
#include <random>
#include <thread>
#include <vector>

#include "common/cli/bench_keys.h"
#include "common/deadline.h"
#include "common/json.h"

namespace raft {
namespace {

constexpr std::size_t kThreads = 2;

using Kind = BenchRequest::Kind;

// The stop signal that has come, or 0.
std::atomic<int> stop_signal = 0;

// When that signal has come.
std::atomic<TimePoint> stopped_at = TimePoint::max();

// A user who repeats the signal does not want to wait for the servers. But
// timeout(1) sends each signal twice, so only a later one counts.
void note_stop_signal(int number) {
  constexpr std::chrono::milliseconds kEcho(250);
  if (stop_signal.exchange(number) == 0) stopped_at = Clock::now();
  if (Clock::now() - kEcho < stopped_at.load()) return;
  std::signal(number, SIG_DFL);
  std::raise(number);
}

// Lets a stop signal end only the load, so that the keys are still deleted. A
// signal that is ignored, as under nohup, stays so.
void defer_stop_signals() {
  for (const int signal : {SIGINT, SIGTERM, SIGHUP}) {
    if (std::signal(signal, note_stop_signal) == SIG_IGN) {
      std::signal(signal, SIG_IGN);
    }
  }
  std::signal(SIGPIPE, SIG_IGN);  // The reader of our output may end first.
}

void end_if_stopped() {
  if (stop_signal == 0) return;
  std::fflush(stdout);
  std::signal(stop_signal, SIG_DFL);
  std::raise(stop_signal);
}

// Returns false if a stop signal comes before `time`.
bool sleep_unless_stopped(TimePoint time) {
  constexpr std::int64_t kLookMs = 50;
  while (stop_signal == 0 && Clock::now() < time) {
    std::this_thread::sleep_until(std::min(time, deadline_in_ms(kLookMs)));
  }
  return stop_signal == 0;
}

// A connection, its requests that have no response yet, and its results.
struct Lane {
  struct Waiting {
    bool is_put = true;
    TimePoint sent = {};
  };

  std::unique_ptr<BenchConnection> connection = {};
  std::deque<Waiting> waiting = {};  // the oldest first
  std::vector<std::uint32_t> latencies_us = {};
  TimePoint last_done = {};  // when its last request succeeded
  std::uint64_t failed = 0;
  std::string first_error = {};
  Outcome first_outcome = Outcome::kDone;  // of the first failure

  // A lane's first request is a put.
  bool may_have_written() const {
    return last_done != TimePoint() || first_outcome == Outcome::kUnknown;
  }

  // The outcome of a put that was sent is unknown, unless the server has said
  // that it was not executed.
  void record_failure(const std::string& why, bool was_put) {
    if (failed++ > 0) return;
    first_error = why;
    const bool is_unknown = was_put && !connection->was_not_executed();
    first_outcome = is_unknown ? Outcome::kUnknown : Outcome::kNotExecuted;
  }
};

class Load {
 public:
  Load(const BenchOptions& options,
       const BenchConnect& connect,
       BenchKeys& keys)
      : options_(options), value_(options.value_bytes, 'x'), keys_(keys) {
    for (int i = 0; i < options.connections; ++i) {
      lanes_.push_back({.connection = connect()});
    }
  }

  // Sends a put over each connection, so that all are open before the
  // measurement. Before gets, stores each key. Returns the first lane that
  // fails, or null.
  const Lane* prepare() {
    std::uint64_t keys = lanes_.size();
    if (options_.op != "put") {
      keys = std::max(keys, options_.keys);
      std::fprintf(stderr,
                   "storing %llu keys first\n",
                   static_cast<unsigned long long>(keys));
    }
    for (std::uint64_t key = 0; key < keys && stop_signal == 0;
         key += lanes_.size()) {
      const Lane* failed =
          store(key, std::min<std::uint64_t>(lanes_.size(), keys - key));
      if (failed != nullptr) return failed;
    }
    return nullptr;
  }

  // Returns the duration in seconds. It leaves out the final wait for responses
  // that never came, which would lower the rate of the healthy servers.
  double run() {
    const auto start = Clock::now();
    end_ = start + std::chrono::seconds(options_.seconds);
    std::vector<std::thread> threads;
    for (std::size_t i = 0; i < kThreads; ++i) {
      threads.emplace_back([this, i] { drive(i); });
    }
    show_progress(start);
    for (std::thread& thread : threads) thread.join();
    TimePoint last = end_;
    for (const Lane& lane : lanes_) last = std::max(last, lane.last_done);
    return std::chrono::duration<double>(last - start).count();
  }

  const std::vector<Lane>& lanes() const { return lanes_; }

 private:
  // Keys `first` to `first + keys - 1`, each over a connection of its own.
  // Takes all responses even after a failure, so that no put is under way when
  // the keys are deleted.
  const Lane* store(std::uint64_t first, std::uint64_t keys) {
    for (std::uint64_t i = 0; i < keys; ++i) {
      if (!send(lanes_[i], {request_for(Kind::kPut, first + i)})) break;
    }
    const Lane* failed = nullptr;
    for (Lane& lane : lanes_) {
      if (!lane.waiting.empty()) receive(lane);
      if (lane.failed > 0 && failed == nullptr) failed = &lane;
    }
    return failed;
  }

  // Serves every kThreads-th lane, from `first` on: sends requests over each,
  // waits for responses, and sends the next requests.
  void drive(std::size_t first) {
    std::mt19937_64 random(first);
    std::vector<Lane*> waiting;
    for (std::size_t i = first; i < lanes_.size(); i += kThreads) {
      if (send(lanes_[i], next_requests(random, options_.pipeline))) {
        waiting.push_back(&lanes_[i]);
      }
    }
    std::vector<pollfd> descriptors;
    while (!waiting.empty()) {
      descriptors.clear();
      for (const Lane* lane : waiting) {
        descriptors.push_back({.fd = lane->connection->descriptor(),
                               .events = POLLIN,
                               .revents = 0});
      }
      constexpr int kPollMs = 100;  // so that a change of end_ is seen
      if (poll(descriptors.data(), descriptors.size(), kPollMs) <= 0 &&
          Clock::now() >=
              end_.load() + std::chrono::milliseconds(options_.timeout_ms)) {
        for (Lane* lane : waiting) {
          lane->record_failure("no response", lane->waiting.front().is_put);
        }
        return;
      }
      std::vector<Lane*> still;
      for (std::size_t i = 0; i < waiting.size(); ++i) {
        Lane& lane = *waiting[i];
        if (descriptors[i].revents != 0) {
          const std::size_t received = receive_all(lane);
          if (Clock::now() < end_.load() &&
              !send(lane, next_requests(random, received))) {
            continue;
          }
        }
        if (!lane.waiting.empty()) still.push_back(&lane);
      }
      waiting = std::move(still);
    }
  }

  // All of one kind.
  std::vector<BenchRequest> next_requests(std::mt19937_64& random,
                                          std::size_t count) const {
    const bool is_put =
        options_.op == "put" || (options_.op == "mixed" && random() % 2 == 0);
    std::vector<BenchRequest> requests;
    for (std::size_t i = 0; i < count; ++i) {
      requests.push_back(request_for(is_put ? Kind::kPut : Kind::kGet,
                                     random() % options_.keys));
    }
    return requests;
  }

  BenchRequest request_for(Kind kind, std::uint64_t key) const {
    return {.kind = kind, .key = keys_.name_for(kind, key), .value = value_};
  }

  // False when the connection is broken.
  static bool send(Lane& lane, const std::vector<BenchRequest>& requests) {
    const TimePoint now = Clock::now();
    const auto result = lane.connection->send(requests);
    if (!result) {
      lane.record_failure(result.error().message, false);
      return false;
    }
    for (const BenchRequest& request : requests) {
      lane.waiting.push_back(
          {.is_put = request.kind == Kind::kPut, .sent = now});
    }
    return true;
  }

  // How long the oldest request took; nothing when it failed.
  static std::optional<Clock::duration> receive(Lane& lane) {
    const Lane::Waiting request = lane.waiting.front();
    lane.waiting.pop_front();
    const auto result = lane.connection->receive();
    if (result) {
      lane.last_done = Clock::now();
      return lane.last_done - request.sent;
    }
    lane.record_failure(result.error().message, request.is_put);
    return std::nullopt;
  }

  // The responses that have come. Returns how many there were.
  std::size_t receive_all(Lane& lane) {
    std::size_t received = 0;
    do {
      ++received;
      const auto took = receive(lane);
      if (!took) continue;
      lane.latencies_us.push_back(static_cast<std::uint32_t>(
          std::chrono::duration_cast<std::chrono::microseconds>(*took)
              .count()));
      done_.fetch_add(1, std::memory_order_relaxed);
    } while (!lane.waiting.empty() && lane.connection->has_response());
    return received;
  }

  // Returns at the end of the load, which a stop signal brings forward.
  void show_progress(TimePoint start) {
    std::uint64_t before = 0;
    long long second = 0;
    for (TimePoint next = start; next < end_.load();) {
      next += std::chrono::seconds(1);
      if (!sleep_unless_stopped(next)) {
        end_ = Clock::now();
        return;
      }
      const std::uint64_t now = done_.load();
      std::fprintf(stderr,
                   "%3lld of %lld s: %llu requests/s\n",
                   ++second,
                   static_cast<long long>(options_.seconds),
                   static_cast<unsigned long long>(now - before));
      before = now;
    }
  }

  const BenchOptions& options_;
  const std::string value_;
  BenchKeys& keys_;
  std::vector<Lane> lanes_;
  std::atomic<Deadline> end_;  // after which no request is sent
  std::atomic<std::uint64_t> done_ = 0;
};

// The value that `fraction` of the sorted values do not exceed.
std::uint32_t percentile(const std::vector<std::uint32_t>& sorted,
                         double fraction) {
  const auto rank =
      static_cast<std::size_t>(fraction * static_cast<double>(sorted.size()));
  return sorted[std::min(rank, sorted.size() - 1)];
}

int report(const BenchOptions& options,
           const std::vector<Lane>& lanes,
           double seconds) {
  std::vector<std::uint32_t> all;
  std::uint64_t failed = 0;
  const Lane* first_failed = nullptr;
  for (const Lane& lane : lanes) {
    all.insert(all.end(), lane.latencies_us.begin(), lane.latencies_us.end());
    failed += lane.failed;
    if (lane.failed > 0 && first_failed == nullptr) first_failed = &lane;
  }
  if (first_failed != nullptr) {
    std::fprintf(stderr,
                 "%llu requests failed, the first: %s\n",
                 static_cast<unsigned long long>(failed),
                 first_failed->first_error.c_str());
  }
  if (all.empty()) return exit_status(first_failed->first_outcome);
  std::ranges::sort(all);
  std::printf(
      "%s: %.0f requests/s over %d connections, %zu done, %llu failed\n"
      "latency in µs: p50 %u, p99 %u, p99.9 %u, max %u\n",
      options.op.c_str(),
      static_cast<double>(all.size()) / seconds,
      options.connections,
      all.size(),
      static_cast<unsigned long long>(failed),
      percentile(all, 0.5),
      percentile(all, 0.99),
      percentile(all, 0.999),
      all.back());
  return exit_status(Outcome::kDone);
}

// Runs the load, prints its report, and returns an exit status.
int measure(const BenchOptions& options, Load& load) {
  if (const Lane* failed = load.prepare()) {
    std::fprintf(stderr, "error: %s\n", failed->first_error.c_str());
    return exit_status(failed->first_outcome);
  }
  if (stop_signal != 0) return exit_status(Outcome::kDone);
  const double seconds = load.run();
  return report(options, load.lanes(), seconds);
}

}  // namespace

bool says_not_executed(const std::string& text) {
  const auto json = JsonObject::parse(text);
  return json && json->string("outcome") == "not_executed";
}

int run_bench(const BenchOptions& options,
              const BenchConnect& connect,
              const std::function<void()>& find_servers) {
  defer_stop_signals();
  // Load::prepare() stores a key for each connection.
  BenchKeys keys(
      std::max(options.keys, static_cast<std::uint64_t>(options.connections)));
  std::optional<Load> load(std::in_place, options, connect, keys);
  int status = measure(options, *load);
  const bool has_keys =
      std::ranges::any_of(load->lanes(), &Lane::may_have_written);
  load.reset();  // closes its connections
  if (has_keys) {
    std::fflush(stdout);
    std::fprintf(stderr,
                 "deleting the keys that begin with %s\n",
                 keys.prefix().c_str());
    if (const auto deleted =
            keys.delete_written(options, connect, find_servers);
        !deleted) {
      std::fprintf(stderr,
                   "error: some of these keys may be left: %s\n",
                   deleted.error().message.c_str());
      if (status == 0) status = exit_status(Outcome::kUnknown);
    }
  }
  end_if_stopped();
  return status;
}

}  // namespace raft
