// Checks that each failure scenario (story.h) has exactly its declared outcome
// on each stage. Each pair is a test, such as "leader-dies on stage6_election".
#include <cppunit/TestAssert.h>
#include <cppunit/TestCase.h>
#include <cppunit/TestSuite.h>
#include <cppunit/extensions/HelperMacros.h>
#include <memory>
#include <string>

#include "tests/compare/story.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"

namespace raft::compare_test {

class StoryOnStage : public CppUnit::TestCase {
 public:
  StoryOnStage(const std::string& story, const std::string& stage)
      : TestCase(story + " on " + stage), story_(story), stage_(stage) {}

  void runTest() override { expect_declared_outcome(story_, stage_); }

 private:
  const std::string story_;
  const std::string stage_;
};

// README.md has the table of outcomes, as `compare --table` prints it.
TEST(the_front_page_has_the_table) {
  const std::string page = text_of_file("README.md");
  CPPUNIT_ASSERT_MESSAGE("the front page should have:\n" + table(),
                         page.contains(table()));
}

class CompareTest {
 public:
  static CppUnit::Test* suite() {
    auto suite = std::make_unique<CppUnit::TestSuite>("compare_test");
    for (const Story& story : stories()) {
      for (const std::string& stage : stages()) {
        suite->addTest(
            std::make_unique<StoryOnStage>(story.name, stage).release());
      }
    }
    return suite.release();
  }
};

CPPUNIT_TEST_SUITE_REGISTRATION(CompareTest);

}  // namespace raft::compare_test
