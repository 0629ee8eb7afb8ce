// What the API answers: JSON bodies, their statuses and headers.
//
// Pure; any thread may call.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "common/api/api_json.h"
#include "common/json.h"
#include "common/net/http/http.h"

namespace raft {

HttpResponse json(int status, const JsonWriter& body);

// An error of which this is known, if it was a write: it was not executed.
HttpResponse error_response(int status,
                            const std::string& code,
                            const std::string& message);

// To a request that may be valid, but is refused for `reason` before its
// session is looked up. `headers` is null if they have not been read. If it may
// be the retry of a write, the outcome is unknown.
HttpResponse early_refusal(int status,
                           const std::string& code,
                           const std::string& reason,
                           const HttpHeaders* headers);

HttpResponse bad_request(const std::string& message);
HttpResponse no_such_path();
HttpResponse method_not_allowed(const std::string& method,
                                const std::string& allowed);
HttpResponse unsupported_media_type(const HttpRequest& request);
HttpResponse unsupported_encoding(const std::string& encoding);

// To be tried again a little later.
HttpResponse unavailable(const std::string& message);

// To a request for `target` at node `id`, which only the leader can serve.
HttpResponse to_leader(std::uint64_t id,
                       const std::string& leader,
                       const std::string& target);

// To a write that was executed by the entry with this index and term.
HttpResponse executed(std::uint64_t index, std::uint64_t term);

// To one that was in its turn, and changed nothing: the key has no value, or
// another one than expected; or the session knows better (§8).
HttpResponse key_not_found();
// After a conflict a client may wait for a change after the entry `index`.
HttpResponse conflict(const std::optional<std::string>& value,
                      std::uint64_t index = 0);
HttpResponse stale_serial();
HttpResponse session_expired();

// To a write that was not even tried, for there are too many.
HttpResponse overloaded();

// To one that would make the data larger than `bytes_max`.
HttpResponse data_full(std::uint64_t bytes_max);

// To one that a member may not know, or that needs an absent key while a member
// may have it.
HttpResponse old_member();
HttpResponse unheard_member();

// To a write whose outcome is unknown.
HttpResponse leadership_lost();
HttpResponse timeout();

// To a program's command whose response has found no room in the budget.
HttpResponse response_dropped();

}  // namespace raft
