// What a test's own process logs, without the time in front.
//
//   CPPUNIT_ASSERT(init_logging("information"));
//   const CapturedStderr log;
//   log_warning("w");
//   log.lines();  // {"Warning w"}
#pragma once

#include <iostream>
#include <sstream>
#include <string>
#include <vector>

#include "tests/support/subject.h"

namespace raft {

// Takes what goes to stderr while it lives.
class CapturedStderr {
 public:
  CapturedStderr() : before_(std::cerr.rdbuf(text_.rdbuf())) {}
  ~CapturedStderr() { std::cerr.rdbuf(before_); }

  CapturedStderr(const CapturedStderr&) = delete;
  CapturedStderr& operator=(const CapturedStderr&) = delete;

  std::string text() const { return text_.str(); }

  // Returns the lines without their timestamps, whose format it checks.
  std::vector<std::string> lines() const {
    const std::string form = "dddd-dd-dd dd:dd:dd.ddd ";  // d: a digit
    std::vector<std::string> result;
    std::istringstream lines(text_.str());
    for (std::string line; std::getline(lines, line);) {
      std::string begin = line.substr(0, form.size());
      for (char& c : begin) {
        if ('0' <= c && c <= '9') c = 'd';
      }
      CPPUNIT_ASSERT_EQUAL(form, begin);
      result.push_back(line.substr(form.size()));
    }
    return result;
  }

 private:
  std::ostringstream text_;
  std::streambuf* before_;
};

}  // namespace raft
