// The state machine: each command in each situation, and from many threads.
#include "store/kv_store.h"

#include <atomic>
#include <thread>
#include <vector>

#include "tests/parts/kv_commands.h"
#include "tests/support/equal.h"
#include "tests/support/test.h"

namespace raft::kv_store_test {

using equal::shown;

constexpr ApplyStatus kNotFound = ApplyStatus::kNotFound;
constexpr ApplyStatus kConflict = ApplyStatus::kConflict;

// Commands of every kind on few keys and values, so that each of them meets
// every situation.
std::vector<Command> all_commands(unsigned count) {
  std::vector<Command> commands;
  unsigned random = 1;
  const auto below = [&random](unsigned bound) {
    random = random * 1103515245U + 12345U;
    return (random >> 16) % bound;
  };
  for (unsigned i = 0; i < count; ++i) {
    const std::string key = "k" + std::to_string(below(4));
    const std::string value = std::to_string(below(3));
    const std::string expected = std::to_string(below(3));
    const std::vector<Command> choices = {put(key, value),
                                          remove(key),
                                          cas(key, {}, value),
                                          cas(key, expected, value)};
    commands.push_back(choices[below(4)]);
  }
  return commands;
}

TEST(get_finds_what_the_last_put_wrote) {
  KvStore store;
  ASSERT_EQUAL(ApplyResult{}, store.apply(put("k", "v")));
  ASSERT_EQUAL("v", store.get("k"));
  ASSERT_EQUAL(ApplyResult{}, store.apply(put("k", "w")));
  ASSERT_EQUAL("w", store.get("k"));
  ASSERT_EQUAL(std::nullopt, store.get("K"));
}

TEST(keys_and_values_are_bytes_and_nothing_else) {
  const std::string zeros("\0a\0", 3);
  const std::string long_text(1024 * 1024, 'x');
  KvStore store;
  store.apply(put(zeros, "1"));
  store.apply(put(std::string("\0a", 2), "2"));
  store.apply(put("ключ", zeros));
  store.apply(put("long", long_text));
  CPPUNIT_ASSERT(store.get(zeros) == "1");
  CPPUNIT_ASSERT(store.get("ключ") == zeros);
  CPPUNIT_ASSERT(store.get("long") == long_text);
  CPPUNIT_ASSERT_EQUAL(std::size_t{4}, store.size());
}

TEST(delete_removes_a_key_once) {
  KvStore store;
  store.apply(put("k", "v"));
  store.apply(put("other", "o"));
  ASSERT_EQUAL(ApplyResult{}, store.apply(remove("k")));
  ASSERT_EQUAL(std::nullopt, store.get("k"));
  ASSERT_EQUAL(ApplyResult{kNotFound}, store.apply(remove("k")));
  ASSERT_EQUAL("o", store.get("other"));
  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, store.size());
  ASSERT_EQUAL(ApplyResult{}, store.apply(cas("k", {}, "w")));
}

// A conflict says what the key holds: here nothing.
TEST(cas_of_an_absent_key_needs_absent_as_expected) {
  KvStore store;
  ASSERT_EQUAL(ApplyResult{kConflict}, store.apply(cas("k", "v", "w")));
  ASSERT_EQUAL(std::nullopt, store.get("k"));
  CPPUNIT_ASSERT_EQUAL(std::size_t{0}, store.size());
  ASSERT_EQUAL(ApplyResult{}, store.apply(cas("k", {}, "w")));
  ASSERT_EQUAL("w", store.get("k"));
}

TEST(cas_of_a_present_key_needs_its_value_as_expected) {
  const ApplyResult conflict{.status = kConflict, .value = "v"};
  KvStore store;
  store.apply(put("k", "v"));
  ASSERT_EQUAL(conflict, store.apply(cas("k", {}, "w")));
  ASSERT_EQUAL(conflict, store.apply(cas("k", "V", "w")));
  ASSERT_EQUAL(conflict, store.apply(cas("k", "", "w")));
  ASSERT_EQUAL("v", store.get("k"));
  ASSERT_EQUAL(ApplyResult{}, store.apply(cas("k", "v", "w")));
  ASSERT_EQUAL("w", store.get("k"));
  ASSERT_EQUAL(ApplyResult{}, store.apply(cas("k", "w", "w")));
}

TEST(an_empty_value_is_not_an_absent_one) {
  const ApplyResult conflict{.status = kConflict, .value = ""};
  KvStore store;
  ASSERT_EQUAL(ApplyResult{kConflict}, store.apply(cas("k", "", "w")));
  store.apply(put("k", ""));
  ASSERT_EQUAL("", store.get("k"));
  ASSERT_EQUAL(conflict, store.apply(cas("k", {}, "w")));
  ASSERT_EQUAL(ApplyResult{}, store.apply(cas("k", "", "w")));
  ASSERT_EQUAL("w", store.get("k"));
}

// The key is absent, empty or holds a text, and a cas expects any of these.
TEST(cas_and_delete_follow_their_definitions_for_all_small_values) {
  const std::optional<std::string> values[] = {std::nullopt, "", "v", "vw"};
  for (const auto& held : values) {
    const auto check = [&](const std::string& name,
                           const Command& command,
                           const ApplyResult& result,
                           const std::optional<std::string>& value_after) {
      KvStore store;
      if (held) store.apply(put("k", *held));
      const std::string situation =
          "The key holds " + shown(held) + ", and gets " + name + ".";
      const ApplyResult found = store.apply(command);
      CPPUNIT_ASSERT_EQUAL_MESSAGE(
          situation + " The result is wrong.", shown(result), shown(found));
      CPPUNIT_ASSERT_EQUAL_MESSAGE(
          situation + " Its value afterwards is wrong.",
          shown(value_after),
          shown(store.get("k")));
    };
    check("a delete", remove("k"), {held ? ApplyStatus::kDone : kNotFound}, {});
    for (const auto& expected : values) {
      for (const std::string value : {"", "v"}) {
        const std::string name =
            "a cas from " + shown(expected) + " to " + shown(value);
        if (held == expected) {
          check(name, cas("k", expected, value), {}, value);
        } else {
          check(name, cas("k", expected, value), {kConflict, held}, held);
        }
      }
    }
  }
}

TEST(put_does_not_look_at_expected) {
  KvStore store;
  Command write = put("k", "v");
  write.expected = "something else";
  CPPUNIT_ASSERT(store.apply(write) == ApplyResult{});
  CPPUNIT_ASSERT(store.get("k") == "v");
}

// What replication rests on: a map is its history of commands.
TEST(equal_commands_in_equal_order_give_equal_results_and_maps) {
  const std::vector<Command> commands = all_commands(3000);
  KvStore one;
  KvStore other;
  for (const Command& command : commands) {
    CPPUNIT_ASSERT(one.apply(command) == other.apply(command));
  }
  CPPUNIT_ASSERT(one.size() > 0);
  CPPUNIT_ASSERT_EQUAL(one.size(), other.size());
  for (const Command& command : commands) {
    CPPUNIT_ASSERT(one.get(command.key) == other.get(command.key));
  }
}

// A reader sees one of the values that were written, whole.
TEST(many_threads_may_read_while_others_write) {
  constexpr int kRounds = 500;
  const std::string ones(100, '1');
  const std::string twos(100, '2');
  KvStore store;
  std::atomic<int> torn = 0;
  {
    std::vector<std::jthread> threads;
    for (const std::string& value : {ones, twos}) {
      threads.emplace_back([&store, value] {
        for (int n = 0; n < kRounds; ++n) {
          store.apply(put("k", value));
          store.apply(put("k" + std::to_string(n), value));
        }
      });
      threads.emplace_back([&] {
        for (int n = 0; n < kRounds; ++n) {
          const auto seen = store.get("k");
          if (seen && *seen != ones && *seen != twos) ++torn;
          if (store.size() > 1 + kRounds) ++torn;
        }
      });
    }
  }
  CPPUNIT_ASSERT_EQUAL(0, torn.load());
  CPPUNIT_ASSERT_EQUAL(std::size_t{1 + kRounds}, store.size());
}

}  // namespace raft::kv_store_test
