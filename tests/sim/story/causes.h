// Chooses the events of a story. It begins at the breach, and asks of each step
// what it rested on: a win on the votes that were counted, a commit on the
// responses that raised matchIndex, a response on its request. It accuses none
// of these steps, so it works for any change of the core.
#pragma once

#include <map>
#include <optional>

#include "tests/sim/story/run_record.h"

namespace raft {

struct Story {
  // A story that is too long loses its least important steps.
  enum Importance { kBackground, kCause, kBreach };

  struct Step {
    const RunEvent* event = nullptr;
    Importance importance = kBackground;
    std::string remark = {};  // a sentence that follows those of the event
  };

  std::map<std::size_t, Step> steps = {};  // by the numbers of their events
  std::size_t end = 0;  // the number of the first event after the breach
  Index focus = 0;  // the entry that the story is about, if there is one
  bool is_about_read = false;
  bool has_member_changes = false;
  std::string epilogue = {};  // a sentence after the last step
};

// The result points into `record`.
Story find_causes(const RunRecord& record, const Violation& violation);

}  // namespace raft
