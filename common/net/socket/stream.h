// A byte stream to a server, with a deadline for each wait: a TCP connection,
// or a layer around one. LineConnection and HttpConnection cut it into
// messages. Inside common/ only.
//
// Belongs to one thread at a time. Its destructor closes the connection.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "../../deadline.h"
#include "../../result.h"

namespace raft {

class Stream {
 public:
  virtual ~Stream() = default;

  // Sends all of `data`. Fails when `deadline` has passed or the connection
  // breaks; then a part may have been sent.
  virtual Result<void> send(std::string_view data, Deadline deadline) = 0;

  // Waits for bytes, appends them to `input`, and returns how many there were:
  // 0 at the end of the stream. Fails as send() does.
  virtual Result<std::size_t> receive(std::string& input,
                                      Deadline deadline) = 0;

  // From now on a wait fails when no byte is sent or received for `ms`
  // milliseconds, even before its deadline.
  virtual void set_silence_max(std::int64_t ms) = 0;

  // Returns the socket's descriptor, for use with poll(2).
  virtual int descriptor() const = 0;

  // True if there is nothing to receive and the connection has not ended.
  bool is_quiet() const;
};

// Connects to HOST:PORT, at the first address of HOST that responds. Fails when
// that is no address, no server listens there, or the server does not accept
// before `deadline`.
Result<std::unique_ptr<Stream>> connect_by_tcp(const std::string& address,
                                               Deadline deadline);

}  // namespace raft
