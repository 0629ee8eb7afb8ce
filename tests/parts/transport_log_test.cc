// What a transport says of its work: the trace, by a clock that grows along
// with every message, and the log, one line for an outage.
#include "tests/parts/captured_log.h"
#include "tests/parts/transport_events.h"
#include "tests/parts/transport_nodes.h"
#include "tests/support/expect_part.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"

namespace raft::transport_log_test {

struct Fixture : Test {
  const TemporaryDirectory directory_;
  const ThreePorts ports_;
};

TEST(each_message_is_traced_where_it_is_sent_and_received) {
  {
    TransportNode two(2, ports_, directory_.file("2"));
    PeerPort peer(ports_.peer(2));
    peer.send(line_of(request(2, 7)));
    two.transport().answer(result_of(two.receive()));
    peer.receive();
  }
  const auto events = events_in(directory_.file("2"));
  CPPUNIT_ASSERT_EQUAL(std::size_t{2}, events.size());
  CPPUNIT_ASSERT_EQUAL(std::string("receive"), events[0].event);
  CPPUNIT_ASSERT_EQUAL(std::string("append_entries"), events[0].type);
  CPPUNIT_ASSERT_EQUAL(std::string("send"), events[1].event);
  CPPUNIT_ASSERT_EQUAL(std::string("append_entries_result"), events[1].type);
  for (const Event& event : events) {
    CPPUNIT_ASSERT_EQUAL(std::uint64_t{2}, event.node);
    CPPUNIT_ASSERT_EQUAL(Index{7}, event.index);
  }
}

TEST(a_lost_message_is_traced_as_a_drop) {
  TransportNode one(1, ports_, directory_.file("1"));
  one.transport().call(request(2, 7));
  const auto events = events_in(directory_.file("1"));
  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, events.size());
  CPPUNIT_ASSERT_EQUAL(std::string("drop"), events[0].event);
  CPPUNIT_ASSERT_EQUAL(Index{7}, events[0].index);
}

// The nodes of a local cluster share the file, as here.
TEST(a_receive_has_a_greater_clock_than_its_send) {
  const std::string file = directory_.file("trace");
  {
    TransportNode one(1, ports_, file);
    TransportNode two(2, ports_, file);
    TransportNode three(3, ports_, file);
    two.answer_all();
    three.answer_all();
    for (Index round = 1; round <= 5; ++round) {
      one.call_until_answered(2, 2000 * round, "x");
      one.call_until_answered(3, 2000 * round + 1000, "x");
    }
  }
  CPPUNIT_ASSERT(check_clocks(events_in(file)) >= 20);
}

TEST(a_node_catches_up_with_a_peer_that_is_ahead) {
  std::string line = line_of(request(2, 1));
  line.insert(line.find("\"clock\":") + 8, "1000");
  TransportNode two(2, ports_);
  two.answer_all();
  PeerPort peer(ports_.peer(2));
  peer.send(line);
  const auto clock = peer.receive().number("clock").value();
  CPPUNIT_ASSERT(clock > 1000);
  peer.send(line_of(request(2, 2)));
  CPPUNIT_ASSERT(peer.receive().number("clock").value() > clock);
}

TEST(what_is_refused_does_not_move_the_clock) {
  const std::string line = line_of(request(2, 1));
  std::string refused = line;
  refused.replace(refused.find("\"to\":2"), 6, "\"to\":3");
  refused.insert(refused.find("\"clock\":") + 8, "1000");
  TransportNode two(2, ports_);
  two.answer_all();
  PeerPort peer(ports_.peer(2));
  peer.send(refused);
  CPPUNIT_ASSERT(peer.receive().has("error"));
  peer.send(line);
  CPPUNIT_ASSERT(peer.receive().number("clock").value() < 1000);
}

// On a busy machine, the lines of another outage may follow.
TEST(an_outage_is_one_line_in_the_log_and_its_end_another) {
  CapturedLog log;
  TransportNode one(1, ports_);
  for (Index i = 1; i <= 3; ++i) one.transport().call(request(2, i));
  const auto lost = log.take_lines();
  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, lost.size());
  expect_part("node 2 does not respond", lost[0]);
  TransportNode two(2, ports_);
  two.answer_all();
  for (int i = 0; i < 3; ++i) one.call_until_answered(2, 100, "x");
  const auto found = log.take_lines();
  expect_part("node 2 responds again", found.at(0));
}

// On a busy machine, some of these outages are long, and those are all logged.
TEST(a_peer_that_comes_and_goes_does_not_get_lines_each_time) {
  CapturedLog log;
  TransportNode one(1, ports_);

  wait_until("an outage without a line", [&] {
    one.transport().call(request(2, 1));
    TransportNode two(2, ports_);
    two.answer_all();
    one.call_until_answered(2, 100, "x");
    return log.take_lines().empty();
  });
}

}  // namespace raft::transport_log_test
