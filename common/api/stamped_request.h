// Adds a session's stamp (common/stamp.h) to a client's request.
#pragma once

#include <string>

#include "common/api/stamp_clock.h"
#include "common/net/http/http.h"

namespace raft {

// Returns `request`, with `stamp` if the request has a serial. The session's
// first write sets `stamp`. An id never changes its stamp, or a retry could
// pass for the write of a new client.
inline HttpRequest with_stamp(HttpRequest request, Stamp& stamp) {
  if (!header_in(request.headers, "Raft-Serial")) return request;
  if (stamp == kNoStamp) stamp = stamp_of_now();
  request.headers.emplace_back("Raft-Since", std::to_string(stamp));
  return request;
}

}  // namespace raft
