// Replaces tests/parts/sensors.h, which describes the functions, in a web page.
// WebAssembly can't protect memory. Instead, the compiler reports each load and
// store of a learner's code, including the templates that it uses: see WATCHED
// in page/compiler.js.
#pragma once

#include <algorithm>
#include <cstddef>
#include <mutex>
#include <span>
#include <utility>
#include <vector>

namespace raft::sensors {

struct Listener {
  virtual ~Listener() = default;
  virtual void on_lock() = 0;
  virtual void on_unlock() = 0;
  virtual void on_forbidden_access() = 0;
};

using Bytes = std::span<const std::byte>;

inline Listener* listener = nullptr;
inline std::mutex* watched_mutex = nullptr;
inline std::vector<Bytes> forbidden;

// Here, no memory needs a page of its own, so any alignment will do.
inline std::size_t page_bytes() {
  return 256;
}

inline void allow_all() {
  forbidden.clear();
}

inline void forbid(std::vector<Bytes> memory) {
  forbidden = std::move(memory);
}

inline void listen(Listener& whom, std::mutex& mutex) {
  listener = &whom;
  watched_mutex = &mutex;
  std::mutex::on_lock = [](std::mutex* used) {
    if (used == watched_mutex) listener->on_lock();
  };
  std::mutex::on_unlock = [](std::mutex* used) {
    if (used == watched_mutex) listener->on_unlock();
  };
}

inline void stop_listening() {
  allow_all();
  listener = nullptr;
  watched_mutex = nullptr;
}

inline void touch(const void* address) {
  const auto is_touched = [address](Bytes bytes) {
    return bytes.data() <= address && address < bytes.data() + bytes.size();
  };
  if (std::ranges::none_of(forbidden, is_touched)) return;
  allow_all();
  listener->on_forbidden_access();
}

// Defines the functions that the compiler calls for an access of this size.
#define RAFT_NOTE_ACCESSES_OF(size)                                  \
  extern "C" void __sanitizer_cov_load##size(const void* address) {  \
    touch(address);                                                  \
  }                                                                  \
  extern "C" void __sanitizer_cov_store##size(const void* address) { \
    touch(address);                                                  \
  }

RAFT_NOTE_ACCESSES_OF(1)
RAFT_NOTE_ACCESSES_OF(2)
RAFT_NOTE_ACCESSES_OF(4)
RAFT_NOTE_ACCESSES_OF(8)
RAFT_NOTE_ACCESSES_OF(16)

}  // namespace raft::sensors
