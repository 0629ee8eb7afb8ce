// The socket of one client of a LineServer. It hides the server's MemoryBudget:
// a call waits while other clients use the memory that it needs. A short line
// with a short response never waits.
//
// Inside common/ only; belongs to the connection's thread. Each call may throw
// Poco's exception for a connection that has broken or timed out.
#pragma once

#include <string>
#include <string_view>

#include <Poco/Net/StreamSocket.h>

#include "common/net/lines/line_claims.h"
#include "common/net/lines/line_server.h"
#include "common/net/lines/open_connections.h"

namespace raft {

class BudgetedSocket {
 public:
  enum class Received {
    kBytes,
    kEnd,  // The client sends no more.
    kNoRoom,  // The budget has refused the memory for a long line.
  };

  // All three arguments must outlive this object.
  BudgetedSocket(Poco::Net::StreamSocket& socket,
                 const LineServerOptions& options,
                 OpenConnections& connections);

  // Waits for bytes, and appends them to `input`, the beginning of a line.
  Received receive(std::string& input);

  // Passes `line` to the server's handler, and buffers the response for send().
  void answer(std::string_view line);

  // Sends the buffered responses.
  void send();

  // Releases the memory reserved for input. Call it when no further line will
  // be read.
  void end_input() { claims_.end_input(); }

  // Sends an error response, and drains the input until the client closes its
  // end. Gives up after a timeout, or sooner if the server stops.
  void respond_and_close(const std::string& response);

 private:
  std::size_t room_for_input(std::string& input);

  Poco::Net::StreamSocket& socket_;
  const LineServerOptions& options_;
  OpenConnections& connections_;
  LineClaims claims_;
  std::string responses_;
};

// An exception in the handler is a bug of ours. Poco would ignore it; noexcept
// ends the process.
inline std::string call_handler(const LineServerOptions& options,
                                std::string_view line) noexcept {
  return options.handler(line);
}

}  // namespace raft
