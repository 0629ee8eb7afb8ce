// Edits the faults that are injected at one node. They are the JSON document of
// /v1/faults (common/cluster/faults.h), as a string. The functions have no side
// effects.
#pragma once

#include <string>

#include "common/json.h"
#include "common/node_id.h"
#include "common/result.h"

namespace raft {

// Returns the document of a node without faults.
std::string no_faults();

// Returns `faults`, with each field that `change` contains set to its value
// there. Fails if a value is invalid.
Result<std::string> changed_faults(const std::string& faults,
                                   const JsonObject& change);

// Returns `faults` with the link to `peer` cut or healed, in both directions.
std::string faults_with_link(const std::string& faults,
                             NodeId peer,
                             bool is_cut);

}  // namespace raft
