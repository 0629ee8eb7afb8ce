// Logs the outages of another node. An *outage* lasts from a failed call until
// the next result. It gets one line at its start, and one at its end. No line
// says that a message was lost, because a call may fail after its request has
// arrived.
//
// A follower may never call the node again, and so get no result. Therefore a
// request of that node also ends the outage, without a line, provided that no
// call fails for a second. If calls keep failing, the link works in only one
// direction, and its outage goes on. If they fail less often, each failure
// begins a new short outage, as on a flaky link.
//
// A *flaky* link has several short outages a second. So after a few of these,
// only long outages are logged, until no call has failed for a minute.
//
// Any thread may call.
#pragma once

#include <atomic>
#include <chrono>
#include <mutex>
#include <optional>
#include <set>
#include <string>

#include "common/deadline.h"
#include "common/logging.h"
#include "common/node_id.h"

namespace raft {

class Outage {
 public:
  // A call to `node` has failed at `now`, for the reason `why`.
  void note_failure(NodeId node, const std::string& why, TimePoint now) {
    const std::lock_guard lock(mutex_);
    if (now >= last_failure_ + kCalmTime) {
      short_outages_ = 0;
      // A follower makes few calls, so it may have missed an outage's end.
      logged_reasons_.clear();
    }
    if (has_called_.exchange(false) && now >= last_failure_ + kPauseOfCalls) {
      if (!logged_reasons_.empty()) ++short_outages_;
      began_.reset();
      logged_reasons_.clear();
    }
    last_failure_ = now;
    if (!began_) began_ = now;
    if (!is_news(why, now)) return;
    logged_reasons_.insert(why);
    last_line_ = now;
    log_warning("node " + std::to_string(node) +
                " does not respond as expected: " + why);
  }

  // A call to `node` has returned a result at `now`.
  void note_result(NodeId node, TimePoint now) {
    const std::lock_guard lock(mutex_);
    if (!began_) return;
    const bool was_short = now < *began_ + kLongOutage;
    began_.reset();
    if (logged_reasons_.empty()) return;
    logged_reasons_.clear();
    log_information("node " + std::to_string(node) + " responds again");
    if (was_short && ++short_outages_ == kShortOutagesMax) {
      log_warning("calls to node " + std::to_string(node) +
                  " fail now and then; while that lasts, only outages of " +
                  std::to_string(kLongOutage.count()) +
                  " s or more are logged");
    }
  }

  // A request of the node has arrived. This never waits for the log output.
  void note_request() { has_called_ = true; }

 private:
  static constexpr int kShortOutagesMax = 3;
  static constexpr std::chrono::seconds kLongOutage{2};
  static constexpr std::chrono::seconds kPauseOfCalls{1};
  static constexpr std::chrono::minutes kCalmTime{1};
  static constexpr std::chrono::minutes kBetweenReasons{1};

  // Whether this failure gets a line. Within an outage, a new reason does: the
  // node may have been down, and now run with a bad certificate. But that line
  // waits, because a node that stops or starts causes several reasons in a row.
  bool is_news(const std::string& why, TimePoint now) const {
    if (!logged_reasons_.empty()) {
      return !logged_reasons_.contains(why) &&
             now >= last_line_ + kBetweenReasons;
    }
    const bool is_flaky = short_outages_ >= kShortOutagesMax;
    return !is_flaky || (began_ && now >= *began_ + kLongOutage);
  }

  std::atomic<bool> has_called_ = false;  // since the last failure
  std::mutex mutex_;  // guards the rest
  std::optional<TimePoint> began_;  // of the present outage
  std::set<std::string> logged_reasons_;  // in the present outage
  TimePoint last_line_ = {};
  TimePoint last_failure_ = {};
  int short_outages_ = 0;  // those logged since the link was last calm
};

}  // namespace raft
