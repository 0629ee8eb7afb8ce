// A key with its value, in one piece of memory, which copies share. For maps of
// millions of short entries: two strings for each would need up to half as much
// memory again.
//
//   std::set<KeyValue, std::less<>> map;
//   map.emplace(key, value);
//   const auto found = map.find(key);  // found->value()
//
// To change a value, replace the KeyValue: the elements of a set are constant.
#pragma once

#include <algorithm>
#include <atomic>
#include <cstdint>
#include <new>
#include <string_view>
#include <utility>

#include "common/check.h"

namespace raft {

class KeyValue {
 public:
  // Copies both. REQUIRES: each is smaller than 4 GiB
  KeyValue(std::string_view key, std::string_view value) {
    CHECK(key.size() <= UINT32_MAX);
    CHECK(value.size() <= UINT32_MAX);
    void* const memory =
        ::operator new(sizeof(Header) + key.size() + value.size());
    header_ = new (memory)
        Header{.key_bytes = static_cast<std::uint32_t>(key.size()),
               .value_bytes = static_cast<std::uint32_t>(value.size())};
    std::copy(key.begin(), key.end(), text());
    std::copy(value.begin(), value.end(), text() + key.size());
  }

  KeyValue(const KeyValue& other) : header_(other.header_) {
    if (header_ != nullptr) ++header_->copies;
  }
  KeyValue(KeyValue&& other) noexcept
      : header_(std::exchange(other.header_, nullptr)) {}
  KeyValue& operator=(KeyValue other) noexcept {
    std::swap(header_, other.header_);
    return *this;
  }
  ~KeyValue() {
    if (header_ != nullptr && --header_->copies == 0)
      ::operator delete(header_);
  }

  // Valid as long as this object or a copy of it.
  std::string_view key() const { return {text(), header_->key_bytes}; }
  std::string_view value() const {
    return {text() + header_->key_bytes, header_->value_bytes};
  }

  // Whether another copy exists, so that destroying this one frees nothing.
  bool is_shared() const { return header_->copies > 1; }

  // By the bytes of the keys only. The other two compare with a key, for
  // find().
  friend bool operator<(const KeyValue& left, const KeyValue& right) {
    return left.key() < right.key();
  }
  friend bool operator<(const KeyValue& left, std::string_view right) {
    return left.key() < right;
  }
  friend bool operator<(std::string_view left, const KeyValue& right) {
    return left < right.key();
  }

 private:
  struct Header {
    std::atomic<std::uint32_t> copies = 1;
    std::uint32_t key_bytes = 0;
    std::uint32_t value_bytes = 0;
  };

  char* text() const { return reinterpret_cast<char*>(header_ + 1); }

  Header* header_ = nullptr;  // followed by key and value; null once moved from
};

}  // namespace raft
