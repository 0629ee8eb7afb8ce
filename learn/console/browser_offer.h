// Lets the learner press Enter in the terminal to open the console's page in
// the desktop's browser. Use it from one thread only.
#pragma once

#include <string>

namespace raft {

class BrowserOffer {
 public:
  // The offer is active only if the program runs on a desktop, in the
  // foreground of a terminal.
  BrowserOffer();

  // Returns the text to print: " (Enter opens it)", or "" if it is not active.
  std::string text() const;

  // Opens `address` if the learner has pressed Enter since the last call. It
  // does not wait for input, so the launcher's loop calls it in each iteration.
  void run_iteration(const std::string& address);

 private:
  bool is_active_ = false;
};

}  // namespace raft
