// Provides TEST and CPPUNIT_ASSERT to the tests that a learner writes in a hunt
// (./practice hunt, see docs/hunts.md).
#pragma once

#include <cppunit/TestAssert.h>

#include "tests/support/test.h"

// Replaces CppUnit's macro. This version accepts a condition with commas, such
// as `log == Log{1, 2}`. It also builds no strings unless the assertion fails,
// so it is fast in a loop.
#undef CPPUNIT_ASSERT
#define CPPUNIT_ASSERT(...) \
  ((__VA_ARGS__)            \
       ? void()             \
       : CppUnit::Asserter::fail(#__VA_ARGS__, CPPUNIT_SOURCELINE()))
