// Tests how --accept-responses rewrites the program's state in a backup.
#include "operations/machine/present_responses.h"

#include "common/logging.h"
#include "tests/support/captured_stderr.h"
#include "tests/support/death.h"
#include "tests/support/expect_part.h"
#include "tests/support/test.h"

namespace raft::present_responses_test {

// Returns options with a program that prints how many commands it has had.
ServerOptions options_for(const std::string& dump_query = "") {
  return {.request_timeout_ms = 100'000,
          .accepts_responses = true,
          .state_machine =
              "n=0; while read -r x; do case $x in crash) exit 3;; "
              "quit) echo bye; exit;; esac; n=$((n + 1)); echo $n; done",
          .dump_query = dump_query};
}

TEST(changed_responses_are_accepted_and_fatal_commands_are_rejected) {
  std::string state =
      "a\nquit\n\n5 ?b\n5 =7\n6 ?crash\n6 =ok\n7 ?c\n7 =3\n8 ?open\n";
  const CapturedStderr log;
  CPPUNIT_ASSERT(init_logging("warning"));

  CPPUNIT_ASSERT(revise_backup(options_for(), state) != 0);

  CPPUNIT_ASSERT_EQUAL(
      std::string("a\n\n0 =1\n5 ?b\n5 =2\n6 !\n7 ?c\n7 =3\n8 ?open\n"), state);
  const std::string text = log.text();
  expect_part(R"("quit" was accepted, and is now rejected)", text);
  expect_part(R"("b" (entry 5) was "7", and is now "2")", text);
  expect_part(R"("crash" (entry 6) was "ok", and is now rejected)", text);
  expect_part("commands: 5, differences: 3", text);
}

// The checksum keeps such nodes from forming one cluster.
TEST(programs_that_respond_differently_give_different_checksums) {
  std::string state = "\n5 ?a\n5 =old\n";
  std::string other_state = state;
  ServerOptions other = options_for();
  other.state_machine = "cat";

  CPPUNIT_ASSERT(revise_backup(options_for(), state) !=
                 revise_backup(other, other_state));
}

TEST(a_state_without_differences_stays_as_it_is) {
  const std::string before = "a\n\n0 =1\n2 =1\n5 ?b\n5 =2\n";
  std::string state = before;
  CPPUNIT_ASSERT_EQUAL(0U, revise_backup(options_for(), state));
  CPPUNIT_ASSERT_EQUAL(before, state);
}

// The restore fails, because rejecting the dump like a command would lose the
// whole state.
TEST(a_dump_that_does_not_load_is_refused) {
  expect_part("cannot restore", death_message([] {
                std::string state = "crash\n\n";
                revise_backup(options_for("dump"), state);
              }));
}

}  // namespace raft::present_responses_test
