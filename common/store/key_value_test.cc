// A key with its value, whose copies share their memory.
#include "common/store/key_value.h"

#include <optional>
#include <set>
#include <string>

#include "tests/support/test.h"

namespace raft::key_value_test {

TEST(a_copy_shares_the_memory_and_outlives_the_original) {
  std::optional<KeyValue> pair(std::in_place, "color", "red");
  const KeyValue copy = *pair;
  CPPUNIT_ASSERT(copy.key().data() == pair->key().data());

  pair.reset();

  CPPUNIT_ASSERT(copy.key() == "color");
  CPPUNIT_ASSERT(copy.value() == "red");
}

TEST(an_assignment_takes_the_place_of_the_old_pair) {
  KeyValue pair("color", "red");
  const KeyValue before = pair;
  pair = KeyValue("color", "blue");
  CPPUNIT_ASSERT(pair.value() == "blue");
  CPPUNIT_ASSERT(before.value() == "red");

  pair = before;
  const KeyValue& same = pair;
  pair = same;
  CPPUNIT_ASSERT(pair.value() == "red");
}

TEST(a_set_has_each_key_once_in_the_order_of_its_bytes) {
  const std::set<KeyValue, std::less<>> map = {
      {"é", "1"}, {"b", "2"}, {"a", "3"}, {"b", "4"}};

  std::string text;
  for (const KeyValue& pair : map) text.append(pair.key()).append(pair.value());
  CPPUNIT_ASSERT_EQUAL(std::string("a3b2é1"), text);
}

}  // namespace raft::key_value_test
