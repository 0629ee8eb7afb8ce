// What a client knows after a request: from the server's answer, or because
// none came.
//
// Pure; any thread may call.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "../net/http/http.h"
#include "../result.h"
#include "../stamp.h"

namespace raft {

// The numbers are the client program's exit statuses.
enum class Outcome {
  kDone = 0,
  kNotFoundOrMismatch = 1,  // the server answered, and changed nothing
  kBadRequest = 2,
  kNotExecuted = 3,  // the request was certainly not executed
  kUnknown = 4,  // a write may or may not have been executed
  kOutputLost = 5,  // done, but the backup could not be saved
};

constexpr int exit_status(Outcome outcome) {
  return static_cast<int>(outcome);
}

struct ListEntry {
  std::string key = {};
  std::string value = {};
  bool operator==(const ListEntry&) const = default;
};

struct Reply {
  Outcome outcome = Outcome::kUnknown;
  std::optional<std::string> value = {};  // of a get, or present at a conflict
  std::vector<ListEntry> entries = {};  // of a list, by key
  std::string error =
      {};  // the server's code for what is wrong, if it said one
  std::string message = {};  // for a person: what happened, or a warning
  std::string json = {};  // the server's answer; empty if there is none
  std::uint64_t index = 0;  // of the write's entry, or of the store's last one
  bool is_repeat = false;  // an earlier try may have been executed
  Stamp fresh_stamp = kNoStamp;  // for a new session, if this one was refused
  ErrorCause cause = ErrorCause::kOther;  // why no response has come
  // If the client has given up: the message without that remark.
  std::string last_failure = {};
};

// Parses a server's response, a JSON line or HTTP. If the response is
// malformed, the outcome is unknown.
Reply reply_to(const std::string& line);
Reply reply_to(const HttpResponse& answer);

// Returns a server's `message` without the clause that says that nothing was
// changed. That is true of one attempt, but an earlier attempt at the same
// write may have been executed.
std::string without_claim_of_no_change(std::string message);

// Adds the entries of a list's page; true if more pages follow.
Result<bool> take_page(const std::string& json,
                       std::vector<ListEntry>& entries);

// Returns the whole list as the JSON of a single page.
std::string json_of(const std::vector<ListEntry>& entries);

}  // namespace raft
