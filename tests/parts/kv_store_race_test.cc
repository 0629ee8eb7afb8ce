// Two threads use the store at the same moment. The race needs no luck: the
// test pauses one thread when it allocates memory or releases a lock, and then
// runs the other.
#include <atomic>
#include <cstdlib>
#include <dlfcn.h>
#include <fstream>
#include <functional>
#include <new>
#include <optional>
#include <pthread.h>
#include <string>
#include <sys/syscall.h>
#include <thread>
#include <unistd.h>
#include <vector>

#include "store/kv_store.h"
#include "tests/support/equal.h"
#include "tests/support/test.h"

namespace raft::kv_store_race_test {

// Each allocation and each release of a lock is a *moment*. This thread calls
// `meanwhile` after `moments_left` more of them.
thread_local int moments_left = 0;
thread_local std::function<void()> meanwhile;

void note_moment() {
  if (moments_left > 0 && --moments_left == 0) meanwhile();
}

}  // namespace raft::kv_store_race_test

// The array and nothrow forms of new and delete call these replacements.
void* operator new(std::size_t size) {
  raft::kv_store_race_test::note_moment();
  void* memory = std::malloc(size);
  if (memory == nullptr) throw std::bad_alloc();
  return memory;
}

// If this were inlined, g++ would take free() for a mismatch with operator new.
[[gnu::noinline]] void operator delete(void* memory) noexcept {
  std::free(memory);
}

void operator delete(void* memory, std::size_t) noexcept {
  operator delete(memory);
}

#ifndef __SANITIZE_THREAD__  // it has a function of its own
extern "C" int pthread_mutex_unlock(pthread_mutex_t* mutex) noexcept {
  static const auto unlock = reinterpret_cast<int (*)(pthread_mutex_t*)>(
      dlsym(RTLD_NEXT, "pthread_mutex_unlock"));
  const int result = unlock(mutex);
  raft::kv_store_race_test::note_moment();
  return result;
}

// A thread that tries again and again goes to sleep on the mutex. Otherwise,
// meet() could not tell that it waits.
extern "C" int pthread_mutex_trylock(pthread_mutex_t* mutex) noexcept {
  static const auto try_lock = reinterpret_cast<int (*)(pthread_mutex_t*)>(
      dlsym(RTLD_NEXT, "pthread_mutex_trylock"));
  constexpr int kTriesMax = 1000;
  thread_local int failed_tries = 0;
  const int error = try_lock(mutex);
  failed_tries = error == 0 ? 0 : failed_tries + 1;
  return failed_tries < kTriesMax ? error : pthread_mutex_lock(mutex);
}
#endif

namespace raft::kv_store_race_test {

// Whether the thread waits, as for a mutex.
bool is_asleep(pid_t thread) {
  std::ifstream file("/proc/self/task/" + std::to_string(thread) + "/stat");
  std::string id, name, state;
  file >> id >> name >> state;
  return state == "S";
}

// Applies a cas that expects the value "old". Returns whether it has succeeded.
bool write(KvStore& store, char letter) {
  const Command command = {.operation = Operation::kCas,
                           .key = "k",
                           .value = std::string(100, letter),
                           .expected = "old"};
  return store.apply(command).status == ApplyStatus::kDone;
}

// Calls `first`, pauses it at its `moment`-th allocation or release of a lock,
// and starts `second` on another thread. If `first` ends before that moment,
// returns false without calling `second`.
bool meet(int moment,
          const std::function<void()>& first,
          const std::function<void()>& second) {
  std::atomic<bool> has_ended = false;
  std::atomic<pid_t> id = 0;
  std::jthread thread;
  meanwhile = [&] {
    thread = std::jthread([&] {
      id = static_cast<pid_t>(syscall(SYS_gettid));
      second();
      has_ended = true;
    });
    while (!has_ended && (id == 0 || !is_asleep(id))) std::this_thread::yield();
  };
  moments_left = moment;
  first();
  moments_left = 0;
  return thread.joinable();
}

// Two concurrent compare-and-swap commands both expect the key's current value,
// so exactly one of them must fail.
TEST(of_two_cas_at_the_same_moment_one_succeeds) {
  bool has_met = true;
  for (int moment = 1; has_met; ++moment) {
    KvStore store;
    store.apply({.key = "k", .value = "old"});
    bool is_first_done = false;
    bool is_second_done = false;
    has_met = meet(
        moment,
        [&] { is_first_done = write(store, 'f'); },
        [&] { is_second_done = write(store, 's'); });
    CPPUNIT_ASSERT_MESSAGE(
        is_first_done ? "Both have succeeded." : "Neither has succeeded.",
        is_first_done != is_second_done);
  }
}

// In either order, the put's value stays: after it, the cas fails.
TEST(a_cas_overwrites_no_put_of_the_same_moment) {
  for (int moment = 1;; ++moment) {
    KvStore store;
    store.apply({.key = "k", .value = "old"});
    const auto put = [&] { store.apply({.key = "k", .value = "put"}); };
    const auto cas = [&] { write(store, 'c'); };
    if (!meet(moment, cas, put)) break;
    ASSERT_EQUAL("put", store.get("k"));
  }
}

TEST(of_two_deletes_at_the_same_moment_one_succeeds) {
  bool has_met = true;
  for (int moment = 1; has_met; ++moment) {
    KvStore store;
    store.apply({.key = "k", .value = "old"});
    std::atomic<int> successes = 0;
    const auto remove = [&] {
      const Command command = {.operation = Operation::kDelete, .key = "k"};
      successes += store.apply(command).status == ApplyStatus::kDone;
    };
    has_met = meet(moment, remove, remove);
    ASSERT_EQUAL(1, successes.load());
  }
}

// The values in a race are so long that a copy allocates memory.
constexpr char kOldValue[] = "the value that was there before";

// A call of the store for the key "k".
struct Call {
  ApplyResult run(KvStore& store) const {
    return command ? store.apply(*command)
                   : ApplyResult{.value = store.get("k")};
  }

  std::string name = {};
  std::optional<Command> command = {};  // nothing for a get
};

std::vector<Call> calls_that_write(const std::string& value) {
  return {{"a cas that expects the old value",
           Command{.operation = Operation::kCas,
                   .key = "k",
                   .value = value,
                   .expected = kOldValue}},
          {"a cas that expects no key",
           Command{.operation = Operation::kCas, .key = "k", .value = value}},
          {"a put", Command{.key = "k", .value = value}},
          {"a delete", Command{.operation = Operation::kDelete, .key = "k"}}};
}

// A store, and the results that two calls have got from it.
struct Race {
  explicit Race(bool has_key) {
    if (has_key) store.apply({.key = "k", .value = kOldValue});
  }

  bool operator==(const Race& other) const {
    return first == other.first && second == other.second &&
           store.get("k") == other.store.get("k");
  }

  KvStore store;
  ApplyResult first = {};
  ApplyResult second = {};
};

void check_each_moment(bool has_key, const Call& first, const Call& second) {
  Race in_order(has_key);
  in_order.first = first.run(in_order.store);
  in_order.second = second.run(in_order.store);
  Race reversed(has_key);
  reversed.second = second.run(reversed.store);
  reversed.first = first.run(reversed.store);

  for (int moment = 1;; ++moment) {
    Race race(has_key);
    const auto run_first = [&] { race.first = first.run(race.store); };
    const auto run_second = [&] { race.second = second.run(race.store); };
    if (!meet(moment, run_first, run_second)) return;
    CPPUNIT_ASSERT_MESSAGE(
        (has_key ? "The key exists, and " : "The key is absent, and ") +
            second.name + " runs in the middle of " + first.name +
            ".\nThe paused call returns " + equal::shown(race.first) +
            ", and the other " + equal::shown(race.second) +
            ".\nThe key ends up with " + equal::shown(race.store.get("k")) +
            ".",
        race == in_order || race == reversed);
  }
}

// Linearizability: the results of two concurrent calls, and the value that they
// leave, are those of one call after the other.
TEST(any_two_calls_at_the_same_moment_act_one_after_the_other) {
  std::vector<Call> paused =
      calls_that_write("the value that the paused call writes");
  paused.push_back({.name = "a get"});
  for (const bool has_key : {false, true}) {
    for (const Call& first : paused) {
      for (const Call& second :
           calls_that_write("the value of the other call")) {
        check_each_moment(has_key, first, second);
      }
    }
  }
}

#if RAFT_HAS_SNAPSHOTS
// Each write stores its index both as the key's value and as the session's
// serial, so a snapshot with half of a write would show.
TEST(a_snapshot_has_a_write_that_comes_meanwhile_or_not) {
  bool has_met = true;
  for (int moment = 1; has_met; ++moment) {
    KvStore store;
    const auto write = [&](Index index) {
      store.apply({.key = "k",
                   .value = std::to_string(index),
                   .client_id = "client",
                   .serial = index},
                  index);
    };
    write(1);
    KvSnapshot snapshot;
    has_met = meet(
        moment, [&] { snapshot = store.snapshot(); }, [&] { write(2); });
    const Index last = snapshot.last_applied;
    CPPUNIT_ASSERT_EQUAL(last, snapshot.sessions.front().serial);
    CPPUNIT_ASSERT_EQUAL(last, snapshot.sessions.front().result.index);
    ASSERT_EQUAL(std::to_string(last), snapshot.values.find("k"));
  }
}
#endif

}  // namespace raft::kv_store_race_test
