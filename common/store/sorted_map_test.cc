// A sorted map, and copies of it that stay as they are.
#include "common/store/sorted_map.h"

#include <map>
#include <random>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "tests/support/test.h"

namespace raft::sorted_map_test {

using Model = std::map<std::string, std::string>;

// True if the map has these entries from the key `first` on, in their order.
bool is_equal(const Model& model,
              const SortedMap& map,
              const std::string& first = "") {
  using Entries = std::vector<std::pair<std::string, std::string>>;
  Entries entries;
  map.visit_from(first, [&](const KeyValue& next) {
    entries.emplace_back(next.key(), next.value());
    return true;
  });
  return Entries(model.lower_bound(first), model.end()) == entries;
}

void check_equal(const Model& model, const SortedMap& map) {
  CPPUNIT_ASSERT_EQUAL(model.size(), map.size());
  CPPUNIT_ASSERT(is_equal(model, map));
  std::size_t bytes = 0;
  for (const auto& [key, value] : model) bytes += map.bytes_of(key, value);
  CPPUNIT_ASSERT_EQUAL(bytes, map.bytes());
}

// Does the same to both: in half of the steps, puts a key, otherwise erases
// one.
void change(Model& model, SortedMap& map, std::mt19937_64& random) {
  const std::string key = std::to_string(random() % 3000);
  if (random() % 2 == 0) {
    CPPUNIT_ASSERT_EQUAL(model.erase(key) == 1, map.erase(key));
    return;
  }
  const std::string value(random() % 20, 'v');
  model[key] = value;
  map.put(key, value);
}

TEST(it_does_what_a_map_does) {
  std::mt19937_64 random(1);
  SortedMap map;
  Model model;
  for (int step = 0; step < 40'000; ++step) {
    change(model, map, random);
    const std::string key = std::to_string(random() % 3000);
    const auto found = model.find(key);
    CPPUNIT_ASSERT(found == model.end() ? !map.find(key)
                                        : map.find(key) == found->second);
    if (step % 1000 == 0) check_equal(model, map);
  }
  check_equal(model, map);
  while (!model.empty()) {
    CPPUNIT_ASSERT(map.erase(model.begin()->first));
    model.erase(model.begin());
  }
  check_equal({}, map);
}

TEST(a_visit_starts_at_any_key_and_stops_when_asked) {
  SortedMap map;
  Model model;
  for (int i = 0; i < 1000; i += 2) {
    map.put(std::to_string(1000 + i), "v");
    model[std::to_string(1000 + i)] = "v";
  }
  for (int i = 0; i < 1001; ++i) {
    const std::string first = std::to_string(1000 + i);
    CPPUNIT_ASSERT(is_equal(model, map, first));
  }
  int visits = 0;
  map.visit_from("", [&](const KeyValue&) { return ++visits < 300; });
  CPPUNIT_ASSERT_EQUAL(300, visits);
}

TEST(frozen_copies_never_change) {
  std::mt19937_64 random(2);
  SortedMap map;
  Model model;
  std::vector<std::pair<Model, SortedMap>> copies;
  for (int step = 0; step < 20'000; ++step) {
    change(model, map, random);
    if (random() % 500 == 0) copies.emplace_back(model, map.freeze());
    // Copies go in any order.
    if (random() % 1000 == 0 && !copies.empty()) {
      std::swap(copies[random() % copies.size()], copies.back());
      copies.pop_back();
    }
  }
  CPPUNIT_ASSERT(copies.size() > 5);
  for (const auto& [then, copy] : copies) check_equal(then, copy);
  check_equal(model, map);
}

// As when a store is restored from a snapshot.
TEST(a_frozen_copy_may_be_written_and_frozen_itself) {
  std::mt19937_64 random(3);
  std::vector<std::pair<Model, SortedMap>> maps(1);
  for (int step = 0; step < 30'000; ++step) {
    auto& [model, map] = maps[random() % maps.size()];
    change(model, map, random);
    if (step % 3000 != 0) continue;
    Model then = model;
    SortedMap copy = map.freeze();
    maps.emplace_back(std::move(then), std::move(copy));
  }
  for (const auto& [model, map] : maps) check_equal(model, map);
}

TEST(a_write_copies_no_other_entry) {
  SortedMap map;
  for (int i = 0; i < 10'000; ++i) map.put(std::to_string(i), "v");
  const SortedMap before = map.freeze();
  map.put("5000", "w");
  int changed = 0;
  before.visit_from("", [&](const KeyValue& entry) {
    const bool is_shared =
        map.find(entry.key())->data() == entry.value().data();
    changed += is_shared ? 0 : 1;
    return true;
  });
  CPPUNIT_ASSERT_EQUAL(1, changed);
}

TEST(another_thread_may_read_a_frozen_copy_and_destroy_it) {
  std::mt19937_64 random(4);
  SortedMap map;
  Model model;
  for (int step = 0; step < 5000; ++step) change(model, map, random);
  for (int round = 0; round < 20; ++round) {
    bool is_same = false;
    std::thread reader([&is_same, then = model, copy = map.freeze()] {
      is_same = is_equal(then, copy);
    });
    for (int step = 0; step < 2000; ++step) change(model, map, random);
    reader.join();
    CPPUNIT_ASSERT(is_same);
  }
  check_equal(model, map);
}

TEST(a_copy_for_a_prefix_has_all_of_its_keys) {
  Model model;
  SortedMap map;
  std::mt19937_64 random(1);
  for (const std::string prefix : {"1", "", "1", "25", "999", "0", "!", "x"}) {
    const Model before = model;
    const SortedMap copy = map.freeze(prefix);

    for (int step = 0; step < 3000; ++step) change(model, map, random);

    for (const auto& [key, value] : before) {
      if (key.starts_with(prefix)) CPPUNIT_ASSERT(copy.find(key) == value);
    }
  }
}

}  // namespace raft::sorted_map_test
