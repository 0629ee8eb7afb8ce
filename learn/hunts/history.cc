// The course's test for hunt 9. It compares the learner's linearizability
// checker with the course's: first on random histories, beginning with the
// shortest, and then on histories that were recorded at real clusters.
#include "learn/hunts/history.h"

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <numeric>
#include <sstream>

#include "common/check.h"
#include "learn/hunts/observer.h"
#include "tests/chaos/linearizability.h"
#include "tests/chaos/operations.h"
#include "tests/sim/parts/sim_random.h"

namespace raft::hunt {
namespace {

constexpr std::size_t kOperationsMax = 6;  // of a random history
constexpr int kHistoriesPerSize = 1000;

// Draws the history as text, with a line for each operation: "put a  [---]".
// REQUIRES: the times are small numbers, because each unit takes two columns.
std::string drawing_of(const History& history) {
  std::size_t width = 1;
  for (const Operation& operation : history)
    width = std::max(width, operation.value.size());
  std::string text;
  for (const Operation& operation : history) {
    std::string line = operation.is_put ? "put " : "get ";
    line += operation.value.empty() ? "-" : operation.value;
    line.resize(6 + width + 2 * operation.invoked, ' ');
    text += line + "[";
    text += operation.returned == kNever
                ? "-- no response\n"
                : std::string(2 * (operation.returned - operation.invoked) - 1,
                              '-') +
                      "]\n";
  }
  return text;
}

// Converts the history for the course's checker, and returns its verdict.
// unknown() marks an operation that may or may not have taken effect.
bool is_linearizable_for_the_course(const History& history) {
  std::vector<raft::Operation> operations;
  for (const Operation& operation : history) {
    const Span span{.from = operation.invoked, .to = operation.returned};
    const Value found = operation.value.empty() ? Value() : operation.value;
    const auto converted =
        operation.is_put ? put(span, operation.value) : get(span, found);
    operations.push_back(operation.returned == kNever ? unknown(converted)
                                                      : converted);
  }
  return check_linearizable(operations).is_linearizable();
}

// Returns the verdict of the learner's checker. Ends the test if the course's
// checker disagrees.
bool checked_verdict(const History& history) {
  const bool verdict = is_linearizable(history);
  if (verdict == is_linearizable_for_the_course(history)) return verdict;
  end_test(
      std::string("Your checker returns ") +
      (verdict ? "true, but this history is not" : "false, but this one is") +
      " linearizable:\n" + drawing_of(history));
}

History random_history(Random& random, std::size_t size) {
  std::vector<std::uint64_t> times(2 * size);
  std::iota(times.begin(), times.end(), 0);
  for (std::size_t i = 1; i < times.size(); ++i) {
    std::swap(times[i], times[random.below(i + 1)]);
  }
  History history;
  for (std::size_t i = 0; i < times.size(); i += 2) {
    const auto [from, to] = std::minmax(times[i], times[i + 1]);
    Operation operation{.is_put = random.below(2) == 0,
                        .value = random.below(2) == 0 ? "a" : "b",
                        .invoked = from,
                        .returned = to};
    // A third of the puts get no response, and a third of the gets find
    // nothing.
    const bool is_edge_case = random.below(3) == 0;
    if (is_edge_case && operation.is_put) operation.returned = kNever;
    if (is_edge_case && !operation.is_put) operation.value.clear();
    history.push_back(operation);
  }
  std::ranges::sort(history, {}, &Operation::invoked);
  return history;
}

// Parses one line of the output of for_the_exam() in recordings.py.
History parse_history(const std::string& line) {
  std::istringstream words(line);
  History history;
  Operation operation;
  while (words >> operation.is_put >> operation.value >> operation.invoked >>
         operation.returned) {
    if (operation.value == "-") operation.value.clear();
    history.push_back(operation);
  }
  return history;
}

// Prints how many histories of each recording are not linearizable, and draws
// one of them. In `lines`, a recording consists of its name, a line for each
// history, and an empty line.
void judge_recordings(std::istream& lines) {
  std::string last_drawing;
  for (std::string name, line; std::getline(lines, name);) {
    int total = 0;
    int violations = 0;
    for (; std::getline(lines, line) && !line.empty(); ++total) {
      const History history = parse_history(line);
      if (checked_verdict(history)) continue;
      ++violations;
      if (violations > 1) continue;
      last_drawing = "\nThe first of " + name + ":\n" + drawing_of(history);
    }
    std::printf("%s: %d of %d histories are not linearizable\n",
                name.c_str(),
                violations,
                total);
  }
  std::fputs(last_drawing.c_str(), stdout);
}

}  // namespace
}  // namespace raft::hunt

// By this namespace, ./practice tells the course's tests from the learner's.
namespace raft::exam {

TEST(your_checker) {
  Random random({1});  // a fixed seed
  for (std::size_t size = 1; size <= hunt::kOperationsMax; ++size) {
    for (int i = 0; i < hunt::kHistoriesPerSize; ++i) {
      hunt::checked_verdict(hunt::random_history(random, size));
    }
  }
  // ./practice sets this to the path of a file for judge_recordings().
  const char* recordings = std::getenv("HUNT_RECORDINGS");
  CHECK(recordings != nullptr);
  std::ifstream lines(recordings);
  hunt::judge_recordings(lines);
}

}  // namespace raft::exam
