// A program that includes the headers by their earlier paths still compiles.
#include "common/machine/outcomes.h"
#include "common/machine/own_machine.h"
#include "tests/support/test.h"

namespace raft::earlier_paths_test {

// The linker also finds the code behind the headers.
TEST(the_earlier_label_has_the_headers_and_their_code) {
  CPPUNIT_ASSERT(agrees("42", outcome_of("42")));
}

}  // namespace raft::earlier_paths_test
