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
    std::uint64_t last = 0;  // the last log index that `text` covers
    std::shared_ptr<const std::string> text = {};
  };

  void add(std::uint64_t index, const std::string& entry);

  // Replaces the kept state, and the entries up to state.last, with `state`.
  // Does nothing if a later state is already kept.
  void replace(const Part& state);

  // Returns the kept state, followed by all later entries. This is cheap,
  // because the texts are shared and not copied.
  std::vector<Part> parts();

  static std::string join(const std::vector<Part>& parts);

  std::uint64_t last() const { return last_; }
  bool is_empty() const { return is_empty_; }

 private:
  Part state_ = {.text = std::make_shared<std::string>()};
  std::vector<Part> entries_;  // the log entries after state_
  std::string latest_;  // the entries added since the last call of parts()
  std::uint64_t last_ = 0;
  bool is_empty_ = true;
};

}  // namespace raft
