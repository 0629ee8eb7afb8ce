// Tests that a Recording keeps the newest events within a memory limit.
#include "learn/console/recording.h"

#include "tests/support/test.h"

namespace raft::recording_test {

using namespace std::string_literals;

TEST(events_are_told_once_and_in_order) {
  Recording recording;
  CPPUNIT_ASSERT_EQUAL(""s, recording.after(0).events);

  recording.add({"{1}", "{2}"});
  CPPUNIT_ASSERT_EQUAL("{1},{2}"s, recording.after(0).events);
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{2}, recording.after(0).next);

  recording.add({"{3}"});
  CPPUNIT_ASSERT_EQUAL("{3}"s, recording.after(2).events);
  CPPUNIT_ASSERT_EQUAL(""s, recording.after(3).events);
  CPPUNIT_ASSERT_EQUAL("{1}\n{2}\n{3}\n"s, recording.lines());
}

// A batch still has at least one event, however large that is.
TEST(a_batch_has_a_size_limit) {
  Recording recording;
  const std::string large(Recording::kBatchBytesMax, 'x');
  recording.add({large, "{2}", large});

  CPPUNIT_ASSERT_EQUAL(std::uint64_t{1}, recording.after(0).next);
  CPPUNIT_ASSERT_EQUAL("{2}"s, recording.after(1).events);
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{3}, recording.after(2).next);
}

// A reader that asks for dropped events learns how many it has missed.
TEST(the_oldest_events_are_forgotten) {
  constexpr std::size_t kBytes = 100'000;
  Recording recording(kBytes);

  for (int i = 0; i < 10'000; ++i) recording.add({std::to_string(i)});

  const std::size_t kept = recording.end() - recording.after(0).lost;
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{10'000}, recording.end());
  CPPUNIT_ASSERT(kept * sizeof(std::string) < kBytes);
  CPPUNIT_ASSERT(kept > 1000);
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{10'000}, recording.after(0).next);
  CPPUNIT_ASSERT(recording.lines().ends_with("\n9998\n9999\n"));
}

// A page may outlive its launcher, and then polls the next launcher.
TEST(a_number_from_another_recording_starts_over) {
  Recording recording;
  recording.add({"{1}"});

  const Recording::Batch batch = recording.after(500);

  CPPUNIT_ASSERT_EQUAL("{1}"s, batch.events);
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{1}, batch.next);
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{0}, batch.lost);
}

}  // namespace raft::recording_test
