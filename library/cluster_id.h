// In the four generated files, these structs have one field more than in the
// course: amalgamate.py adds a cluster_id or an acked_index. It includes this
// header in place of the stage's raft/library.h. bindings.h explains the
// macros.
#pragma once

#include "bindings.h"

RAFT_BINDS_ONLY(AppendEntries, 7);
RAFT_ADDS_FIELDS(AppendEntries, 1);
RAFT_BINDS_ONLY(Envelope, 3);
RAFT_ADDS_FIELDS(Envelope, 1);
RAFT_BINDS_ONLY(PersistentState, 3);
RAFT_ADDS_FIELDS(PersistentState, 1);
