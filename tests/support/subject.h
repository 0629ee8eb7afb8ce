// Lets a failed comparison name its *subject*, the expression that it checks:
//
//   equality assertion failed: node.leader_id() == kNoNode
//   - Expected: 0
//   - Actual  : 2
//
// CppUnit's own macros report only the two values, so this replaces the two
// that test for equality. A header with such assertions includes this one, or
// test.h. ./practice and the web site show the subject to a learner.
#pragma once

#include <cctype>
#include <cppunit/TestAssert.h>
#include <string>
#include <string_view>

namespace raft {

// The source code of a comparison.
struct Subject {
  const char* expected = "";
  const char* actual = "";  // empty if it is unknown
  const char* function = "";  // that has the comparison
};

// True for a name such as kNoNode or Role::kLeader.
inline bool is_name_of_constant(std::string_view code) {
  for (const char c : code) {
    if (!std::isalnum(static_cast<unsigned char>(c)) && c != '_' && c != ':') {
      return false;
    }
  }
  const std::string_view name = code.substr(code.rfind(':') + 1);
  return name.size() > 1 && name[0] == 'k' && std::isupper(name[1]);
}

// The expression of the expected value is left out, because it may be the
// solution of an exercise. But the name of a constant explains a value.
inline std::string heading_of(const Subject& subject) {
  std::string heading = "equality assertion failed";
  if (*subject.actual == '\0') return heading;
  heading += std::string(": ") + subject.actual;
  if (is_name_of_constant(subject.expected)) {
    heading += std::string(" == ") + subject.expected;
  }
  const std::string function = subject.function;
  const bool is_helper = function != "runTest" && function != "operator()";
  return is_helper ? heading + ", in " + function + "()" : heading;
}

template <class T>
void assert_equal(const T& expected,
                  const T& actual,
                  const CppUnit::SourceLine& place,
                  const Subject& subject,
                  const std::string& message) {
  using Traits = CppUnit::assertion_traits<T>;
  if (Traits::equal(expected, actual)) return;
  CppUnit::Asserter::failNotEqual(Traits::toString(expected),
                                  Traits::toString(actual),
                                  place,
                                  message,
                                  heading_of(subject));
}

}  // namespace raft

#undef CPPUNIT_ASSERT_EQUAL
#define CPPUNIT_ASSERT_EQUAL(expected, actual)       \
  raft::assert_equal((expected),                     \
                     (actual),                       \
                     CPPUNIT_SOURCELINE(),           \
                     {#expected, #actual, __func__}, \
                     "")

#undef CPPUNIT_ASSERT_EQUAL_MESSAGE
#define CPPUNIT_ASSERT_EQUAL_MESSAGE(message, expected, actual) \
  raft::assert_equal((expected),                                \
                     (actual),                                  \
                     CPPUNIT_SOURCELINE(),                      \
                     {#expected, #actual, __func__},            \
                     CppUnit::message_to_string(message))
