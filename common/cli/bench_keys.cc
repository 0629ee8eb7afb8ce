// Names a benchmark's keys, and deletes them: see bench_keys.h.
#include "common/cli/bench_keys.h"

#include <memory>
#include <utility>

#include "common/backoff.h"
#include "common/deadline.h"
#include "common/random_token.h"

namespace raft {
namespace {

// Sends deletes in rounds, with as many under way as the load had requests.
class Deleter {
 public:
  Deleter(const BenchOptions& options,
          const BenchConnect& connect,
          const std::function<void()>& find_servers)
      : options_(options), connect_(connect), find_servers_(find_servers) {}

  // Adds a key to the round, and runs the round if it is full.
  Result<void> add(std::string key) {
    if (round_.empty() || round_.back().size() == options_.pipeline) {
      round_.emplace_back();
    }
    round_.back().push_back(
        {.kind = BenchRequest::Kind::kDelete, .key = std::move(key)});
    const bool is_full = std::ssize(round_) == options_.connections &&
                         round_.back().size() == options_.pipeline;
    return is_full ? run_round() : Result<void>();
  }

  // A key may be deleted twice, so a round that fails is repeated whole.
  Result<void> run_round() {
    constexpr std::int64_t kFirstPauseMs = 50;
    constexpr std::int64_t kLongestPauseMs = 500;
    Backoff pause(kFirstPauseMs, kLongestPauseMs);
    Result<void> result = attempt();
    // A frozen leader uses up a whole timeout, so the retries get their own.
    const Deadline deadline = deadline_in_ms(options_.timeout_ms);
    while (!result && pause.wait(deadline)) {
      connections_.clear();  // Their responses may still come.
      result = attempt();
    }
    round_.clear();
    return result;
  }

 private:
  Result<void> attempt() {
    if (connections_.empty() && find_servers_) find_servers_();
    while (connections_.size() < round_.size()) {
      connections_.push_back(connect_());
    }
    for (std::size_t i = 0; i < round_.size(); ++i) {
      if (auto sent = connections_[i]->send(round_[i]); !sent) return sent;
    }
    for (std::size_t i = 0; i < round_.size(); ++i) {
      for (std::size_t left = round_[i].size(); left > 0; --left) {
        if (auto done = connections_[i]->receive(); !done) return done;
      }
    }
    return {};
  }

  const BenchOptions& options_;
  const BenchConnect& connect_;
  const std::function<void()>& find_servers_;
  std::vector<std::unique_ptr<BenchConnection>> connections_;
  std::vector<std::vector<BenchRequest>> round_;  // for each connection
};

// Longer keys would change what is measured.
constexpr std::size_t kPrefixDigits = 12;

}  // namespace

BenchKeys::BenchKeys(std::uint64_t count)
    : prefix_("bench-" + random_token().substr(0, kPrefixDigits) + "-"),
      is_written_(count) {}

std::string BenchKeys::name_for(BenchRequest::Kind kind, std::uint64_t number) {
  if (kind == BenchRequest::Kind::kPut) {
    is_written_[number].store(true, std::memory_order_relaxed);
  }
  return name_of(number);
}

Result<void> BenchKeys::delete_written(
    const BenchOptions& options,
    const BenchConnect& connect,
    const std::function<void()>& find_servers) const {
  Deleter deleter(options, connect, find_servers);
  for (std::uint64_t number = 0; number < is_written_.size(); ++number) {
    if (!is_written_[number]) continue;
    if (auto added = deleter.add(name_of(number)); !added) return added;
  }
  return deleter.run_round();
}

std::string BenchKeys::name_of(std::uint64_t number) const {
  return prefix_ + std::to_string(number);
}

}  // namespace raft
