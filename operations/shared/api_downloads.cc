#include "api_downloads.h"

#include <algorithm>
#include <chrono>
#include <fstream>
#include <mutex>
#include <vector>

#include "common/api/api_response.h"
#include "disk/log_record.h"
#include "server/server.h"

namespace raft {
namespace {

constexpr std::size_t kPartBytes = 1024 * 1024;

// A file is closed after this long without a request, and for no other reason:
// the server can't tell how many clients are still reading it. Until then it
// uses disk space, even if a newer snapshot replaced it.
constexpr std::chrono::seconds kIdleMax(10);

// Two workers share the open files.
std::mutex files_mutex;

std::uint64_t size_of(std::ifstream& file) {
  const std::lock_guard lock(files_mutex);
  return static_cast<std::uint64_t>(file.seekg(0, std::ios::end).tellg());
}

// Returns up to kPartBytes of `file` from `offset` on; empty at the file's end.
std::string part_at(std::ifstream& file, std::uint64_t offset) {
  const std::lock_guard lock(files_mutex);
  file.seekg(static_cast<std::streamoff>(offset));
  std::string data(kPartBytes, '\0');
  file.read(data.data(), kPartBytes);
  data.resize(static_cast<std::size_t>(file.gcount()));
  file.clear();  // resets the end-of-file state
  return data;
}

}  // namespace

Downloads::Downloads(const Server& server)
    : server_(server),
      worker_([this](const std::vector<std::function<void()>>& tasks) {
        for (const auto& task : tasks) task();
        return close_idle_files();
      }) {
  worker_.start();
}

void Downloads::send(const SnapshotPart& part, const Respond& respond) {
  worker_.post(
      when_there_is_room(respond, [=, this] { respond(snapshot_part(part)); }));
}

// The newest snapshot may be ahead of the one that the log is compacted to.
Index Downloads::newest_snapshot() const {
  const ServerStatus status = server_.status();
  return std::max(status.snapshot_index, status.snapshot.last.index);
}

HttpResponse Downloads::snapshot_part(SnapshotPart part) {
  const bool is_newest = part.index == 0;
  std::shared_ptr<std::ifstream> file;
  while (file == nullptr) {
    if (is_newest) part.index = newest_snapshot();
    file = open_snapshot(part);
    // Retry if a newer snapshot has just replaced the file.
    const bool is_replaced = is_newest && part.index != newest_snapshot();
    if (file == nullptr && !is_replaced) {
      return json(404,
                  error("not_found",
                        "this node has no such snapshot; POST /v1/snapshot "
                        "takes one"));
    }
  }
  const std::uint64_t size = size_of(*file);
  HttpResponse response{
      .headers = {{"Content-Type", "application/octet-stream"},
                  {"Raft-Snapshot-Index", std::to_string(part.index)},
                  {"Raft-Snapshot-Bytes", std::to_string(size)}},
      .body = part_at(*file, part.offset)};
  if (part.has_rest) {  // the whole file, streamed part by part in one response
    response.rest_bytes = size - response.body.size();
    response.read_rest = [this, file, size](std::uint64_t bytes_left,
                                            const HttpResponse::Take& take) {
      const std::uint64_t offset = size - bytes_left;
      part_worker_.post(
          when_there_is_room([=] { take(part_at(*file, offset)); }));
    };
  }
  return response;
}

// Returns the snapshot's open file, which stays readable even after a newer
// snapshot replaces it. Returns null if there is no such snapshot.
std::shared_ptr<std::ifstream> Downloads::open_snapshot(
    const SnapshotPart& part) {
  const Index index = part.index;
  // A new download reopens the file. The open file may be *overruled*: a
  // snapshot of uncommitted entries that a later leader has replaced.
  if (part.offset == 0 || !downloads_.contains(index)) {
    // The file of an overruled snapshot stays until the next compaction.
    const bool is_current =
        index == server_.status().snapshot_index || index == newest_snapshot();
    if (!is_current) return nullptr;
    const auto opened = std::make_shared<std::ifstream>(
        server_.data_directory() + "/" + snapshot_name(index),
        std::ios::binary);
    if (!opened->is_open()) return nullptr;
    downloads_[index].file = opened;
  }
  Download& download = downloads_.at(index);
  download.last_use = Clock::now();
  return download.file;
}

// Closes the files that nobody reads. Returns the time at which to check again.
TimePoint Downloads::close_idle_files() {
  const TimePoint now = Clock::now();
  TimePoint next = TimePoint::max();
  std::erase_if(downloads_, [&](const auto& download) {
    const TimePoint end = download.second.last_use + kIdleMax;
    if (end > now) next = std::min(next, end);
    return end <= now;
  });
  return next;
}

}  // namespace raft
