// Each call of the store holds the lock whenever it uses the map, and never
// deadlocks. One thread is enough to show that, so no test needs luck.
#include "tests/parts/kv_store_lock_test.h"

#include <functional>
#include <string>
#include <vector>

#include "store/kv_store.h"
#include "tests/support/death.h"
#include "tests/support/test.h"

namespace raft::kv_store_lock_test {

struct Call {
  std::string name = {};
  std::function<void(KvStore&)> run = {};
};

std::string quoted(const std::string& value) {
  return '"' + value + '"';
}

Call applying(const std::string& name, const Command& command) {
  return {name, [command](KvStore& store) { store.apply(command); }};
}

// Returns each call for the key "k", with all small values.
std::vector<Call> all_calls() {
  std::vector<Call> calls = {
      {"a get", [](KvStore& store) { store.get("k"); }},
      {"value_bytes()", [](KvStore& store) { store.value_bytes("k"); }},
      {"size()", [](KvStore& store) { store.size(); }},
      applying("a delete", {.operation = Operation::kDelete, .key = "k"})};
  for (const char* value : {"w", "v", ""}) {
    calls.push_back(
        applying("a put of " + quoted(value), {.key = "k", .value = value}));
    Command cas = {.operation = Operation::kCas, .key = "k", .value = value};
    calls.push_back(applying("a cas that expects no key", cas));
    for (const char* expected : {"w", "v", ""}) {
      cas.expected = expected;
      calls.push_back(applying("a cas that expects " + quoted(expected), cas));
    }
  }
  return calls;
}

// Makes each call in each situation. Returns a sentence about the first use of
// the map without the lock, or "". Ends the process if the lock is misused.
std::string first_unlocked_use() {
  struct Situation {
    std::string name = {};
    StoreMap map = {};
  };
  const std::vector<Situation> situations = {
      {"The key holds \"v\"", {{"k", "v"}}},
      {"The key holds \"\"", {{"k", ""}, {"other", "v"}}},
      {"The key is absent", {{"other", "v"}}},
      {"The map is empty", {}}};
  std::string first;
  for (const Situation& situation : situations) {
    for (const Call& call : all_calls()) {
      WatchedStore store(situation.map, situation.name + ", and " + call.name);
      const std::string found = store.run(call.run);
      if (first.empty()) first = found;
    }
  }
  return first;
}

// The calls run in a child process. If they crash there for another reason,
// this test passes, and leaves the crash to a test that can explain it.
TEST(each_lock_is_followed_by_one_unlock) {
  const std::string last_words = death_message(first_unlocked_use);

  const std::string misuse = WatchedStore::misuse_in(last_words);
  CPPUNIT_ASSERT_MESSAGE(misuse, misuse.empty());
}

// Even a look at the map needs the lock, because another call may change the
// map at that moment.
TEST(the_map_is_used_only_under_the_lock) {
  const std::string unlocked_use = first_unlocked_use();

  CPPUNIT_ASSERT_MESSAGE(unlocked_use, unlocked_use.empty());
}

}  // namespace raft::kv_store_lock_test
