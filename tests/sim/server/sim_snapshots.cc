// Adapts the simulator to a stage that compacts its log with snapshots, or to
// one that keeps its whole log.
#include "tests/sim/server/sim_snapshots.h"

#include <array>
#include <map>
#include <utility>

#include "common/check.h"
#include "tests/sim/parts/sim_random.h"

#if RAFT_HAS_SNAPSHOTS
#include "disk/log_record.h"
#include "disk/snapshot_file.h"
#endif

namespace raft {

#if RAFT_HAS_SNAPSHOTS

namespace {

// All of a snapshot's file; empty if there is none.
std::string file_of(Storage& storage, Index last_index) {
  InstallSnapshot all{.last_included_index = last_index};
  read_chunk(storage.directory(), SIZE_MAX, all);
  return all.data;
}

// In a stage whose members change, a snapshot's file has the configuration, too
// (§6).
bool write(Storage& storage, const NewSnapshot& snapshot) {
  Directory& directory = storage.directory();
  const LogOwner& owner = storage.owner();
  const auto& [last, store] = std::tie(snapshot.last, *snapshot.store);
#if RAFT_HAS_MEMBERS
  return write_snapshot(directory, owner, last, snapshot.configuration, store)
      .has_value();
#else
  return write_snapshot(directory, owner, last, store).has_value();
#endif
}

SnapshotWork take(Storage& storage, const NewSnapshot& snapshot) {
  SnapshotWork work{.last_index = snapshot.last.index,
                    .last_term = snapshot.last.term};
  SnapshotTaken taken{.index = snapshot.last.index};
  if (write(storage, snapshot)) {
    work.file = file_of(storage, work.last_index);
    taken.bytes = work.file.size();
  }
  work.event = std::move(taken);
  return work;
}

SnapshotWork load(Storage& storage, EntryId last) {
  SnapshotWork work{
      .last_index = last.index, .last_term = last.term, .is_received = true};
  SnapshotLoaded loaded{.last = last};
  auto snapshot = read_snapshot(storage.directory(), storage.owner(), last);
  if (snapshot) {
    work.file = file_of(storage, last.index);
    loaded.store = std::make_shared<KvSnapshot>(std::move(*snapshot));
#if RAFT_HAS_MEMBERS
    loaded.configuration =
        read_configuration(storage.directory(), storage.owner(), last);
#endif
  }
  work.event = std::move(loaded);
  return work;
}

void damage(SimDisk& disk, Storage& storage, Index last_index) {
  const std::uint64_t size = file_of(storage, last_index).size();
  if (size == 0) return;
  Random random({last_index, size});
  disk.flip_bit(snapshot_name(last_index),
                random.below(size),
                static_cast<int>(random.below(8)));
}

// Each committed entry needs a text, so this avoids temporary strings.
void append_to(std::string& text,
               std::initializer_list<std::string_view> parts) {
  for (const std::string_view part : parts) text += part;
}

void append_session(StoreText& text, const SessionState& session) {
  using std::to_string;
  // In the order of ApplyStatus.
  constexpr std::array kNames = {"done", "not found", "conflict"};
  const ApplyResult& result = session.result;
  const auto status = static_cast<std::size_t>(result.status);
  append_to(text, {"session ", session.client_id, "\tat write "});
  append_to(text, {to_string(session.serial), " ("});
  text +=
      status < kNames.size() ? kNames[status] : "status " + to_string(status);
  if (result.value) append_to(text, {" with \"", *result.value, "\""});
  if (session.value_omitted) text += " with a large value";
  append_to(text, {", as ", to_string(result.index), "@"});
  append_to(text, {to_string(result.term), ")\n"});
}

}  // namespace

// This avoids encode(), because the text is used to check encode().
StoreText state_of(const KvSnapshot& snapshot) {
  StoreText text;
  snapshot.values.visit_from("", [&text](const KeyValue& entry) {
    append_to(text, {"key ", entry.key(), "\t= \"", entry.value(), "\"\n"});
    return true;
  });
#if RAFT_HAS_TTL
  snapshot.values.visit_ttls([&](std::string_view key, std::uint32_t left) {
    append_to(text,
              {"ttl for key ", key, "\tof ", std::to_string(left), " s\n"});
    return true;
  });
#endif
  std::map<std::string_view, const SessionState*> by_client;
  for (const SessionState& session : snapshot.sessions)
    by_client[session.client_id] = &session;
  for (const auto& [client, session] : by_client)
    append_session(text, *session);
  const Stamps& stamps = snapshot.stamps;
  for (const auto& [client, stamp] :
       std::map(stamps.of_client.begin(), stamps.of_client.end()))
    append_to(text, {"stamp of ", client, "\t", std::to_string(stamp), "\n"});
  append_to(text, {"the floor\t", std::to_string(stamps.floor), "\n"});
  append_to(text,
            {"the highest stamp\t", std::to_string(stamps.highest), "\n"});
  std::string_view previous;
  for (const SessionState& session : snapshot.sessions) {
    text += session.client_id;
    text += previous.empty() ? "\tfirst" : "\tright after ";
    append_to(text, {previous, " in the order of eviction\n"});
    previous = session.client_id;
  }
  append_to(
      text,
      {"the applied index\t", std::to_string(snapshot.last_applied), "\n"});
  return text;
}

std::string restore(Replica& replica, Storage& storage) {
  const EntryId base = replica.node().log().base();
  if (base.index == 0) return "";
  auto snapshot = read_snapshot(storage.directory(), storage.owner(), base);
  if (!snapshot) return snapshot.error().message;
  replica.restore(std::move(*snapshot));
  return "";
}

std::vector<SnapshotJob> take_jobs(const Replica& replica,
                                   const ReplicaOutput& output,
                                   Storage& storage) {
  std::vector<SnapshotJob> jobs;
  if (output.new_snapshot) {
    jobs.emplace_back([&storage, snapshot = *output.new_snapshot](SimDisk*) {
      return take(storage, snapshot);
    });
  }
  if (const auto last = output.received_snapshot) {
    jobs.emplace_back([&, last = *last](SimDisk* damaged) {
      // The server may have taken its own snapshot with that name by now. It
      // relies on that file, so don't damage it.
      const bool is_own = last.index <= replica.node().last_applied();
      if (damaged != nullptr && !is_own) damage(*damaged, storage, last.index);
      return load(storage, last);
    });
  }
  return jobs;
}

EntryId installed_by(const ReplicaOutput& output, const RaftNode& node) {
  return output.replaced_store ? node.log().base() : EntryId();
}

bool fill(Storage& storage, std::size_t bytes_max, Letter& envelope) {
  auto* chunk = std::get_if<InstallSnapshot>(&envelope.message);
  return chunk == nullptr || read_chunk(storage.directory(), bytes_max, *chunk);
}

void add_backup(std::vector<Event>& events,
                const Replica& replica,
                std::function<void(std::string)> done) {
  const RaftNode& node = replica.node();
  // A stale backup may end with entries that are not committed yet.
  const bool is_stale = RAFT_HAS_GUARD && node.log().last_index() % 2 == 0;
  events.emplace_back(SnapshotRequest {
#if RAFT_HAS_GUARD
    .is_stale = is_stale,
#endif
    .done = [&node,
             is_stale,
             applied = node.last_applied(),
             done = std::move(done)](std::optional<Index> index) {
      if (index && *index < applied) return done("it has an old backup");
      if (index && *index > node.log().last_index()) {
        return done("it has a backup that a later leader has overruled");
      }
      if (index && !is_stale && *index > node.snapshot_index()) {
        return done("it has no such backup");
      }
      done("");
    }
  });
}

Index snapshot_index_of(const RaftNode& node) {
  return node.snapshot_index();
}

StoreText state_of(const Replica& replica) {
  // The const_cast is safe: taking a snapshot changes no visible state.
  return state_of(const_cast<KvStore&>(replica.store()).snapshot());
}

StoreText state_after(const Entry& entry, KvStore& store) {
  const auto command =
      entry.type == EntryType::kCommand ? decode(entry.command) : std::nullopt;
  if (command) {
    store.apply(*command, entry.index, entry.term);
  } else {
    store.skip(entry.index);
  }
  return state_of(store.snapshot());
}

#else

std::string restore(Replica&, Storage&) {
  return "";
}

std::vector<SnapshotJob> take_jobs(const Replica&,
                                   const ReplicaOutput&,
                                   Storage&) {
  return {};
}

EntryId installed_by(const ReplicaOutput&, const RaftNode&) {
  return {};
}

bool fill(Storage&, std::size_t, Letter&) {
  return true;
}

void add_backup(std::vector<Event>&,
                const Replica&,
                std::function<void(std::string)>) {
  CHECK(RAFT_HAS_SNAPSHOTS);
}

Index snapshot_index_of(const RaftNode&) {
  return 0;
}

StoreText state_of(const Replica&) {
  return "";
}

StoreText state_after(const Entry&, KvStore&) {
  return "";
}

#endif

}  // namespace raft
