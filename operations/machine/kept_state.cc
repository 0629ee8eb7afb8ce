#include "operations/machine/kept_state.h"

#include <algorithm>
#include <utility>

#include "common/store/state_machine.h"

namespace raft {

void KeptState::add(std::uint64_t index, const std::string& entry) {
  add_line(latest_, index, '?' + entry);
  last_ = index;
  is_empty_ = false;
}

void KeptState::replace(const Part& state) {
  if (state.last < state_.last) return;
  state_ = state;
  std::erase_if(entries_,
                [&](const Part& one) { return one.last <= state.last; });
  if (state.last < last_) return;
  std::exchange(latest_, {});
  last_ = state.last;
  is_empty_ = state.text->empty();
}

std::vector<KeptState::Part> KeptState::parts() {
  if (!latest_.empty()) {
    entries_.push_back(
        {last_, std::make_shared<std::string>(std::exchange(latest_, {}))});
  }
  std::vector<Part> all = entries_;
  all.insert(all.begin(), state_);
  return all;
}

// Concatenates the state and its later entries, in the format that add_entry()
// produces.
std::string KeptState::join(const std::vector<Part>& parts) {
  std::string text;
  if (parts.size() > 1 && parts.front().text->empty()) text += '\n';
  for (const Part& part : parts) text += *part.text;
  return text;
}

}  // namespace raft
