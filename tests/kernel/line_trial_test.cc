// LineConnection::receive(), with lines that are cut anywhere, or very long.
#include <memory>

#include "common/net/lines/line_connection.h"
#include "tests/kernel/socket_stream.h"
#include "tests/kernel/world.h"
#include "tests/support/test.h"

namespace raft::line_trial_test {

using namespace simulated;

constexpr std::size_t kLimit = LineConnection::kLongestLineBytes;
constexpr std::size_t kNone = std::string::npos;

void draw_lines(Socket& socket) {
  std::string all;
  for (std::size_t lines = draw(5); lines > 0; --lines) {
    all += draw_bytes(one_of<std::size_t>({3, 0, 1, 10, 5000}));
    all += one_in(8) ? "\r\n" : "\n";
  }
  if (!one_in(150)) {
    all += draw_bytes(one_of<std::size_t>({0, 4}));
    draw_end_of_receiving(socket, draw_arrivals(socket, all));
  } else if (one_in(2)) {  // such trials are slow, and so they are few
    socket.arrived = "first\n" + std::string(kLimit - 1, 'x') + "\nlast\n";
  } else {
    socket.arrived = all + std::string(kLimit + (2 << 20), 'x');
  }
}

// `unread` has been received, but not returned.
void check_need_of_more(const std::string& input, std::string_view unread) {
  if (unread.find('\n') != kNone && input != unread) {
    broken(
        Rule::kBytes,
        "input_ is " + shown(input) + ", but must be " + shown(unread) + ".");
  }
  if (unread.find('\n') != kNone) {
    broken(Rule::kWaiting,
           "Your function receives again, although it has a whole line: " +
               shown(unread) + ".");
  }
  if (unread.size() > kLimit + 1) {
    broken(Rule::kSurvival,
           "Your function receives again after more than kLongestLineBytes "
           "without a newline. The peer could fill all memory.");
  }
}

void check_line(const std::string& line, std::string_view unread) {
  const std::size_t end = unread.find('\n');
  if (end == kNone) {
    broken(Rule::kBytes, "That is not a line: no newline has arrived.");
  }
  if (line != unread.substr(0, end)) {
    broken(Rule::kBytes,
           "The next line is " + shown(unread.substr(0, end)) + ".");
  }
}

void check_failure(const Error& error, std::string_view unread) {
  if (is_late()) return;
  if (const std::size_t end = unread.find('\n'); end != kNone) {
    broken(Rule::kTruth,
           "A whole line has arrived: " + shown(unread.substr(0, end)) + ".");
  }
  if (kernel.has_seen_fin && error.message == "timed out") {
    broken(Rule::kTruth, "The stream has ended: that is no timeout.");
  }
  if (kernel.cause == 0 && !kernel.has_seen_fin && unread.size() < kLimit) {
    broken(Rule::kTruth,
           "Nothing has failed, there is time left, and the line is within "
           "kLongestLineBytes.");
  }
}

void trial() {
  Socket& socket = boot();
  draw_lines(socket);
  draw_signals();
  // It may hold megabytes, and broken() runs no destructor.
  static std::optional<LineConnection> connection;
  auto* const stream = new SocketStream;
  connection = LineConnection(std::unique_ptr<Stream>(stream));
  std::size_t returned = 0;
  const auto unread = [&] {
    return std::string_view(socket.arrived)
        .substr(returned, socket.received - returned);
  };
  stream->before_receive = [&] {
    check_need_of_more(connection->input_, unread());
  };

  for (int calls = 0; calls < 8; ++calls) {
    const Deadline deadline = draw_deadline();
    stream->error.clear();
    enter("receive()");
    const auto line = connection->receive(deadline);
    leave(line ? shown(*line) : "the failure \"" + line.error().message + '"');
    if (line) {
      check_line(*line, unread());
      returned += line->size() + 1;
      continue;
    }
    stream->check_passed_on(&line.error());
    check_failure(line.error(), unread());
    // Only after a timeout can the connection go on.
    if (kernel.cause != 0 || kernel.has_seen_fin || unread().size() >= kLimit)
      return;
  }
}

TEST(framing_keeps_the_rules_in_a_thousand_simulated_worlds) {
  run_trials(trial);
}

}  // namespace raft::line_trial_test
