// Tests the edits to a node's document of injected faults.
#include "learn/console/node_faults.h"

#include "tests/support/test.h"

namespace raft::node_faults_test {

using namespace std::string_literals;

std::string changed(const std::string& faults, const std::string& change) {
  const auto result = changed_faults(faults, *JsonObject::parse(change));
  return result ? *result : "error: " + result.error().message;
}

// Returns the JSON of a node's faults. `cut` lists the peers whose links are
// cut, and `loss` is the probability that a message is lost.
std::string document(const std::string& cut,
                     const std::string& loss,
                     int delay_ms) {
  return "{\"drop_to\":[" + cut + "],\"drop_from\":[" + cut +
         "],\"loss\":" + loss + ",\"delay_ms\":" + std::to_string(delay_ms) +
         "}";
}

TEST(a_change_keeps_the_other_fields) {
  std::string faults = no_faults();
  CPPUNIT_ASSERT_EQUAL(document("", "0", 0), faults);

  faults = changed(faults, R"({"delay_ms":50})");
  faults = changed(faults, R"({"loss":0.25,"other":1})");
  faults = changed(faults, R"({"drop_to":[2,3],"drop_from":[2,3]})");
  CPPUNIT_ASSERT_EQUAL(document("2,3", "0.25", 50), faults);

  CPPUNIT_ASSERT_EQUAL(document("2,3", "0", 50),
                       changed(faults, R"({"loss":0})"));
}

TEST(an_invalid_change_says_why) {
  const std::string faults = no_faults();
  CPPUNIT_ASSERT_EQUAL("error: field \"loss\" must be from 0.0 to 1.0"s,
                       changed(faults, R"({"loss":7})"));
}

TEST(a_link_is_cut_and_healed_alone) {
  const std::string one =
      faults_with_link(no_faults(), /*peer=*/2, /*is_cut=*/true);
  const std::string two = faults_with_link(one, /*peer=*/3, /*is_cut=*/true);

  CPPUNIT_ASSERT_EQUAL(document("2,3", "0", 0), two);
  CPPUNIT_ASSERT_EQUAL(two, faults_with_link(two, /*peer=*/3, /*is_cut=*/true));
  CPPUNIT_ASSERT_EQUAL(document("3", "0", 0),
                       faults_with_link(two, /*peer=*/2, /*is_cut=*/false));
}

}  // namespace raft::node_faults_test
