// A byte stream to a server, with a deadline for each wait: a TCP connection,
// or a layer around one. LineConnection and HttpConnection cut it into
// messages. Inside common/ only.
//
// Belongs to one thread at a time. Its destructor closes the connection.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <poll.h>
#include <string>
#include <string_view>
#include <vector>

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

  // Appends the bytes that have arrived, if any, and does not wait for more.
  // Returns false at the end of the stream.
  virtual Result<bool> receive_now(std::string& input) = 0;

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

// A connection that is being made. No function waits, so one thread can make
// many connections at once.
class PendingStream {
 public:
  virtual ~PendingStream() = default;

  // Takes all steps that are possible now. Returns null until the connection
  // stands. REQUIRES: no earlier call has failed, or returned a stream.
  virtual Result<std::unique_ptr<Stream>> advance() = 0;

  // Returns what the next step waits for, for poll(2). That is nothing while a
  // name is looked up. Time alone may also make a step possible.
  virtual std::vector<pollfd> awaited() const = 0;

  // Returns the error for a caller that waits no longer.
  virtual std::string timeout_error() const = 0;
};

// As connect_by_tcp(), but it does not wait.
std::unique_ptr<PendingStream> begin_by_tcp(const std::string& address);

}  // namespace raft
