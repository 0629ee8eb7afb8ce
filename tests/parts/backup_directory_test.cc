// Tests the rotation of backups. A fake backup is a file with the line "CLUSTER
// INDEX" or "CLUSTER INDEX TERM".
#include "extras/cli/backup_directory.h"

#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>

#include "tests/support/expect_part.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"

namespace raft::backup_directory_test {

using namespace std::string_literals;

Result<BackupOrigin> read(const std::string& file) {
  std::istringstream text(text_of_file(file));
  BackupOrigin origin;
  if (!(text >> origin.cluster_id >> origin.last_index)) {
    return failure(file + " is damaged");
  }
  text >> origin.last_term;
  return origin;
}

struct Fixture : Test {
  // Saves a backup of the cluster "a" that covers the log up to `index`.
  Reply save(std::uint64_t index,
             std::uint64_t keep,
             const std::string& log_origin = "") {
    const auto write = [index](const std::string& file) {
      std::ofstream(file) << "a " << index;
      return Reply{.outcome = Outcome::kDone, .value = std::to_string(index)};
    };
    return save_in({.path = directory_.path(),
                    .cluster_id = "a",
                    .log_origin = log_origin,
                    .keep = keep},
                   {.save = write, .read = read});
  }

  // Returns the contents of all files that remain in the directory.
  std::multiset<std::string> left() const {
    std::multiset<std::string> texts;
    for (const auto& entry :
         std::filesystem::directory_iterator(directory_.path())) {
      texts.insert(text_of_file(entry.path()));
    }
    return texts;
  }

  const TemporaryDirectory directory_;
};

using Texts = std::multiset<std::string>;

TEST(backups_within_one_second_get_distinct_names) {
  for (std::uint64_t index = 1; index <= 3; ++index) save(index, 0);

  CPPUNIT_ASSERT(left() == Texts({"a 1", "a 2", "a 3"}));
}

// The existing backups got their names from a wrong clock, which is now right
// again.
TEST(the_latest_backups_stay_whatever_the_clock_says) {
  directory_.write("raft-kv-a-2999-01-01-030000", "a 1");
  directory_.write("raft-kv-a-2999-01-02-030000", "a 2");
  directory_.write("raft-kv-a-1970-01-01-000007", "a 3");

  const Reply reply = save(4, 2);

  CPPUNIT_ASSERT_EQUAL(""s, reply.message);
  CPPUNIT_ASSERT_EQUAL("a 4"s, text_of_file(reply.value.value()));
  CPPUNIT_ASSERT(left() == Texts({"a 3", "a 4"}));
}

// Two backups are equal if the cluster had no write between them.
TEST(of_equal_backups_the_new_one_stays) {
  directory_.write("raft-kv-a-2999-01-01-030000", "a 5");

  const Reply reply = save(5, 1);

  CPPUNIT_ASSERT(left() == Texts({"a 5"}));
  CPPUNIT_ASSERT_EQUAL("a 5"s, text_of_file(reply.value.value()));
}

TEST(damaged_and_foreign_files_are_neither_counted_nor_deleted) {
  directory_.write("raft-kv-a-2020-01-01-030000", "a 1");
  directory_.write("raft-kv-a-2020-01-02-030000", "a 2");
  const std::string damaged =
      directory_.write("raft-kv-a-2020-01-03-030000", "damaged");
  directory_.write("raft-kv-a-2020-01-04-030000", "b 3");
  directory_.write("raft-kv-a-b-2020-01-05-030000", "a-b 4");
  directory_.write("raft-kv-a-before-the-move", "a 1");
  directory_.write("raft-kv-2020-01-01", "a 1");

  const Reply reply = save(6, 2);

  CPPUNIT_ASSERT_EQUAL(damaged + " is damaged; it is not counted as a backup",
                       reply.message);
  CPPUNIT_ASSERT(
      left() == Texts({"a 1", "a 1", "a 2", "a 6", "a-b 4", "b 3", "damaged"}));
}

// Both clusters have copied their id from the manual. One has a hundred times
// as many writes as the other.
TEST(two_clusters_with_one_id_keep_their_own_backups) {
  for (std::uint64_t night = 1; night <= 3; ++night) {
    for (const bool is_large : {false, true}) {
      const Reply reply =
          is_large ? save(100 * night, 1, "0-17") : save(night, 1, "0-18");
      CPPUNIT_ASSERT_EQUAL(""s, reply.message);
    }
  }

  CPPUNIT_ASSERT(left() == Texts({"a 3", "a 300"}));
}

// The name of a stored backup may have no log origin.
TEST(backups_of_an_older_client_are_also_rotated) {
  directory_.write("raft-kv-a-2020-01-01-030000", "a 1");
  directory_.write("raft-kv-a-2020-01-02-030000", "a 2");

  save(3, 2, "0-17");

  CPPUNIT_ASSERT(left() == Texts({"a 2", "a 3"}));
}

TEST(a_failure_deletes_nothing) {
  directory_.write("raft-kv-a-2020-01-01-030000", "a 1");

  const Reply reply = save_in(
      {.path = directory_.path(), .cluster_id = "a", .keep = 1},
      {.save = [](const std::string&) { return Reply{.message = "no room"}; },
       .read = read});

  CPPUNIT_ASSERT_EQUAL("no room"s, reply.message);
  CPPUNIT_ASSERT(left() == Texts({"a 1"}));
}

// The cluster's nodes have started over, and have reached the old backup's term
// again.
TEST(a_backup_with_more_entries_than_the_new_one_stays) {
  directory_.write("raft-kv-a-2020-01-01-030000", "a 50");

  expect_part("2020-01-01-030000 has later writes", save(2, 1).message);

  CPPUNIT_ASSERT(left() == Texts({"a 2", "a 50"}));
}

// The nodes have started over on empty disks. The old backup stays even when
// the new log has grown longer, because it has a later term.
TEST(a_cluster_that_has_lost_its_data_replaces_no_backup) {
  directory_.write("raft-kv-a-2020-01-01-030000", "a 50 3");

  for (const std::uint64_t index : {2U, 70U}) {
    const Reply reply = save(index, 1);
    expect_part("2020-01-01-030000 has later writes", reply.message);
  }

  CPPUNIT_ASSERT(left() == Texts({"a 2", "a 50 3", "a 70"}));
}

// The undeletable backups are non-empty directories, which even root cannot
// remove.
TEST(undeletable_backups_are_reported_and_the_others_are_deleted) {
  directory_.write("raft-kv-a-2020-01-01-030000", "a 1");
  const std::string second = directory_.file("raft-kv-a-2020-01-02-030000");
  const std::string third = directory_.file("raft-kv-a-2020-01-03-030000");
  for (const std::string& stuck : {second, third}) {
    std::filesystem::create_directories(stuck + "/inner");
  }
  const auto write = [](const std::string& file) {
    std::ofstream(file) << "a 4";
    return Reply{.outcome = Outcome::kDone};
  };
  const auto read_any = [](const std::string& file) -> Result<BackupOrigin> {
    if (std::filesystem::is_directory(file)) return BackupOrigin{"a", 0, 2};
    return read(file);
  };

  const Reply reply =
      save_in({.path = directory_.path(), .cluster_id = "a", .keep = 1},
              {.save = write, .read = read_any});

  CPPUNIT_ASSERT(reply.outcome == Outcome::kDone);
  CPPUNIT_ASSERT_EQUAL("cannot delete " + third +
                           ": Directory not empty; cannot delete " + second +
                           ": Directory not empty",
                       reply.message);
  CPPUNIT_ASSERT(
      !std::filesystem::exists(directory_.file("raft-kv-a-2020-01-01-030000")));
}

TEST(an_unfinished_backup_is_deleted_after_a_day) {
  const std::string name = "raft-kv-a-2020-01-01-030000.a1b2c3.part";
  const std::string file = directory_.write(name, "unfinished");
  save(1, 0);
  CPPUNIT_ASSERT(std::filesystem::exists(file));
  std::filesystem::last_write_time(
      file,
      std::filesystem::file_time_type::clock::now() - std::chrono::hours(25));

  save(2, 0);

  CPPUNIT_ASSERT(left() == Texts({"a 1", "a 2"}));
}

}  // namespace raft::backup_directory_test
