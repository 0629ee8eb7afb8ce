// Tests that a console gets all of a node's rare events, and a limited number
// of its frequent ones.
#include "common/trace/trace_pipe.h"

#include <algorithm>
#include <csignal>
#include <cstdlib>
#include <fcntl.h>
#include <map>
#include <optional>
#include <sstream>
#include <unistd.h>
#include <utility>
#include <vector>

#include "common/json.h"
#include "common/trace/trace.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"
#include "tests/support/wait_until.h"

namespace raft::trace_pipe_test {

using namespace std::string_literals;

// A pipe with room for all lines of a test.
class Pipe {
 public:
  Pipe() {
    CPPUNIT_ASSERT_EQUAL(0, pipe2(ends_, O_NONBLOCK));
    fcntl(ends_[1], F_SETPIPE_SZ, 1 << 20);
  }
  ~Pipe() { close(ends_[0]); }

  // The write end. The TracePipe that gets it closes it.
  int end() const { return ends_[1]; }

  void close_reader() { close(std::exchange(ends_[0], -1)); }

  // The lines since the last call, each a JSON object.
  std::vector<JsonObject> events() const {
    std::string text;
    char chunk[4096];
    for (ssize_t size = 0; (size = read(ends_[0], chunk, sizeof chunk)) > 0;) {
      text.append(chunk, static_cast<std::size_t>(size));
    }
    std::vector<JsonObject> events;
    std::istringstream lines(text);
    for (std::string line; std::getline(lines, line);) {
      const auto event = JsonObject::parse(line);
      CPPUNIT_ASSERT_MESSAGE(line, event);
      events.push_back(*event);
    }
    return events;
  }

 private:
  int ends_[2] = {};
};

using Counts = std::map<std::string, std::uint64_t>;

// A node's trace with such a pipe, at a time that the test sets.
struct Node {
  explicit Node(const std::string& file = "") {
    setenv(kTracePipeVariable, std::to_string(pipe.end()).c_str(), 1);
    trace.emplace(file, 7, [this] { return now_us; });
    unsetenv(kTracePipeVariable);
  }

  // Counts the pipe's new lines by event. For "busy", sums up the skipped
  // lines.
  Counts counts() const {
    Counts result;
    for (const JsonObject& event : pipe.events()) {
      const std::string name = *event.string("event");
      result[name] += name == "busy" ? *event.number("skipped") : 1;
    }
    return result;
  }

  // Traces `lines` messages in one time slice, and counts what the pipe got.
  Counts write_slice(std::uint64_t lines) {
    for (std::uint64_t i = 0; i < lines; ++i) {
      trace->write("send", JsonWriter());
    }
    now_us += TracePipe::kSliceUs;
    return counts();
  }

  Pipe pipe;
  std::uint64_t now_us = 0;
  std::optional<Trace> trace;
};

// The pipe's lines have the same format as those of a trace file.
TEST(a_quiet_node_tells_everything) {
  Node node;

  for (node.now_us = 0; node.now_us < 10'000'000; node.now_us += 1000) {
    node.trace->write("send", JsonWriter().add("to", std::uint64_t{2}));
    const auto events = node.pipe.events();
    CPPUNIT_ASSERT_EQUAL(std::size_t{1}, events.size());
    CPPUNIT_ASSERT_EQUAL("send"s, *events[0].string("event"));
    CPPUNIT_ASSERT_EQUAL(std::uint64_t{7}, *events[0].number("node"));
    CPPUNIT_ASSERT_EQUAL(node.now_us, *events[0].number("time_us"));
    CPPUNIT_ASSERT_EQUAL(std::uint64_t{2}, *events[0].number("to"));
  }
}

// The written and the skipped lines add up to all events. A node that stays
// busy has a lower limit in the following slices.
TEST(a_busy_node_tells_how_much_it_leaves_out) {
  Node node;

  CPPUNIT_ASSERT(node.write_slice(1000) == Counts({{"send", 100}}));
  CPPUNIT_ASSERT(node.write_slice(1000) ==
                 Counts({{"send", 4}, {"busy", 900}}));
  CPPUNIT_ASSERT(node.write_slice(3) == Counts({{"send", 3}, {"busy", 996}}));
  CPPUNIT_ASSERT(node.write_slice(1000) == Counts({{"send", 100}}));
}

// An idle leader of five has eight lines in each slice. A burst, as after a
// pause, does not make it a busy one.
TEST(a_node_is_busy_no_longer_than_its_burst) {
  Node node;
  node.write_slice(1000);

  CPPUNIT_ASSERT(node.write_slice(8) == Counts({{"send", 4}, {"busy", 900}}));
  CPPUNIT_ASSERT(node.write_slice(8) == Counts({{"send", 8}, {"busy", 4}}));
  for (int i = 0; i < 200; ++i) {
    CPPUNIT_ASSERT(node.write_slice(8) == Counts({{"send", 8}}));
  }
}

TEST(a_silence_ends_a_burst) {
  Node node;
  node.write_slice(1000);
  node.write_slice(0);

  CPPUNIT_ASSERT(node.write_slice(8) == Counts({{"send", 8}, {"busy", 900}}));
}

// An election under load is seen whole.
TEST(a_rare_event_is_never_left_out) {
  Node node;
  for (int i = 0; i < 1000; ++i) node.trace->write("apply", JsonWriter());
  node.counts();

  for (const std::string event :
       {"start", "term", "vote", "role", "snapshot", "configuration"}) {
    node.trace->write(event.c_str(), JsonWriter());
    const auto events = node.pipe.events();
    CPPUNIT_ASSERT_EQUAL_MESSAGE(event, std::size_t{1}, events.size());
    CPPUNIT_ASSERT_EQUAL(event, *events[0].string("event"));
  }
}

// Not building the line makes skipping cheap. The logical clock still advances.
TEST(a_line_that_is_left_out_is_never_made) {
  Node node;
  std::uint64_t made = 0;
  std::uint64_t clock = 0;

  for (int i = 0; i < 1000; ++i) {
    clock = node.trace->write("receive", [&] {
      ++made;
      return JsonWriter();
    });
  }

  CPPUNIT_ASSERT_EQUAL(TracePipe::kLinesMax, made);
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{1000}, clock);
}

// A value of a megabyte would fill the pipe, and the node would wait.
TEST(a_long_line_is_shortened) {
  Node node;

  node.trace->write("apply",
                    JsonWriter()
                        .add("index", std::uint64_t{5})
                        .add("command", std::string(1 << 20, 'x')));

  const auto events = node.pipe.events();
  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, events.size());
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{5}, *events[0].number("index"));
  CPPUNIT_ASSERT(events[0].string("command")->size() < 1000);
}

// A learner's --trace lacks nothing.
TEST(a_file_gets_all_lines) {
  const TemporaryDirectory directory;
  const std::string file = directory.file("trace");
  Node node(file);

  for (int i = 0; i < 1000; ++i) node.trace->write("commit", JsonWriter());

  const std::string text = text_of_file(file);
  CPPUNIT_ASSERT_EQUAL(std::ptrdiff_t{1000},
                       std::count(text.begin(), text.end(), '\n'));
  CPPUNIT_ASSERT_EQUAL(std::size_t{100}, node.pipe.events().size());
}

// A launcher may be killed.
TEST(a_node_outlives_its_reader) {
  std::signal(SIGPIPE, SIG_IGN);  // as in each server
  Node node;
  node.pipe.close_reader();

  CPPUNIT_ASSERT_EQUAL(std::uint64_t{1},
                       node.trace->write("send", JsonWriter()));
}

// The environment variable may have been inherited from another process.
TEST(a_variable_that_names_no_pipe_is_ignored) {
  for (const char* text : {"", "x", "-1", "999999", "99999999999"}) {
    setenv(kTracePipeVariable, text, 1);
    const Trace trace("", 1);
    unsetenv(kTracePipeVariable);
    CPPUNIT_ASSERT_MESSAGE(text, !trace.is_on());
  }
}

}  // namespace raft::trace_pipe_test
