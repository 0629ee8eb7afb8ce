// Replaces CppUnit's header in a web page. The test clusters of tests/paper
// include it, but use only its assertions.
#pragma once

#include "learn/hunts/assertion.h"
