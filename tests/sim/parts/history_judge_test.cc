// The judge of a simulated run's history: which outcomes contradict each other,
// and how it says so.
#include "tests/sim/parts/history_judge.h"

#include "tests/support/test.h"

namespace raft::history_judge_test {

using Kind = HistoryVerdict::Kind;
using Outcome = ClientOperation::Outcome;

// Each operation takes one microsecond.
ClientOperation put(Microseconds at, const char* value, Outcome outcome) {
  return {.key = "k",
          .value = value,
          .invoked = at,
          .outcome = outcome,
          .returned = at + 1,
          .responder = 1};
}

ClientOperation get(Microseconds at, std::optional<std::string> found) {
  return {.key = "k",
          .is_get = true,
          .value = std::move(found),
          .invoked = at,
          .outcome = Outcome::kDone,
          .returned = at + 1,
          .responder = 2};
}

void expect_contradiction(const std::string& text,
                          const ClientHistory& history) {
  const HistoryVerdict verdict = judge_history(history);
  CPPUNIT_ASSERT(verdict.kind == Kind::kNotLinearizable);
  CPPUNIT_ASSERT_EQUAL(text, contradiction_in(verdict.evidence));
}

TEST(a_put_that_was_not_executed_must_never_be_found) {
  expect_contradiction(
      "a get at node 2 finds k = \"a\", but that put was refused as \"not "
      "executed\"",
      {put(1, "old", Outcome::kDone),
       put(10, "a", Outcome::kNotExecuted),
       get(20, "old"),
       get(30, "a")});
}

TEST(a_put_with_an_unknown_outcome_may_take_effect_later) {
  const ClientHistory history = {
      put(10, "a", Outcome::kUnknown), get(20, {}), get(30, "a")};

  CPPUNIT_ASSERT(judge_history(history).kind == Kind::kLinearizable);
}

TEST(a_get_must_find_an_acknowledged_put_8) {
  expect_contradiction(
      "a get at node 2 finds k = \"a\", but before it began, the put of k = "
      "\"b\" was acknowledged",
      {put(10, "a", Outcome::kDone),
       put(20, "b", Outcome::kDone),
       get(30, "b"),
       get(40, "a")});
}

TEST(a_get_must_find_what_an_earlier_get_has_found_8) {
  expect_contradiction(
      "a get at node 2 finds k absent, but before it began, another get had "
      "found k = \"a\"",
      {put(10, "a", Outcome::kUnknown), get(20, "a"), get(30, {})});
}

TEST(a_get_must_not_invent_a_value) {
  expect_contradiction(
      "a get at node 2 finds k = \"b\", but no client has put that",
      {put(10, "a", Outcome::kDone), get(20, "b")});
}

TEST(a_search_that_gives_up_is_neither_a_pass_nor_a_violation) {
  const ClientHistory history = {
      put(10, "a", Outcome::kDone), put(10, "b", Outcome::kDone), get(20, "a")};

  CPPUNIT_ASSERT(judge_history(history, /*configurations_max=*/1).kind ==
                 Kind::kUndecided);
  CPPUNIT_ASSERT(judge_history(history).kind == Kind::kLinearizable);
}

}  // namespace raft::history_judge_test
