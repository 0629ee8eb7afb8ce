// Keeps the large values of the line protocol within the server's MemoryBudget.
// It changes nothing for a small value, so no lesson needs this file.
//
// Any thread may call the functions that it sets.
#pragma once

#include "common/api/large_values.h"
#include "common/net/lines/line_server.h"

namespace raft {

// Returns `options` with a budget. Their handler is then called only when there
// is room for its response; if none comes, the response is overloaded_answer.
LineServerOptions within_budget(LineServerOptions options,
                                ValueBytes value_bytes);

}  // namespace raft
