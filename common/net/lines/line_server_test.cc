// Answers in order, and no client that harms another one.
#include "common/net/lines/line_server.h"

#include <atomic>
#include <deque>
#include <filesystem>
#include <future>
#include <sys/resource.h>
#include <thread>

#include "common/deadline.h"
#include "tests/support/raw_connection.h"
#include "tests/support/test.h"
#include "tests/support/wait_until.h"

namespace raft::line_server_test {

using namespace std::string_literals;

using Client = RawConnection;

std::string in_brackets(std::string_view line) {
  return "<" + std::string(line) + ">";
}

LineServerOptions on_any_port() {
  return {.address = "127.0.0.1:0",
          .handler = in_brackets,
          .too_long_answer = "too long",
          .too_many_answer = "too many"};
}

// A server for all tests that need no other one: it takes a moment to stop.
LineServer& shared_server() {
  static LineServer server(on_any_port());
  return server;
}

// Where handlers wait until the test lets them go on.
class Gate {
 public:
  void pass() {
    arrived_.set_value();
    opened_.get_future().wait();
  }

  void await_arrival() { arrived_.get_future().wait(); }
  void open() { opened_.set_value(); }

 private:
  std::promise<void> arrived_;
  std::promise<void> opened_;
};

struct Fixture : Test {
  void setUp() override {
    options_.handler = [this](std::string_view line) {
      if (line == "slow") gate_.pass();
      return in_brackets(line);
    };
  }

  Gate gate_;
  LineServerOptions options_ = on_any_port();
};

// A client need not wait for its answers.
TEST(a_thousand_lines_in_one_write_are_answered_in_order) {
  LineServer& server = shared_server();
  Client client(server.port());
  std::string lines;
  for (int i = 0; i < 1000; ++i) lines += std::to_string(i) + '\n';

  client.send(lines);

  for (int i = 0; i < 1000; ++i) {
    CPPUNIT_ASSERT_EQUAL(in_brackets(std::to_string(i)), client.receive_line());
  }
}

// What stood before it is answered, what comes after it is not.
TEST(a_line_that_is_one_byte_too_long_ends_the_connection) {
  options_.line_bytes_max = 1000;
  LineServer server(options_);
  for (const std::size_t bytes : {1001, 1002, 100'000}) {
    Client client(server.port());
    client.send("a\n" + std::string(bytes, 'x') + "\nb\n");

    CPPUNIT_ASSERT_EQUAL("<a>"s, client.receive_line());
    CPPUNIT_ASSERT_EQUAL("too long"s, client.receive_line());
    CPPUNIT_ASSERT_EQUAL(""s, client.rest());
  }
}

// It could have lines in its body.
TEST(a_request_of_a_browser_ends_the_connection) {
  Client client(shared_server().port());
  client.send("POST / HTTP/1.1\r\nHost: localhost:7001\r\n\r\nb\n");

  CPPUNIT_ASSERT_EQUAL("<POST / HTTP/1.1\r>"s, client.receive_line());
  CPPUNIT_ASSERT_EQUAL("<Host: localhost:7001\r>"s, client.receive_line());
  CPPUNIT_ASSERT_EQUAL(""s, client.rest());
}

// The client reads its answer only after it has sent all of it; a connection
// that was closed at once would have been reset before.
TEST(a_line_that_never_ends_is_drained_and_answered_readably) {
  options_.line_bytes_max = 1000;
  LineServer server(options_);
  Client client(server.port());

  const std::string megabyte(1024 * 1024, 'x');
  for (int i = 0; i < 16; ++i) client.send(megabyte);

  CPPUNIT_ASSERT_EQUAL("too long"s, client.receive_line());
  CPPUNIT_ASSERT_EQUAL(""s, client.rest());
}

// Half a put would put something else.
TEST(an_incomplete_last_line_is_ignored) {
  std::atomic<int> calls = 0;
  options_.handler = [&calls](std::string_view line) {
    ++calls;
    return in_brackets(line);
  };
  LineServer server(options_);
  Client client(server.port());
  client.send("a\nhalf");
  client.half_close();

  CPPUNIT_ASSERT_EQUAL("<a>"s, client.receive_line());
  CPPUNIT_ASSERT_EQUAL(""s, client.rest());
  CPPUNIT_ASSERT_EQUAL(1, calls.load());
}

// One byte at a time, and others are answered after each.
TEST(a_slow_client_holds_up_no_other) {
  LineServer& server = shared_server();
  Client trickling(server.port());
  Client other(server.port());

  for (const char c : "one byte at a time"s) {
    trickling.send({&c, 1});
    CPPUNIT_ASSERT_EQUAL("<x>"s, other.ask_line("x"));
  }

  CPPUNIT_ASSERT_EQUAL("<one byte at a time>"s, trickling.ask_line(""));
}

// A write waits for a majority, and meanwhile others read.
TEST(a_slow_handler_holds_up_its_own_connection_only) {
  LineServer server(options_);
  Client slow(server.port());
  Client other(server.port());
  slow.send("slow\nnext\n");
  gate_.await_arrival();

  CPPUNIT_ASSERT_EQUAL("<x>"s, other.ask_line("x"));
  gate_.open();
  CPPUNIT_ASSERT_EQUAL("<slow>"s, slow.receive_line());
  CPPUNIT_ASSERT_EQUAL("<next>"s, slow.receive_line());
}

// With a small pool of threads they would.
TEST(five_hundred_silent_clients_keep_no_other_out) {
  LineServer& server = shared_server();
  std::deque<Client> silent;
  for (int i = 0; i < 500; ++i) silent.emplace_back(server.port());

  CPPUNIT_ASSERT_EQUAL("<x>"s, Client(server.port()).ask_line("x"));
  CPPUNIT_ASSERT_EQUAL("<y>"s, silent.front().ask_line("y"));
  CPPUNIT_ASSERT_EQUAL("<z>"s, silent.back().ask_line("z"));
}

// Each has a stack, which is more memory than an idle connection may hold.
TEST(the_threads_of_clients_that_have_left_end) {
  const auto threads = [] {
    return std::ranges::distance(
        std::filesystem::directory_iterator("/proc/self/task"));
  };
  const LineServer server(on_any_port());
  const auto before = threads();
  std::deque<Client> clients;
  for (int i = 0; i < 50; ++i) {
    clients.emplace_back(server.port()).ask_line("x");
  }

  clients.clear();

  wait_until("the threads end", [&] { return threads() <= before; });
}

// It is told why, and the next one is served when a place is free again.
TEST(one_connection_too_many_is_refused_readably) {
  options_.connections_max = 2;
  LineServer server(options_);
  Client first(server.port());
  Client second(server.port());
  CPPUNIT_ASSERT_EQUAL("<a>"s, first.ask_line("a"));
  CPPUNIT_ASSERT_EQUAL("<b>"s, second.ask_line("b"));

  Client third(server.port());
  third.send("c\n" + std::string(1024 * 1024, 'x'));
  CPPUNIT_ASSERT_EQUAL("too many"s, third.receive_line());
  CPPUNIT_ASSERT_EQUAL(""s, third.rest());

  first.half_close();
  CPPUNIT_ASSERT_EQUAL(""s, first.rest());
  CPPUNIT_ASSERT_EQUAL("<d>"s, Client(server.port()).ask_line("d"));
  CPPUNIT_ASSERT_EQUAL("<e>"s, second.ask_line("e"));
}

// Its answers fill what lies between it and the server, and no more.
TEST(a_client_that_never_reads_holds_up_no_other) {
  options_.handler = [](std::string_view line) {
    return line == "long" ? std::string(1024 * 1024, 'x') : in_brackets(line);
  };
  LineServer server(options_);
  Client never_reads(server.port());
  for (int i = 0; i < 20; ++i) never_reads.send("long\n");
  Client other(server.port());

  for (int i = 0; i < 10; ++i) {
    CPPUNIT_ASSERT_EQUAL("<x>"s, other.ask_line("x"));
  }
}

// Before its answer, and in the middle of a line.
TEST(a_client_that_vanishes_harms_no_other) {
  LineServer& server = shared_server();
  Client other(server.port());
  for (const char* data : {"", "half a line", "a\nb\nc\n"}) {
    Client client(server.port());
    client.send(data);
    client.vanish();
    CPPUNIT_ASSERT_EQUAL("<x>"s, other.ask_line("x"));
  }
}

// So that forgotten connections do not pile up.
TEST(a_silent_connection_is_closed_after_the_idle_timeout) {
  options_.idle_timeout_ms = 10;
  LineServer server(options_);
  Client client(server.port());

  CPPUNIT_ASSERT_EQUAL(""s, client.rest());
}

// Also what lies in the kernel's buffer while a handler works.
TEST(stop_answers_requests_that_have_arrived) {
  LineServer server(options_);
  Client client(server.port());
  client.send("slow\na\n");
  gate_.await_arrival();
  client.send("b\nc\nhalf");

  std::thread stopping([&server] { server.stop(); });
  gate_.open();

  for (const char* line : {"slow", "a", "b", "c"}) {
    CPPUNIT_ASSERT_EQUAL(in_brackets(line), client.receive_line());
  }
  stopping.join();
}

// Long before their idle timeout, which this test would not live to see.
TEST(stop_ends_idle_connections) {
  LineServer server(on_any_port());
  std::deque<Client> clients;
  for (int i = 0; i < 20; ++i) clients.emplace_back(server.port());
  for (Client& client : clients) client.ask_line("x");

  server.stop();

  for (Client& client : clients) CPPUNIT_ASSERT_EQUAL(""s, client.rest());
}

// Who was refused and does not go is drained for half a minute otherwise.
TEST(stop_does_not_wait_for_a_client_that_got_an_error) {
  options_.connections_max = 1;
  options_.stop_timeout_ms = 20'000;
  options_.stop_silence_ms = 10;
  LineServer server(options_);
  Client first(server.port());
  CPPUNIT_ASSERT_EQUAL("<x>"s, first.ask_line("x"));
  Client second(server.port());
  CPPUNIT_ASSERT_EQUAL("too many"s, second.receive_line());

  const auto start = Clock::now();
  server.stop();

  CPPUNIT_ASSERT(Clock::now() - start < std::chrono::seconds(15));
}

// It would hold the server until its idle timeout, five minutes later.
TEST(stop_gives_up_a_client_that_never_reads) {
  constexpr std::size_t kResponseBytes = 1 << 26;  // more than sockets buffer
  options_.handler = [](std::string_view) {
    return std::string(kResponseBytes, 'x');
  };
  options_.stop_timeout_ms = 50;
  LineServer server(options_);
  Client client(server.port());
  client.send("a\nb\n");
  client.await_arrival();

  server.stop();

  CPPUNIT_ASSERT(client.rest().size() < kResponseBytes);
}

// The disk needs descriptors, too. Here the clients' own ones count as well.
TEST(silent_clients_get_only_a_part_of_the_descriptors) {
  const rlimit few = {.rlim_cur = 160, .rlim_max = 160};
  CPPUNIT_ASSERT_EQUAL(0, setrlimit(RLIMIT_NOFILE, &few));
  const LineServer server(on_any_port());
  std::deque<Client> served;
  while (served.size() < 40) {
    CPPUNIT_ASSERT_EQUAL("<a>"s,
                         served.emplace_back(server.port()).ask_line("a"));
  }

  std::deque<Client> refused;
  while (refused.size() < 10) {
    CPPUNIT_ASSERT_EQUAL("too many"s,
                         refused.emplace_back(server.port()).receive_line());
  }

  CPPUNIT_ASSERT_EQUAL(""s, Client(server.port()).rest());
  CPPUNIT_ASSERT_EQUAL("<a>"s, served.front().ask_line("a"));
}

TEST(clients_that_stop_sending_or_reading_make_room_for_another) {
  constexpr std::size_t kLarge = std::size_t{32} << 20;
  LineServerOptions options = on_any_port();
  options.handler = [](std::string_view line) {
    return line == "large" ? std::string(kLarge, 'x') : "ok";
  };
  options.response_bytes = [](auto) { return 1; };
  options.budget = std::make_shared<MemoryBudget>(
      MemoryLimits{{1, 1, 1, 1, 1}, 100, 3'600'000});
  const LineServer server(options);
  Client half(server.port());
  Client deaf(server.port());
  half.send(std::string(30'000, 'x'));
  deaf.send("large\n");
  wait_until("they hold all memory", [&] {
    return options.budget->used_bytes(MemoryBudget::kInput) > 0 &&
           options.budget->used_bytes(MemoryBudget::kResponses) > 0;
  });

  CPPUNIT_ASSERT_EQUAL(
      "ok"s, Client(server.port()).ask_line(std::string(30'000, 'x')));
}

// Each line but "small" needs room, and there is none.
struct FullServer {
  explicit FullServer(std::int64_t wait_ms)
      : budget(std::make_shared<MemoryBudget>(
            MemoryLimits{.bytes = {1, 1, 1, 1, 1}, .wait_ms = wait_ms})),
        server({.address = "127.0.0.1:0",
                .handler = in_brackets,
                .response_bytes = [](auto line) { return line != "small"; },
                .overloaded_answer = "overloaded",
                .stop_timeout_ms = 50'000,
                .stop_silence_ms = 50'000,
                .budget = budget}) {
    input.set(1);
    output.set(1);
  }

  const std::shared_ptr<MemoryBudget> budget;
  MemoryBudget::Claim input{budget, MemoryBudget::kInput};
  MemoryBudget::Claim output{budget, MemoryBudget::kResponses};
  LineServer server;
};

TEST(a_line_that_has_waited_too_long_is_refused_with_those_behind_it) {
  const FullServer full(1);
  Client client(full.server.port());

  client.send("small\nlarge\nsmall\n");

  CPPUNIT_ASSERT_EQUAL("<small>"s, client.receive_line());
  CPPUNIT_ASSERT_EQUAL("overloaded"s, client.receive_line());
  CPPUNIT_ASSERT_EQUAL("overloaded"s, client.receive_line());
  CPPUNIT_ASSERT_EQUAL("<small>"s, client.ask_line("small"));
  client.send(std::string(30'000, 'x') + "\nsmall\n");
  CPPUNIT_ASSERT_EQUAL("overloaded\n"s, client.rest());
}

TEST(a_server_that_stops_ends_each_wait_for_room) {
  FullServer full(3'600'000);
  Client client(full.server.port());
  client.send("large\n");
  wait_until("it waits", [] { return memory_shortages.waits > 0; });

  full.server.stop();

  CPPUNIT_ASSERT_EQUAL("overloaded\n"s, client.rest());
}

// Many clients read only when they have sent all. A reset would make
// sendBytes() throw, because the rest is more than the kernel's buffers take.
TEST(a_line_that_is_refused_at_the_stop_may_be_sent_to_its_end) {
  FullServer full(3'600'000);
  const std::string line(std::size_t{16} << 20, 'x');
  std::jthread stopping;
  Poco::Net::StreamSocket client({"127.0.0.1", full.server.port()});
  client.sendBytes(line.data(), 30'000);
  wait_until("it waits", [] { return memory_shortages.waits > 0; });

  stopping = std::jthread([&full] { full.server.stop(); });
  wait_until("it is refused", [&] { return client.available() > 0; });
  client.sendBytes(line.data(), static_cast<int>(line.size()), MSG_NOSIGNAL);

  std::string response(10, ' ');
  client.receiveBytes(response.data(), 10);
  CPPUNIT_ASSERT_EQUAL("overloaded"s, response);
}

}  // namespace raft::line_server_test
