#include "known_data.h"

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <fstream>
#include <sstream>

#include "common/files/atomic_file.h"
#include "common/logging.h"
#include "common/program/service.h"

namespace raft {
namespace {

// Returns the directory for KnownData's file. $STATE_DIRECTORY lists all of the
// unit's StateDirectories, separated by colons, and an operator may have added
// some. If none is named raft-kv-seen, this takes the second.
std::string state_directory() {
  const char* const variable = std::getenv("STATE_DIRECTORY");
  std::istringstream directories(variable == nullptr ? "" : variable);
  std::string second;
  int count = 0;
  for (std::string one; std::getline(directories, one, ':');) {
    if (one.ends_with("/raft-kv-seen")) return one;
    if (++count == 2) second = one;
  }
  return second;
}

// Replaces the file atomically, so that after a power cut it has either the old
// index or the new one.
Result<void> save(const std::string& path, std::uint64_t stored) {
  const auto file = AtomicFile::create(path);
  if (!file) return std::unexpected(file.error());
  const auto written = (*file)->append(std::to_string(stored) + "\n");
  return written ? (*file)->publish() : written;
}

}  // namespace

KnownData::KnownData(const ServerOptions& options)
    : name_("node " + std::to_string(options.id.value_or(kNoNode)) +
            " of cluster " + options.cluster.cluster_id),
      may_begin_anew_(options.join) {
  const std::string directory = state_directory();
  if (directory.empty()) return;
  std::string file = name_;
  std::ranges::replace(file, '/', '_');
  std::ranges::replace(file, ' ', '-');
  file_ = directory + "/" + file;
}

void KnownData::check(const std::string& path,
                      std::optional<std::uint64_t> last) const {
  std::ifstream file(file_);
  if (!file) return;
  std::uint64_t known = 0;
  if (!(file >> known)) {
    log_warning(file_ + " is damaged, so an older copy of the data in " + path +
                " would not be noticed at this start");
  }
  if (last && *last >= known) return;
  const std::string found =
      name_ + " had data on this machine, and " + path + " has " +
      (last ? "an older copy, up to entry " + std::to_string(*last) +
                  " and not to " + std::to_string(known)
            : "none") +
      "; nothing was changed. Is its disk mounted?";
  // With --join, only warn, because a removed member may come back without its
  // data.
  if (may_begin_anew_) return log_warning(found);
  refuse(found +
         " If its data is lost, replace the machine, with a new node id. Only "
         "if no machine has later data, delete " +
         file_);
}

void KnownData::note(std::uint64_t stored, TimePoint now, Worker& worker) {
  if (file_.empty() || stored == saved_ || now < next_save_) return;
  saved_ = stored;
  next_save_ = now + std::chrono::seconds(1);
  worker.post([this, stored] {
    const auto saved = save(file_, stored);
    if (!saved && !is_failing_) {
      log_warning(saved.error().message +
                  "; an older copy of this node's data may not be noticed");
    }
    is_failing_ = !saved;
  });
}

}  // namespace raft
