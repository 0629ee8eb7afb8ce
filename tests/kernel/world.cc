#include "tests/kernel/world.h"

#include <algorithm>
#include <cerrno>
#include <netinet/in.h>

namespace raft::simulated {
namespace {

// A peer that trickles moves a few bytes up to kDrops times. That can outlast a
// deadline, and so exposes a timeout that wrongly restarts at each step, if the
// timeout is longer than kDropPause.
constexpr std::size_t kDrops = 150;
constexpr Time kDropPause = 30 * kMs;

std::size_t draw_room() {
  return one_of<std::size_t>({1 << 24, 3, 1, 700, 4096, 65'536});
}

void fail_after(Socket& socket, Time after, int error) {
  at(after + draw_pause(), [&socket, error] { socket.fail(error); });
}

}  // namespace

Deadline draw_deadline() {
  constexpr Time kBeyondAnInt = ((Time{1} << 32) + 20) * kMs;
  const auto left = one_in(5) ? draw_pause() + 1500
                              : one_of<Time>({kSecond,
                                              100 * kMs,
                                              2'500'700,
                                              30 * kSecond,
                                              400,
                                              -kSecond,
                                              kBeyondAnInt,
                                              kNever});
  // With so distant a deadline, end the trial after 200 seconds, when all
  // events have happened. Sometimes wait for 24 days, which is almost the
  // longest timeout of poll().
  if (left >= kBeyondAnInt) {
    at(kernel.now + (one_in(4) ? 24 * 86'400 : 200) * kSecond, pass);
  }
  kernel.deadline = left == kNever ? kNever : kernel.now + left;
  if (left != kNever) {
    return Deadline(std::chrono::microseconds(kernel.deadline));
  }
  note("(the deadline is Deadline::max(), and never comes)");
  return Deadline::max();
}

Time draw_pause() {
  return one_of<Time>({0, 30 * kMs, 70 * kMs, 600 * kMs, 5 * kSecond, 20});
}

std::size_t draw_size() {
  if (one_in(150)) return (5 << 20) + 1;  // slow, and so it is rare
  return one_of<std::size_t>({10, 1, 0, 1000, 4096, 65'536, 70'001, 7});
}

std::string draw_bytes(std::size_t size) {
  const bool is_binary = one_in(2);
  constexpr std::size_t kPeriod = 26 * 26 * 3;
  std::string bytes(std::min(size, kPeriod), '\0');
  for (std::size_t i = 0; i < bytes.size(); ++i) {
    bytes[i] = is_binary && i % 3 == 1
                   ? "\0\xff\r "[i / 3 % 4]
                   : static_cast<char>('a' + (i + i / 26) % 26);
  }
  bytes.reserve(size);
  while (bytes.size() < size) bytes.append(bytes, 0, size - bytes.size());
  return bytes;
}

std::string draw_address() {
  const bool is_ipv6 = one_in(2);
  sockaddr_in6 address = {};
  address.sin6_family = is_ipv6 ? AF_INET6 : AF_INET;
  address.sin6_port = htons(one_of<std::uint16_t>({7001, 80, 65'535}));
  return {reinterpret_cast<const char*>(&address),
          is_ipv6 ? sizeof(sockaddr_in6) : sizeof(sockaddr_in)};
}

Time draw_reader(Socket& socket) {
  socket.room = one_in(4) ? 0 : draw_room();
  const bool trickles = one_in(10);
  Time time = kernel.now;
  for (std::size_t reads = trickles ? kDrops : draw(6); reads > 0; --reads) {
    time += trickles ? kDropPause : draw_pause();
    const std::size_t bytes = trickles ? 7 : draw_room();
    at(time, [&socket, bytes] { socket.room += bytes; });
  }
  return time;
}

Time draw_arrivals(Socket& socket, const std::string& bytes) {
  const bool trickles = one_in(10);
  Time time = kernel.now;
  std::string_view rest = bytes;
  for (std::size_t cuts = trickles ? kDrops : draw(6); !rest.empty(); --cuts) {
    std::size_t size = rest.size();
    if (cuts > 0 && trickles) {
      size = 1;
    } else if (cuts > 0) {
      size = 1 + draw(one_in(2) ? size : std::min<std::size_t>(size, 12));
    }
    time += trickles ? kDropPause : draw_pause();
    at(time, [&socket, piece = std::string(rest.substr(0, size))] {
      socket.arrived += piece;
    });
    rest.remove_prefix(size);
  }
  return time;
}

void draw_end_of_sending(Socket& socket, Time after) {
  if (!one_in(3)) return;
  fail_after(socket,
             after,
             one_of({ECONNRESET, EPIPE, EHOSTUNREACH, ENETUNREACH, ETIMEDOUT}));
}

void draw_end_of_receiving(Socket& socket, Time after) {
  const std::size_t end = draw(3);
  if (end == 1) {
    fail_after(socket,
               after,
               one_of({ECONNRESET, EHOSTUNREACH, ENETUNREACH, ETIMEDOUT}));
  }
  if (end == 2) at(after + draw_pause(), [&socket] { socket.has_fin = true; });
}

void draw_signals() {
  Time time = kernel.now;
  for (int count = one_of({0, 0, 1, 5, 20}); count > 0; --count) {
    time += draw_pause();
    at(time, [] { kernel.is_signalled = true; });
  }
}

void draw_second_thread(const std::function<void(int descriptor)>& job) {
  if (!one_in(6)) return;
  const int other = open_new(Socket::kConnected);
  kernel.open[other].arrived = "ANOTHER CLIENT'S BYTES";
  kernel.open[other].room = 1 << 20;
  kernel.chances_to_skip = draw(6);
  kernel.second_thread = [job, other] {
    note("(another thread calls your function for socket " +
         std::to_string(other) + ", and shares its static variables)");
    if (other > 1023) note("(an fd_set ends at descriptor 1023)");
    job(other);
    note("(the first thread goes on)");
  };
}

}  // namespace raft::simulated
