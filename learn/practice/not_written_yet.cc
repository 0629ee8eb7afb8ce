// The body of a function that the learner has not written yet. It throws, so
// the test fails, and its message lets ./practice tell "unwritten" from
// "wrong".
#include <cstdio>
#include <stdexcept>

namespace practice {

// The learner's file gets this declaration from a generated header: see
// Course.head() in course.py.
[[noreturn]] void not_written_yet();

[[noreturn]] void not_written_yet() {
  std::fputs("practice: not written yet\n", stderr);
  throw std::logic_error("not written yet");
}

}  // namespace practice
