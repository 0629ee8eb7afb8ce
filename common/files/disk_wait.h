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

// A call to the disk that is under way, until the end of the scope.
class DiskCall {
 public:
  // `name` is a noun for the warnings, such as "a write". REQUIRES: the
  // arguments outlive this object.
  DiskCall(std::string_view name, std::string_view path);
  ~DiskCall();

  DiskCall(const DiskCall&) = delete;
  DiskCall& operator=(const DiskCall&) = delete;

  std::string_view name() const { return name_; }
  std::string_view path() const { return path_; }
  DiskSeconds waited() const { return Clock::now() - began_; }

 private:
  const std::string_view name_;
  const std::string_view path_;
  const TimePoint began_ = Clock::now();
};

// Warns if a DiskCall has been under way for two seconds, once a minute at
// most. A call that never returns can't report itself, so call this
// periodically.
void warn_of_hanging_disk();

// Times a call other than a sync, until the end of the scope.
class DiskWait {
 public:
  // `call` and `path` are as for DiskCall. If the call is not slow, its time is
  // added to `*until_sync`, which must outlive this object.
  DiskWait(std::string_view call,
           std::string_view path,
           DiskSeconds* until_sync = nullptr)
      : call_(call, path), until_sync_(until_sync) {}
  ~DiskWait();

  DiskWait(const DiskWait&) = delete;
  DiskWait& operator=(const DiskWait&) = delete;

 private:
  const DiskCall call_;
  DiskSeconds* const until_sync_;
};

// Reports a sync. `waited` includes the writes that it has made durable.
void report_sync(std::string_view path, DiskSeconds waited);

}  // namespace raft
