// Tells a test when the code under test uses one mutex, or touches forbidden
// memory. The program must have one thread, and include this file only once,
// because it replaces operator new and the C library's functions for mutexes.
// book/write/sensors.h does the same job in a web page.
#pragma once

#include <csignal>
#include <cstdint>
#include <cstdlib>
#include <dlfcn.h>
#include <mutex>
#include <new>
#include <pthread.h>
#include <span>
#include <sys/mman.h>
#include <unistd.h>
#include <utility>
#include <vector>

#include "common/check.h"

namespace raft::sensors {

struct Listener {
  virtual ~Listener() = default;
  // This comes before the thread would wait, so the mutex may be held.
  virtual void on_lock() = 0;
  virtual void on_unlock() = 0;
  // The access then succeeds, because all memory is allowed again.
  virtual void on_forbidden_access() = 0;
};

using Bytes = std::span<const std::byte>;

inline Listener* listener = nullptr;
inline pthread_mutex_t* watched_mutex = nullptr;
inline std::vector<Bytes> forbidden;
inline void (*former_handler)(int) = SIG_DFL;

inline std::size_t page_bytes() {
  return static_cast<std::size_t>(sysconf(_SC_PAGESIZE));
}

inline void protect(Bytes bytes, int access) {
  const auto first = reinterpret_cast<std::uintptr_t>(bytes.data());
  const std::size_t before = first % page_bytes();
  void* const page = reinterpret_cast<void*>(first - before);
  CHECK(mprotect(page, before + bytes.size(), access) == 0);
}

// Makes the forbidden memory accessible again.
inline void allow_all() {
  for (const Bytes bytes : forbidden) protect(bytes, PROT_READ | PROT_WRITE);
  forbidden.clear();
}

// Forbids reading and writing this memory, until allow_all().
// REQUIRES: its pages hold nothing else, which is true of memory from `new`.
inline void forbid(std::vector<Bytes> memory) {
  forbidden = std::move(memory);
  for (const Bytes bytes : forbidden) protect(bytes, PROT_NONE);
}

// Counts as an access to this address.
inline void touch(const void* address) {
  [[maybe_unused]] const char byte =
      *static_cast<const volatile char*>(address);
}

// After this handler, the processor repeats the access. So an ordinary crash
// comes back when nothing is forbidden, and then goes to the former handler.
inline void handle_fault(int) {
  if (forbidden.empty()) {
    std::signal(SIGSEGV, former_handler);
    return;
  }
  allow_all();
  listener->on_forbidden_access();
}

// From now on, tells `whom` about `mutex` and about forbidden memory.
inline void listen(Listener& whom, std::mutex& mutex) {
  listener = &whom;
  watched_mutex = mutex.native_handle();
  former_handler = std::signal(SIGSEGV, handle_fault);
}

inline void stop_listening() {
  allow_all();
  listener = nullptr;
  watched_mutex = nullptr;
  std::signal(SIGSEGV, former_handler);
}

// Calls the C library's own function of this name.
inline int call_original(const char* name, pthread_mutex_t* mutex) {
  using Function = int (*)(pthread_mutex_t*);
  return reinterpret_cast<Function>(dlsym(RTLD_NEXT, name))(mutex);
}

}  // namespace raft::sensors

extern "C" int pthread_mutex_lock(pthread_mutex_t* mutex) noexcept {
  using namespace raft::sensors;
  if (mutex == watched_mutex) listener->on_lock();
  return call_original("pthread_mutex_lock", mutex);
}

extern "C" int pthread_mutex_trylock(pthread_mutex_t* mutex) noexcept {
  using namespace raft::sensors;
  const int error = call_original("pthread_mutex_trylock", mutex);
  if (mutex == watched_mutex && error == 0) listener->on_lock();
  return error;
}

extern "C" int pthread_mutex_unlock(pthread_mutex_t* mutex) noexcept {
  using namespace raft::sensors;
  if (mutex == watched_mutex) listener->on_unlock();
  return call_original("pthread_mutex_unlock", mutex);
}

// The kernel protects only whole pages, so each allocation gets its own.
void* operator new(std::size_t size) {
  const std::size_t page = raft::sensors::page_bytes();
  void* memory = std::aligned_alloc(page, (size / page + 1) * page);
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
