// Downloads a backup, and verifies it. With `is_stale`, one server suffices.
//
// This file completes the class Client of common/client/client.h. It is part of
// the stage, because only the stage can read a backup.
#include <filesystem>
#include <utility>
#include <vector>

#include "client/client.h"
#include "common/api/node_status.h"
#include "common/files/atomic_file.h"
#include "common/json.h"
#include "common/number.h"
#include "extras/disk/data_directory_backup.h"

namespace raft {
namespace {

std::uint64_t header_number(const HttpResponse& response, const char* header) {
  const auto text = header_in(response.headers, header);
  return number_in(text.value_or("")).value_or(0);
}

// Appends the server's newest snapshot to `file`, part by part. This may take
// hours, so there is no overall deadline, only the connection's limit on the
// server's silence.
Result<void> download(HttpConnection& server, AtomicFile& file) {
  std::uint64_t index = 0;  // the newest; then the one that has begun
  std::uint64_t offset = 0;
  std::uint64_t size = 0;
  do {
    const std::string target = "/v1/snapshot?index=" + std::to_string(index) +
                               "&offset=" + std::to_string(offset);
    const auto sent = server.send({.target = target}, Deadline::max());
    if (!sent) return sent;
    const auto part = server.receive(Deadline::max());
    if (!part) return std::unexpected(part.error());
    index = header_number(*part, "Raft-Snapshot-Index");
    size = header_number(*part, "Raft-Snapshot-Bytes");
    if (part->status != 200 || part->body.empty()) {
      return failure("invalid response from the server: status " +
                     std::to_string(part->status) + " " + part->body);
    }
    const auto written = file.append(part->body);
    if (!written) return written;
    offset += part->body.size();
  } while (offset < size);
  return {};
}

// What a backup may hold besides acknowledged writes, and what it may lack.
std::string note_on(const std::string& server, const JsonObject& taken) {
  const auto last = taken.number("snapshot_index").value_or(0);
  const auto committed = taken.number("commit_index").value_or(last);
  std::string note = "it holds all that " + server + " has, up to entry " +
                     std::to_string(last);
  if (committed < last) {
    note += ", also the writes after entry " + std::to_string(committed) +
            ": they may not have been acknowledged";
  }
  return note + ". Writes that only lost servers have are not in it";
}

// Returns the reply for a successful snapshot of all entries up to `index`.
Reply reply_to(std::uint64_t index) {
  return {
      .outcome = Outcome::kDone,
      .value = std::to_string(index),
      .json = JsonWriter().add("ok", true).add("snapshot_index", index).text()};
}

Reply not_saved(const std::string& path, const std::string& why) {
  std::error_code error;
  const bool is_older_there = std::filesystem::is_regular_file(path, error);
  return {.outcome = Outcome::kOutputLost,
          .message = why + "; there is no backup" +
                     (is_older_there
                          ? ", and an older one in " + path + " is unchanged"
                          : "") +
                     ". Try again, with a longer --timeout-ms if it timed out"};
}

}  // namespace

Reply Client::snapshot(const std::string& backup_path, bool is_stale) {
  if (backup_path.empty()) {
    Reply reply = prepare_backup(is_stale, deadline_in_ms(timeout_ms_));
    if (reply.outcome == Outcome::kUnknown) {
      reply.message +=
          "; try again, with a longer --timeout-ms if it timed out";
    }
    return reply;
  }
  // Create the file first, so that no server works for an unwritable path.
  const auto file = AtomicFile::create(backup_path);
  if (!file) return not_saved(backup_path, file.error().message);
  // The timeout starts only now, because opening a pipe waits for its reader.
  Reply reply = prepare_backup(is_stale, deadline_in_ms(timeout_ms_));
  // Whatever the server has done, it has changed no key.
  if (reply.outcome == Outcome::kUnknown) {
    return not_saved(backup_path, reply.message);
  }
  if (reply.outcome != Outcome::kDone) return reply;
  const auto done = download(connections_.at(last_server_), **file);
  if (!done) return not_saved(backup_path, done.error().message);
  // Damage is better found now than when the backup is needed.
  const auto backup = read_backup((*file)->unfinished_path());
  if (!backup) {
    return not_saved(backup_path,
                     "cannot verify the snapshot that " + last_server_ +
                         " has sent: " + backup.error().message);
  }
  if (backup->last.index < number_in(reply.value.value_or("")).value_or(0)) {
    return not_saved(backup_path,
                     "the server sent an older snapshot than it had just "
                     "taken: a later leader may have overruled that one");
  }
  const auto published = (*file)->publish();
  if (!published) return not_saved(backup_path, published.error().message);
  const std::string note = std::move(reply.message);
  reply = reply_to(backup->last.index);
  reply.message = note;
  return reply;
}

// Has the best server take a snapshot. It becomes `last_server_`.
Reply Client::prepare_backup(bool is_stale, Deadline deadline) {
  Reply ready = is_stale ? call({.target = "/healthz"}, Kind::kRead, deadline)
                         : find_current_server(deadline);
  if (ready.outcome != Outcome::kDone) {
    if (!is_stale) {
      ready.message +=
          "; with --stale, one server is enough, but the latest "
          "writes may be missing";
    }
    return ready;
  }
  if (const auto chosen = is_stale ? choose_latest_log() : Result<void>();
      !chosen) {
    return {.outcome = Outcome::kNotExecuted,
            .message = chosen.error().message + ". Nothing was saved"};
  }
  Reply reply = take_snapshot(
      is_stale ? "/v1/snapshot?consistency=stale" : "/v1/snapshot", deadline);
  if (reply.outcome != Outcome::kDone) return reply;
  const auto json = JsonObject::parse(reply.json);
  Reply taken = reply_to(json->number("snapshot_index").value_or(0));
  if (is_stale) taken.message = note_on(last_server_, *json);
  const auto doubt = json->string("doubt");
  if (doubt) taken.message += ". But " + *doubt;
  return taken;
}

// Of the servers that answer, the one with the latest log becomes
// `last_server_`.
Result<void> Client::choose_latest_log() {
  // Use a short timeout, so that dead servers leave time for the snapshot.
  std::vector<NodeStatus> nodes = ask_nodes(servers_, timeout_ms_ / 4);
  std::erase_if(nodes, [](const NodeStatus& node) {
    return !node.failure.empty() || node.is_of_other_cluster;
  });
  if (nodes.empty()) return {};
  const auto latest = latest_of(nodes, servers_.size() == 1);
  if (!latest) return std::unexpected(latest.error());
  last_server_ = *latest;
  return {};
}

}  // namespace raft
