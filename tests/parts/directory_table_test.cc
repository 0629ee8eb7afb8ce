// Each file of a data directory is whole, empty, cut or missing, in every
// combination. A start must recover all acknowledged writes, or name a file
// that is not whole. In a stage with backups, so must a start with a `restore`
// line, and a salvage. The exceptions are listed: they look like a crash, or
// like a new directory.
#include <cstdlib>
#include <filesystem>
#include <map>
#include <sstream>
#include <string>
#include <unistd.h>
#include <vector>

#include "common/logging.h"
#include "server/server.h"
#include "tests/parts/stored_log.h"
#include "tests/parts/stored_snapshot.h"
#include "tests/support/death.h"
#include "tests/support/reserved_port.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"
#if RAFT_HAS_GUARD
#include "extras/disk/data_directory_salvage.h"
#include "extras/server/server_restore.h"
#endif

namespace raft::directory_table_test {

namespace fs = std::filesystem;

// A file that is cut ends in the middle of a record. Only the last log file is
// also cut between two records.
enum Fate { kWhole, kEmpty, kCut, kMissing, kCutBetweenRecords };

struct Row {
  Fate first_log = kWhole;
  Fate last_log = kWhole;
  Fate snapshot = kWhole;
  Fate lock = kWhole;
};

std::vector<Row> all_rows() {
  constexpr Fate kFates[] = {kWhole, kEmpty, kCut, kMissing};
  std::vector<Row> rows;
  for (const Fate first_log : kFates) {
    for (const Fate snapshot : kFates) {
      for (const Fate lock : kFates) {
        for (const Fate last_log : kFates) {
          rows.push_back({first_log, last_log, snapshot, lock});
        }
        rows.push_back({first_log, kCutBetweenRecords, snapshot, lock});
      }
    }
  }
  return rows;
}

std::string describe(const Row& row) {
  const std::string words[] = {
      "whole", "empty", "cut", "missing", "cut between records"};
  return "first log " + words[row.first_log] + ", last log " +
         words[row.last_log] + ", snapshot " + words[row.snapshot] + ", lock " +
         words[row.lock];
}

bool has_all_data(const Row& row) {
  return row.first_log == kWhole && row.last_log == kWhole &&
         row.snapshot == kWhole;
}

// The log has lost its last file, or whole records. The file "lock", which
// notes where the log ends, is empty, as in an earlier release.
bool looks_like_a_crash(const Row& row) {
  return row.lock == kEmpty && row.first_log == kWhole &&
         row.snapshot == kWhole &&
         (row.last_log == kMissing || row.last_log == kCutBetweenRecords);
}

bool is_note_lost(const Row& row) {
  return row.lock == kCut || row.lock == kMissing;
}

// At most an empty file "lock" is left.
bool looks_new(const Row& row) {
  return row.first_log == kMissing && row.last_log == kMissing &&
         row.snapshot == kMissing &&
         (row.lock == kMissing || row.lock == kEmpty);
}

bool has(const std::string& text, const std::string& part) {
  return text.contains(part);
}

// Uses /dev/shm if possible, because the tests need thousands of syncs, which
// take half a minute on a busy disk.
TemporaryDirectory directory_in_memory() {
  if (access("/dev/shm", W_OK) == 0) setenv("TMPDIR", "/dev/shm", 1);
  return TemporaryDirectory();
}

// The numbers of the log's two files. A compaction has deleted file 1, whereas
// a restore begins with it.
constexpr std::uint64_t kFirstLog = RAFT_HAS_GUARD ? 1 : 2;
constexpr std::uint64_t kLastLog = kFirstLog + 1;

// A node whose log begins after a snapshot, and has two acknowledged writes.
struct Fixture : Test {
  void setUp() override {
    begin_log_after_a_snapshot();
    auto storage = open(4096);
    const Index base = storage.value()->take_state().log.last_index();
    snapshot_name_ = snapshot_name(base);
    (*storage)->append({}, {put(base + 1)});
    const std::string log = text_of_file(path_ + "/" + file_name(kLastLog));
    FilePosition end{.file = kLastLog, .offset = 0};
    while (const auto record = record_at(log, end)) end.offset += record->bytes;
    last_entry_offset_ = end.offset;
    (*storage)->append({}, {put(base + 2)});
    last_index_ = base + 2;
    for (const auto& file : fs::directory_iterator(path_)) {
      files_[file.path().filename()] = text_of_file(file.path());
    }
    CPPUNIT_ASSERT_EQUAL(std::size_t{4}, files_.size());
  }

  static Entry put(Index index) {
    return {.term = 1,
            .index = index,
            .command = encode({.key = std::to_string(index), .value = "v"})};
  }

  Result<std::unique_ptr<Storage>> open(std::uint64_t file_bytes) const {
    return Storage::open(
        std::make_unique<PosixDirectory>(path_), owner_, file_bytes);
  }

  static void write_snapshot_to(Directory& directory, const LogOwner& owner) {
    KvStore store;
    store.apply({.key = "k", .value = "old"}, 1, 1);
    CPPUNIT_ASSERT(store_snapshot(directory, owner, {1, 1}, store.snapshot()));
  }

#if RAFT_HAS_GUARD
  void begin_log_after_a_snapshot() {
    PosixDirectory backups(directory_.file("backups"));
    write_snapshot_to(backups, owner_in("old", 1, {1}));
    options_.restore_file = backups.path() + "/" + snapshot_name(1);
    restore(options_);
  }
#else
  void begin_log_after_a_snapshot() {
    const auto storage = open(/*file_bytes=*/0).value();
    write_snapshot_to(storage->directory(), owner_);
    storage->compact({.base = {1, 1}}, HardState{.current_term = 1}, {});
  }
#endif

  std::map<std::string, Fate> fates_in(const Row& row) const {
    return {{file_name(kFirstLog), row.first_log},
            {file_name(kLastLog), row.last_log},
            {snapshot_name_, row.snapshot},
            {"lock", row.lock}};
  }

  void lay_out(const Row& row) const {
    fs::remove_all(path_);
    fs::create_directory(path_);
    for (const auto& [name, fate] : fates_in(row)) {
      if (fate == kMissing) continue;
      std::string bytes = files_.at(name);
      const std::size_t record =
          name == file_name(kLastLog) ? last_entry_offset_ : 0;
      if (fate == kEmpty) bytes.clear();
      if (fate == kCut) bytes.resize(record + 12);
      if (fate == kCutBetweenRecords) bytes.resize(record);
      directory_.write("node-1/" + name, bytes);
    }
  }

  // Runs `act` in a process of its own, because a refusal to start ends the
  // process. Returns its warnings and its error. If `act` returns true, the
  // last line is kHasAll.
  template <typename Act>
  static std::string output_of(Act act) {
    return death_message([&] {
      CHECK(init_logging("warning"));
      fatal(act() ? kHasAll : "it has lost data");
    });
  }

  std::string start() const {
    return output_of([this] {
      const Server server(options_);
      return server.status().last_log_index >= last_index_;
    });
  }

  // Whether a line of `output` names a file of the row that is not whole, or
  // says that the log is gone.
  bool names_a_cause(const std::string& output, const Row& row) const {
    std::istringstream lines(output);
    for (std::string line; std::getline(lines, line);) {
      // Skip the warnings that name a file, but report no loss.
      if (has(line, "never held anything") || has(line, "is slow")) continue;
      if (has(line, "but no log") || has(line, "no readable")) return true;
      for (const auto& [name, fate] : fates_in(row)) {
        if (fate != kWhole && has(line, name)) return true;
      }
    }
    return false;
  }

  void expect_row(const Row& row,
                  const std::string& output,
                  bool is_undetected) const {
    const std::string message = describe(row) + ":\n" + output;
    const bool has_all = has(output, kHasAll);
    if (has_all_data(row)) {
      CPPUNIT_ASSERT_MESSAGE(message, has_all || is_note_lost(row));
      CPPUNIT_ASSERT_EQUAL_MESSAGE(
          message, is_note_lost(row), names_a_cause(output, row));
    } else {
      CPPUNIT_ASSERT_EQUAL_MESSAGE(
          message, !is_undetected, has_all || names_a_cause(output, row));
    }
  }

  static constexpr char kHasAll[] = "it has all data";

  const TemporaryDirectory directory_ = directory_in_memory();
  const std::string path_ = directory_.file("node-1");
  const LogOwner owner_ = owner_in("new", 1, {1});
  const ReservedPort client_;
  const ReservedPort peer_;
  ServerOptions options_{
      .stage = RAFT_STAGE,
      .id = 1,
      .cluster = {.cluster_id = "new",
                  .nodes = {{1, client_.address(), peer_.address()}}},
      .data_dir = directory_.path(),
      .election_timeout = {3'600'000, 3'600'001}};
  std::map<std::string, std::string> files_;  // all are whole
  std::string snapshot_name_;
  std::size_t last_entry_offset_ = 0;  // in the last log file
  Index last_index_ = 0;
};

TEST(a_start_has_all_data_or_names_the_cause_D_02) {
  options_.restore_file.clear();
  for (const Row& row : all_rows()) {
    lay_out(row);

    const std::string output = start();

    expect_row(row, output, looks_like_a_crash(row) || looks_new(row));
  }
}

#if RAFT_HAS_GUARD
// No start may follow a warning: the log could have lost its end.
TEST(a_start_without_the_note_is_refused_and_a_salvage_has_all_data_D_02) {
  options_.restore_stays = true;
  for (const Row& row : all_rows()) {
    if (!is_note_lost(row) || looks_new(row)) continue;
    lay_out(row);

    const std::string output = start();

    CPPUNIT_ASSERT_MESSAGE(describe(row) + ":\n" + output,
                           has(output, "nothing was changed"));
    if (!has_all_data(row)) continue;
    CPPUNIT_ASSERT_EQUAL(std::size_t{3},
                         salvage(path_).value().snapshot.values.size());
  }
}

TEST(a_start_with_a_restore_line_has_all_data_or_names_the_cause_D_02) {
  options_.restore_stays = true;
  for (const Row& row : all_rows()) {
    lay_out(row);

    const std::string output = start();

    expect_row(row, output, looks_like_a_crash(row) || looks_new(row));
  }
}

TEST(a_salvage_has_all_data_or_names_the_cause_D_02) {
  for (const Row& row : all_rows()) {
    lay_out(row);

    const std::string output = output_of([this] {
      const auto found = salvage(path_);
      if (!found) fatal(found.error().message);
      return found->snapshot.values.size() == 3;
    });

    expect_row(row, output, looks_like_a_crash(row));
  }
}

// This node starts as with --restore on the command line. Unlike a `restore`
// line in the config file, that demands a restore even if the directory has had
// data, so the refusal comes from the restore.
TEST(a_restore_refuses_a_directory_that_has_lost_its_log) {
  lay_out({.first_log = kEmpty, .last_log = kEmpty});

  const std::string output = start();

  expect_part("has had data, and " + path_ + "/" + kSecondFile +
                  " was truncated to 0 bytes",
              output);
  CPPUNIT_ASSERT(files_.at("lock") == text_of_file(path_ + "/lock"));
}
#endif

}  // namespace raft::directory_table_test
