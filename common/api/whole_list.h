// A client's side of a list: reads page after page, all of one state. Pages of
// different states could show a store that never existed. For example, a job
// that moves from a later page to an earlier one would be in neither.
//
// Any thread may call.
#pragma once

#include <functional>
#include <string>

#include "common/api/reply.h"
#include "common/deadline.h"

namespace raft {

// Sends a GET for `target`. Only the server of the previous page may have kept
// its state, so a client should send a later page's request there.
using GetPage = std::function<Reply(const std::string& target, bool is_later)>;

// Returns all keys that begin with `prefix`, or a failure without entries.
// Starts over when the first page's state is gone, until `deadline`. Only the
// very first request has `long_poll`: further parameters, each after a "&".
Reply read_whole_list(const std::string& prefix,
                      const GetPage& get_page,
                      Deadline deadline,
                      const std::string& long_poll = "");

}  // namespace raft
