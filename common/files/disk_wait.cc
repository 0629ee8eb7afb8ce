#include "common/files/disk_wait.h"

#include <atomic>
#include <cstdint>
#include <mutex>
#include <string>
#include <vector>

#include "common/files/files.h"
#include "common/files/for_operator.h"
#include "common/logging.h"

namespace raft {
namespace {

std::atomic<void (*)(double)> sync_observer = nullptr;

// A longer wait is slow, because another node's RPC times out after this time.
constexpr std::chrono::milliseconds kSlowWait(500);

constexpr std::string_view kSync = "a sync";

// Other nodes see only responses that are late, as they would be on a slow
// network. So this node names its disk. But the clock also runs while the
// process or its virtual machine is paused.
//
// Syncs get one line a minute, and all other calls another. So a slow read at
// the start does not hide the syncs, for which each write and vote waits.
void log_slow_wait(std::string_view call,
                   std::string_view path,
                   DiskSeconds waited) {
  static std::atomic<TimePoint> next_of_syncs = TimePoint::min();
  static std::atomic<TimePoint> next_of_others = TimePoint::min();
  auto& next_line = call == kSync ? next_of_syncs : next_of_others;
  const TimePoint now = Clock::now();
  if (now < next_line.load()) return;
  next_line = now + std::chrono::minutes(1);
  const auto ms = static_cast<std::int64_t>(waited.count() * 1000);
  log_warning(
      "the disk is slow, or this process was paused: " + std::string(call) +
      " of " + std::string(path) + " took " + std::to_string(ms) + " ms" +
      for_operator(". Writes and votes wait for a slow disk, so an election "
                   "then needs a timeout of several times that"));
}

void report_wait(std::string_view call,
                 std::string_view path,
                 DiskSeconds waited) {
  if (const auto observe = sync_observer.load()) observe(waited.count());
  if (waited > kSlowWait) log_slow_wait(call, path, waited);
}

// What warn_of_hanging_disk() looks at.
struct DiskCalls {
  std::mutex mutex;
  std::vector<const DiskCall*> under_way;  // the oldest first
  TimePoint next_warning = TimePoint::min();
};

// It is never destroyed, because a file may be closed while the program exits.
DiskCalls& disk_calls() {
  static auto* const calls = new DiskCalls;
  return *calls;
}

}  // namespace

DiskCall::DiskCall(std::string_view name, std::string_view path)
    : name_(name), path_(path) {
  DiskCalls& calls = disk_calls();
  const std::lock_guard lock(calls.mutex);
  calls.under_way.push_back(this);
}

DiskCall::~DiskCall() {
  DiskCalls& calls = disk_calls();
  const std::lock_guard lock(calls.mutex);
  std::erase(calls.under_way, this);
}

void warn_of_hanging_disk() {
  DiskCalls& calls = disk_calls();
  std::unique_lock lock(calls.mutex);
  if (calls.under_way.empty()) return;
  const DiskCall& oldest = *calls.under_way.front();
  if (oldest.waited() < std::chrono::seconds(2)) return;
  if (Clock::now() < calls.next_warning) return;
  calls.next_warning = Clock::now() + std::chrono::minutes(1);
  const std::string call =
      std::string(oldest.name()) + " of " + std::string(oldest.path());
  lock.unlock();  // The log output may block, too.
  log_warning("the disk is slow or hangs, or this process was paused: " + call +
              " has not returned within 2 s");
}

DiskWait::~DiskWait() {
  const DiskSeconds waited = call_.waited();
  if (waited > kSlowWait) {
    report_wait(call_.name(), call_.path(), waited);
  } else if (until_sync_ != nullptr) {
    *until_sync_ += waited;
  }
}

void report_sync(std::string_view path, DiskSeconds waited) {
  report_wait(kSync, path, waited);
}

void observe_syncs(void (*observe)(double seconds)) {
  sync_observer = observe;
}

}  // namespace raft
