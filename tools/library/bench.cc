// Forwards to library/bench.cc, because earlier releases documented this path.
#include "../../library/bench.cc"
