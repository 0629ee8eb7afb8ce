#include "api_downloads.h"

#include <algorithm>
#include <chrono>
#include <fstream>
#include <mutex>
#include <utility>
#include <vector>

#include "common/api/api_response.h"
#include "disk/log_record.h"
#include "server/server.h"

namespace raft {
namespace {

constexpr std::size_t kPartBytes = 1024 * 1024;

// An open file uses disk space, even if a newer snapshot has replaced it. After
// this long without a request, its clients have given up, and it is closed.
constexpr std::chrono::seconds kIdleMax(10);

// Nobody reports that a snapshot was replaced, so open files are checked.
constexpr std::int64_t kCheckIntervalMs = 100;

// Replaced files whose downloads have all finished may have this many parts
// together. The one that was used last stays open even if it exceeds that.
constexpr std::uint64_t kFinishedPartsMax = 4;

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

void Downloads::Download::note_part(std::uint64_t first, std::uint64_t end) {
  // A client that resumes has received less than it was sent.
  const auto client = next_offsets.lower_bound(first);
  if (first > 0 && client != next_offsets.end()) next_offsets.erase(client);
  if (end < bytes) next_offsets.insert(end);
  last_use = Clock::now();
}

Downloads::Downloads(const Server& server)
    : server_(server),
      worker_([this](const std::vector<std::function<void()>>& tasks) {
        for (const auto& task : tasks) task();
        close_idle_files();
        if (downloads_.empty()) return TimePoint::max();
        close_finished_files(newest_snapshot());
        return deadline_in_ms(kCheckIntervalMs);
      }) {
  worker_.start();
}

void Downloads::send(const SnapshotPart& part, const Respond& respond) {
  worker_.post(
      when_there_is_room(respond, [=, this] { respond(snapshot_part(part)); }));
}

void Downloads::make_room() {
  worker_.post([this] { close_finished_files(/*current=*/std::nullopt); });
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
  Download& download = downloads_.at(part.index);
  const std::uint64_t size = download.bytes;
  HttpResponse response{
      .headers = {{"Content-Type", "application/octet-stream"},
                  {"Raft-Snapshot-Index", std::to_string(part.index)},
                  {"Raft-Snapshot-Bytes", std::to_string(size)}},
      .body = part_at(*file, part.offset)};
  if (part.has_rest) response.rest_bytes = size - response.body.size();
  if (part.is_head) return response;  // which is no use of the file
  download.note_part(part.offset, part.offset + response.body.size());
  if (part.has_rest) {  // the whole file, streamed part by part in one response
    download.was_streamed = true;
    response.read_rest = [this, file, size, index = part.index](
                             std::uint64_t bytes_left,
                             const HttpResponse::Take& take) {
      const std::uint64_t offset = size - bytes_left;
      worker_.post([=, this] { note_streamed_part(index, offset); });
      part_worker_.post(
          when_there_is_room([=] { take(part_at(*file, offset)); }));
    };
  }
  return response;
}

// A whole-file download may break off, and be resumed with an offset.
void Downloads::note_streamed_part(Index index, std::uint64_t offset) {
  if (!downloads_.contains(index)) return;  // the client was idle for too long
  downloads_.at(index).note_part(offset, offset + kPartBytes);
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
    downloads_[index].bytes = size_of(*opened);
  }
  return downloads_.at(index).file;
}

// Bounds the disk space that finished backups hold. Some files stay open,
// because what was sent may not have arrived. Streamed files have priority: the
// sockets' buffers take megabytes, whether or not the client reads them.
//
// The file of the `current` snapshot does not count, because it is on the disk
// anyway. A whole-file response has its own pointer, which keeps its file open.
void Downloads::close_finished_files(std::optional<Index> current) {
  std::multimap<std::pair<bool, TimePoint>, Index, std::greater<>> by_priority;
  TimePoint latest_use = {};
  for (const auto& [index, download] : downloads_) {
    if (index == current || !download.is_finished()) continue;
    by_priority.insert({{download.was_streamed, download.last_use}, index});
    latest_use = std::max(latest_use, download.last_use);
  }
  std::uint64_t parts = 0;
  for (const auto& [priority, index] : by_priority) {
    const Download& download = downloads_.at(index);
    const bool is_latest = download.last_use == latest_use;
    parts += (download.bytes + kPartBytes - 1) / kPartBytes;
    if (!is_latest && parts > kFinishedPartsMax) downloads_.erase(index);
  }
}

void Downloads::close_idle_files() {
  std::erase_if(downloads_, [](const auto& download) {
    return download.second.last_use + kIdleMax <= Clock::now();
  });
}

}  // namespace raft
