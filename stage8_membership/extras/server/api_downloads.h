// Sends a node's snapshot file to clients, which save it as a backup. A client
// asks for the whole file, or for one part after the other.
//
// Any thread may call. The files are read on this class's own threads.
#pragma once

#include <functional>
#include <iosfwd>
#include <map>
#include <memory>
#include <optional>
#include <set>

#include "common/api/api_server.h"
#include "common/deadline.h"
#include "common/threads/event_loop.h"
#include "common/threads/worker.h"
#include "raft/raft_log.h"

namespace raft {

class Server;

class Downloads {
 public:
  using Respond = HttpServerOptions::Respond;

  // `server` must outlive this.
  explicit Downloads(const Server& server);

  // Responds with `part` of the file, or with 404 if there is no such snapshot.
  void send(const SnapshotPart& part, const Respond& respond);

  // Frees disk space for a new snapshot, which will replace the current one.
  void make_room();

 private:
  // A snapshot's file, which stays open between a client's requests.
  struct Download {
    // Records that a client is sent the bytes in [first, end).
    void note_part(std::uint64_t first, std::uint64_t end);
    bool is_finished() const { return next_offsets.empty(); }

    std::shared_ptr<std::ifstream> file = {};
    std::uint64_t bytes = 0;
    TimePoint last_use = {};
    bool was_streamed = false;  // a client has asked for the whole file
    // For each client that lacks a part, the first offset that it was not sent.
    std::multiset<std::uint64_t> next_offsets = {};
  };

  Index newest_snapshot() const;
  HttpResponse snapshot_part(SnapshotPart part);
  std::shared_ptr<std::ifstream> open_snapshot(const SnapshotPart& part);
  void note_streamed_part(Index index, std::uint64_t offset);
  void close_finished_files(std::optional<Index> current);
  void close_idle_files();

  const Server& server_;
  std::map<Index, Download> downloads_;  // for worker_ only
  EventLoop<std::function<void()>> worker_;  // responds to the requests
  Worker part_worker_;  // streams the rest of a whole-file download
};

}  // namespace raft
