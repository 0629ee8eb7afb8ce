// No part of the lesson: in the course's own build, both macros are empty.
//
// Other programs use this folder as a library (docs/library.md). Releases have
// promised them more fields and functions than the lesson needs, and a node
// that checks its messages. The macros mark where these are added.
#pragma once

// The course compiles with RAFT_STAGE, or for a browser.
#if !defined(RAFT_AS_LIBRARY) && !defined(RAFT_STAGE) && !defined(__wasm__)
#define RAFT_AS_LIBRARY
#endif

#ifdef RAFT_AS_LIBRARY
#include "../../library/built_in_guard.h"
#define RAFT_LIBRARY_MEMBERS(Type) RAFT_MEMBERS_OF_##Type
#define RAFT_LIBRARY_ONLY(statement) statement
#else
#define RAFT_LIBRARY_MEMBERS(Type)
#define RAFT_LIBRARY_ONLY(statement)
#endif
