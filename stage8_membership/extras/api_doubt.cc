// Two of three new nodes may be old ones that have lost their disks. Then the
// third one has the keys that they don't find. So whatever says that a key is
// absent, or that these are all keys, asks here whether that is known.
#include "common/api/api_response.h"
#include "server/api.h"
#include "server/server.h"

namespace raft {

std::optional<HttpResponse> Api::doubt(bool is_stale) const {
  const ServerStatus status = server_.status();
  if (is_stale || status.unheard_member == kNoNode) return std::nullopt;
  return unavailable("nothing was changed: " + doubt_in(status));
}

// A write that has found no value counts as refused while keys may be missing.
WriteStatus Api::status_of(const WriteResult& result) const {
  const ApplyResult& applied = result.applied;
  const bool finds_nothing =
      applied.status == ApplyStatus::kNotFound ||
      (applied.status == ApplyStatus::kConflict && !applied.value);
  return finds_nothing && doubt() ? WriteStatus::kUnheardMember : result.status;
}

}  // namespace raft
