#include "data_directory_salvage.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <system_error>
#include <utility>
#include <vector>

#include "common/journal/directory_state.h"
#include "common/journal/record_file.h"
#include "common/logging.h"
#include "common/server/stored_cluster.h"
#include "data_directory_program.h"
#include "disk/log_record.h"

namespace raft {
namespace {

struct SnapshotFound {
  StoredSnapshot stored = {};
  bool is_whole = false;  // no record is damaged or missing
};

// Reads every intact record of a data directory, skipping damaged regions.
// result() then replays the log on top of the snapshot.
class Salvage {
 public:
  explicit Salvage(std::string directory) : directory_(std::move(directory)) {
    std::error_code error;  // on an error, no files are found
    for (const std::string& name : files_in(directory_, error)) {
      if (number_of(name) != 0) read_log(name);  // only a log file has a number
    }
    read_snapshot();
    check_base();
  }

  Result<StoredSnapshot> result();

 private:
  void read_log(const std::string& name);
  void take(const Entry& entry);
  void read_snapshot();
  void check_base();
  SnapshotFound read_over(const std::string& name, KvSnapshot older = {}) const;
  SnapshotFound instead_of(const std::string& name,
                           const std::vector<std::string>& names) const;
  bool is_overruled(EntryId last) const;
  bool has_log_after(EntryId last) const;
  void note_missing(const std::string& what) {
    missing_ += (missing_.empty() ? "" : ", ") + what;
  }

  const std::string directory_;
  std::string missing_;  // lists the lost data, for the warning
  StoredSnapshot found_;
  std::optional<EntryId> base_;  // the entry after which the log begins
  std::map<Index, Entry> log_;
  bool last_file_lacks_record_ = false;  // the log's files are read in order
};

void Salvage::read_log(const std::string& name) {
  last_file_lacks_record_ = salvage_records(
      directory_ + "/" + name, number_of(name), [this](const Record& record) {
        if (record.type == RecordType::kIdentity) {
          found_.cluster_id = cluster_id_in(record.payload);
        }
        if (record.type == RecordType::kBase) base_ = base_in(record);
        if (record.type == RecordType::kEntry) take(entry_in(record));
      });
}

// Adds an entry, replacing any from its index on. Ignores a duplicate, because
// a log that was rewritten repeats its entries, and may have been cut short.
void Salvage::take(const Entry& entry) {
  const auto earlier = log_.lower_bound(entry.index);
  const bool is_repeated = earlier != log_.end() &&
                           earlier->first == entry.index &&
                           earlier->second.term == entry.term;
  if (is_repeated) return;
  log_.erase(earlier, log_.end());
  log_.emplace(entry.index, entry);
}

// Reads the snapshot after which the log begins, or else the newest snapshot.
void Salvage::read_snapshot() {
  if (base_ && base_->index == 0) return;
  const std::string wanted = snapshot_name(base_.value_or(EntryId{}).index);
  std::error_code error;
  std::vector<std::string> names = files_in(directory_, error);
  std::erase_if(names, [](auto& file) { return !file.ends_with(".snapshot"); });
  std::erase_if(names, [&](const std::string& name) {
    return name != wanted && is_overruled(read_over(name).stored.last);
  });
  if (names.empty()) return;  // any loss is reported later
  const std::string name =
      std::ranges::count(names, wanted) > 0 ? wanted : names.back();
  if (!base_ && log_.empty()) {
    log_warning(directory_ + " has no readable log, so all writes after " +
                name + " are missing");
  }
  SnapshotFound best = read_over(name);
  if (!best.is_whole) best = instead_of(name, names);
  if (!best.is_whole) note_missing("keys of " + name);
  if (found_.cluster_id.empty()) found_.cluster_id = best.stored.cluster_id;
  found_.last = best.stored.last;
  found_.snapshot = std::move(best.stored.snapshot);
  found_.snapshot.last_applied = found_.last.index;
  // Drop leftover entries of earlier terms, which the snapshot has superseded.
  std::erase_if(log_, [&](const auto& item) {
    return item.first > found_.last.index &&
           item.second.term < found_.last.term;
  });
}

// Records that the snapshot after which the log begins is lost, unless other
// files make up for it. read_snapshot() has already recorded a damaged
// snapshot.
void Salvage::check_base() {
  if (!base_ || found_.last.index >= base_->index) return;
  if (has_log_after(found_.last) || !missing_.empty()) return;
  note_missing(snapshot_name(base_->index));
}

// Reads the intact records of the snapshot `name`, on top of the keys of
// `older`. A snapshot's records have the file number 0.
SnapshotFound Salvage::read_over(const std::string& name,
                                 KvSnapshot older) const {
  SnapshotFound found;
  found.stored.snapshot.values = std::move(older.values);
  const bool lacks_record =
      salvage_records(directory_ + "/" + name, 0, [&](const Record& record) {
        take_record(record, found.stored);
        found.is_whole |= record.type == RecordType::kEnd;
      });
  found.is_whole &= !lacks_record;
  return found;
}

// Returns the best substitute for the damaged snapshot `name`. A crash may have
// left an intact snapshot that the log continues. Failing that, an older
// snapshot supplies earlier values of the missing keys.
SnapshotFound Salvage::instead_of(const std::string& name,
                                  const std::vector<std::string>& names) const {
  std::optional<KvSnapshot> older;
  for (auto other = names.rbegin(); other != names.rend(); ++other) {
    if (*other == name) continue;
    SnapshotFound found = read_over(*other);
    if (!found.is_whole) continue;
    if (has_log_after(found.stored.last)) return found;
    if (!older && *other < name) older = std::move(found.stored.snapshot);
  }
  if (has_log_after({})) return {.is_whole = true};  // the log has everything
  if (older) {
    log_warning("an older snapshot fills the gaps of " + name +
                ", so keys that were deleted in between are back");
  }
  return read_over(name, older ? std::move(*older) : KvSnapshot());
}

// Whether a later leader has replaced entries of the snapshot ending at `last`:
// the command `snapshot --stale` also includes uncommitted entries. Terms never
// decrease in a log, so a later term at or before that index proves it.
bool Salvage::is_overruled(EntryId last) const {
  const auto overrules = [&](Index index, Term term) {
    return index <= last.index && term > last.term;
  };
  if (base_ && overrules(base_->index, base_->term)) return true;
  return std::ranges::any_of(log_, [&](const auto& entry) {
    return overrules(entry.first, entry.second.term);
  });
}

// Whether the log continues, without a gap, a snapshot ending at `last`. Equal
// index and term imply the same history (Log Matching, Fig. 3).
bool Salvage::has_log_after(EntryId last) const {
  if (!base_) return false;
  const bool is_newer = last.index >= base_->index;
  const EntryId shared = is_newer ? last : *base_;
  const auto entry = log_.find(shared.index);
  if (entry == log_.end()) return is_newer;
  // A snapshot from the leader supersedes a log entry of an earlier term at its
  // index, so such an entry is no conflict.
  if (is_newer) return entry->second.term <= shared.term;
  return entry->second.term == shared.term &&
         std::distance(log_.upper_bound(last.index), entry) + 1 ==
             static_cast<std::ptrdiff_t>(shared.index - last.index);
}

Result<StoredSnapshot> Salvage::result() {
  KvStore store;
  store.restore(std::move(found_.snapshot));
  const auto program = read_program_file(
      directory_, found_.cluster_id, found_.last.index, [this](Index index) {
        return log_.contains(index) ? log_.at(index).command : "";
      });
  for (const auto& [index, entry] : log_) {
    EntryId& last = found_.last;
    if (index <= last.index) continue;
    if (index > last.index + 1) {
      note_missing("entries " + std::to_string(last.index + 1) + " to " +
                   std::to_string(index - 1));
    }
    const bool is_command =
        entry.type == EntryType::kCommand && !entry.command.empty();
    auto command = is_command ? raft::decode(entry.command) : std::nullopt;
    // Once any data is missing, apply commands without their session, because
    // the store would refuse a session whose beginning is missing (§8).
    if (command && !missing_.empty()) command->client_id.clear();
    if (command) store.apply(*command, index, entry.term);
    if (!command) store.skip(index);
    if (is_command && !command) note_missing("a write by a newer program");
    if (program && program->index == index) {  // the file `.program`
      store.restore(program->put_into(store));
    }
    last = {.index = index, .term = entry.term};
  }
  if (found_.last.index == 0) {
    return failure(directory_ +
                   " has no readable node data. Pass a node's directory, such "
                   "as DATA_DIR/node-1");
  }
  found_.snapshot = store.snapshot();
  const std::string keys = std::to_string(found_.snapshot.values.size());
  // Every machine with a copy of the directory computes the same checksum.
  found_.checksum = crc32(found_.cluster_id + " " + keys + " " +
                          std::to_string(found_.last.index));
  if (!missing_.empty()) {
    found_.is_damaged = true;
    if (!std::exchange(found_.snapshot.others_commands, "").empty()) {
      note_missing("the state of the user's program");
    }
    log_warning(directory_ + " is damaged. Missing: " + missing_ +
                ". Keys that were written there are missing, or have an "
                "earlier value");
  } else if (last_file_lacks_record_) {
    // The loss of the last entries leaves no gap between the indexes.
    log_warning(directory_ + " has a damaged record in its last log file, so " +
                "the latest writes may be missing");
  }
  return std::move(found_);
}

}  // namespace

Result<StoredSnapshot> salvage(const std::string& directory) {
  const DirectoryVerdict verdict = judge_directory(directory);
  if (verdict.state == DirectoryState::kInUse) {
    return failure("a node uses " + directory + ". Stop it first");
  }
  if (verdict.state == DirectoryState::kDamaged) {
    log_warning(verdict.damage + ", so acknowledged writes may be missing");
  } else if (!verdict.doubt.empty()) {
    log_warning(verdict.doubt);
  }
  return Salvage(directory).result();
}

}  // namespace raft
