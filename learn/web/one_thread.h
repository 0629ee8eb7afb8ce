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
#define defer_lock one_thread_later()

namespace std {

// With one thread, nobody could release a mutex that is held. So a second
// lock() would wait forever, and fails a CHECK instead.
struct mutex {
  // How often any mutex has been unlocked. book/write/race.h watches this.
  static inline unsigned unlocks = 0;

  bool is_held = false;
  void lock() {
    const bool waits_for_itself = is_held;
    CHECK(!waits_for_itself);
    is_held = true;
  }
  void unlock() {
    is_held = false;
    ++unlocks;
  }
};

// Replaces std::defer_lock_t.
struct one_thread_later {};

template <typename Mutex>
struct lock_guard {
  Mutex& held;
  bool owns = false;
  explicit lock_guard(Mutex& mutex) : held(mutex) { lock(); }
  lock_guard(Mutex& mutex, one_thread_later) : held(mutex) {}
  ~lock_guard() { unlock(); }
  void lock() {
    held.lock();
    owns = true;
  }
  void unlock() {
    if (std::exchange(owns, false)) held.unlock();
  }
};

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
