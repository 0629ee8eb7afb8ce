// Tests how MachineState decides commands from the log, and how it encodes and
// decodes snapshots.
#include "operations/machine/machine_state.h"

#include <random>

#include "common/store/state_machine.h"
#include "operations/machine/outcomes.h"
#include "tests/support/seeds.h"
#include "tests/support/test.h"

namespace raft::machine_state_test {

// Lists the state's commands as "COMMAND:OUTCOME ".
std::string text_of(const MachineState& state) {
  std::string text;
  for (const MachineCommand& command : state.commands) {
    text += command.text + ":" + command.outcome + " ";
  }
  return text;
}

MachineState after(const std::vector<std::string>& log) {
  MachineState state;
  for (std::size_t i = 0; i < log.size(); ++i) state.apply(i + 1, log[i]);
  return state;
}

std::string random_text(std::mt19937_64& random) {
  constexpr std::string_view kBytes = "\n\n\\n%?=! 12\r\xFF";
  std::string text(1 + random() % 12, ' ');
  for (char& c : text) c = kBytes[random() % kBytes.size()];
  return text;
}

TEST(the_first_note_on_a_command_counts) {
  const auto state = after({"a", "b", "c", "\n1 1\n1 =x\n2 !", "\n1 2\n2 =y"});
  CPPUNIT_ASSERT_EQUAL(std::string("a:=x b:! c: "), text_of(state));
}

// The second command was too slow on two of three nodes, and they undid it.
TEST(in_the_notes_of_release_15384488_a_majority_decides) {
  auto state = after({"a", "b", "\n3 dump", "\n3 1\n1 !\n2 =y\n3 =load"});
  state.apply(5, "\n3 2\n1 =x\n2 !");
  CPPUNIT_ASSERT_EQUAL(std::string("a:=x b:=y "), text_of(state));

  state.apply(6, "\n3 3\n2 !");

  CPPUNIT_ASSERT_EQUAL(std::string("a:=x b:! "), text_of(state));
  CPPUNIT_ASSERT(state.votes.take_revision());
}

// A node of an earlier release may have stopped before it reported a command's
// answer.
TEST(a_command_before_a_decided_one_does_not_stay_open) {
  const auto state = after(
      {"a", "b", "c", "d", note_of(1, 0, {{2, "=x"}}), note_of(1, 3, {})});
  CPPUNIT_ASSERT_EQUAL(std::string("a:~ b:=x c:~ d: "), text_of(state));
}

TEST(a_later_outcome_replaces_an_assumed_one) {
  const auto state = after({"a", "b", note_of(1, 2, {}), "\n1 2\n2 !"});
  CPPUNIT_ASSERT_EQUAL(std::string("a:~ b:! "), text_of(state));
  CPPUNIT_ASSERT(EarlierVotes(state.votes).take_revision());
}

TEST(a_malformed_note_decides_nothing) {
  const auto state = after({"a", "b", "\nx 1\n2 !", "\n1 x\n2 !", "\n1 1\n2"});
  CPPUNIT_ASSERT_EQUAL(std::string("a: b: "), text_of(state));
}

// The latest reply is kept because its client still waits for it.
TEST(replies_beyond_64_mib_are_forgotten_except_for_the_latest) {
  MachineState state;
  state.remember(1, "=a");

  state.remember(2, std::string((std::size_t{64} << 20) + 1, '='));
  CPPUNIT_ASSERT(!state.replies.contains(1) && state.replies.contains(2));

  state.remember(3, "=c");
  CPPUNIT_ASSERT(!state.replies.contains(2) && state.replies.contains(3));
}

TEST(a_snapshot_omits_replies_over_4_kib) {
  MachineState state;
  state.remember(1, std::string(4096, '='));
  state.remember(2, std::string(4097, '='));
  const MachineState copy = MachineState::decode(state.encode(2));
  CPPUNIT_ASSERT(copy.replies.contains(1) && !copy.replies.contains(2));
}

TEST(the_snapshot_of_release_15384488_is_read_whole) {
  auto state = MachineState::decode("load 5\nb\n\n7 =x\n8 !why\n9 ?c\n");
  CPPUNIT_ASSERT_EQUAL(std::string("load 5:+ b:+ c: "), text_of(state));
  CPPUNIT_ASSERT(state.replies[7] == "=x" && state.replies[8] == "!why");
}

// A cluster without a program adds nothing to its snapshots.
TEST(a_snapshot_says_nothing_of_a_program_if_there_is_none) {
  CPPUNIT_ASSERT(MachineState().encode(9).empty());
}

// The state survives encoding and decoding with arbitrary bytes in its texts,
// and also with entries that a store has appended to the encoding.
TEST(a_snapshot_has_the_whole_state_7) {
  for_each_seed(300, [](std::uint64_t seed) {
    std::mt19937_64 random(seed);
    MachineState state{.dump = random_text(random)};
    state.remember(1, "=" + random_text(random));
    std::string text;
    for (std::uint64_t index = 2; index < 12; index += 2) {
      if (index == 6) text = state.encode(index);
      const std::string command = MachineState::entry_of(random_text(random));
      const auto note = note_of(1, 0, {{index, "=" + random_text(random)}});
      state.apply(index, command);
      state.apply(index + 1, note);
      add_entry(text, index, command);
      add_entry(text, index + 1, note);
    }

    const MachineState copy = MachineState::decode(text);

    CPPUNIT_ASSERT_EQUAL(text_of(state), text_of(copy));
    CPPUNIT_ASSERT(copy.dump == state.dump && copy.replies == state.replies);
  });
}

TEST(decoding_random_text_does_not_crash) {
  for_each_seed(2000, [](std::uint64_t seed) {
    std::mt19937_64 random(seed);
    const std::string text = random_text(random) + random_text(random);
    MachineState state = MachineState::decode(text);
    state.apply(99, "\n1 1\n" + text);
    CPPUNIT_ASSERT(state.commands.size() <= text.size());
  });
}

}  // namespace raft::machine_state_test
