#include "data_directory_salvage.h"

#include <algorithm>
#include <map>
#include <system_error>
#include <utility>
#include <vector>

#include "common/journal/record_file.h"
#include "common/logging.h"
#include "data_directory_program.h"
#include "log_files.h"
#include "log_record.h"

namespace raft {
namespace {

class Salvage {
 public:
  explicit Salvage(std::string directory) : directory_(std::move(directory)) {
    std::error_code error;  // then nothing is found
    for (const std::string& name : files_in(directory_, error)) {
      if (number_of(name) != 0) read_log(name);
    }
    read_snapshot();
  }

  Result<StoredSnapshot> result();

 private:
  void read_log(const std::string& name);
  void take(const Entry& entry);
  void read_snapshot();
  void note_missing(const std::string& what) {
    missing_ += (missing_.empty() ? "" : ", ") + what;
  }

  const std::string directory_;
  std::string missing_;
  StoredSnapshot found_;
  std::optional<EntryId> base_;  // of the log
  std::map<Index, Entry> log_;
};

void Salvage::read_log(const std::string& name) {
  salvage_records(
      directory_ + "/" + name, number_of(name), [this](const Record& record) {
        if (record.type == RecordType::kIdentity) {
          found_.cluster_id = cluster_id_in(record.payload);
        }
        if (record.type == RecordType::kBase) base_ = base_in(record);
        if (record.type == RecordType::kEntry) take(entry_in(record));
      });
}

// It replaces the earlier one with the same index, and all entries after that.
// A log that begins anew repeats them, and may have been cut short.
void Salvage::take(const Entry& entry) {
  const auto earlier = log_.lower_bound(entry.index);
  const bool is_repeated = earlier != log_.end() &&
                           earlier->first == entry.index &&
                           earlier->second.term == entry.term;
  if (is_repeated) return;
  log_.erase(earlier, log_.end());
  log_.emplace(entry.index, entry);
}

// The one after which the log begins. If that is not known, the newest one.
void Salvage::read_snapshot() {
  if (base_ && base_->index == 0) return;
  const std::string wanted = snapshot_name(base_.value_or(EntryId{}).index);
  std::string name;
  std::error_code error;
  for (const std::string& file : files_in(directory_, error)) {
    if (file.ends_with(".snapshot") && name != wanted) name = file;
  }
  if (name.empty()) return;  // entries are missing, too
  if (!base_ && log_.empty()) {
    log_warning(directory_ + " has no readable log, so all writes after " +
                name + " are missing");
  }
  StoredSnapshot stored;
  bool is_complete = false;
  const bool lacks_record =
      salvage_records(directory_ + "/" + name, 0, [&](const Record& record) {
        take_record(record, stored);
        is_complete |= record.type == RecordType::kEnd;
      });
  if (lacks_record || !is_complete) note_missing("keys of " + name);
  if (found_.cluster_id.empty()) found_.cluster_id = stored.cluster_id;
  found_.last = stored.last;
  found_.snapshot = std::move(stored.snapshot);
  found_.snapshot.last_applied = found_.last.index;
}

Result<StoredSnapshot> Salvage::result() {
  KvStore store;
  store.restore(std::move(found_.snapshot));
  const auto left = read_program_file(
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
    auto command = is_command ? decode(entry.command) : std::nullopt;
    // The store would refuse a session whose beginning is missing (§8).
    if (command && !missing_.empty()) command->client_id.clear();
    if (command) store.apply(*command, index, entry.term);
    if (!command) store.skip(index);
    if (is_command && !command) note_missing("a write by a newer program");
    if (left && left->index == index) store.restore(left->put_into(store));
    last = {.index = index, .term = entry.term};
  }
  if (found_.last.index == 0) {
    return failure(directory_ +
                   " has no readable node data. Pass a node's directory, such "
                   "as DATA_DIR/node-1");
  }
  found_.snapshot = store.snapshot();
  const std::string keys = std::to_string(found_.snapshot.values.size());
  // The same on each machine that gets a copy of the directory.
  found_.checksum = crc32(found_.cluster_id + " " + keys + " " +
                          std::to_string(found_.last.index));
  found_.is_damaged = !missing_.empty();
  if (found_.is_damaged) {
    if (!std::exchange(found_.snapshot.others_commands, "").empty()) {
      note_missing("the state of the user's program");
    }
    log_warning(directory_ + " is damaged. Missing: " + missing_ +
                ". Keys that were written there are missing, or have an "
                "earlier value");
  }
  return std::move(found_);
}

}  // namespace

Result<StoredSnapshot> salvage(const std::string& directory) {
  if (is_in_use(directory)) {
    return failure("a node uses " + directory + ". Stop it first");
  }
  return Salvage(directory).result();
}

}  // namespace raft
