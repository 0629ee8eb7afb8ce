// Exactly once (§8): what the table of sessions remembers, what it forgets, and
// that the log alone decides both.
#include <random>
#include <string>
#include <vector>

#include "tests/parts/kv_commands.h"
#include "tests/support/equal.h"
#include "tests/support/seeds.h"
#include "tests/support/test.h"

namespace raft::kv_store_session_test {

using namespace std::string_literals;

constexpr std::size_t kMiB = 1024 * 1024;

ApplyResult done(Index index, Term term) {
  return {.index = index, .term = term};
}

// A store and the log that it has seen: each command is the next entry.
struct Replica {
  explicit Replica(KvStoreLimits limits = {}) : store(limits) {}

  ApplyResult apply(const Command& command, Term term = 1) {
    return store.apply(command, ++index, term);
  }

  ApplyStatus status_of(const Command& command) {
    return apply(command).status;
  }

  KvStore store;
  Index index = 0;
};

// Asks with the largest serial, which leaves the session with it if there is
// one.
bool is_forgotten(Replica& replica, const std::string& client) {
  return replica.status_of(as(client, UINT64_MAX, put("asked", ""))) ==
         ApplyStatus::kSessionExpired;
}

std::vector<std::string> keys_in(const Listing& listing) {
  std::vector<std::string> keys;
  for (const auto& [key, value] : listing.entries) keys.push_back(key);
  return keys;
}

// Few keys, values, clients and serials, so that they meet.
Command random_command(std::mt19937_64& random) {
  const auto pick = [&](const std::string& name, std::uint64_t count) {
    return name + std::to_string(random() % count);
  };
  Command command;
  switch (random() % 3) {
    case 0:
      command = put(pick("k", 3), pick("value", 3));
      break;
    case 1:
      command = remove(pick("k", 3));
      break;
    default:
      command = cas(pick("k", 3), pick("value", 3), pick("value", 3));
  }
  if (random() % 4 == 0) return command;
  return as(pick("client", 8), 1 + random() % 4, command);
}

TEST(delete_obeys_its_condition) {
  KvStore store;
  store.apply({.key = "k", .value = "v"});
  Command removal = remove("k");
  removal.expected = "w";
  CPPUNIT_ASSERT(store.apply(removal).status == ApplyStatus::kConflict);
  CPPUNIT_ASSERT(store.get("k") == "v");
  removal.expected = "v";
  CPPUNIT_ASSERT(store.apply(removal) == ApplyResult{});
  CPPUNIT_ASSERT(store.get("k") == std::nullopt);
}

TEST(a_command_outside_of_a_session_is_done_each_time) {
  Replica replica;
  CPPUNIT_ASSERT(replica.apply(cas("k", {}, "1")) == done(1, 1));
  const ApplyResult again = replica.apply(cas("k", {}, "1"));
  CPPUNIT_ASSERT(again.status == ApplyStatus::kConflict);
  CPPUNIT_ASSERT_EQUAL(Index{2}, again.index);
  CPPUNIT_ASSERT_EQUAL(std::size_t{0}, replica.store.sessions());
}

// With the index and the term of the first time (§8).
TEST(a_repeat_has_the_first_result_and_changes_nothing_8) {
  Replica replica;
  const Command first = as("c", 1, put("k", "1"));
  ASSERT_EQUAL(done(1, 3), replica.apply(first, 3));
  ASSERT_EQUAL(done(2, 4), replica.apply(put("k", "2"), 4));
  for (int i = 0; i < 3; ++i) {
    ASSERT_EQUAL(done(1, 3), replica.apply(first, 5));
    ASSERT_EQUAL("2", replica.store.get("k"));
  }
  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, replica.store.sessions());
}

TEST(a_repeat_of_a_failure_has_the_first_result_8) {
  Replica replica;
  const Command removal = as("c", 1, remove("k"));
  const ApplyResult absent = replica.apply(removal, 2);
  ASSERT_EQUAL(
      (ApplyResult{.status = ApplyStatus::kNotFound, .index = 1, .term = 2}),
      absent);
  replica.apply(put("k", "v"));
  ASSERT_EQUAL(absent, replica.apply(removal, 7));
  ASSERT_EQUAL("v", replica.store.get("k"));

  const Command mismatch = as("c", 2, cas("k", "x", "w"));
  const ApplyResult conflict = replica.apply(mismatch, 2);
  ASSERT_EQUAL((ApplyResult{.status = ApplyStatus::kConflict,
                            .value = "v",
                            .index = 4,
                            .term = 2}),
               conflict);
  replica.apply(put("k", "x"));
  ASSERT_EQUAL(conflict, replica.apply(mismatch, 7));
  ASSERT_EQUAL("x", replica.store.get("k"));
}

// The serial is what counts: a client must not use one for two commands.
TEST(the_result_of_a_serial_stays_whatever_comes_with_it_again) {
  Replica replica;
  replica.apply(as("c", 1, put("k", "v")));
  CPPUNIT_ASSERT(replica.apply(as("c", 1, remove("k"))) == done(1, 1));
  CPPUNIT_ASSERT(replica.store.get("k") == "v");
}

// The reply is lost with its leader, and the next one appends the retry too:
// each of the two who wait gets the one result.
TEST(a_write_that_is_twice_in_the_log_is_done_once_k_06_k_07) {
  Replica replica;
  replica.apply(put("sum", "3"));
  const Command increment = as("c1", 1, cas("sum", "3", "4"));
  const ApplyResult first = replica.apply(increment, 1);
  CPPUNIT_ASSERT(first == done(2, 1));
  replica.apply(as("c2", 1, cas("sum", "4", "3")), 2);
  CPPUNIT_ASSERT(replica.apply(increment, 2) == first);
  CPPUNIT_ASSERT(replica.store.get("sum") == "3");
}

// Without a session the retry would be a conflict with itself.
TEST(a_cas_that_is_retried_still_succeeds_k_12) {
  Replica replica;
  replica.apply(put("x", "1"));
  const Command change = cas("x", "1", "2");
  ASSERT_EQUAL(done(2, 1), replica.apply(as("c", 1, change)));
  ASSERT_EQUAL(done(2, 1), replica.apply(as("c", 1, change)));
  const ApplyResult without = replica.apply(change);
  ASSERT_EQUAL(ApplyStatus::kConflict, without.status);
  ASSERT_EQUAL("2", without.value);
}

TEST(a_serial_that_is_behind_is_stale_k_13) {
  Replica replica;
  for (std::uint64_t serial = 1; serial <= 5; ++serial) {
    replica.apply(as("c", serial, put("k", std::to_string(serial))));
  }
  for (std::uint64_t serial = 1; serial <= 4; ++serial) {
    ASSERT_EQUAL(ApplyStatus::kStaleSerial,
                 replica.status_of(as("c", serial, put("k", "late"))));
  }
  ASSERT_EQUAL("5", replica.store.get("k"));
  ASSERT_EQUAL(done(5, 1), replica.apply(as("c", 5, put("k", "5"))));
}

// A client may give up on a write and go on.
TEST(a_gap_in_the_serials_is_allowed) {
  Replica replica;
  replica.apply(as("c", 1, put("k", "1")));
  ASSERT_EQUAL(done(2, 1), replica.apply(as("c", 7, put("k", "7"))));
  ASSERT_EQUAL(ApplyStatus::kStaleSerial,
               replica.status_of(as("c", 2, put("k", "2"))));
  const Command last = as("c", UINT64_MAX, put("k", "last"));
  ASSERT_EQUAL(done(4, 1), replica.apply(last));
  ASSERT_EQUAL(done(4, 1), replica.apply(last));
  ASSERT_EQUAL("last", replica.store.get("k"));
}

// Another serial may be that of a session which has been forgotten: the
// command may have been done.
TEST(an_unknown_session_begins_with_its_first_serial) {
  Replica replica;
  ASSERT_EQUAL(ApplyStatus::kSessionExpired,
               replica.status_of(as("c", 2, put("k", "v"))));
  ASSERT_EQUAL(std::nullopt, replica.store.get("k"));
  CPPUNIT_ASSERT_EQUAL(std::size_t{0}, replica.store.sessions());
  ASSERT_EQUAL(done(2, 1), replica.apply(as("c", 1, put("k", "v"))));
  ASSERT_EQUAL(done(3, 1), replica.apply(as("c", 2, put("k", "w"))));
}

TEST(sessions_know_nothing_of_each_other) {
  Replica replica;
  for (const std::string& client : {"a"s, "A"s, "aa"s, "a-"s}) {
    CPPUNIT_ASSERT(replica.status_of(as(client, 1, put(client, "1"))) ==
                   ApplyStatus::kDone);
  }
  CPPUNIT_ASSERT_EQUAL(std::size_t{4}, replica.store.sessions());
  CPPUNIT_ASSERT_EQUAL(std::size_t{4}, replica.store.size());
}

TEST(the_longest_unused_session_goes_first) {
  Replica replica({.sessions_max = 3});
  for (const char* client : {"a", "b", "c"}) {
    replica.apply(as(client, 1, put("k", client)));
  }
  replica.apply(as("a", 2, put("k", "a")));
  replica.apply(as("d", 1, put("k", "d")));  // instead of b
  CPPUNIT_ASSERT_EQUAL(std::size_t{3}, replica.store.sessions());
  CPPUNIT_ASSERT(is_forgotten(replica, "b"));
  for (const char* client : {"a", "c", "d"}) {
    CPPUNIT_ASSERT_MESSAGE("Client "s + client + " was evicted.",
                           !is_forgotten(replica, client));
  }
}

TEST(a_repeat_and_a_stale_command_are_uses_too) {
  Replica replica({.sessions_max = 3});
  for (const char* client : {"a", "b", "c"}) {
    replica.apply(as(client, 1, put("k", client)));
    replica.apply(as(client, 2, put("k", client)));
  }
  replica.apply(as("a", 2, put("k", "a")));  // a retry
  replica.apply(as("b", 1, put("k", "b")));  // a stale command
  replica.apply(as("d", 1, put("k", "d")));  // Somebody must go.
  CPPUNIT_ASSERT_MESSAGE("a has just retried", !is_forgotten(replica, "a"));
  CPPUNIT_ASSERT_MESSAGE("b has just sent a stale command",
                         !is_forgotten(replica, "b"));
  CPPUNIT_ASSERT(is_forgotten(replica, "c"));
}

TEST(a_refused_stranger_evicts_nobody) {
  Replica replica({.sessions_max = 2});
  replica.apply(as("a", 1, put("k", "a")));
  replica.apply(as("b", 1, put("k", "b")));
  for (int i = 0; i < 10; ++i) {
    CPPUNIT_ASSERT(is_forgotten(replica, "stranger" + std::to_string(i)));
  }
  CPPUNIT_ASSERT(!is_forgotten(replica, "a"));
  CPPUNIT_ASSERT(!is_forgotten(replica, "b"));
}

// An evicted session's next command is refused: it may have been done before.
TEST(a_session_that_was_evicted_is_expired_and_may_begin_again_k_09) {
  Replica replica({.sessions_max = 1});
  replica.apply(as("a", 1, put("k", "a1")));
  replica.apply(as("b", 1, put("k", "b1")));
  ASSERT_EQUAL(ApplyStatus::kSessionExpired,
               replica.status_of(as("a", 2, put("k", "a2"))));
  ASSERT_EQUAL("b1", replica.store.get("k"));
  ASSERT_EQUAL(ApplyStatus::kDone,
               replica.status_of(as("a", 1, put("k", "a1"))));
  CPPUNIT_ASSERT(is_forgotten(replica, "b"));
  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, replica.store.sessions());
}

// The repeat is not executed, though it could be now. It says what there is.
TEST(a_large_value_is_not_remembered_but_its_conflict_is) {
  Replica replica({.remembered_bytes_max = 10});
  for (const std::size_t bytes : {10, 11}) {
    const std::string met(bytes, 'v');
    replica.apply(put("k", met));
    const Command mismatch = as("a", bytes - 9, cas("k", "x", "w"));
    const ApplyResult first = replica.apply(mismatch);
    ASSERT_EQUAL(ApplyStatus::kConflict, first.status);
    ASSERT_EQUAL(met, first.value);

    replica.apply(put("k", "x"));
    ApplyResult expected = first;
    if (bytes > 10) expected.value = "x";
    const ApplyResult retry = replica.apply(mismatch);
    ASSERT_EQUAL(expected, retry);
    ASSERT_EQUAL("x", replica.store.get("k"));
  }
}

TEST(the_default_table_holds_10_000_sessions) {
  Replica replica;
  for (int i = 0; i <= 10'000; ++i) {
    replica.apply(as("c" + std::to_string(i), 1, put("k", "v")));
  }
  CPPUNIT_ASSERT_EQUAL(std::size_t{10'000}, replica.store.sessions());
  CPPUNIT_ASSERT(is_forgotten(replica, "c0"));
  CPPUNIT_ASSERT(!is_forgotten(replica, "c1"));
}

// K-16, K-17: reads leave no trace, and a replay from the start gives what
// was there before, the table's evictions included.
TEST(equal_logs_give_equal_results_whoever_reads_meanwhile) {
  for_each_seed(20, [](std::uint64_t seed) {
    std::mt19937_64 random(seed);
    const KvStoreLimits limits{.sessions_max = 5, .remembered_bytes_max = 1};
    Replica one(limits);
    Replica other(limits);
    std::vector<Command> log;
    std::vector<ApplyResult> results;
    for (int i = 0; i < 500; ++i) {
      log.push_back(random_command(random));
      const Term term = 1 + static_cast<Term>(i) / 100;
      results.push_back(one.apply(log.back(), term));
      for (auto reads = random() % 3; reads > 0; --reads) {
        static_cast<void>(other.store.get("k1"));
        static_cast<void>(other.store.list("", "", 10));
      }
      CPPUNIT_ASSERT(other.apply(log.back(), term) == results.back());
      CPPUNIT_ASSERT_EQUAL(one.store.sessions(), other.store.sessions());
    }
    Replica replayed(limits);
    for (std::size_t i = 0; i < log.size(); ++i) {
      CPPUNIT_ASSERT(replayed.apply(log[i], 1 + i / 100) == results[i]);
    }
    CPPUNIT_ASSERT(replayed.store.list("", "", 1000).entries ==
                   one.store.list("", "", 1000).entries);
  });
}

TEST(last_applied_is_that_of_the_latest_entry) {
  Replica replica;
  CPPUNIT_ASSERT_EQUAL(Index{0}, replica.store.last_applied());
  replica.apply(put("k", "v"));
  replica.apply(as("c", 9, put("k", "v")));  // refused, but applied
  CPPUNIT_ASSERT_EQUAL(Index{2}, replica.store.last_applied());
}

TEST(a_list_is_in_byte_order_from_its_prefix_on) {
  const std::vector<std::string> sorted = {
      "\0"s, "A", "a", "a\0b"s, "a/", "aa", "b", "\x7F", "\xC3\xA9", "\xFF"};
  Replica replica;
  for (auto key = sorted.rbegin(); key != sorted.rend(); ++key) {
    replica.apply(put(*key, "of " + *key));
  }
  CPPUNIT_ASSERT(keys_in(replica.store.list("", "", 100)) == sorted);
  for (const auto& [key, value] : replica.store.list("", "", 100).entries) {
    CPPUNIT_ASSERT_EQUAL("of " + key, value);
  }
  const std::vector<std::string> with_a = {"a", "a\0b"s, "a/", "aa"};
  CPPUNIT_ASSERT(keys_in(replica.store.list("a", "", 100)) == with_a);
  CPPUNIT_ASSERT(keys_in(replica.store.list("\xFF", "", 100)) ==
                 std::vector{"\xFF"s});
  CPPUNIT_ASSERT(keys_in(replica.store.list("none", "", 100)).empty());
  CPPUNIT_ASSERT(keys_in(KvStore().list("", "", 100)).empty());
}

TEST(a_list_goes_on_behind_a_key_that_need_not_exist) {
  Replica replica;
  for (const char* key : {"a", "b1", "b2", "b3", "c"}) {
    replica.apply(put(key, ""));
  }
  const auto keys = [&](const std::string& prefix, const std::string& after) {
    std::string all;
    for (const std::string& key :
         keys_in(replica.store.list(prefix, after, 100))) {
      all += key + " ";
    }
    return all;
  };
  CPPUNIT_ASSERT_EQUAL("b2 b3 c "s, keys("", "b1"));
  CPPUNIT_ASSERT_EQUAL("b2 b3 c "s, keys("", "b11"));
  CPPUNIT_ASSERT_EQUAL("b2 b3 "s, keys("b", "b1"));
  CPPUNIT_ASSERT_EQUAL("b1 b2 b3 "s, keys("b", "a"));
  CPPUNIT_ASSERT_EQUAL("b1 b2 b3 "s, keys("b", "b"));
  CPPUNIT_ASSERT_EQUAL(""s, keys("b", "b3"));
  CPPUNIT_ASSERT_EQUAL(""s, keys("b", "c"));
  CPPUNIT_ASSERT_EQUAL(""s, keys("", "c"));
}

TEST(a_list_stops_at_its_limit_and_says_whether_there_is_more) {
  Replica replica;
  for (const char* key : {"a1", "a2", "a3", "b"}) replica.apply(put(key, ""));
  const auto size_and_more = [&](const std::string& prefix,
                                 std::size_t entries_max) {
    const Listing listing = replica.store.list(prefix, "", entries_max);
    return std::to_string(listing.entries.size()) +
           (listing.has_more ? " and more" : "");
  };
  CPPUNIT_ASSERT_EQUAL("1 and more"s, size_and_more("", 1));
  CPPUNIT_ASSERT_EQUAL("3 and more"s, size_and_more("", 3));
  CPPUNIT_ASSERT_EQUAL("4"s, size_and_more("", 4));
  CPPUNIT_ASSERT_EQUAL("2 and more"s, size_and_more("a", 2));
  CPPUNIT_ASSERT_EQUAL("3"s, size_and_more("a", 3));  // b is none of them
}

TEST(a_list_copies_no_more_bytes_than_its_caller_has_room_for) {
  Replica replica;
  for (const char* key : {"a", "b"}) replica.apply(put(key, "12"));

  const Listing none = replica.store.list("", "", 100, 2);

  CPPUNIT_ASSERT(none.entries.empty());
  CPPUNIT_ASSERT(none.has_more);
  CPPUNIT_ASSERT(!replica.store.list("", "", 100, 6).has_more);
  CPPUNIT_ASSERT_EQUAL(std::size_t{2}, replica.store.value_bytes("a"));
  CPPUNIT_ASSERT_EQUAL(std::size_t{0}, replica.store.value_bytes("c"));
}

// Keys and values count.
TEST(a_list_stops_at_4_mib_and_has_one_entry_at_least) {
  Replica replica;
  for (const char* key : {"a", "b", "c", "d"}) {
    replica.apply(put(key, std::string(kMiB - 1, 'v')));
  }
  CPPUNIT_ASSERT(!replica.store.list("", "", 100).has_more);
  replica.apply(put("e", ""));
  const Listing full = replica.store.list("", "", 100);
  CPPUNIT_ASSERT_EQUAL(std::size_t{4}, full.entries.size());
  CPPUNIT_ASSERT(full.has_more);
  replica.apply(put("a", std::string(5 * kMiB, 'v')));
  const Listing one = replica.store.list("", "", 100);
  CPPUNIT_ASSERT(keys_in(one) == std::vector{"a"s});
  CPPUNIT_ASSERT(one.has_more);
  const Listing rest = replica.store.list("", "a", 100);
  CPPUNIT_ASSERT_EQUAL(std::size_t{4}, rest.entries.size());
  CPPUNIT_ASSERT(!rest.has_more);
}

// A thousand such puts on one connection would otherwise take a gigabyte.
TEST(a_put_with_the_serial_of_a_conflict_gets_no_large_value) {
  KvStore store;
  store.apply({.key = "k", .value = std::string(100'000, 'v')});
  Command write = {
      .operation = Operation::kCas, .key = "k", .client_id = "c", .serial = 1};
  CPPUNIT_ASSERT(store.apply(write).value);
  CPPUNIT_ASSERT(store.apply(write).value);

  write.operation = Operation::kPut;

  CPPUNIT_ASSERT(!store.apply(write).value);
}

}  // namespace raft::kv_store_session_test
