// EXPECT(condition) prints the failed condition, and exits with status 1. It is
// for test programs that are built from the generated files alone, without
// CppUnit.
#pragma once

#include <cstdio>
#include <cstdlib>

#define EXPECT(condition)                                           \
  do {                                                              \
    if (condition) break;                                           \
    std::printf("%s:%d: not %s\n", __FILE__, __LINE__, #condition); \
    std::exit(1);                                                   \
  } while (false)
