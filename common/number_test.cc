// Tests the parsing of number ranges.
#include "common/number.h"

#include "tests/support/test.h"

namespace raft::number_test {

TEST(a_range_is_two_ascending_numbers_from_1_to_the_limit) {
  using Range = std::pair<std::uint64_t, std::uint64_t>;
  CPPUNIT_ASSERT(range_in("1:9", 9) == Range(1, 9));
  CPPUNIT_ASSERT(range_in("5:5", 9) == Range(5, 5));
  for (const char* text : {"5", "5:", ":5", "0:5", "5:4", "5:10", "1:2:3"}) {
    CPPUNIT_ASSERT_MESSAGE(text, !range_in(text, 9));
  }
}

}  // namespace raft::number_test
