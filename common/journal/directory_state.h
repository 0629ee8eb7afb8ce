// Classifies a data directory as new, in use, whole or damaged. A start, a
// restore and a salvage all call this before they read the records.
//
// The note (last_file.h) vouches for the last file of the log, and each file's
// first marker vouches for the file before it. The first row that fits decides:
//
//   in use   Another process has the directory's lock.
//   damaged  There are log files or snapshots, but `lock`, the file with the
//            note, is missing or cut short. It is created before all others.
//   damaged  A file that is vouched for is missing or too short, or the noted
//            one has lost its first records.
//   damaged  The last file is not noted, and ends in the middle of a record.
//   damaged  The note is blank, and the last log file has no first records, or
//            there are only snapshots. A note is written before any such file.
//   new      There is no log file, or only file 1 without its first records.
//            But if the note is damaged, that is damage.
//   damaged  The last file has no first records, and the file before it is
//            missing or has none either.
//   whole    Anything else. That includes a torn write, and a last file whose
//            creation a crash has interrupted.
//
// A power loss may tear a note while it is written, which is after the file
// that it names is durable. So a whole directory with such a note gets a
// warning.
//
// Two losses look like a crash, and are not detected: an end of the log that
// was overwritten with zeros, and, while the note is still empty, last files
// that are missing or cut between two records.
//
// The reader of a file finds damage within it. A stage with snapshots also
// checks that the log has its snapshot, which only the records' meaning tells.
//
// Nothing here changes a directory. One thread at a time may judge each.
#pragma once

#include <string>

#include "common/files/files.h"
#include "common/result.h"

namespace raft {

enum class DirectoryState {
  kNew,  // no log was ever complete here, so nothing was acknowledged
  kInUse,
  kWhole,
  kDamaged,
};

struct DirectoryVerdict {
  DirectoryState state = DirectoryState::kNew;
  std::string damage = {};  // if damaged: "PATH/00000002.log is missing"
  std::string doubt = {};  // a warning for the operator, or empty
};

// Judges a directory that this process has opened, and so is not in use.
DirectoryVerdict judge_directory(Directory& directory);

// Judges the directory at `path` without taking its lock. The disk may be
// read-only. An absent directory is new.
DirectoryVerdict judge_directory(const std::string& path);

// Checks the directory when a node starts. Fails if it is damaged, with an
// error that ends with `advice`. Logs a warning if the verdict has a doubt.
Result<void> check_directory(Directory& directory, const std::string& advice);

}  // namespace raft
