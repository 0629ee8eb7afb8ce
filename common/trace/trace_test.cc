// Events as lines, in the order of a Lamport clock.
#include "common/trace/trace.h"

#include <fcntl.h>
#include <filesystem>
#include <map>
#include <sstream>
#include <sys/stat.h>
#include <thread>
#include <unistd.h>
#include <vector>

#include "tests/support/program.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"

namespace raft::trace_test {

using namespace std::string_literals;

// The lines of `file`, each of which must be a JSON object.
std::vector<JsonObject> events_in(const std::string& file) {
  std::vector<JsonObject> events;
  std::istringstream lines(text_of_file(file));
  for (std::string line; std::getline(lines, line);) {
    const auto event = JsonObject::parse(line);
    CPPUNIT_ASSERT_MESSAGE(line, event);
    events.push_back(*event);
  }
  return events;
}

int mode_of(const std::string& file) {
  return static_cast<int>(std::filesystem::status(file).permissions());
}

struct Fixture : Test {
  const TemporaryDirectory directory_;
  const std::string file_ = directory_.file("trace");
};

// Before them stand the event, the node and both clocks.
TEST(an_event_is_a_line_with_its_own_fields_last) {
  Trace(file_, 3).write(
      "send", JsonWriter().add("to", std::uint64_t{2}).add("type", "vote\n"));

  const std::string text = text_of_file(file_);
  CPPUNIT_ASSERT(text.starts_with(R"({"event":"send","node":3,"time_us":)"));
  CPPUNIT_ASSERT(
      text.ends_with(",\"clock\":1,\"to\":2,\"type\":\"vote\\n\"}\n"));
  constexpr std::uint64_t kYear2020Us = 1'577'836'800'000'000;
  CPPUNIT_ASSERT(*events_in(file_)[0].number("time_us") > kYear2020Us);
}

// A simulator has its own.
TEST(the_time_can_be_another_than_that_of_the_wall) {
  std::uint64_t now = 0;
  Trace trace(file_, 1, [&now] { return now; });

  for (now = 7; now < 10; ++now) trace.write("tick", JsonWriter());

  CPPUNIT_ASSERT_EQUAL(R"({"event":"tick","node":1,"time_us":7,"clock":1})"
                       "\n"
                       R"({"event":"tick","node":1,"time_us":8,"clock":2})"
                       "\n"
                       R"({"event":"tick","node":1,"time_us":9,"clock":3})"
                       "\n"s,
                       text_of_file(file_));
}

// A process that is killed loses nothing.
TEST(an_event_is_in_the_file_at_once) {
  Trace trace(file_, 1);
  for (std::size_t i = 1; i <= 3; ++i) {
    trace.write("tick", JsonWriter());
    CPPUNIT_ASSERT_EQUAL(i, events_in(file_).size());
  }
}

// An older message turns nothing back (Lamport 1978).
TEST(events_after_a_message_have_a_later_clock) {
  Trace trace("", 1);
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{1}, trace.write("a", JsonWriter()));
  trace.observe(10);
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{11}, trace.write("b", JsonWriter()));
  trace.observe(5);
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{12}, trace.write("c", JsonWriter()));
  trace.observe(12);
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{13}, trace.write("d", JsonWriter()));
}

// A restart adds to it.
TEST(a_file_is_appended_to) {
  directory_.write("trace", "{\"event\":\"old\"}\n");
  Trace(file_, 1).write("first", JsonWriter());
  Trace(file_, 2).write("second", JsonWriter());

  const auto events = events_in(file_);
  CPPUNIT_ASSERT_EQUAL(std::size_t{3}, events.size());
  CPPUNIT_ASSERT_EQUAL("old"s, *events[0].string("event"));
  CPPUNIT_ASSERT_EQUAL("first"s, *events[1].string("event"));
  CPPUNIT_ASSERT_EQUAL("second"s, *events[2].string("event"));
}

// A trace has users' values.
TEST(only_the_owner_may_read_a_new_trace) {
  ::umask(0);

  const Trace trace(file_, 1);

  CPPUNIT_ASSERT_EQUAL(0600, mode_of(file_));
}

TEST(an_existing_file_becomes_private_before_the_first_event) {
  CPPUNIT_ASSERT_EQUAL(0, ::chmod(directory_.write("trace", "").c_str(), 0666));

  const Trace trace(file_, 1);

  CPPUNIT_ASSERT_EQUAL(0600, mode_of(file_));
}

// The same holds for a device, such as /dev/null, which other users need.
TEST(a_pipe_keeps_its_mode) {
  ::umask(0);
  CPPUNIT_ASSERT_EQUAL(0, ::mkfifo(file_.c_str(), 0666));
  const int reader = ::open(file_.c_str(), O_RDONLY | O_NONBLOCK);

  const Trace trace(file_, 1);

  CPPUNIT_ASSERT_EQUAL(0666, mode_of(file_));
  ::close(reader);
}

// Three nodes with two threads each share a file; lines longer than a pipe's
// or a stream's usual buffer, too.
TEST(many_writers_keep_their_lines_whole_and_in_order) {
  std::vector<std::thread> threads;
  Trace first(file_, 1);
  Trace second(file_, 2);
  Trace third(file_, 3);
  for (Trace* trace : {&first, &first, &second, &second, &third, &third}) {
    threads.emplace_back([trace] {
      for (std::size_t i = 0; i < 50; ++i) {
        trace->write("e", JsonWriter().add("x", std::string(i * 200, 'x')));
      }
    });
  }
  for (std::thread& thread : threads) thread.join();

  std::map<std::uint64_t, std::uint64_t> clocks;
  for (const JsonObject& event : events_in(file_)) {
    std::uint64_t& clock = clocks[*event.number("node")];
    CPPUNIT_ASSERT_EQUAL(++clock, *event.number("clock"));
  }
  for (const std::uint64_t node : {1, 2, 3}) {
    CPPUNIT_ASSERT_EQUAL(std::uint64_t{100}, clocks[node]);
  }
}

// Before anything else happens.
TEST(a_file_that_cannot_be_written_is_named) {
  const std::string file = directory_.file("no/such/directory");

  const Finished finished = run_to_end({kTestProgram, "trace", file});

  CPPUNIT_ASSERT_EQUAL("exited with status 1"s, describe(finished.status));
  CPPUNIT_ASSERT_EQUAL("error: cannot write the trace " + file +
                           ": No such file or directory; nothing was "
                           "changed. Choose another file for --trace\n",
                       finished.error);
}

// A full disk does not end a node, but a reader of the trace must know.
TEST(events_that_cannot_be_written_are_reported_once) {
  const Finished finished = run_to_end({kTestProgram, "trace", "/dev/full"});

  CPPUNIT_ASSERT_EQUAL("exited with status 0"s, describe(finished.status));
  CPPUNIT_ASSERT_EQUAL(
      "error: cannot write the trace /dev/full: No space left on device; it "
      "lacks events from here on, and the node continues\n"s,
      finished.error);
}

}  // namespace raft::trace_test
