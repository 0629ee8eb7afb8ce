// The replicated state of a user's program, as text for a snapshot that can't
// wait for the program: the last text that the program's thread has made, and
// the log entries since then.
//
// Not thread-safe, but parts() may be read by any thread.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace raft {

class KeptState {
 public:
  struct Part {
    std::uint64_t last = 0;  // the index of the last entry in it
    std::shared_ptr<const std::string> text = {};
  };

  void add(std::uint64_t index, const std::string& entry);

  // `state` replaces all up to its last entry, unless a later state is here.
  void replace(const Part& state);

  // Everything so far; quick, because the texts are shared.
  std::vector<Part> parts();

  static std::string join(const std::vector<Part>& parts);

  std::uint64_t last() const { return last_; }
  bool is_empty() const { return is_empty_; }

 private:
  Part state_ = {.text = std::make_shared<std::string>()};
  std::vector<Part> entries_;  // after the state
  std::string latest_;  // entries after those
  std::uint64_t last_ = 0;
  bool is_empty_ = true;
};

}  // namespace raft
