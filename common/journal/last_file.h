// The directory's note, which names the last file of the log and its size.
//
// A file has its full size before any of its records is acknowledged, so no
// crash shortens it, but an interrupted copy or a repair of the file system
// can. The file itself can't prove that: cut to nothing, it looks like one
// whose creation a crash has interrupted. The note can: see directory_state.h.
//
// Only the thread that uses the journal may call.
#pragma once

#include <cstdint>
#include <optional>

#include "common/files/files.h"
#include "common/journal/record.h"

namespace raft {

// Makes sure that the directory has a note, if only one that names no file.
// Call it before a data file is created: the note shows that an unfinished file
// comes from a crash, and not from a failed copy. Ends the process if the disk
// is full.
void note_creation(Directory& directory);

// Whether no note was ever written completely.
bool is_note_blank(Directory& directory);

// Records in the directory's note that the log ends in file `number`, whose
// size is `bytes`. A `number` of 0 means that there is no file.
// REQUIRES: the file's name, size and first records are durable.
void note_last_file(Directory& directory,
                    std::uint64_t number,
                    std::uint64_t bytes);

// Returns the last log file according to the directory's note, with its size as
// the offset. Returns file 0 if the note is blank or names no file, and nothing
// if it is lost or damaged.
std::optional<FilePosition> noted_end(Directory& directory);

}  // namespace raft
