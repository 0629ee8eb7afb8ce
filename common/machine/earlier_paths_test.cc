// A program that includes the headers by their earlier paths still compiles.
#include "common/machine/outcomes.h"
#include "common/machine/own_machine.h"
#include "tests/support/test.h"

namespace raft::earlier_paths_test {

// Calling a function shows that the earlier Bazel label also links the headers'
// code.
TEST(the_earlier_label_has_the_headers_and_their_code) {
  CPPUNIT_ASSERT(agrees("42", outcome_of("42")));
}

}  // namespace raft::earlier_paths_test
