// No part of the lesson: see library.h.
#include "library.h"

#ifdef RAFT_AS_LIBRARY
#include "../../library/built_in_guard.cc"
#endif
