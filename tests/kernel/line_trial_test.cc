// Tests LineConnection::receive() with lines that are cut anywhere, or are very
// long. Two connections may take turns.
#include <array>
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
  if (!one_in(200)) {
    all += draw_bytes(one_of<std::size_t>({0, 4, 20}));
    draw_end_of_receiving(socket, draw_arrivals(socket, all));
  } else if (one_in(2)) {  // such trials are slow, and so they are few
    socket.arrived = "first\n" + std::string(kLimit, 'x');
    at(kernel.now + 50 * kMs, [&socket] { socket.arrived += "\nlast\n"; });
  } else {
    socket.arrived = all + std::string(kLimit + (2 << 20), 'x');
  }
}

// Checks that `input` still has `unread`: the bytes that were received, but not
// yet returned as a line.
void check_kept(const std::string& input, std::string_view unread) {
  if (input.ends_with(unread)) return;
  if (unread.ends_with(input)) unread.remove_suffix(input.size());
  broken(Rule::kLines,
         "Your function has dropped " + shown(unread) + " from input_, but " +
             (unread == "\n" ? "an empty line is a line, too."
                             : "no call has returned that."));
}

void check_need_of_more(const std::string& input, std::string_view unread) {
  if (unread.find('\n') != kNone) {
    check_kept(input, unread);
    broken(Rule::kLines,
           "Your function receives again, although a whole line is in " +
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
    broken(Rule::kLines,
           "That is not a line: no newline is in " + shown(unread) +
               ", which is all that has arrived since the last line.");
  }
  if (line != unread.substr(0, end)) {
    broken(Rule::kLines,
           "The next line is " + shown(unread.substr(0, end)) +
               ". Received, and not returned yet: " + shown(unread) + ".");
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
  if (kernel.cause == 0 && !kernel.has_seen_fin && unread.size() <= kLimit) {
    broken(Rule::kTruth,
           "Nothing has failed, there is time left, and the line is within "
           "kLongestLineBytes.");
  }
}

struct Client {
  std::string_view unread() const {
    const Socket& socket = kernel.open[stream->number];
    return std::string_view(socket.arrived)
        .substr(returned, socket.received - returned);
  }

  SocketStream* stream = nullptr;
  std::optional<LineConnection> connection = {};
  std::size_t returned = 0;
};

void connect(Client& client, int descriptor) {
  draw_lines(kernel.open[descriptor]);
  client = {.stream = new SocketStream(descriptor)};
  client.connection = LineConnection(std::unique_ptr<Stream>(client.stream));
  client.stream->before_receive = [&client] {
    check_need_of_more(client.connection->input_, client.unread());
  };
}

// Checks one call of receive(). Returns whether the connection can go on, which
// it can after a line or a timeout.
bool try_receive(Client& client, const std::string& call) {
  const Deadline deadline = draw_deadline();
  client.stream->error.clear();
  kernel.descriptor = client.stream->number;
  kernel.has_seen_fin = false;

  enter(call);
  const auto line = client.connection->receive(deadline);
  leave(line ? shown(*line) : "the failure \"" + line.error().message + '"');
  if (const std::string& input = client.connection->input_; !input.empty()) {
    note("(input_ is now " + shown(input) + ")");
  }

  if (line) {
    check_line(*line, client.unread());
    client.returned += line->size() + 1;
    check_kept(client.connection->input_, client.unread());
    return true;
  }
  client.stream->check_passed_on(&line.error());
  check_failure(line.error(), client.unread());
  const bool goes_on = kernel.cause == 0 && !kernel.has_seen_fin &&
                       client.unread().size() <= kLimit;
  if (goes_on) check_kept(client.connection->input_, client.unread());
  return goes_on;
}

void trial() {
  boot();
  // The clients are static, because they may hold megabytes, and broken() runs
  // no destructor.
  static std::array<Client, 2> clients;
  connect(clients[0], kernel.descriptor);
  const bool has_two = one_in(2);
  if (has_two) connect(clients[1], open_new(Socket::kConnected));
  draw_signals();
  for (int calls = 0; calls < (has_two ? 12 : 8); ++calls) {
    const bool is_second = has_two && one_in(2);
    if (!try_receive(
            clients[is_second],
            is_second ? "receive() of a second connection" : "receive()")) {
      return;
    }
  }
}

TEST(framing_keeps_the_rules_in_a_thousand_simulated_worlds) {
  run_trials(trial);
}

}  // namespace raft::line_trial_test
