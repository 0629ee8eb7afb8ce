// The assertion that the tests of exhaustive exploration share.
#pragma once

#include <cppunit/TestAssert.h>
#include <cstdio>
#include <string>

#include "tests/sim/explore/explore.h"

namespace raft {

// Asserts that all reachable states were explored, and that the properties of
// Figure 3 hold in each.
inline void assert_safe(const ExploreOptions& options) {
  const Exploration all = explore(options);

  std::printf("%llu states\n", static_cast<unsigned long long>(all.states));
  std::string story = all.violation;
  for (const std::string& line : all.story) story += "\n" + line;
  CPPUNIT_ASSERT_EQUAL(std::string(), story);
  CPPUNIT_ASSERT(all.is_complete);
  CPPUNIT_ASSERT(all.has_new_members);
}

}  // namespace raft
