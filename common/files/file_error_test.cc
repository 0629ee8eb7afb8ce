// Tests the messages that an operator gets for files that the server may not
// use.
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

// Changes a file's mode for the lifetime of this object. It also drops the test
// process's capabilities for good, so that modes apply even to root.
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

// The node's files belong to another user, as after one start of the service
// with sudo.
TEST(error_advises_a_chown_of_the_directory_of_a_node) {
  const TemporaryDirectory directory;
  const std::string node = directory.file("node-1");
  std::filesystem::create_directory(node);
  const std::string file = directory.write("node-1/00000001.log", "");

  expect_part("and this process runs as 61234. As root: chown -R 61234 " + node,
              file_error(file, EACCES, kServer));
}

// The advice is to copy the file, because other services may need it, or refuse
// it after a chown.
TEST(error_advises_a_copy_of_a_file_of_another_user) {
  const std::string said = file_error("/etc/passwd", EACCES, kServer);

  expect_part("Permission denied: /etc/passwd belongs to the user ", said);
  expect_part("install -m 400 -o 61234 /etc/passwd FOLDER", said);
  CPPUNIT_ASSERT_EQUAL(std::string::npos, said.find("chown"));
}

TEST(error_advises_a_copy_of_an_unreadable_file_of_another_user) {
  const TemporaryDirectory directory;
  const std::string key = directory.write("host.key", "");
  const Restricted closed(key, 0);

  expect_part("install -m 400 -o 61234 " + key,
              file_error(key, EACCES, kServer));
  CPPUNIT_ASSERT_EQUAL(std::string("Permission denied"),
                       denied_in(directory.path()));
}

// The file is in a folder like /home/NAME, so no other user needs it.
TEST(error_advises_a_chown_in_a_folder_that_is_named_after_the_user) {
  const TemporaryDirectory directory;
  std::filesystem::create_directory(directory.file("61234"));
  const std::string key = directory.write("61234/host.key", "");

  expect_part("As root: chown -R 61234 " + key,
              file_error(key, EACCES, kServer));
}

// This happens with --data-dir /root.
TEST(data_in_a_closed_folder_of_others_needs_another_folder) {
  const TemporaryDirectory directory;
  const Restricted closed(directory.path(), 0);

  expect_part("runs as 61234. Choose a folder that it may enter",
              file_error(directory.file("node-1"), EACCES, kServer));
  CPPUNIT_ASSERT_EQUAL(std::string("Permission denied"),
                       denied_in(directory.path()));
}

// The error must not advise choosing another directory, because the node would
// lose its data.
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

// The error must not advise fixing the disk, because only a permission is
// missing.
TEST(log_file_without_permission_stops_the_node) {
  const TemporaryDirectory directory;
  const std::string log = directory.write("00000001.log", "");
  const Restricted closed(log, 0);

  CPPUNIT_ASSERT_EQUAL(
      "error: cannot open " + log + ": Permission denied; the node stops\n",
      death_message([&] { PosixDirectory data(directory.path()); }));
}

// A folder without read permission can't be opened for fsync.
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

// A backup to a device is first written to the folder for temporary files, so
// the error names that folder.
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

// The error must never advise a chown of /etc.
TEST(error_advises_no_chown_for_a_directory_that_cannot_be_created) {
  const std::string said = file_error("/etc/none/node-1", EACCES, kServer);

  expect_part("Permission denied: /etc belongs to the user ", said);
  CPPUNIT_ASSERT_EQUAL(std::string::npos, said.find("chown"));
}

TEST(error_names_the_file_size_limit) {
  expect_part("(ulimit -f, LimitFSIZE)", file_error("/none", EFBIG));
}

TEST(own_files_and_other_errors_get_the_text_of_strerror) {
  const TemporaryDirectory directory;

  CPPUNIT_ASSERT_EQUAL(std::string("Permission denied"),
                       file_error(directory.write("f", ""), EACCES));
  CPPUNIT_ASSERT_EQUAL(std::string("No such file or directory"),
                       file_error("/none", ENOENT));
}

}  // namespace raft::file_error_test
