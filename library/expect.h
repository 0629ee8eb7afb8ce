// The assertion of test programs that have no other file of the course.
#pragma once

#include <cstdio>
#include <cstdlib>

#define EXPECT(condition)                                           \
  do {                                                              \
    if (condition) break;                                           \
    std::printf("%s:%d: not %s\n", __FILE__, __LINE__, #condition); \
    std::exit(1);                                                   \
  } while (false)
