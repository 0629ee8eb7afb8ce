// The simulator's model of the store accepts what sessions promise, and
// refuses other results.
#include "tests/sim/run/store_model.h"

#include "tests/support/expect_part.h"
#include "tests/support/test.h"

namespace raft::store_model_test {

struct Write {
  std::string client = {};
  Serial serial = 0;
  std::optional<ApplyResult> result = {};  // nothing: it is executed and done
  Operation operation = Operation::kPut;
};

enum class Table { kAmple, kSmall };

// Judges a log of writes to one key.
std::string verdict_on(const std::vector<Write>& log,
                       Table table = Table::kAmple) {
  StoreModel model(/*may_evict=*/table == Table::kSmall);
  Entry entry{.term = 1};
  try {
    for (const Write& write : log) {
      ++entry.index;
      entry.command = encode(Command{.operation = write.operation,
                                     .key = "k",
                                     .value = "x",
                                     .client_id = write.client,
                                     .serial = write.serial});
      model.apply(
          1, entry, write.result.value_or(ApplyResult{.index = entry.index}));
    }
  } catch (const Violation& violation) {
    return violation.detail;
  }
  return "accepted";
}

// An eviction does not excuse a second execution, not even of write 1 (§8).
TEST(no_write_is_executed_again_after_an_eviction_8) {
  expect_part(
      "already executed as entry 1",
      verdict_on({{"a", 1}, {"b", 1}, {"c", 1}, {"a", 1}}, Table::kSmall));
  expect_part("already executed as entry 2",
              verdict_on({{"a", 1}, {"a", 2}, {"b", 1}, {"c", 1}, {"a", 2}},
                         Table::kSmall));
}

// A store that evicts before its small table is full is safe, too.
TEST(a_small_table_may_evict_at_any_time) {
  const ApplyResult expired{.status = ApplyStatus::kSessionExpired};

  expect_part("accepted",
              verdict_on({{"a", 1}, {"a", 2, expired}}, Table::kSmall));
}

// While the table has room for all clients, it forgets none of them (§8).
TEST(no_session_ends_while_the_table_has_room_8) {
  const ApplyResult expired{.status = ApplyStatus::kSessionExpired};

  expect_part("already executed as entry 1",
              verdict_on({{"a", 1}, {"b", 1}, {"a", 1}}));
  expect_part("no reason", verdict_on({{"a", 1}, {"a", 2, expired}}));
}

// A retry gets the result of the first execution, and no other (§8).
TEST(a_retry_has_the_first_result_8) {
  const ApplyResult first{.index = 1};
  const ApplyResult other{.status = ApplyStatus::kNotFound, .index = 1};

  expect_part("accepted", verdict_on({{"a", 1}, {"a", 1, first}}));
  expect_part("no reason", verdict_on({{"a", 1}, {"a", 1, other}}));
}

// A delete of an absent key fails, and so does a cas whose condition is false.
TEST(a_write_that_must_fail_is_not_done) {
  expect_part("leads to (not found",
              verdict_on({{"a", 1, {}, Operation::kDelete}}));
  expect_part("leads to (conflict",
              verdict_on({{"a", 1}, {"a", 2, {}, Operation::kCas}}));
}

}  // namespace raft::store_model_test
