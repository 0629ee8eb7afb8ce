// Single-threaded stand-ins for std::mutex, its guards, std::future and
// std::promise, which the standard library for WebAssembly lacks. builder.py
// includes this header before each source that it compiles for a web page.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdlib>
#include <memory>
#include <mutex>
#include <optional>
#include <utility>

#include "common/check.h"

// <csignal>, <future> and <thread> don't compile for WebAssembly. Defining
// their include guards makes them empty.
#define _LIBCPP_CSIGNAL
#define _LIBCPP_FUTURE
#define _LIBCPP_THREAD

// One class replaces all lock guards. It has another name, because some
// versions of libc++ define their own guards, although they have no mutex.
#define lock_guard one_thread_guard
#define scoped_lock lock_guard
#define unique_lock lock_guard
#define adopt_lock one_thread_adopt()
#define defer_lock one_thread_later()
#define try_to_lock one_thread_try()

namespace std {

// With one thread, nobody could release a mutex that is held. So a second
// lock() would wait forever, and fails a CHECK instead.
struct mutex {
  // How often any mutex has been unlocked. book/write/race.h watches this.
  static inline unsigned unlocks = 0;
  // book/write/sensors.h sets these.
  static inline void (*on_lock)(mutex*) = nullptr;
  static inline void (*on_unlock)(mutex*) = nullptr;

  bool is_held = false;
  int failed_tries = 0;

  void lock() {
    if (on_lock) on_lock(this);
    const bool waits_for_itself = is_held;
    CHECK(!waits_for_itself);
    is_held = true;
    failed_tries = 0;
  }
  // A caller that tries again and again waits, as it would in lock().
  bool try_lock() {
    constexpr int kTriesMax = 1000;
    if (is_held && ++failed_tries < kTriesMax) return false;
    lock();
    return true;
  }
  void unlock() {
    if (on_unlock) on_unlock(this);
    is_held = false;
    ++unlocks;
  }
};

// These replace std::adopt_lock_t, std::defer_lock_t and std::try_to_lock_t.
struct one_thread_adopt {};
struct one_thread_later {};
struct one_thread_try {};

template <typename Mutex>
struct lock_guard {
  Mutex* held = nullptr;
  bool owns = false;

  lock_guard() = default;
  explicit lock_guard(Mutex& mutex) : held(&mutex) { lock(); }
  lock_guard(Mutex& mutex, one_thread_adopt) : held(&mutex), owns(true) {}
  lock_guard(one_thread_adopt, Mutex& mutex) : held(&mutex), owns(true) {}
  lock_guard(Mutex& mutex, one_thread_later) : held(&mutex) {}
  lock_guard(Mutex& mutex, one_thread_try) : held(&mutex) { try_lock(); }
  lock_guard(lock_guard&& other) { swap(other); }
  lock_guard& operator=(lock_guard other) {
    swap(other);
    return *this;
  }
  ~lock_guard() {
    if (owns) unlock();
  }

  void lock() {
    held->lock();
    owns = true;
  }
  bool try_lock() { return owns = held->try_lock(); }
  void unlock() {
    held->unlock();
    owns = false;
  }
  Mutex* release() {
    owns = false;
    return std::exchange(held, nullptr);
  }
  void swap(lock_guard& other) {
    std::swap(held, other.held);
    std::swap(owns, other.owns);
  }

  bool owns_lock() const { return owns; }
  explicit operator bool() const { return owns; }
};

namespace this_thread {
inline void yield() {}
}  // namespace this_thread

enum class future_status { ready, timeout };

template <typename T>
struct future {
  shared_ptr<optional<T>> value;
  bool valid() const { return value != nullptr; }
  template <typename Time>
  future_status wait_for(Time) const {
    return *value ? future_status::ready : future_status::timeout;
  }
  T get() { return std::move(**value); }
};

template <typename T>
struct promise {
  shared_ptr<optional<T>> value = make_shared<optional<T>>();
  future<T> get_future() { return {value}; }
  void set_value(T result) { *value = std::move(result); }
};

}  // namespace std

// Replaces a function of glibc that WebAssembly's C library lacks.
inline int malloc_trim(std::size_t) {
  return 0;
}

// The same for a trace's file, which a page never opens.
inline int fchmod(int, unsigned) {
  return 0;
}
