// Records that no program has written, with the right checksums.
#pragma once

#include <random>
#include <string>
#include <string_view>

#include "common/bytes.h"
#include "common/files/files.h"
#include "disk/log_record.h"

namespace raft {

// Returns a record whose checksum is valid at `position`.
inline std::string forged_record(FilePosition position,
                                 char type,
                                 std::string_view payload) {
  const std::string body = type + std::string(payload);
  std::string covered;
  append_u64(covered, position.file);
  append_u64(covered, position.offset);
  std::string record;
  append_u32(record, static_cast<std::uint32_t>(payload.size()));
  append_u32(record, crc32(covered + body));
  return record + body;
}

// `payload`, or a part of it, with a byte or two changed.
inline std::string forged_payload(std::string payload,
                                  std::mt19937_64& random) {
  if (random() % 2 == 0) payload.resize(random() % (payload.size() + 9));
  for (auto changes = random() % 3; changes > 0 && !payload.empty();) {
    payload[random() % payload.size()] = static_cast<char>(random());
    --changes;
  }
  return payload;
}

}  // namespace raft
