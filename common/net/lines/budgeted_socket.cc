#include "common/net/lines/budgeted_socket.h"

#include <algorithm>
#include <poll.h>

namespace raft {
namespace {

constexpr std::size_t kChunkBytes = 64 * 1024;
constexpr std::int64_t kDrainTimeoutMs = 30'000;

}  // namespace

BudgetedSocket::BudgetedSocket(Poco::Net::StreamSocket& socket,
                               const LineServerOptions& options,
                               OpenConnections& connections)
    : socket_(socket),
      options_(options),
      connections_(connections),
      claims_(options, socket.impl()->sockfd()) {}

BudgetedSocket::Received BudgetedSocket::receive(std::string& input) {
  const std::size_t room = room_for_input(input);
  if (room == 0) return Received::kNoRoom;
  char chunk[MemoryBudget::kOwnBytes];
  const int size = claims_.await_client(POLLIN, [&] {
    return socket_.receiveBytes(chunk, static_cast<int>(room));
  });
  if (size <= 0) return Received::kEnd;
  input.append(chunk, static_cast<std::size_t>(size));
  return Received::kBytes;
}

// Small responses are buffered, and sent together later. A large one is sent at
// once.
void BudgetedSocket::answer(std::string_view line) {
  const auto flush = [this] { send(); };
  const bool has_room = claims_.take(line, flush);
  responses_ +=
      has_room ? call_handler(options_, line) : options_.overloaded_answer;
  responses_ += '\n';
  claims_.finish(responses_, flush);
}

void BudgetedSocket::send() {
  for (std::size_t at = 0; at < responses_.size(); at += kChunkBytes) {
    const std::size_t size = std::min(kChunkBytes, responses_.size() - at);
    // The socket is a blocking one: Poco repeats send() until all is sent.
    claims_.await_client(POLLOUT, [&] {
      return socket_.sendBytes(&responses_[at], static_cast<int>(size));
    });
  }
  responses_.clear();
  // An idle connection returns the memory of a large response.
  if (responses_.capacity() > MemoryBudget::kOwnBytes)
    responses_.shrink_to_fit();
}

// Unread data would make the kernel reset the connection, and the client might
// never see the response. So this reads and discards it.
void BudgetedSocket::respond_and_close(const std::string& response) {
  connections_.spare(&socket_);
  responses_ += response + '\n';
  send();
  socket_.shutdownSend();
  const Deadline deadline = deadline_in_ms(kDrainTimeoutMs);
  char chunk[MemoryBudget::kOwnBytes];
  pollfd input = {
      .fd = socket_.impl()->sockfd(), .events = POLLIN, .revents = 0};
  while (Clock::now() < deadline) {
    if (::poll(&input, 1, options_.stop_silence_ms) > 0) {
      if (socket_.receiveBytes(chunk, sizeof chunk) <= 0) return;
    } else if (connections_.is_stopping()) {
      return;
    }
  }
}

// Returns how many bytes may be read now, or 0 if no memory became free in
// time. Only a long line has to wait for memory.
std::size_t BudgetedSocket::room_for_input(std::string& input) {
  const bool is_long = input.size() >= MemoryBudget::kOwnBytes;
  if (is_long) connections_.spare(&socket_);
  const std::size_t room = claims_.room_for_input(input);
  if (is_long && room > 0) connections_.spare_no_longer(&socket_);
  return room;
}

}  // namespace raft
