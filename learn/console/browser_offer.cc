// Opens the console's page in a browser when the learner presses Enter.
#include "learn/console/browser_offer.h"

#include <cstdlib>
#include <poll.h>
#include <unistd.h>

#include "common/deadline.h"
#include "common/program/child_process.h"

namespace raft {
namespace {

// A background process that reads from its terminal is stopped by SIGTTIN.
bool is_in_foreground() {
  return isatty(STDIN_FILENO) == 1 && tcgetpgrp(STDIN_FILENO) == getpgrp();
}

bool has_desktop() {
  return (std::getenv("DISPLAY") != nullptr ||
          std::getenv("WAYLAND_DISPLAY") != nullptr) &&
         std::system("command -v xdg-open >/dev/null") == 0;
}

}  // namespace

BrowserOffer::BrowserOffer()
    : is_active_(has_desktop() && is_in_foreground()) {}

std::string BrowserOffer::text() const {
  return is_active_ ? " (Enter opens it)" : "";
}

void BrowserOffer::run_iteration(const std::string& address) {
  if (!is_active_ || !is_in_foreground()) return;
  pollfd input{.fd = STDIN_FILENO, .events = POLLIN, .revents = 0};
  if (poll(&input, 1, 0) <= 0) return;
  char text[256];
  if (read(STDIN_FILENO, text, sizeof text) <= 0) {
    is_active_ = false;
    return;
  }
  // The browser gets its own session, so that Ctrl-C here doesn't end it. Every
  // user of the machine can read its command line, and the address contains the
  // console's secret access token, so the command line only names a file that
  // redirects there. The file is in the home directory, because Ubuntu's
  // sandboxed browsers can read neither hidden files nor /tmp.
  ChildProcess browser({.command = {"/usr/bin/setsid", "-f", "sh", "-c", R"(
      exec >/dev/null 2>&1
      page=$(mktemp ~/raft-console-XXXXXX.html)
      echo "<meta http-equiv=refresh content='0;url=$address'>" >"$page"
      xdg-open "$page"
      sleep 60
      rm "$page")"},
                        .environment = {{"address", address}}});
  browser.wait(deadline_in_ms(1000));
}

}  // namespace raft
