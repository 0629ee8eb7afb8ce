// Replacements that amalgamate.py gives to common/files/files.cc: a checksum
// without Poco, and errors that don't end the process.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <type_traits>
#include <utility>

#include "stand_ins.h"

namespace raft {

// Replaces fatal(), which would end the process. result_of() catches the error.
[[noreturn]] inline void fail(std::string message) {
  throw Error{std::move(message)};
}

// Calls `action`. Returns its result, or the error that it passed to fail().
template <typename Action>
Result<std::invoke_result_t<Action>> result_of(const Action& action) {
  try {
    if constexpr (!std::is_void_v<std::invoke_result_t<Action>>) {
      return action();
    } else {
      action();
      return {};
    }
  } catch (const Error& error) {
    return error;
  }
}

// kCrcTables[n][byte] is what `byte` adds to a CRC when n more bytes follow it.
// 0xEDB88320 is the polynomial of CRC-32, with its bits reversed.
inline constexpr auto kCrcTables = [] {
  std::array<std::array<std::uint32_t, 256>, 8> tables = {};
  for (std::uint32_t byte = 0; byte < 256; ++byte) {
    std::uint32_t crc = byte;
    for (auto& table : tables) {
      for (int bit = 0; bit < 8; ++bit) crc = crc >> 1 ^ crc % 2 * 0xEDB88320;
      table[byte] = crc;
    }
  }
  return tables;
}();

// CRC-32 as in zip, with the functions of Poco::Checksum.
class Crc32 {
 public:
  void update(const char* data, std::size_t size) {
    const auto* byte = reinterpret_cast<const unsigned char*>(data);
    const auto& table = kCrcTables;
    std::uint32_t crc = crc_;
    // "Slicing-by-8": the processor can do these eight look-ups in parallel.
    for (; size >= 8; size -= 8, byte += 8) {
      crc = table[7][(crc ^ byte[0]) & 255] ^
            table[6][(crc >> 8 ^ byte[1]) & 255] ^
            table[5][(crc >> 16 ^ byte[2]) & 255] ^
            table[4][crc >> 24 ^ byte[3]] ^ table[3][byte[4]] ^
            table[2][byte[5]] ^ table[1][byte[6]] ^ table[0][byte[7]];
    }
    for (; size > 0; --size) crc = crc >> 8 ^ table[0][(crc ^ *byte++) & 255];
    crc_ = crc;
  }

  std::uint32_t checksum() const { return ~crc_; }

 private:
  std::uint32_t crc_ = UINT32_MAX;
};

}  // namespace raft
