// An assertion about a text of which only a part is promised.
#pragma once

#include <cppunit/TestAssert.h>
#include <string>

namespace raft {

inline void expect_part(const std::string& part, const std::string& text) {
  CPPUNIT_ASSERT_MESSAGE("no \"" + part + "\" in: " + text,
                         text.contains(part));
}

}  // namespace raft
