// The course's Stream over the simulated socket, which remembers how it is
// used.
#pragma once

#include <functional>
#include <string>

#include "common/check.h"
#include "common/net/socket/stream.h"
#include "common/net/socket/tcp.h"
#include "tests/kernel/kernel.h"

namespace raft::simulated {

struct SocketStream : Stream {
  explicit SocketStream(int of = kernel.descriptor) : number(of) {}

  Result<void> send(std::string_view data, Deadline deadline) override {
    if (!data.empty()) ++sends;
    return remember(send_all(number, data, deadline));
  }

  Result<std::size_t> receive(std::string& input, Deadline deadline) override {
    before_receive();
    auto size = remember(receive_some(number, input, deadline));
    // Return large pieces, so that even a function that searches all its input
    // after each piece is fast.
    const Socket& socket = kernel.open[number];
    while (size && *size < 1 << 20 && socket.received < socket.arrived.size()) {
      *size += *receive_some(number, input, deadline);
    }
    return size;
  }

  // No function of an exercise receives without waiting.
  Result<bool> receive_now(std::string&) override { CHECK(false); }

  void set_silence_max(std::int64_t) override {}
  int descriptor() const override { return number; }

  void check_passed_on(const Error* got) const {
    if (error.empty()) return;
    if (got && got->message.contains(error)) return;
    broken(Rule::kTruth,
           "The stream has failed with \"" + error +
               "\", but your function does not pass that on.");
  }

  template <typename T>
  Result<T> remember(Result<T> result) {
    if (!result && error.empty()) error = result.error().message;
    return result;
  }

  int number;  // the descriptor
  int sends = 0;
  std::string error;  // the message of the first failure
  std::function<void()> before_receive = [] {};
};

}  // namespace raft::simulated
