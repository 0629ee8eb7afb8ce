// The session table (§8) in all small cases: each kind of command with each
// kind of serial, and each order in which a few clients use their sessions.
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "tests/parts/kv_commands.h"
#include "tests/support/equal.h"
#include "tests/support/test.h"

namespace raft::kv_store_session_cases_test {

// A command, and its effect if it is executed while the key "k" holds "old".
struct Write {
  std::string name = {};
  Command command = {};
  ApplyResult result = {};
  std::optional<std::string> value_after = "old";
};

std::vector<Write> all_writes() {
  return {{.name = "a put", .command = put("k", "new"), .value_after = "new"},
          {.name = "a delete", .command = remove("k"), .value_after = {}},
          {.name = "a cas",
           .command = cas("k", "old", "new"),
           .value_after = "new"},
          {.name = "a delete of an absent key",
           .command = remove("absent"),
           .result = {.status = ApplyStatus::kNotFound}},
          {.name = "a cas that conflicts",
           .command = cas("k", "other", "new"),
           .result = {.status = ApplyStatus::kConflict, .value = "old"}}};
}

constexpr std::uint64_t kSerials[] = {1, 2, 3, (1ULL << 32) + 1, UINT64_MAX};
constexpr Index kIndex = 9;
constexpr Term kTerm = 4;

// A store whose clients are named by one letter each. A failed expectation
// reports `situation`.
struct Table {
  explicit Table(std::size_t sessions_max)
      : room(sessions_max), store({.sessions_max = sessions_max}) {}

  // Applies a write of the client that leaves the key "k" alone.
  void hear_from(char client, std::uint64_t serial = 1) {
    store.apply(as({client}, serial, put("other", "")));
  }

  // Applies a write of client a, while the key "k" holds "old".
  ApplyResult apply(const Write& write,
                    std::uint64_t serial,
                    Index index = kIndex,
                    Term term = kTerm) {
    store.apply(put("k", "old"));
    return store.apply(as("a", serial, write.command), index, term);
  }

  bool has_session(char client) const {
    return store.known_result(as({client}, 1, Command{})).has_value();
  }

  template <class T>
  void expect(const char* subject, const T& wanted, const T& found) const {
    if (wanted == found) return;
    CPPUNIT_ASSERT_EQUAL_MESSAGE(situation + " " + subject + " is wrong.",
                                 equal::shown(wanted),
                                 equal::shown(found));
  }

  void expect_value(const std::optional<std::string>& wanted) const {
    expect("The key's value", wanted, store.get("k"));
  }

  void expect_executed(const Write& write, const ApplyResult& found) const {
    ApplyResult wanted = write.result;
    wanted.index = kIndex;
    wanted.term = kTerm;
    expect("The result", wanted, found);
    expect_value(write.value_after);
  }

  // Checks that a retry of client a gets the result `wanted`.
  void expect_remembered(const Write& write,
                         std::uint64_t serial,
                         const ApplyResult& wanted) const {
    expect("The result that the session remembers",
           std::optional(wanted),
           store.known_result(as("a", serial, write.command)));
  }

  // Checks that the table has exactly these clients, and that new clients evict
  // them in this order.
  void expect_evictions(const std::string& clients) {
    expect("The number of sessions", clients.size(), store.sessions());
    std::string evicted;
    for (std::size_t count = 0; count < room; ++count) {
      hear_from(static_cast<char>('A' + count));
      for (const char client : clients) {
        if (has_session(client)) continue;
        if (!evicted.contains(client)) evicted += client;
      }
    }
    expect("The order in which new clients then evict them", clients, evicted);
    expect(
        "The number of sessions after further clients", room, store.sessions());
  }

  std::size_t room = 0;
  KvStore store;
  std::string situation = {};
};

std::string describe(const Write& write, std::uint64_t serial) {
  return write.name + " with serial " + std::to_string(serial);
}

void check_new_client(const Write& write, std::uint64_t serial, bool is_full) {
  const std::size_t room = is_full ? 2 : 3;
  Table table(room);
  table.situation = "The table has clients b and c, and room for " +
                    std::to_string(room) + ". Client a sends " +
                    describe(write, serial) + ".";
  table.hear_from('b');
  table.hear_from('c');

  const ApplyResult result = table.apply(write, serial);

  if (serial == 1) {
    table.expect_executed(write, result);
    table.expect_remembered(write, serial, result);
    table.expect_evictions(is_full ? "ca" : "bca");
  } else {
    table.expect("The status", ApplyStatus::kSessionExpired, result.status);
    table.expect_value("old");
    table.expect_evictions("bc");
  }
}

// Serial 1 starts a session, even if its command fails. Any other serial of a
// client without a session leaves no trace.
TEST(only_serial_1_starts_a_session_whatever_the_command) {
  for (const std::uint64_t serial : kSerials) {
    for (const Write& write : all_writes()) {
      for (const bool is_full : {false, true}) {
        check_new_client(write, serial, is_full);
      }
    }
  }
}

void check_known_client(const Write& latest_write,
                        std::uint64_t latest_serial,
                        const Write& write,
                        std::uint64_t serial) {
  Table table(3);
  table.situation = "Client a sends " + describe(latest_write, latest_serial) +
                    ", client b writes, and client a sends " +
                    describe(write, serial) + ".";
  if (latest_serial > 1) table.hear_from('a');
  const ApplyResult latest =
      table.apply(latest_write, latest_serial, kIndex - 2, kTerm - 1);
  table.hear_from('b');

  const ApplyResult result = table.apply(write, serial);

  if (serial > latest_serial) {
    table.expect_executed(write, result);
    table.expect_remembered(write, serial, result);
  } else {
    if (serial == latest_serial) {
      table.expect("The result", latest, result);
    } else {
      table.expect("The status", ApplyStatus::kStaleSerial, result.status);
    }
    table.expect_value("old");
    table.expect_remembered(latest_write, latest_serial, latest);
  }
  table.expect_evictions("ba");
}

// A higher serial than the session's is executed, the same one is a retry, and
// a lower one is stale. Each of them is a use of the session.
TEST(the_serial_alone_decides_what_becomes_of_a_command_8) {
  const std::vector<Write> writes = all_writes();
  for (const std::uint64_t latest_serial : kSerials) {
    for (const std::uint64_t serial : kSerials) {
      for (const Write& latest_write : writes) {
        for (const Write& write : writes) {
          check_known_client(latest_write, latest_serial, write, serial);
        }
      }
    }
  }
}

// Clients fill the table, and then any of them write twice more.
TEST(sessions_are_evicted_in_the_order_of_their_last_use) {
  for (const std::string clients : {"a", "ab", "abc", "abcd"}) {
    for (const char first : clients) {
      for (const char second : clients) {
        Table table(clients.size());
        table.situation = "The table has room for " +
                          std::to_string(clients.size()) +
                          ", and the clients write in the order " + clients +
                          first + second + ".";
        for (const char client : clients) table.hear_from(client);

        table.hear_from(first, 2);
        table.hear_from(second, 3);

        std::string order = clients;
        for (const char client : {first, second}) {
          std::erase(order, client);
          order += client;
        }
        table.expect_evictions(order);
      }
    }
  }
}

}  // namespace raft::kv_store_session_cases_test
