// Parses and validates the parts of a client's HTTP request. Each function
// fails with a message for the client, before anything is changed.
//
// Pure; any thread may call.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "common/api/api_json.h"
#include "common/api/consistency.h"
#include "common/net/http/http.h"
#include "common/result.h"
#include "common/stamp.h"

namespace raft {

// Fails for a query with a parameter that is not one of the words in `known`.
// Nothing is checked without `known`.
Result<void> check_query(const HttpRequest& request,
                         std::optional<std::string_view> known);

// Decodes the percent-encoded key of a path: 1 to 1024 bytes of UTF-8.
Result<std::string> key_in(std::string_view segment);

// True if the Content-Type is application/json, or absent.
bool is_json(const HttpRequest& request);

struct WriteRequest {
  bool is_delete = false;
  std::string value = {};  // of a PUT
  bool is_conditional =
      false;  // the key must hold `expected`; nothing: no value
  std::optional<std::string> expected = {};
  std::uint32_t ttl_s = 0;  // the key's time to live; 0: unlimited
  std::string client_id = {};  // names the session; empty: no session
  std::uint64_t serial = 0;
  Stamp stamp = kNoStamp;  // in a session, at least kLowestStamp
  bool operator==(const WriteRequest&) const = default;
};

// What a PUT or a DELETE of a key asks for, with the session that its headers
// name. Fails if its body has a field that is not one of the words in `fields`:
// that could be a condition, and would not be obeyed.
Result<WriteRequest> write_in(const HttpRequest& request,
                              std::string_view fields);

// Like write_in(), for a command to the user's program. `value` is the body,
// without one trailing line end.
Result<WriteRequest> command_in(const HttpRequest& request);

// Returns the text of a query to the user's program: the parameter `query`,
// without one trailing line end.
Result<std::string> query_in(const HttpRequest& request);

// Returns the query parameter `consistency`, or `by_default` without one.
Result<Consistency> consistency_in(const HttpRequest& request,
                                   Consistency by_default);

struct ListRange {
  std::string prefix = {};
  std::string after = {};
  std::size_t limit = 100;
  std::uint64_t index = 0;  // of the list's first page; 0 in the first request

  // Whether the page may show the store as it was after the entry `applied`.
  bool accepts(std::uint64_t applied) const {
    return index == 0 || index == applied;
  }
};

struct WatchTime {
  bool is_given = false;  // the client wants to wait
  std::uint64_t changed_after = 0;  // the client knows all up to this entry
  std::int64_t wait_s = 0;  // for further changes; may be a second more
};

// Parses the query parameters of a watch: `changed_after` and `wait_s`.
Result<WatchTime> watch_time_in(const HttpRequest& request);

// Parses the query parameters of a list: `prefix`, `after`, `limit` and
// `index`.
Result<ListRange> list_range_in(const HttpRequest& request);

struct SnapshotPart {
  std::uint64_t index = 0;  // the snapshot's last entry; 0: the newest snapshot
  std::uint64_t offset = 0;  // in the snapshot's file
  bool has_rest = false;  // all that follows is wanted
  bool is_head = false;  // the client gets only the headers
};

// Which part of a snapshot is to be read: all of it, unless there is an offset.
Result<SnapshotPart> snapshot_part_in(const HttpRequest& request);

// The path of a key is this, and then the key.
inline constexpr std::string_view kKeysPath = "/v1/kv/";

// True for a PUT, POST or DELETE of a key.
inline bool is_write_of_key(const HttpRequest& request) {
  return !request.is_read() && request.target.starts_with(kKeysPath);
}

}  // namespace raft
