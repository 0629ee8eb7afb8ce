// Tests the advice for a local cluster that meets a node of an earlier one. An
// objection's kind decides on that advice, and its words don't.
#include <cstdlib>
#include <string>

#include "common/server/stop_signal.h"
#include "extras/server/server_earlier_cluster.h"
#include "tests/support/expect_part.h"
#include "tests/support/test.h"

namespace raft::earlier_cluster_test {

// Explains an objection to node 4, in a launcher's temporary directory.
std::string explained(Objection::Kind kind, const std::string& finding) {
  ::setenv(kTemporaryDataVariable, "1", 1);
  return explain({.from = 4,
                  .reason = finding + ". Keep its data",
                  .kind = kind,
                  .finding = finding},
                 {.stage = RAFT_STAGE},
                 {.members = {{.id = 1}}});
}

TEST(the_advice_to_start_over_follows_the_whole_finding) {
  const std::string said =
      explained(Objection::Kind::kOtherCluster, "it differs. Very much");

  expect_part("it differs. Very much. This cluster is new", said);
  CPPUNIT_ASSERT_EQUAL(std::string::npos, said.find("Keep its data"));
}

TEST(an_objection_of_another_kind_keeps_its_advice) {
  const std::string finding = "it has the data of another cluster";

  CPPUNIT_ASSERT_EQUAL(finding + ". Keep its data",
                       explained(Objection::Kind::kOwnDataLost, finding));
}

}  // namespace raft::earlier_cluster_test
