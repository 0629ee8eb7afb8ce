// Tests that TraceMerger orders events, and drops repeated heartbeats.
#include "learn/console/trace_merger.h"

#include "tests/support/test.h"

namespace raft::trace_merger_test {

using namespace std::string_literals;

using Events = std::vector<std::string>;

constexpr std::uint64_t kEnd = 1'000'000;  // later than all events

// Returns a line in the format that Trace writes. "clock" is a Lamport clock,
// and a message's "sent" is the clock of its send. Any rising number will do.
std::string line(const std::string& event,
                 std::uint64_t time_us,
                 const std::string& fields) {
  return "{\"event\":\"" + event +
         "\",\"node\":1,\"time_us\":" + std::to_string(time_us) +
         ",\"clock\":" + std::to_string(time_us) + "," + fields + "}";
}

std::string heartbeat(std::uint64_t time_us, int commit = 1) {
  return line("receive",
              time_us,
              "\"from\":2,\"sent\":" + std::to_string(time_us) +
                  ",\"type\":\"append_entries\",\"leader_commit\":" +
                  std::to_string(commit));
}

// The order covers all pipes, and the events that the nodes' launcher adds
// itself, such as "process" for a node's start or end. Newer events are held
// back, because an older one may still be in a pipe.
TEST(events_come_in_the_order_of_time) {
  TraceMerger merger;
  const std::string third = line("role", 30, "\"term\":1");
  const std::string first = line("term", 10, "\"term\":1");
  merger.read(1, third + "\n");
  merger.read(2, first + "\n");
  merger.add("process", 20, JsonWriter().add("node", std::uint64_t{3}));

  const std::string second = R"({"event":"process","time_us":20,"node":3})";
  CPPUNIT_ASSERT(Events({first, second}) == merger.take_before(30));
  CPPUNIT_ASSERT(Events({third}) == merger.take_before(31));
  CPPUNIT_ASSERT(Events() == merger.take_before(kEnd));
}

TEST(half_a_line_waits_for_the_rest) {
  TraceMerger merger;
  const std::string one = line("vote", 10, "\"for\":2");
  const std::string two = line("vote", 11, "\"for\":3");

  merger.read(1, one + "\n" + two.substr(0, 25));
  CPPUNIT_ASSERT(Events({one}) == merger.take_before(kEnd));
  merger.read(2, two + "\n");
  merger.read(1, two.substr(25) + "\n");
  CPPUNIT_ASSERT(Events({two, two}) == merger.take_before(kEnd));
}

// The short event, "again", keeps the time of arrival, from which the page
// draws the follower's election timer.
TEST(a_repeated_heartbeat_is_shortened) {
  TraceMerger merger;

  merger.read(1, heartbeat(10) + "\n" + heartbeat(11) + "\n");
  merger.read(
      1,
      heartbeat(12, /*commit=*/2) + "\n" + heartbeat(13, /*commit=*/2) + "\n");

  CPPUNIT_ASSERT(
      Events({heartbeat(10),
              R"({"event":"again","time_us":11,"node":1,"from":2})",
              heartbeat(12, /*commit=*/2),
              R"({"event":"again","time_us":13,"node":1,"from":2})"}) ==
      merger.take_before(kEnd));
}

// Each link is compared only with its own previous message.
TEST(repeated_sends_of_requests_and_results_are_dropped) {
  TraceMerger merger;
  const std::string result =
      "\"to\":2,\"type\":\"append_entries_result\",\"success\":true";
  const std::string other =
      "\"to\":3,\"type\":\"append_entries_result\",\"success\":true";
  const std::string request = "\"to\":2,\"type\":\"append_entries\"";
  std::string text;
  for (const std::uint64_t time_us : {10U, 20U}) {
    text += line("send", time_us, result) + "\n";
    text += line("send", time_us + 1, other) + "\n";
    text += line("send", time_us + 2, request) + "\n";
  }

  merger.read(1, text);

  CPPUNIT_ASSERT(Events({line("send", 10, result),
                         line("send", 11, other),
                         line("send", 12, request)}) ==
                 merger.take_before(kEnd));
}

// After a restart, neither the node nor the page knows the earlier heartbeat.
TEST(the_first_heartbeat_after_a_restart_is_kept_in_full) {
  TraceMerger merger;
  merger.read(1, heartbeat(10) + "\n" + "{\"event\":\"ro");
  merger.take_before(kEnd);

  merger.forget(1);
  merger.read(1, heartbeat(11) + "\n");

  CPPUNIT_ASSERT(Events({heartbeat(11)}) == merger.take_before(kEnd));
}

// A node that is killed in the middle of a line leaves such text.
TEST(a_line_that_is_not_an_event_is_ignored) {
  TraceMerger merger;

  merger.read(1, "\n{}\nnonsense\n{\"event\":\"role\",\"node\":1,\"time\n");

  CPPUNIT_ASSERT(Events() == merger.take_before(kEnd));
}

}  // namespace raft::trace_merger_test
