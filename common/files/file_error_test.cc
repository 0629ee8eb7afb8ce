// What an operator reads of a file that he may not use.
#include "common/files/file_error.h"

#include <cerrno>
#include <cstdlib>
#include <filesystem>
#include <linux/capability.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <utility>

#include "common/files/atomic_file.h"
#include "common/files/denied_files.h"
#include "common/files/files.h"
#include "tests/support/death.h"
#include "tests/support/expect_part.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"

namespace raft::file_error_test {

constexpr uid_t kServer = 61'234;

// Gives a file another mode while it lives. From then on, modes also bind root
// in the process of this test, which gives up its capabilities.
class Restricted {
 public:
  Restricted(std::string path, mode_t mode) : path_(std::move(path)) {
    __user_cap_header_struct self = {_LINUX_CAPABILITY_VERSION_3, 0};
    __user_cap_data_struct none[_LINUX_CAPABILITY_U32S_3] = {};
    CPPUNIT_ASSERT_EQUAL(0L, syscall(SYS_capset, &self, none));
    CPPUNIT_ASSERT_EQUAL(0, chmod(path_.c_str(), mode));
  }
  ~Restricted() { chmod(path_.c_str(), 0700); }

 private:
  const std::string path_;
};

// As after one start of a service by sudo.
TEST(folder_of_a_node_is_named_with_what_helps) {
  const TemporaryDirectory directory;
  const std::string node = directory.file("node-1");
  std::filesystem::create_directory(node);
  const std::string file = directory.write("node-1/00000001.log", "");

  expect_part("and this process runs as 61234. As root: chown -R 61234 " + node,
              file_error(file, EACCES, kServer));
}

// Other services may need it, or refuse it when it belongs to somebody else.
TEST(file_of_others_is_copied) {
  const std::string said = file_error("/etc/passwd", EACCES, kServer);

  expect_part("Permission denied: /etc/passwd belongs to the user ", said);
  expect_part("install -m 400 -o 61234 /etc/passwd FOLDER", said);
  CPPUNIT_ASSERT_EQUAL(std::string::npos, said.find("chown"));
}

TEST(file_that_others_keep_closed_is_copied) {
  const TemporaryDirectory directory;
  const std::string key = directory.write("host.key", "");
  const Restricted closed(key, 0);

  expect_part("install -m 400 -o 61234 " + key,
              file_error(key, EACCES, kServer));
  CPPUNIT_ASSERT_EQUAL(std::string("Permission denied"),
                       denied_in(directory.path()));
}

// As in /home/NAME: no other user needs it.
TEST(file_in_a_folder_with_the_name_of_the_user_is_given_to_that_user) {
  const TemporaryDirectory directory;
  std::filesystem::create_directory(directory.file("61234"));
  const std::string key = directory.write("61234/host.key", "");

  expect_part("As root: chown -R 61234 " + key,
              file_error(key, EACCES, kServer));
}

// As with --data-dir /root.
TEST(data_in_a_closed_folder_of_others_needs_another_folder) {
  const TemporaryDirectory directory;
  const Restricted closed(directory.path(), 0);

  expect_part("runs as 61234. Choose a folder that it may enter",
              file_error(directory.file("node-1"), EACCES, kServer));
  CPPUNIT_ASSERT_EQUAL(std::string("Permission denied"),
                       denied_in(directory.path()));
}

// Without the advice to choose another one: the node would lose its data.
TEST(data_directory_without_permission_is_refused) {
  const TemporaryDirectory directory;
  for (const mode_t mode : {0000U, 0500U}) {
    const Restricted closed(directory.path(), mode);

    CPPUNIT_ASSERT_EQUAL(
        "error: cannot use the data directory " + directory.path() +
            ": Permission denied; nothing was changed\n",
        death_message([&] { PosixDirectory data(directory.path()); }));
  }
}

// Without the advice to fix the disk.
TEST(log_file_without_permission_stops_the_node) {
  const TemporaryDirectory directory;
  const std::string log = directory.write("00000001.log", "");
  const Restricted closed(log, 0);

  CPPUNIT_ASSERT_EQUAL(
      "error: cannot open " + log + ": Permission denied; the node stops\n",
      death_message([&] { PosixDirectory data(directory.path()); }));
}

// It can't be opened for fsync.
TEST(folder_that_may_not_be_listed_takes_data_and_backups) {
  const TemporaryDirectory directory;
  const Restricted unlisted(directory.path(), 0300);

  PosixDirectory(directory.file("node-1")).open("a")->write(0, "data");
  const auto backup = AtomicFile::create(directory.file("backup"));
  CPPUNIT_ASSERT((*backup)->append("backup"));
  CPPUNIT_ASSERT((*backup)->publish());

  CPPUNIT_ASSERT_EQUAL(std::string("data"),
                       text_of_file(directory.file("node-1/a")));
  CPPUNIT_ASSERT_EQUAL(std::string("backup"),
                       text_of_file(directory.file("backup")));
}

// For a device, that is the folder for temporary files.
TEST(backup_names_the_place_that_it_may_not_write) {
  const TemporaryDirectory directory;
  const Restricted read_only(directory.path(), 0500);
  setenv("TMPDIR", directory.path().c_str(), 1);

  CPPUNIT_ASSERT_EQUAL(
      "cannot write " + directory.file("f") + ": Permission denied",
      complaint_of(AtomicFile::create(directory.file("f"))));
  expect_part("cannot write " + directory.file("saved."),
              complaint_of(AtomicFile::create("/dev/null")));
}

// Nobody may be told to give /etc away.
TEST(directory_that_can_not_be_made_has_no_such_advice) {
  const std::string said = file_error("/etc/none/node-1", EACCES, kServer);

  expect_part("Permission denied: /etc belongs to the user ", said);
  CPPUNIT_ASSERT_EQUAL(std::string::npos, said.find("chown"));
}

TEST(limit_of_files_is_named) {
  expect_part("(ulimit -f, LimitFSIZE)", file_error("/none", EFBIG));
}

TEST(own_file_and_other_errors_have_the_usual_words) {
  const TemporaryDirectory directory;

  CPPUNIT_ASSERT_EQUAL(std::string("Permission denied"),
                       file_error(directory.write("f", ""), EACCES));
  CPPUNIT_ASSERT_EQUAL(std::string("No such file or directory"),
                       file_error("/none", ENOENT));
}

}  // namespace raft::file_error_test
