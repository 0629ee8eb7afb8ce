// The earlier path of library/bench.cc.
#include "../../library/bench.cc"
