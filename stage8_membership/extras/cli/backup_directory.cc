#include "backup_directory.h"

#include <algorithm>
#include <chrono>
#include <ctime>
#include <filesystem>
#include <string_view>
#include <utility>
#include <vector>

#include "common/json.h"
#include "common/number.h"

namespace raft {
namespace {

namespace fs = std::filesystem;

constexpr char kTime[] = "%Y-%m-%d-%H%M%S";
constexpr std::string_view kDigits = "0000-00-00-000000";  // the shape of kTime

// An unfinished file that has not been written for this long counts as the
// leftover of a killed client.
constexpr std::chrono::hours kUnfinishedAgeMax(24);

// Returns the part of a backup's file name before the timestamp.
std::string prefix_of(std::string cluster_id) {
  std::ranges::replace(cluster_id, '/', '_');
  return "raft-kv-" + cluster_id + "-";
}

// Returns the part of a backup's file name after the timestamp.
std::string suffix_of(const BackupDirectory& directory) {
  return directory.log_origin.empty() ? "" : "-" + directory.log_origin;
}

std::string new_file(const BackupDirectory& directory) {
  const std::string start =
      fs::path(directory.path) / prefix_of(directory.cluster_id);
  const std::string end = suffix_of(directory);
  // Advance the timestamp until the name is unused, because a clock that was
  // set back would repeat a name.
  for (std::time_t now = std::time(nullptr);; ++now) {
    std::tm local = {};
    char time[kDigits.size() + 1];
    std::strftime(time, sizeof time, kTime, localtime_r(&now, &local));
    std::string file = start + time + end;
    std::error_code error;
    if (!fs::exists(file, error)) return file;
  }
}

// Lists the cluster's backup files: the unfinished ones if `is_unfinished`, and
// otherwise the complete ones.
std::vector<fs::path> files_in(const BackupDirectory& directory,
                               bool is_unfinished) {
  const std::string prefix = prefix_of(directory.cluster_id);
  std::vector<fs::path> files;
  std::error_code error;
  for (const auto& entry : fs::directory_iterator(directory.path, error)) {
    std::string name = entry.path().filename();
    if (!name.starts_with(prefix)) continue;
    name.erase(0, prefix.size());
    const std::string end = name.substr(std::min(name.size(), kDigits.size()));
    std::ranges::replace_if(
        name, [](char c) { return '0' <= c && c <= '9'; }, '0');
    // The name of a stored backup may have no log origin, so also accept an
    // empty suffix.
    const bool is_right = is_unfinished
                              ? end.ends_with(".part")
                              : end.empty() || end == suffix_of(directory);
    if (name.starts_with(kDigits) && is_right) files.push_back(entry.path());
  }
  return files;
}

void delete_unfinished(const BackupDirectory& directory) {
  const auto now = fs::file_time_type::clock::now();
  for (const fs::path& file : files_in(directory, true)) {
    std::error_code error;
    const auto written = fs::last_write_time(file, error);
    if (!error && now - written > kUnfinishedAgeMax) fs::remove(file, error);
  }
}

void add_note(std::string& notes, const std::string& note) {
  notes += (notes.empty() ? "" : "; ") + note;
}

// Deletes all but the latest directory.keep backups, of which `saved` is one.
// Deletes none if another backup has a later term or index than `saved`.
// Appends warnings for the operator to `notes`.
void delete_old(const BackupDirectory& directory,
                const BackupFiles& files,
                const fs::path& saved,
                std::string& notes) {
  const BackupOrigin newest = files.read(saved).value_or(BackupOrigin());
  std::vector<std::pair<std::uint64_t, fs::path>> others;
  std::error_code error;
  for (const fs::path& file : files_in(directory, false)) {
    if (file == saved) continue;
    const auto origin = files.read(file);
    if (!origin && fs::exists(file, error)) {
      add_note(notes,
               origin.error().message + "; it is not counted as a backup");
    }
    if (!origin || origin->cluster_id != directory.cluster_id) continue;
    if (origin->last_term > newest.last_term ||
        origin->last_index > newest.last_index) {
      return add_note(notes,
                      "no older backup was deleted, because " + file.string() +
                          " has later writes: has the cluster lost its data?");
    }
    others.emplace_back(origin->last_index, file);
  }
  std::ranges::sort(others, std::greater());
  for (std::size_t i = directory.keep - 1; i < others.size(); ++i) {
    if (fs::remove(others[i].second, error) || !error) continue;
    add_note(
        notes,
        "cannot delete " + others[i].second.string() + ": " + error.message());
  }
}

}  // namespace

Reply save_in(const BackupDirectory& directory, const BackupFiles& files) {
  // Delete leftovers first, because the new backup may need their disk space.
  delete_unfinished(directory);
  const std::string file = new_file(directory);
  Reply reply = files.save(file);
  if (reply.outcome != Outcome::kDone) return reply;
  const std::uint64_t index = number_in(reply.value.value_or("")).value_or(0);
  if (directory.keep > 0) delete_old(directory, files, file, reply.message);
  reply.value = file;
  reply.json = JsonWriter()
                   .add("ok", true)
                   .add("snapshot_index", index)
                   .add("file", file)
                   .text();
  return reply;
}

Reply save_backup(Client& client,
                  const ClientOptions& options,
                  const BackupFiles& files) {
  const std::string& output = options.output_file;
  std::error_code error;
  Reply reply;
  if (fs::is_directory(output, error)) {
    reply = client.status();
    if (reply.outcome != Outcome::kDone) return reply;
    const auto status = JsonObject::parse(reply.json);
    reply = save_in({.path = output,
                     .cluster_id = status->string("cluster_id").value_or(""),
                     .log_origin = status->string("log_origin").value_or(""),
                     .keep = options.keep},
                    files);
  } else {
    reply = files.save(output);
  }
  // Report the backup to the leader. Ignore the response, because an older
  // server lacks this route.
  if (reply.outcome == Outcome::kDone && !output.empty() && !options.stale) {
    client.ask_leader({.method = "POST", .target = "/v1/backups"});
  }
  return reply;
}

}  // namespace raft
