// The simulated disk: it keeps its promises, and no others.
#include "tests/sim/parts/sim_disk.h"

#include <algorithm>
#include <functional>
#include <set>

#include "tests/support/death.h"
#include "tests/support/expect_part.h"
#include "tests/support/test.h"

namespace raft::sim_disk_test {

using Files = std::map<std::string, std::string>;

// What `act` leaves on a disk with a file "a" of two sectors of a's, when the
// power goes: under many seeds.
std::set<Files> survivors(const std::function<void(Directory&, File&)>& act,
                          const std::function<void(SimDisk&)>& prepare = {}) {
  std::set<Files> found;
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    SimDisk disk(seed);
    const auto directory = disk.directory();
    const auto file = directory->open("a");
    file->write(0, std::string(1024, 'a'));
    file->sync();
    directory->sync();
    if (prepare) prepare(disk);
    try {
      act(*directory, *file);
    } catch (const SimCrash&) {
    }
    disk.lose_power();
    found.insert(disk.contents());
  }
  return found;
}

std::string sectors(const std::string& letters) {
  std::string bytes;
  for (char letter : letters) bytes += std::string(512, letter);
  return bytes;
}

TEST(what_is_synced_survives) {
  const auto found = survivors([](Directory&, File& file) {
    file.write(0, sectors("b"));
    file.write(1024, sectors("c"));
    file.sync();
  });
  CPPUNIT_ASSERT(std::set<Files>({{{"a", sectors("bac")}}}) == found);
}

TEST(of_what_is_not_synced_any_sectors_survive) {
  const auto found =
      survivors([](Directory&, File& file) { file.write(0, sectors("bb")); });
  CPPUNIT_ASSERT(std::set<Files>({{{"a", sectors("aa")}},
                                  {{"a", sectors("ab")}},
                                  {{"a", sectors("ba")}},
                                  {{"a", sectors("bb")}}}) == found);
}

TEST(a_sector_written_twice_may_survive_in_any_version) {
  const auto found = survivors([](Directory&, File& file) {
    file.write(512, sectors("b"));
    file.write(512, sectors("c"));
  });
  CPPUNIT_ASSERT(std::set<Files>({{{"a", sectors("aa")}},
                                  {{"a", sectors("ab")}},
                                  {{"a", sectors("ac")}}}) == found);
}

TEST(a_file_that_grows_may_survive_in_either_size) {
  const auto found = survivors([](Directory&, File& file) {
    file.write(1024, sectors("b"));
    file.allocate(2048);
  });
  const std::string zeros = std::string(512, '\0');
  CPPUNIT_ASSERT(std::set<Files>({{{"a", sectors("aa")}},
                                  {{"a", sectors("aa") + zeros}},
                                  {{"a", sectors("aab")}},
                                  {{"a", sectors("aa") + zeros + zeros}},
                                  {{"a", sectors("aab") + zeros}}}) == found);
}

TEST(names_survive_by_the_sync_of_the_directory_alone) {
  const auto act = [](Directory& directory, File&) {
    directory.open("b")->sync();
    directory.remove("a");
  };
  const std::string a = sectors("aa");
  CPPUNIT_ASSERT(
      std::set<Files>({{}, {{"a", a}}, {{"b", ""}}, {{"a", a}, {"b", ""}}}) ==
      survivors(act));
  const auto act_and_sync = [&act](Directory& directory, File& file) {
    act(directory, file);
    directory.sync();
  };
  CPPUNIT_ASSERT(std::set<Files>({{{"b", ""}}}) == survivors(act_and_sync));
}

TEST(a_created_file_takes_the_place_of_an_older_one) {
  const std::string a = sectors("aa");
  const auto act = [&a](Directory& directory, File& old) {
    const auto file = directory.create("a");
    CPPUNIT_ASSERT_EQUAL(std::uint64_t{0}, file->size());
    CPPUNIT_ASSERT_EQUAL(a, old.read(0, 9999));
    file->write(0, "new");
    file->sync();
  };
  CPPUNIT_ASSERT(std::set<Files>({{{"a", a}}, {{"a", "new"}}}) ==
                 survivors(act));
  const auto act_and_sync = [&act](Directory& directory, File& old) {
    act(directory, old);
    directory.sync();
  };
  CPPUNIT_ASSERT(std::set<Files>({{{"a", "new"}}}) == survivors(act_and_sync));
}

TEST(a_renamed_file_may_survive_under_either_name) {
  const std::string a = sectors("aa");
  const auto act = [](Directory& directory, File&) {
    const auto file = directory.open("b");
    file->write(0, "b");
    file->sync();
    directory.sync();
    directory.rename("a", "b");
    CPPUNIT_ASSERT(std::vector<std::string>({"b"}) == directory.list());
  };
  CPPUNIT_ASSERT(std::set<Files>({{{"a", a}, {"b", "b"}},
                                  {{"a", a}, {"b", a}},
                                  {{"b", a}},
                                  {{"b", "b"}}}) == survivors(act));
  const auto act_and_sync = [&act](Directory& directory, File& file) {
    act(directory, file);
    directory.sync();
  };
  CPPUNIT_ASSERT(std::set<Files>({{{"b", a}}}) == survivors(act_and_sync));
}

TEST(a_write_that_crashes_may_be_done_in_part) {
  const auto found = survivors(
      [](Directory&, File& file) {
        file.write(0, sectors("bb"));
        CPPUNIT_FAIL("the write came back");
      },
      [](SimDisk& disk) { disk.crash_at(1); });
  std::set<std::size_t> written;
  for (const auto& files : found) {
    const std::string bytes = files.at("a");
    written.insert(
        static_cast<std::size_t>(std::count(bytes.begin(), bytes.end(), 'b')));
  }
  CPPUNIT_ASSERT(written.size() > 10);
  CPPUNIT_ASSERT(written.contains(0));
  CPPUNIT_ASSERT(written.contains(1024));
}

TEST(after_a_failed_sync_reads_see_what_may_be_lost) {
  std::set<std::string> found;
  for (std::uint64_t seed = 1; seed <= 50; ++seed) {
    SimDisk disk(seed);
    auto directory = disk.directory();
    directory->open("a")->write(0, sectors("aa"));
    directory->open("a")->sync();
    directory->sync();
    directory->open("a")->write(0, sectors("bb"));
    disk.fail_sync_at(1);
    CPPUNIT_ASSERT_THROW(directory->open("a")->sync(), SimCrash);
    disk.stop_process();

    directory = disk.directory();
    directory->open("a")->sync();
    CPPUNIT_ASSERT_EQUAL(sectors("bb"), disk.contents().at("a"));
    disk.lose_power();
    found.insert(disk.contents().at("a"));
  }
  CPPUNIT_ASSERT(
      std::set<std::string>(
          {sectors("aa"), sectors("ab"), sectors("ba"), sectors("bb")}) ==
      found);
}

TEST(a_process_that_has_ended_changes_nothing) {
  SimDisk disk(1);
  const auto directory = disk.directory();
  const auto file = directory->open("a");
  file->write(0, "a");
  disk.crash_at(1);
  CPPUNIT_ASSERT_THROW(file->sync(), SimCrash);
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{0}, disk.late_uses());

  CPPUNIT_ASSERT_THROW(file->write(0, "b"), SimCrash);
  CPPUNIT_ASSERT_THROW(file->sync(), SimCrash);
  disk.stop_process();
  const auto next = disk.directory();
  CPPUNIT_ASSERT_THROW(directory->open("c"), SimCrash);
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{3}, disk.late_uses());
  CPPUNIT_ASSERT(Files({{"a", "a"}}) == disk.contents());
}

// A destructor may try that, and must not throw.
TEST(a_process_that_has_crashed_removes_nothing) {
  SimDisk disk(1);
  const auto directory = disk.directory();
  directory->open("a");
  disk.crash_at(1);
  CPPUNIT_ASSERT_THROW(directory->sync(), SimCrash);

  directory->remove("a");

  CPPUNIT_ASSERT(disk.contents().contains("a"));
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{1}, disk.late_uses());
}

TEST(a_missing_file_ends_the_process_with_its_name) {
  SimDisk disk(1);
  const auto directory = disk.directory();
  directory->open("removed");
  directory->remove("removed");

  for (const std::string name : {"removed", "unknown"}) {
    expect_part("cannot remove " + name,
                death_message([&] { directory->remove(name); }));
    expect_part("cannot rename " + name,
                death_message([&] { directory->rename(name, "b"); }));
    expect_part("cannot damage " + name,
                death_message([&] { disk.flip_bit(name, 0, 0); }));
  }
}

}  // namespace raft::sim_disk_test
