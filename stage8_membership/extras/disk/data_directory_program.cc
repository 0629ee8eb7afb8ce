#include "data_directory_program.h"

#include <filesystem>
#include <fstream>
#include <sstream>
#include <system_error>

#include "common/logging.h"
#include "common/program/service.h"
#include "disk/snapshot_file.h"

namespace raft {
namespace {

constexpr const char* kProgramFile = ".program";  // a user's program's state

// Returns the indexes of the commands that `state` lists after an empty line.
std::vector<Index> indexes_in(const std::string& state) {
  const std::size_t at = state.starts_with('\n') ? 0 : state.find("\n\n");
  std::istringstream lines(at == state.npos ? "" : state.substr(at));
  std::vector<Index> indexes;
  std::string rest;
  for (Index index = 0; lines >> index && std::getline(lines, rest);) {
    indexes.push_back(index);
  }
  return indexes;
}

void write_as_snapshot(const ProgramFile& file,
                       const RaftLog& log,
                       Storage& storage) {
  KvStore store;
  if (log.base().index != 0) {
    auto base = read_snapshot(storage.directory(), storage.owner(), log.base());
    if (!base) refuse("cannot start: " + base.error().message);
    store.restore(std::move(*base));
  }
  // The program has applied the entry at file.index, so all entries up to it
  // are committed.
  for (Index index = log.first_index(); index <= file.index; ++index) {
    const Entry entry = log.at(index);
    const auto command = raft::decode(entry.command);
    if (entry.type == EntryType::kCommand && command) {
      store.apply(*command, index, entry.term);
    }
  }
  const Compaction compaction = {
      .base = {.index = file.index, .term = log.term_at(file.index)},
      .configuration = log.configuration_at(file.index)};
  const auto bytes = write_snapshot(storage.directory(),
                                    storage.owner(),
                                    compaction.base,
                                    compaction.configuration,
                                    file.put_into(store));
  if (!bytes) fatal("cannot start: " + bytes.error().message);
  storage.compact(compaction, std::nullopt, log.from(file.index + 1, SIZE_MAX));
}

}  // namespace

KvSnapshot ProgramFile::put_into(KvStore& store) const {
  KvSnapshot snapshot = store.snapshot();
  snapshot.others_commands = state;  // the field for the program's state
  return snapshot;
}

bool has_program_file(const std::string& directory) {
  std::error_code error;  // on an error, there is no file
  return std::filesystem::is_regular_file(directory + "/" + kProgramFile,
                                          error);
}

std::optional<ProgramFile> read_program_file(
    const std::string& directory,
    const std::string& cluster_id,
    Index base,
    const std::function<std::string(Index)>& command_at) {
  std::ifstream in(directory + "/" + kProgramFile, std::ios::binary);
  ProgramFile file;
  std::string its_cluster;
  // The file has a line with the index, one with the cluster id, and the state.
  in >> file.index;
  in.ignore();
  std::getline(in, its_cluster);
  if (its_cluster != cluster_id || file.index <= base) return std::nullopt;
  std::ostringstream state;
  state << in.rdbuf();
  file.state = std::move(state).str();
  std::vector<Index> indexes = indexes_in(file.state);
  indexes.push_back(file.index);
  for (const Index index : indexes) {
    if (index <= base) continue;
    const auto command = decode(command_at(index));
    if (!command || !is_for_other_machine(*command)) return std::nullopt;
  }
  // Copy the log's notes into the state, because the snapshot will replace
  // their entries, and the file lists undecided commands but no notes. A note
  // begins with exactly one line feed.
  for (Index index = base + 1; index <= file.index; ++index) {
    const auto command = decode(command_at(index));
    const bool is_note = command && is_for_other_machine(*command) &&
                         command->value.starts_with('\n') &&
                         !command->value.starts_with("\n\n");
    if (is_note) add_entry(file.state, index, command->value);
  }
  return file;
}

void migrate_program_file(std::unique_ptr<Storage> storage) {
  const std::string directory = storage->directory().path();
  const RaftLog log = storage->take_state().log;
  const auto file = read_program_file(
      directory, storage->owner().cluster_id, log.base().index, [&](Index at) {
        return at <= log.last_index() ? log.at(at).command : "";
      });
  if (file) write_as_snapshot(*file, log, *storage);
  log_information("removing " + directory + "/" + kProgramFile +
                  (file ? ": a snapshot has its state now"
                        : ": it adds nothing to this log"));
  storage->directory().remove(kProgramFile);
  storage->directory().sync();
}

}  // namespace raft
