// The open connections of a LineServer, so that it can count them, and so that
// its stop() can end their wait for a next line.
//
// Inside common/ only. Any thread may call.
#pragma once

#include <condition_variable>
#include <mutex>
#include <set>
#include <sys/socket.h>

#include <Poco/Net/StreamSocket.h>

#include "common/deadline.h"

namespace raft {

class OpenConnections {
 public:
  explicit OpenConnections(int connections_max)
      : connections_max_(connections_max) {}

  // Registers a connection. Returns false if it must not be served, because
  // `connections_max` already are. Call remove() in either case.
  bool add(Poco::Net::StreamSocket* socket) {
    const std::lock_guard lock(mutex_);
    sockets_.insert(socket);
    if (stopping_) shut(*socket, SHUT_RD);
    if (served_ >= connections_max_) return false;
    ++served_;
    return true;
  }

  void remove(Poco::Net::StreamSocket* socket, bool is_served) {
    const std::lock_guard lock(mutex_);
    sockets_.erase(socket);
    spared_.erase(socket);
    if (is_served) --served_;
    removed_.notify_all();
  }

  // Keeps stop() from shutting down this connection's input, because it may
  // have to refuse a line that is still arriving. Otherwise the kernel would
  // reset the connection before the client has read the refusal.
  void spare(Poco::Net::StreamSocket* socket) {
    const std::lock_guard lock(mutex_);
    spared_.insert(socket);
  }

  void spare_no_longer(Poco::Net::StreamSocket* socket) {
    const std::lock_guard lock(mutex_);
    spared_.erase(socket);
    if (stopping_) shut(*socket, SHUT_RD);
  }

  bool is_stopping() {
    const std::lock_guard lock(mutex_);
    return stopping_;
  }

  // Ends the input of each connection after the bytes that have arrived. Closes
  // those whose clients have not read their responses by `deadline`.
  void stop(Deadline deadline) {
    std::unique_lock lock(mutex_);
    stopping_ = true;
    for (Poco::Net::StreamSocket* socket : sockets_) {
      if (!spared_.contains(socket)) shut(*socket, SHUT_RD);
    }
    removed_.wait_until(lock, deadline, [this] { return sockets_.empty(); });
    for (Poco::Net::StreamSocket* socket : sockets_) shut(*socket, SHUT_RDWR);
  }

 private:
  // Ignores errors: shutdown() fails if the client has already closed the
  // connection, and then nothing is left to do.
  static void shut(const Poco::Net::StreamSocket& socket, int how) {
    ::shutdown(socket.impl()->sockfd(), how);
  }

  const int connections_max_;
  std::mutex mutex_;
  std::condition_variable removed_;
  std::set<Poco::Net::StreamSocket*> sockets_;
  std::set<Poco::Net::StreamSocket*> spared_;
  int served_ = 0;
  bool stopping_ = false;
};

}  // namespace raft
