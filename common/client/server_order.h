// The order in which a Client asks its servers. A request goes through them in
// rounds, from a random one on. In each round, those that have failed lately
// come last, because a frozen server would cost each request a timeout.
//
// Owned and used by one thread at a time.
#pragma once

#include <chrono>
#include <cstddef>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "../deadline.h"

namespace raft {

class ServerOrder {
 public:
  // After this time, a server that has failed gets its share of reads again.
  static constexpr std::chrono::minutes kFailureMemory{1};

  // REQUIRES: `servers` is not empty.
  explicit ServerOrder(std::vector<std::string> servers)
      : servers_(std::move(servers)) {}

  // Begins the first round of a request. `random` chooses its first server.
  void begin_request(std::size_t random, TimePoint now);

  // Makes the next request, and only that one, ask `server` first, unless it
  // has failed lately.
  void begin_next_request_at(const std::string& server) { first_ = server; }

  // Returns the server to ask next. After the last one, a new round begins.
  std::string next();

  // The server has had its turn in this round, and comes last in later ones.
  void note_failure(const std::string& server, TimePoint now);
  void note_success(const std::string& server) { failed_at_.erase(server); }

  // The server comes after all others, until note_success().
  void make_last_resort(const std::string& server) {
    failed_at_[server] = TimePoint::max();
  }

 private:
  void begin_round();

  std::vector<std::string> servers_;
  std::size_t random_ = 0;  // of the present request
  std::vector<std::string> round_;  // the servers that have not had their turn
  std::map<std::string, TimePoint> failed_at_;  // by server
  std::string first_;  // the first server of the next request, if it has one
};

}  // namespace raft
