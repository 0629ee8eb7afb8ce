// What a failed comparison says: both values, and its subject.
#include "tests/support/equal.h"

#include <cppunit/Exception.h>
#include <vector>

#include "tests/support/test.h"

namespace raft::equal_test {

using namespace std::string_literals;

enum class Kind { kCommand, kNoOp };

struct Entry {
  int term = 0;
  Kind type = Kind::kCommand;
  int unlisted = 0;
  bool operator==(const Entry&) const = default;
};

std::string failure_of(const auto& expected, const auto& actual) {
  try {
    ASSERT_EQUAL(expected, actual);
  } catch (const CppUnit::Exception& failure) {
    return failure.message().details();
  }
  return "none";
}

std::string heading_of_failure(const auto& act) {
  try {
    act();
  } catch (const CppUnit::Exception& failure) {
    return failure.message().shortDescription();
  }
  return "none";
}

void expect_one(int number) {
  ASSERT_EQUAL(1, number);
}

#define EXPECT_HEADING(ending, assertion)                     \
  CPPUNIT_ASSERT_EQUAL("equality assertion failed"s + ending, \
                       heading_of_failure([&] { assertion; }))

TEST(each_comparison_names_the_actual_expression_but_not_the_expected_one) {
  const int size = 5;

  EXPECT_HEADING(": size", ASSERT_EQUAL(size / 2 + 1, size));
  EXPECT_HEADING(": size", CPPUNIT_ASSERT_EQUAL(size / 2 + 1, size));
  EXPECT_HEADING(": size", CPPUNIT_ASSERT_EQUAL_MESSAGE("a, (b", 3, size));
}

TEST(a_subject_has_the_name_of_an_expected_constant) {
  constexpr int kMax = 3;
  const int keys = 3;
  const Entry entry;

  EXPECT_HEADING(": entry.type == Kind::kNoOp",
                 ASSERT_EQUAL(Kind::kNoOp, entry.type));
  EXPECT_HEADING(": entry.term == kMax", ASSERT_EQUAL(kMax, entry.term));
  EXPECT_HEADING(": entry.term", ASSERT_EQUAL(kMax / 2, entry.term));
  EXPECT_HEADING(": entry.term", ASSERT_EQUAL(keys, entry.term));
}

TEST(a_subject_in_a_helper_names_that_helper) {
  EXPECT_HEADING(": number, in expect_one()", expect_one(2));
}

TEST(a_comma_between_braces_hides_the_subject_unless_it_is_in_parentheses) {
  const std::vector<int> votes;

  EXPECT_HEADING("", ASSERT_EQUAL(std::vector{1, 2}, votes));
  EXPECT_HEADING(": votes", ASSERT_EQUAL((std::vector{1, 2}), votes));
}

TEST(equal_values_of_two_types_pass) {
  CPPUNIT_ASSERT_EQUAL("none"s, failure_of("v", std::optional("v"s)));
}

TEST(a_failure_shows_both_values_with_their_fields) {
  CPPUNIT_ASSERT_EQUAL(
      "- Expected: [{term 2, type kNoOp}]\n- Actual  : []\n"s,
      failure_of(std::vector<Entry>{{2, Kind::kNoOp}}, std::vector<Entry>{}));
  CPPUNIT_ASSERT_EQUAL("- Expected: nothing\n- Actual  : \"a?\"\n"s,
                       failure_of(std::nullopt, std::optional("a\n"s)));
}

TEST(a_difference_that_is_not_shown_fails_too) {
  CPPUNIT_ASSERT_EQUAL(
      "- Expected: {term 0, type kCommand}\n"
      "- Actual  : {term 0, type kCommand}, with another difference\n"s,
      failure_of(Entry{}, Entry{.unlisted = 1}));
}

}  // namespace raft::equal_test
