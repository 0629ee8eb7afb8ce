#include "tests/chaos/chaos_locks.h"

#include <algorithm>
#include <chrono>
#include <optional>
#include <random>
#include <utility>

#include "common/json.h"
#include "tests/chaos/chaos_client.h"
#include "tests/chaos/client_connection.h"

namespace raft {
namespace {

constexpr std::uint64_t kLocks = 3;
constexpr std::uint64_t kOwners = 6;

// A watcher's request may wait for a minute, so its timeout is kWatchMs. But it
// must learn of a change within kNotifyMs.
constexpr std::int64_t kWatchMs = 70'000;
constexpr std::int64_t kNotifyMs = 10'000;

// Returns the log index in a response, or 0 if there is none.
std::uint64_t index_in(const HttpResponse& response) {
  const auto body = JsonObject::parse(response.body);
  return body ? body->number("index").value_or(0) : 0;
}

// Returns the number of the change: the first value in a response's body, or 0
// if there is none.
std::uint64_t change_in(const std::string& response) {
  const std::string name = "\"value\":\"";
  const std::size_t at = response.find(name);
  return at == std::string::npos
             ? 0
             : std::stoull(response.substr(at + name.size()));
}

}  // namespace

ChaosLocks::ChaosLocks(std::vector<std::string> servers, std::uint64_t seed)
    : servers_(std::move(servers)), seed_(seed), seen_(servers_.size()) {
  threads_.emplace_back([this] { make_changes(); });
  for (std::size_t number = 0; number < seen_.size(); ++number) {
    threads_.emplace_back([this, number] { watch(number); });
  }
  for (std::uint64_t number = 0; number < kOwners; ++number) {
    threads_.emplace_back([this, number] { own_locks(number); });
  }
}

void ChaosLocks::await_watchers() {
  std::unique_lock lock(mutex_);
  is_writer_paused_ = true;
  changed_.wait(lock, [this] { return !is_changing_; });
  const TimePoint start = Clock::now();
  changed_.wait_until(
      lock, start + std::chrono::milliseconds(kNotifyMs), [this] {
        return std::ranges::min(seen_) >= latest_change_;
      });
  const auto ms = std::chrono::duration_cast<std::chrono::milliseconds>(
      Clock::now() - start);
  slowest_ms_ = std::max<std::int64_t>(slowest_ms_, ms.count());
  for (std::size_t number = 0; number < seen_.size(); ++number) {
    watch_checks_.push_back({servers_[number], latest_change_, seen_[number]});
  }
  is_writer_paused_ = false;
  changed_.notify_all();
}

void ChaosLocks::stop() {
  {
    const std::lock_guard lock(mutex_);
    is_ending_ = true;
  }
  changed_.notify_all();
  for (std::thread& thread : threads_) thread.join();
  threads_.clear();
}

std::string ChaosLocks::broken_promises() const {
  const std::string nobody = ownerships_.empty() ? "nobody got a lock\n" : "";
  return nobody + raft::broken_promises(ownerships_, watch_checks_);
}

std::string ChaosLocks::summary() const {
  return std::to_string(ownerships_.size()) + " owners of locks; " +
         std::to_string(latest_change_) + " changes, of which clients heard " +
         std::to_string(watch_responses_) + " times, after a heal within " +
         std::to_string(slowest_ms_) + " ms\n";
}

// An owner's thread. It takes a lock, renews it for a while, sometimes too
// late, and then releases it or lets it expire.
void ChaosLocks::own_locks(std::uint64_t number) {
  std::mt19937_64 random(seed_ * 3'000 + number);
  for (std::uint64_t turn = 1; pause(random() % 400); ++turn) {
    ClientConnection connection(servers_[random() % servers_.size()],
                                is_ending_);
    Ownership ownership{.lock = "lock-" + std::to_string(number % kLocks),
                        .owner = "client " + std::to_string(number) + " turn " +
                                 std::to_string(turn)};
    const std::uint64_t ttl_s = 1 + random() % 2;
    std::optional<std::string> expected;  // at first the key must be absent
    for (std::uint64_t writes = 1 + random() % 6; writes > 0; --writes) {
      JsonWriter body;
      body.add("value", ownership.owner).add_or_null("expected", expected);
      body.add("ttl_s", ttl_s);
      const auto response =
          connection.ask_leader({.method = "POST",
                                 .target = "/v1/kv/" + ownership.lock,
                                 .body = body.text()});
      if (response && response->status == 409) {
        ownership.lost = Clock::now();
        break;
      }
      if (response && response->status == 200) {
        if (ownership.index == 0) {
          ownership.from = Clock::now();
          ownership.index = index_in(*response);
        }
        ownership.until = connection.sent() + std::chrono::seconds(ttl_s);
      } else {
        connection.go_to(servers_[random() % servers_.size()]);
      }
      // Even without a response, the write may have been applied.
      expected = ownership.owner;
      pause(random() % (600 * ttl_s));
    }
    if (ownership.index == 0) continue;
    if (random() % 2 == 0) {
      ownership.until = std::min(ownership.until, Clock::now());
      connection.ask_leader(
          {.method = "DELETE",
           .target = "/v1/kv/" + ownership.lock,
           .body = JsonWriter().add("expected", ownership.owner).text()});
    }
    const std::lock_guard lock(mutex_);
    ownerships_.push_back(std::move(ownership));
  }
}

// The writer's thread. It puts 1, 2, 3 and so on into the key "change". Each
// write is applied exactly once, so the values only grow.
void ChaosLocks::make_changes() {
  History history;
  ChaosClient client({.servers = servers_, .session = "changes", .seed = seed_},
                     history);
  std::mt19937_64 random(seed_);
  for (std::uint64_t number = 1; pause(random() % 100); ++number) {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [this] { return !is_writer_paused_; });
    is_changing_ = true;
    lock.unlock();
    const Operation done = client.run({.kind = Operation::Kind::kPut,
                                       .key = "change",
                                       .value = std::to_string(number)});
    lock.lock();
    is_changing_ = false;
    if (done.outcome == Operation::Outcome::kOk) latest_change_ = number;
    changed_.notify_all();
  }
}

// A watcher's thread. It long-polls one server, even while that is down or
// partitioned, sometimes for the key and sometimes for a prefix of it.
void ChaosLocks::watch(std::size_t number) {
  ClientConnection connection(servers_[number], is_ending_);
  std::uint64_t index = 0;
  while (!is_ending_) {
    const std::string target =
        index % 2 == 0 ? "/v1/kv/change?" : "/v1/kv?prefix=ch&";
    const auto response = connection.ask(
        {.target = target + "wait_s=60&changed_after=" + std::to_string(index)},
        kWatchMs);
    const std::uint64_t new_index = response ? index_in(*response) : 0;
    if (new_index == 0) {
      pause(50);
      continue;
    }
    index = new_index;
    const std::uint64_t seen = change_in(response->body);
    const std::lock_guard lock(mutex_);
    ++watch_responses_;
    // A watcher must never see an older change than before.
    if (seen < seen_[number]) {
      watch_checks_.push_back({servers_[number], seen_[number], seen});
    }
    seen_[number] = seen;
    changed_.notify_all();
  }
}

bool ChaosLocks::pause(std::uint64_t ms) {
  std::unique_lock lock(mutex_);
  return !changed_.wait_for(lock, std::chrono::milliseconds(ms), [this] {
    return is_ending_.load();
  });
}

}  // namespace raft
