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
#include "common/stamp.h"

namespace raft {

HttpResponse json(int status, const JsonWriter& body);

// Returns an error with the outcome "not_executed": nothing was written.
HttpResponse error_response(int status,
                            const std::string& code,
                            const std::string& message);

// The response to a request that may be valid, but is refused for `reason`
// before its session is looked up. `headers` is null if they have not been
// read. If the request may be the retry of a write, the outcome is unknown.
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

// A 503 with Retry-After: the client should try again a little later.
HttpResponse unavailable(const std::string& message);

// Redirects a request for `target` from the follower `id` to the leader.
HttpResponse to_leader(std::uint64_t id,
                       const std::string& leader,
                       const std::string& target);

// The response to a write that the entry with this index and term executed.
HttpResponse executed(std::uint64_t index, std::uint64_t term);

// The next four respond to a write that was processed, but changed nothing: the
// key is absent or has an unexpected value, or the session rejects it (§8).
HttpResponse key_not_found();
// After a conflict a client may wait for a change after the entry `index`.
HttpResponse conflict(const std::optional<std::string>& value,
                      std::uint64_t index = 0);
HttpResponse stale_serial();
// For a later page of a list whose state this node does not have.
HttpResponse state_gone();
// `fresh` is a stamp with which the client can begin a new session.
HttpResponse session_expired(Stamp fresh);

// Refuses a write whose stamp is far ahead of the server's clock.
HttpResponse stamp_too_high(Stamp fresh);

// Refuses a write without trying it, because too many are under way.
HttpResponse overloaded();

// Refuses a write that would make the data larger than `bytes_max`.
HttpResponse data_full(std::uint64_t bytes_max);

// Refuses a write that a member's version may not support.
HttpResponse old_member();

// The responses to a write whose outcome is unknown.
HttpResponse leadership_lost();
// `why_not_ready` is what the node knows of the cause, if anything.
HttpResponse timeout(const std::optional<std::string>& why_not_ready = {});

// Replaces a program's response to a command if the memory budget has no room.
HttpResponse response_dropped();

}  // namespace raft
