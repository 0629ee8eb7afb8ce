// Two of three nodes of a new cluster may in fact be old ones that have lost
// their disks. Then the third one has the keys that they don't find. So while a
// member is *unheard* (it has never responded), no node says that a key is
// absent, or that a list has all keys, and nobody may remove that member.
#include <algorithm>

#include "api_front.h"
#include "common/api/api_response.h"
#include "server/server.h"

namespace raft {

std::optional<HttpResponse> missing_keys_error(const Server& server,
                                               bool is_stale) {
  const OperationsStatus status = server.status().operations;
  if (is_stale || status.unheard_member == kNoNode) return std::nullopt;
  return unavailable("nothing was changed: " + unheard_member_warning(status));
}

WriteStatus status_of(const WriteResult& result, const Server& server) {
  const ApplyResult& applied = result.applied;
  // A delete of an absent key, or a compare-and-swap that found no value.
  const bool finds_nothing =
      applied.status == ApplyStatus::kNotFound ||
      (applied.status == ApplyStatus::kConflict && !applied.value);
  const bool may_be_wrong = finds_nothing && missing_keys_error(server);
  return may_be_wrong ? WriteStatus::kUnheardMember : result.status;
}

std::optional<HttpResponse> removal_error(const ServerStatus& status,
                                          NodeId removed) {
  OperationsStatus about = status.operations;
  if (std::ranges::count(about.all_unheard, removed) == 0) return std::nullopt;
  about.unheard_member = removed;  // so that the warning names this node
  const std::string why = unheard_member_warning(about);
  return error_response(409, "unheard_member", "nothing was changed: " + why);
}

}  // namespace raft
