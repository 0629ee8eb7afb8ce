#include "common/api/api_request.h"

#include <algorithm>
#include <cmath>
#include <set>

#include <Poco/String.h>

#include "common/net/http/http_syntax.h"
#include "common/number.h"

namespace raft {
namespace {

constexpr std::size_t kClientIdBytesMax = 64;
constexpr std::size_t kListLimitMax = 1000;
constexpr std::uint64_t kTtlSMax = 86'400;

// Many proxies end a request that has no answer after 30 seconds.
constexpr std::int64_t kWaitS = 25;
constexpr std::uint64_t kWaitSMax = 60;

bool is_client_id(std::string_view text) {
  if (text.empty() || text.size() > kClientIdBytesMax) return false;
  return std::all_of(text.begin(), text.end(), [](char c) {
    return ('a' <= c && c <= 'z') || ('A' <= c && c <= 'Z') ||
           ('0' <= c && c <= '9') || c == '-';
  });
}

// Puts the session that the headers name, if any, into `write`.
Result<void> take_session(const HttpRequest& request, WriteRequest& write) {
  const auto client_id = header_in(request.headers, "Raft-Client-Id");
  const auto serial = header_in(request.headers, "Raft-Serial");
  const auto since = header_in(request.headers, "Raft-Since");
  if (!client_id && !serial && !since) return {};
  if (!client_id || !serial) {
    return failure(
        "Raft-Client-Id and Raft-Serial must be sent together, and Raft-Since "
        "needs both");
  }
  // With two serials, a new write would be taken for a repeat.
  const auto is_of_session = [](const auto& header) {
    return is_same_word(header.first, "Raft-Client-Id") ||
           is_same_word(header.first, "Raft-Serial") ||
           is_same_word(header.first, "Raft-Since");
  };
  if (std::ranges::count_if(request.headers, is_of_session) > (since ? 3 : 2)) {
    return failure("Raft-Client-Id, Raft-Serial or Raft-Since is given twice");
  }
  if (!is_client_id(*client_id)) {
    return failure(
        "Raft-Client-Id must have 1 to 64 letters, digits and hyphens");
  }
  const auto number = number_in(*serial, 1);
  if (!number) return failure("Raft-Serial must be a positive integer");
  const auto stamp = number_in(since.value_or("0"));
  if (!stamp) {
    return failure("Raft-Since must be a number: microseconds since 1970");
  }
  write.client_id = *client_id;
  write.serial = *number;
  write.stamp = std::max(*stamp, kLowestStamp);
  return {};
}

// A PUT needs a value, and a DELETE no body. But the condition of a DELETE can
// get lost on its way, and the type of the body remains.
Result<void> take_body(const HttpRequest& request,
                       std::string_view fields,
                       WriteRequest& write) {
  if (write.is_delete && request.body.empty()) {
    if (!header_in(request.headers, "Content-Type")) return {};
    return failure(
        "the request has a Content-Type and no body. If it had one, send its "
        "Content-Length; if not, leave out the Content-Type");
  }
  const auto body = JsonObject::parse(request.body);
  if (!body) return std::unexpected(body.error());
  const auto known = body->has_only(fields);
  if (!known) return known;
  if (!write.is_delete) {
    auto value = value_in(*body);
    if (!value) return std::unexpected(value.error());
    write.value = std::move(*value);
  }
  if (body->has("ttl_s")) {
    const auto ttl_s = body->real("ttl_s");  // Some programs write 30.0.
    const bool is_valid = ttl_s && 1 <= *ttl_s && *ttl_s <= kTtlSMax;
    if (!is_valid || *ttl_s != std::floor(*ttl_s)) {
      return failure("ttl_s must be a whole number from 1 to 86400");
    }
    write.ttl_s = static_cast<std::uint32_t>(*ttl_s);
  }
  if (!body->has("expected")) return {};
  auto expected = expected_in(*body);
  if (!expected) return std::unexpected(expected.error());
  if (write.is_delete && !*expected) {
    return failure("a DELETE cannot expect an absent key");
  }
  write.is_conditional = true;
  write.expected = std::move(*expected);
  return {};
}

// What the query says for `name` first; nothing if that is not in it.
Result<std::optional<std::string>> query_value(const HttpRequest& request,
                                               std::string_view name) {
  const auto query = split_query(request.query());
  if (!query) return failure("a bad percent-encoding in the query");
  for (const auto& [key, value] : *query) {
    if (key != name) continue;
    if (first_bad_utf8(value)) return failure("the query is not valid UTF-8");
    return value;
  }
  return std::nullopt;
}

// The number that the query has for `name`; 0 if there is none.
Result<std::uint64_t> query_number(const HttpRequest& request,
                                   std::string_view name) {
  const auto value = query_value(request, name);
  if (!value) return std::unexpected(value.error());
  const auto number = number_in(value->value_or("0"));
  if (!number) return failure(std::string(name) + " must be a number");
  return *number;
}

std::string without_line_end(std::string text) {
  if (text.ends_with('\n')) text.pop_back();
  if (text.ends_with('\r')) text.pop_back();
  return text;
}

}  // namespace

Result<void> check_query(const HttpRequest& request,
                         std::optional<std::string_view> known) {
  const auto query = split_query(request.query());
  if (!known || !query) return {};  // who reads the query says what is wrong
  std::set<std::string> names;
  for (const auto& [name, value] : *query) {
    const auto checked = check_name(name, *known, "parameter");
    if (name.empty()) continue;
    if (!checked) return checked;
    if (!names.insert(name).second) {
      return failure("the parameter \"" + name + "\" is given twice");
    }
  }
  return {};
}

Result<std::string> key_in(std::string_view segment) {
  auto key = percent_decode(segment);
  if (!key) return failure("a bad percent-encoding in the key");
  if (key->empty() || key->size() > kKeyBytesMax) {
    return failure("a key must have 1 to 1024 bytes, not " +
                   std::to_string(key->size()));
  }
  if (first_bad_utf8(*key)) return failure("the key is not valid UTF-8");
  return *key;
}

bool is_json(const HttpRequest& request) {
  const auto type = header_in(request.headers, "Content-Type");
  if (!type) return true;
  const std::string name = type->substr(0, type->find(';'));
  return Poco::icompare(Poco::trim(name), "application/json") == 0;
}

Result<WriteRequest> write_in(const HttpRequest& request,
                              std::string_view fields) {
  WriteRequest write{.is_delete = request.method == "DELETE"};
  if (!split_query(request.query())) {
    return failure("a bad percent-encoding in the query");
  }
  for (const auto& taken :
       {take_body(request, fields, write), take_session(request, write)}) {
    if (!taken) return std::unexpected(taken.error());
  }
  return write;
}

Result<WriteRequest> command_in(const HttpRequest& request) {
  WriteRequest write{.value = without_line_end(request.body)};
  if (write.value.size() > kValueBytesMax) {
    return failure("a command must have at most 1048576 bytes, not " +
                   std::to_string(write.value.size()));
  }
  if (first_bad_utf8(write.value)) {
    return failure("the command is not valid UTF-8");
  }
  return take_session(request, write).transform([&] {
    return std::move(write);
  });
}

Result<std::string> query_in(const HttpRequest& request) {
  return query_value(request, "query").transform([](const auto& text) {
    return without_line_end(text.value_or(""));
  });
}

Result<Consistency> consistency_in(const HttpRequest& request,
                                   Consistency by_default) {
  const auto value = query_value(request, "consistency");
  if (!value) return std::unexpected(value.error());
  if (!*value) return by_default;
  if (*value == "stale") return Consistency::kStale;
  if (*value == "linearizable") return Consistency::kLinearizable;
  return failure("consistency must be stale or linearizable, not \"" + **value +
                 "\"");
}

Result<WatchTime> watch_time_in(const HttpRequest& request) {
  const auto index = query_number(request, "changed_after");
  if (!index) return std::unexpected(index.error());
  const auto wait_s = query_value(request, "wait_s");
  if (!wait_s) return std::unexpected(wait_s.error());
  WatchTime time{.changed_after = *index, .wait_s = kWaitS};
  time.is_given = query_value(request, "changed_after")->has_value();
  if (!*wait_s) return time;
  const auto number = number_in(**wait_s, 1, kWaitSMax);
  if (!number) return failure("wait_s must be a number from 1 to 60");
  time.wait_s = static_cast<std::int64_t>(*number);
  return time;
}

Result<ListRange> list_range_in(const HttpRequest& request) {
  ListRange range;
  const auto prefix = query_value(request, "prefix");
  if (!prefix) return std::unexpected(prefix.error());
  // No key is longer, so the rest changes nothing. A long poll would keep it.
  range.prefix = prefix->value_or("").substr(0, kKeyBytesMax + 1);
  const auto after = query_value(request, "after");
  if (!after) return std::unexpected(after.error());
  range.after = after->value_or("").substr(0, kKeyBytesMax + 1);
  const auto index = query_number(request, "index");
  if (!index) return std::unexpected(index.error());
  range.index = *index;
  const auto limit = query_value(request, "limit");
  if (!limit) return std::unexpected(limit.error());
  if (!*limit) return range;
  const auto number = number_in(**limit, 1, kListLimitMax);
  if (!number) return failure("limit must be a number from 1 to 1000");
  range.limit = *number;
  return range;
}

Result<SnapshotPart> snapshot_part_in(const HttpRequest& request) {
  const auto index = query_number(request, "index");
  if (!index) return std::unexpected(index.error());
  const auto offset = query_number(request, "offset");
  if (!offset) return std::unexpected(offset.error());
  const bool has_offset = query_value(request, "offset")->has_value();
  return SnapshotPart{.index = *index,
                      .offset = *offset,
                      .has_rest = !has_offset,
                      .is_head = request.was_head};
}

}  // namespace raft
