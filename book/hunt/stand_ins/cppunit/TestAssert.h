// CppUnit's assertions for a web page, with CppUnit's messages. A failed one
// throws nothing: it ends the test, as in learn/hunts/runner.cc.
#pragma once

#include <cstddef>
#include <cstdint>
#include <sstream>
#include <string>
#include <type_traits>

namespace CppUnit {

struct SourceLine {
  const char* file = "";
  int line = 0;
};

struct Asserter {
  // Prints `detail` and `message`, if there is one, and ends the test.
  [[noreturn]] static void fail(const std::string& detail,
                                SourceLine place,
                                const std::string& message = "");
  // For tests/support/subject.h. Only book/write/suite.h defines it.
  [[noreturn]] static void failNotEqual(const std::string& expected,
                                        const std::string& actual,
                                        SourceLine place,
                                        const std::string& message,
                                        const std::string& heading);
};

template <class T>
struct assertion_traits {
  static bool equal(const T& a, const T& b) { return a == b; }
  static bool less(const T& a, const T& b) { return a < b; }
  static bool lessEqual(const T& a, const T& b) { return a <= b; }
  static std::string toString(const T& value) {
    if constexpr (std::is_enum_v<T>) {
      return std::to_string(static_cast<std::underlying_type_t<T>>(value));
    } else if constexpr (std::is_integral_v<T> && !std::is_same_v<T, char>) {
      return std::to_string(value);  // Streams would slow the linker.
    } else {
      std::ostringstream text;
      text << value;
      return text.str();
    }
  }
};

// Both values of an assertion must have the same type. On Linux, std::size_t
// and Index do, but in WebAssembly std::size_t has only 32 bits. So this widens
// it.
template <class T>
const T& as_on_linux(const T& value) {
  return value;
}
inline std::uint64_t as_on_linux(std::size_t value) {
  return value;
}

template <class T>
[[noreturn]] void fail_comparison(const char* relation,
                                  const T& expected,
                                  const T& actual,
                                  SourceLine place,
                                  const std::string& message = "") {
  Asserter::fail(std::string("Expected") + relation + ": " +
                     assertion_traits<T>::toString(expected) +
                     "\n- Actual  : " + assertion_traits<T>::toString(actual),
                 place,
                 message);
}

template <class T>
void assertEquals(const T& expected,
                  const T& actual,
                  SourceLine place,
                  const std::string& message = "") {
  if (assertion_traits<T>::equal(expected, actual)) return;
  fail_comparison("", expected, actual, place, message);
}

template <class T>
void assertLess(const T& expected, const T& actual, SourceLine place) {
  if (assertion_traits<T>::less(actual, expected)) return;
  fail_comparison(" less than", expected, actual, place);
}

template <class T>
void assertGreater(const T& expected, const T& actual, SourceLine place) {
  if (assertion_traits<T>::less(expected, actual)) return;
  fail_comparison(" greater than", expected, actual, place);
}

template <class T>
void assertLessEqual(const T& expected, const T& actual, SourceLine place) {
  if (assertion_traits<T>::lessEqual(actual, expected)) return;
  fail_comparison(" less or equal than", expected, actual, place);
}

template <class T>
void assertGreaterEqual(const T& expected, const T& actual, SourceLine place) {
  if (assertion_traits<T>::lessEqual(expected, actual)) return;
  fail_comparison(" greater or equal than", expected, actual, place);
}

}  // namespace CppUnit

#define CPPUNIT_SOURCELINE() (CppUnit::SourceLine{__FILE__, __LINE__})

#define CPPUNIT_FAIL(message) \
  CppUnit::Asserter::fail(message, CPPUNIT_SOURCELINE())
#define CPPUNIT_ASSERT_MESSAGE(message, condition) \
  ((condition)                                     \
       ? void()                                    \
       : CppUnit::Asserter::fail(                  \
             "Expression: " #condition, CPPUNIT_SOURCELINE(), message))

#define CPPUNIT_COMPARE(function, expected, actual, ...) \
  CppUnit::function(CppUnit::as_on_linux(expected),      \
                    CppUnit::as_on_linux(actual),        \
                    CPPUNIT_SOURCELINE() __VA_OPT__(, ) __VA_ARGS__)
#define CPPUNIT_ASSERT_EQUAL(expected, actual) \
  CPPUNIT_COMPARE(assertEquals, expected, actual)
#define CPPUNIT_ASSERT_EQUAL_MESSAGE(message, expected, actual) \
  CPPUNIT_COMPARE(assertEquals, expected, actual, message)
#define CPPUNIT_ASSERT_LESS(expected, actual) \
  CPPUNIT_COMPARE(assertLess, expected, actual)
#define CPPUNIT_ASSERT_GREATER(expected, actual) \
  CPPUNIT_COMPARE(assertGreater, expected, actual)
#define CPPUNIT_ASSERT_LESSEQUAL(expected, actual) \
  CPPUNIT_COMPARE(assertLessEqual, expected, actual)
#define CPPUNIT_ASSERT_GREATEREQUAL(expected, actual) \
  CPPUNIT_COMPARE(assertGreaterEqual, expected, actual)
