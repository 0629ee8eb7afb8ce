// Times the waits for the disk, for the warning "the disk is slow" and for the
// observer of observe_syncs(). A wait of over half a second is *slow*.
//
// Each sync is reported. Any other call is reported only if it is slow, so that
// on a healthy disk the observer counts the syncs. Any thread may call.
#pragma once

#include <chrono>
#include <string_view>

#include "common/deadline.h"

namespace raft {

using DiskSeconds = std::chrono::duration<double>;

// Times a call other than a sync, until the end of the scope.
class DiskWait {
 public:
  // `call` is a noun for the warning, such as "a write". If the call is not
  // slow, its time is added to `*until_sync`. REQUIRES: the arguments outlive
  // this object.
  DiskWait(std::string_view call,
           std::string_view path,
           DiskSeconds* until_sync = nullptr)
      : call_(call), path_(path), until_sync_(until_sync) {}
  ~DiskWait();

  DiskWait(const DiskWait&) = delete;
  DiskWait& operator=(const DiskWait&) = delete;

 private:
  const std::string_view call_;
  const std::string_view path_;
  DiskSeconds* const until_sync_;
  const TimePoint began_ = Clock::now();
};

// Reports a sync. `waited` includes the writes that it has made durable.
void report_sync(std::string_view path, DiskSeconds waited);

}  // namespace raft
