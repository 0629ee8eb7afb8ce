// A `while` for a test that waits for the code under test. If that code never
// does what the test waits for, a plain `while` would run until the memory is
// used up. This one ends the test's process, as a CHECK does, and says why.
//
//   BOUNDED_WHILE (node.role() == Role::kFollower) node.tick();
#pragma once

#include <cstdio>
#include <cstdlib>

namespace raft {

// Counts the rounds of one loop.
class LoopBound {
 public:
  // The course's own code needs far fewer rounds than this.
  static constexpr int kRoundsMax = 10'000;

  LoopBound(const char* file, int line, const char* condition)
      : file_(file), line_(line), condition_(condition) {}

  // Aborts after kRoundsMax calls.
  void count_round() {
    if (++rounds_ < kRoundsMax) return;
    std::fprintf(
        stderr,
        "%s:%d: CHECK failed: the wait ends within %d rounds: while (%s)\n",
        file_,
        line_,
        rounds_,
        condition_);
    std::abort();
  }

 private:
  const char* file_;
  int line_;
  const char* condition_;
  int rounds_ = 0;
};

}  // namespace raft

// The variable's name has the line's number, so that loops can be nested.
#define BOUND_NAMED(line) bound_##line
#define BOUND_OF(line) BOUND_NAMED(line)
#define BOUNDED_WHILE(condition)                                             \
  for (::raft::LoopBound BOUND_OF(__LINE__)(__FILE__, __LINE__, #condition); \
       (condition);                                                          \
       BOUND_OF(__LINE__).count_round())
