// These structs have a cluster_id or an acked_index, which the core lacks.
#pragma once

#include "bindings.h"

RAFT_BINDS_ONLY(AppendEntries, 7);
RAFT_BINDS_ONLY(Envelope, 3);
RAFT_BINDS_ONLY(PersistentState, 3);
