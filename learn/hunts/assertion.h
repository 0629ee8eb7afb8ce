// TEST and CPPUNIT_ASSERT, as the tests of every hunt have them.
#pragma once

#include <cppunit/TestAssert.h>

#include "tests/support/test.h"

// As CppUnit's, but a condition may have commas in it: `log == Log{1, 2}`. And
// it builds no strings unless it fails, so it is fast in a loop.
#undef CPPUNIT_ASSERT
#define CPPUNIT_ASSERT(...) \
  ((__VA_ARGS__)            \
       ? void()             \
       : CppUnit::Asserter::fail(#__VA_ARGS__, CPPUNIT_SOURCELINE()))
