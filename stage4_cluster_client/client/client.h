// The client library: one request, one answer, and the truth about it.
//
//   Client client({"127.0.0.1:7001", "127.0.0.1:7002", "127.0.0.1:7003"});
//   const Reply reply = client.put("k", "v");
//   if (reply.outcome == Outcome::kDone) …
//
// It knows all servers: a read goes to any of them, a write to the leader. From
// one that is dead or can't serve it walks on to the next, with growing pauses,
// until the request is answered or the time is up.
//
// A write that may have been executed is sent again, too: it has a number, and
// the cluster does not execute the same one twice (§8). If it can't learn the
// answer in time the outcome is unknown, and the reply says so.
//
// It stays with the cluster that it meets first, and refuses all requests while
// its addresses lead to two (one_cluster.h).
//
// Owned and used by one thread at a time.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <random>
#include <string>
#include <vector>

#include "common/api/one_cluster.h"
#include "common/api/reply.h"
#include "common/net/http/http_connection.h"

namespace raft {

class Client {
 public:
  // Connects with the first request to a server, and again when the connection
  // breaks. `timeout_ms` bounds each request, its retries included.
  // REQUIRES: `servers` (HOST:PORT each) is not empty.
  explicit Client(std::vector<std::string> servers,
                  std::int64_t timeout_ms = 10'000);

  Reply get(const std::string& key);
  Reply put(const std::string& key, const std::string& value);
  Reply remove(const std::string& key);
  // Sets `key` to `value` if it holds `expected` (nothing: if it is absent).
  Reply cas(const std::string& key,
            const std::optional<std::string>& expected,
            const std::string& value);
  // All keys that begin with `prefix`, as they were at one instant.
  Reply list(const std::string& prefix);
  // Of one server, whichever answers.
  Reply status();

 private:
  enum class Kind { kRead, kWrite };

  Reply write(HttpRequest request);
  Reply call(const HttpRequest& request, Kind kind, Deadline deadline);
  Reply attempt(const std::string& server,
                const HttpRequest& request,
                Deadline deadline);
  void begin_session();
  const std::string& next_server();

  const std::vector<std::string> servers_;
  const std::int64_t timeout_ms_;
  const std::int64_t per_server_timeout_ms_;  // of the timeout, for one server
  std::map<std::string, HttpConnection> connections_;  // by server
  OneCluster cluster_;
  std::mt19937_64 random_;
  std::size_t next_ = 0;  // in servers_
  std::string leader_;  // last heard of; empty if nobody has named one
  std::string client_id_;  // as random as to be unique
  std::uint64_t serial_ = 0;  // of the latest write
  Stamp stamp_ = kNoStamp;  // of the session, from its first write on
};

}  // namespace raft
