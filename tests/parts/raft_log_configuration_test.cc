// A server uses the latest configuration in its log, committed or not (§6). So
// the log's configuration changes with the log.
#include <random>
#include <vector>

#include "raft/raft_log.h"
#include "tests/parts/configurations.h"
#include "tests/support/death.h"
#include "tests/support/equal.h"
#include "tests/support/logs.h"
#include "tests/support/test.h"

namespace raft::raft_log_configuration_test {

// The members change in entries 3 and 5 of six.
RaftLog log_with_a_change() {
  RaftLog log({}, kFounding);
  for (const Entry& entry : entries_of(1, {1, 1})) log.append(entry);
  log.append(entry_with(joint_at(3)));
  log.append(entry_of(4, 1));
  log.append(entry_with(new_at(5)));
  log.append(entry_of(6, 1));
  return log;
}

TEST(configuration_counts_when_it_is_appended_6) {
  RaftLog log({}, kFounding);
  log.append(entry_with(joint_at(1)));
  ASSERT_EQUAL(joint_at(1), log.configuration());
  log.append(entry_with(new_at(2)));
  ASSERT_EQUAL(new_at(2), log.configuration());
}

TEST(deleted_configuration_gives_way_to_the_one_before_6) {
  RaftLog log = log_with_a_change();
  log.truncate_from(6);
  ASSERT_EQUAL(new_at(5), log.configuration());
  log.truncate_from(5);
  ASSERT_EQUAL(joint_at(3), log.configuration());
  log.truncate_from(2);
  ASSERT_EQUAL(kFounding, log.configuration());
}

TEST(log_without_entries_has_its_first_configuration_6) {
  RaftLog log = log_with_a_change();
  log.truncate_from(1);
  ASSERT_EQUAL(kFounding, log.configuration());
}

TEST(each_index_has_the_latest_configuration_up_to_it) {
  const RaftLog log = log_with_a_change();
  const std::vector<Index> expected = {0, 0, 0, 3, 3, 5, 5};
  for (Index index = 0; index <= 6; ++index) {
    CPPUNIT_ASSERT_EQUAL_MESSAGE(
        "The configuration as of index " + std::to_string(index) + ".",
        expected[index],
        log.configuration_at(index).index);
  }
}

TEST(log_after_a_snapshot_begins_with_its_configuration_7) {
  RaftLog log({.index = 9, .term = 1}, new_at(5));
  CPPUNIT_ASSERT(new_at(5) == log.configuration_at(9));
  log.append(entry_with(joint_at(10)));
  log.truncate_from(10);
  CPPUNIT_ASSERT(new_at(5) == log.configuration());
}

TEST(configuration_of_another_index_is_a_bug) {
  const std::string words = death_message([] {
    RaftLog log;
    Entry entry = entry_with(joint_at(2));
    entry.index = 1;
    log.append(entry);
  });
  CPPUNIT_ASSERT_MESSAGE("The log takes the entry.", !words.empty());
}

// The entry follows a valid change, but nobody can decode its command.
TEST(damaged_configuration_is_a_bug) {
  const std::string words = death_message([] {
    Entry entry = entry_with(new_at(7));
    entry.command = "damaged";
    log_with_a_change().append(entry);
  });
  CPPUNIT_ASSERT_MESSAGE("No CHECK refuses the entry.", !words.empty());
}

// The log keeps its commands in blocks of 64 KiB. After a write of these sizes,
// a configuration stands within a block, fills it, or begins the next one.
TEST(configuration_counts_anywhere_in_a_block) {
  for (const std::size_t bytes : {1U, 65'535U, 65'536U}) {
    RaftLog log({}, kFounding);
    log.append({.term = 1, .index = 1, .command = std::string(bytes, 'x')});
    log.append(entry_with(joint_at(2)));
    CPPUNIT_ASSERT_EQUAL_MESSAGE(
        "The configuration's index, after a write of " + std::to_string(bytes) +
            " bytes.",
        Index{2},
        log.configuration().index);
  }
}

// A log as one letter for each entry: J is C_old,new, N is C_new, w is a write,
// and t is the no-op of a new term. A snapshot replaces the entries up to
// `base`.
struct Shape {
  Index base = 0;
  std::string letters = {};
};

// All logs of one to four entries, the short ones first.
std::vector<Shape> small_shapes() {
  std::vector<Shape> shapes;
  for (const Index base : {Index{0}, (Index{1} << 32) - 2}) {
    for (const char* letter : {"J", "N", "w", "t"})
      shapes.push_back({base, letter});
  }
  for (std::size_t i = 0; shapes[i].letters.size() < 4; ++i) {
    for (const char* letter : {"J", "N", "w", "t"}) {
      shapes.push_back({shapes[i].base, shapes[i].letters + letter});
    }
  }
  return shapes;
}

// The latest configuration up to `index`. A snapshot ends with C_old,new.
Configuration configuration_in(const Shape& shape, Index index) {
  for (; index > shape.base; --index) {
    const char letter = shape.letters[index - shape.base - 1];
    if (letter == 'J') return joint_at(index);
    if (letter == 'N') return new_at(index);
  }
  return shape.base == 0 ? kFounding : joint_at(shape.base);
}

RaftLog log_in(const Shape& shape) {
  Term term = 1;
  RaftLog log({.index = shape.base, .term = shape.base == 0 ? 0 : term},
              configuration_in(shape, shape.base));
  for (const char letter : shape.letters) {
    const Index index = log.last_index() + 1;
    if (letter == 't') {
      log.append({.term = ++term, .index = index, .type = EntryType::kNoOp});
    } else if (letter == 'w') {
      // Only its type tells this write from a configuration.
      log.append(
          {.term = term, .index = index, .command = encode(new_at(index))});
    } else {
      log.append(entry_with(configuration_in(shape, index), term));
    }
  }
  return log;
}

std::string described(const Shape& shape) {
  return "The log has the entries " + shape.letters + ", from index " +
         std::to_string(shape.base + 1) + " on. ";
}

// Checks that `log` has the configurations of `shape` up to `last`, and no
// more.
void check_up_to(Index last,
                 const Shape& shape,
                 const RaftLog& log,
                 const std::string& text) {
  CPPUNIT_ASSERT_EQUAL_MESSAGE(
      text + "Where does it end?", last, log.last_index());
  CPPUNIT_ASSERT_EQUAL_MESSAGE(text + "Which index has its configuration?",
                               configuration_in(shape, last).index,
                               log.configuration().index);
  for (Index index = shape.base; index <= last; ++index) {
    if (log.configuration_at(index) == configuration_in(shape, index)) continue;
    CPPUNIT_FAIL(text + "Its configuration as of index " +
                 std::to_string(index) + " is wrong.");
  }
}

// Each log of up to four entries knows its members as of each index.
TEST(each_small_log_keeps_all_its_configurations_6) {
  for (const Shape& shape : small_shapes()) {
    check_up_to(shape.base + shape.letters.size(),
                shape,
                log_in(shape),
                described(shape));
  }
}

// Each log of up to four entries is cut at each index.
TEST(each_small_log_loses_exactly_the_deleted_configurations_6) {
  for (const Shape& shape : small_shapes()) {
    const RaftLog whole = log_in(shape);
    for (Index first = whole.last_index(); first > shape.base; --first) {
      RaftLog log = whole;
      log.truncate_from(first);
      check_up_to(first - 1,
                  shape,
                  log,
                  described(shape) + "It is cut from index " +
                      std::to_string(first) + " on. ");
    }
  }
}

TEST(log_does_what_a_list_of_its_configurations_does) {
  std::mt19937_64 random(1);
  RaftLog log({}, kFounding);
  std::vector<Index> model = {0};  // as of each index: its configuration's
  Index base = 0;
  for (int step = 0; step < 5'000; ++step) {
    const Index last = log.last_index();
    const auto choice = random() % 10;
    if (choice == 0) {
      base += random() % (last + 1 - base);
      log.forget_before(base + 1);
    } else if (choice == 1 && base < last) {
      const Index first = base + 1 + random() % (last - base);
      log.truncate_from(first);
      model.resize(first);
    } else if (choice <= 4) {
      log.append(entry_with(joint_at(last + 1)));
      model.push_back(last + 1);
    } else {
      Entry entry = entry_of(last + 1, 1);
      entry.command.resize(40'000);  // so there are several blocks
      log.append(entry);
      model.push_back(model.back());
    }
    CPPUNIT_ASSERT_EQUAL(model.back(), log.configuration().index);
    const Index index = base + random() % (log.last_index() + 1 - base);
    CPPUNIT_ASSERT_EQUAL(model[index], log.configuration_at(index).index);
  }
}

}  // namespace raft::raft_log_configuration_test
