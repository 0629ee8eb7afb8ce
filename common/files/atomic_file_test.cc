// What a reader finds under the file's name, whatever becomes of its writer.
#include "common/files/atomic_file.h"

#include <filesystem>
#include <iterator>
#include <string>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <thread>
#include <unistd.h>

#include "common/files/text_file.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"

namespace raft::atomic_file_test {

void save(const std::string& path, const std::string& text) {
  const auto file = AtomicFile::create(path);
  CPPUNIT_ASSERT_MESSAGE(file ? "" : file.error().message, file);
  CPPUNIT_ASSERT((*file)->append(text));
  const auto published = (*file)->publish();
  CPPUNIT_ASSERT_MESSAGE(published ? "" : published.error().message, published);
}

struct Fixture : Test {
  std::string link_to(const std::string& name) const {
    const std::string link = directory_.file("link");
    std::filesystem::create_symlink(name, link);
    return link;
  }

  int files() const {
    const std::filesystem::directory_iterator all(directory_.path());
    return static_cast<int>(std::distance(begin(all), end(all)));
  }

  const TemporaryDirectory directory_;
};

// In place of the older one, and without a trace of the other name.
TEST(a_file_has_its_name_when_it_is_complete) {
  const std::string path = directory_.write("f", "old");
  {
    const auto file = AtomicFile::create(path);
    CPPUNIT_ASSERT((*file)->append("ne"));
    CPPUNIT_ASSERT((*file)->append("w"));
    CPPUNIT_ASSERT_EQUAL(std::string("old"), text_of_file(path));
    CPPUNIT_ASSERT((*file)->publish());
  }
  CPPUNIT_ASSERT_EQUAL(std::string("new"), text_of_file(path));
  CPPUNIT_ASSERT_EQUAL(1, files());
}

TEST(an_unfinished_file_leaves_the_old_one_as_it_was) {
  const std::string path = directory_.write("f", "old");
  {
    const auto file = AtomicFile::create(path);
    CPPUNIT_ASSERT((*file)->append("new"));
    CPPUNIT_ASSERT_EQUAL(std::string("new"),
                         text_of_file((*file)->unfinished_path()));
  }
  CPPUNIT_ASSERT_EQUAL(std::string("old"), text_of_file(path));
  CPPUNIT_ASSERT_EQUAL(1, files());
}

TEST(who_may_read_the_old_file_may_read_the_new_one) {
  const auto mode = [](const std::string& path) {
    return std::filesystem::status(path).permissions();
  };
  const std::string path = directory_.file("f");
  save(path, "first");
  CPPUNIT_ASSERT(mode(path) == std::filesystem::perms(0600));
  std::filesystem::permissions(path, std::filesystem::perms(0640));

  save(path, "second");

  CPPUNIT_ASSERT(mode(path) == std::filesystem::perms(0640));
}

// As after `setfacl -m u:backup:r`. With the mode alone, that user would lose
// the right, and the file's group would gain it.
TEST(the_new_file_has_the_access_control_list_of_the_old_one) {
  using namespace std::string_literals;
  constexpr char kName[] = "system.posix_acl_access";
  const uid_t user = geteuid();
  const std::string list =
      "\2\0\0\0"s  // the version; then tag, rights and id of each entry
      "\x01\0\6\0\xFF\xFF\xFF\xFF"  // the owner
      "\x02\0\4\0"s +
      std::string(reinterpret_cast<const char*>(&user), sizeof user) +
      "\x04\0\0\0\xFF\xFF\xFF\xFF"s  // the group
      "\x10\0\4\0\xFF\xFF\xFF\xFF"  // the mask
      "\x20\0\0\0\xFF\xFF\xFF\xFF";  // others
  const std::string path = directory_.write("f", "old");
  if (setxattr(path.c_str(), kName, list.data(), list.size(), 0) != 0) {
    const int error = errno;
    CPPUNIT_ASSERT_EQUAL(ENOTSUP, error);
    return skip_test("the file system has no access control lists");
  }

  save(path, "new");

  std::string kept(list.size(), '\0');
  getxattr(path.c_str(), kName, kept.data(), kept.size());
  CPPUNIT_ASSERT(list == kept);
}

TEST(two_writers_do_not_disturb_each_other) {
  const std::string path = directory_.file("f");
  const auto first = AtomicFile::create(path);
  CPPUNIT_ASSERT((*first)->append("first"));
  const auto second = AtomicFile::create(path);
  CPPUNIT_ASSERT((*first)->publish());

  CPPUNIT_ASSERT((*second)->append("2nd"));

  CPPUNIT_ASSERT_EQUAL(std::string("first"), text_of_file(path));
}

TEST(what_cannot_be_written_is_named) {
  const std::string path = directory_.file("no/f");

  CPPUNIT_ASSERT_EQUAL("cannot write " + path + ": No such file or directory",
                       complaint_of(AtomicFile::create(path)));
  CPPUNIT_ASSERT_EQUAL("cannot write " + directory_.path() + ": Is a directory",
                       complaint_of(AtomicFile::create(directory_.path())));
}

TEST(a_link_to_itself_is_an_error) {
  const std::string link = link_to("link");

  CPPUNIT_ASSERT_EQUAL(
      "cannot write " + link + ": Too many levels of symbolic links",
      complaint_of(AtomicFile::create(link)));
}

TEST(a_file_that_cannot_get_its_name_is_reported_and_removed) {
  const std::string path = directory_.file("f");
  {
    const auto file = AtomicFile::create(path);
    std::filesystem::create_directory(path);

    CPPUNIT_ASSERT_EQUAL("cannot write " + path + ": Is a directory",
                         complaint_of((*file)->publish()));
  }
  CPPUNIT_ASSERT_EQUAL(1, files());
}

// The operator's "latest" may be on another disk.
TEST(behind_a_link_the_file_is_replaced_and_the_link_stays) {
  const std::string path = directory_.write("f", "old");
  const std::string link = link_to("f");

  save(link, "new");

  CPPUNIT_ASSERT(std::filesystem::is_symlink(link));
  CPPUNIT_ASSERT_EQUAL(std::string("new"), text_of_file(path));
  CPPUNIT_ASSERT_EQUAL(2, files());
}

TEST(a_link_that_leads_nowhere_gets_its_file) {
  const std::string link = link_to("f");

  save(link, "new");

  CPPUNIT_ASSERT(std::filesystem::is_symlink(link));
  CPPUNIT_ASSERT_EQUAL(std::string("new"), text_of_file(directory_.file("f")));
}

// Its reader would wait for ever if a file took the pipe's place.
TEST(a_pipe_gets_the_content_and_stays_a_pipe) {
  const std::string path = directory_.file("pipe");
  CPPUNIT_ASSERT_EQUAL(0, mkfifo(path.c_str(), 0600));
  std::string text;
  std::thread reader([&] { text = text_of_file(path); });
  const std::string all(200'000, 'x');  // more than a pipe holds

  save(path, all);

  reader.join();
  CPPUNIT_ASSERT(all == text);
  CPPUNIT_ASSERT(std::filesystem::is_fifo(path));
  CPPUNIT_ASSERT_EQUAL(1, files());
}

// Also for root, who may replace it.
TEST(a_device_stays_a_device) {
  save("/dev/null", "new");

  CPPUNIT_ASSERT(std::filesystem::is_character_file("/dev/null"));

  const auto full = AtomicFile::create("/dev/full");
  CPPUNIT_ASSERT((*full)->append("new"));
  CPPUNIT_ASSERT_EQUAL(
      std::string("cannot write /dev/full: No space left on device"),
      (*full)->publish().error().message);
}

TEST(stdout_has_several_names) {
  for (const char* name : {"-", "/dev/stdout", "/proc/self/fd/1"}) {
    CPPUNIT_ASSERT_MESSAGE(name, is_stdout(name));
  }
  for (const std::string& name : {std::string(), directory_.path()}) {
    CPPUNIT_ASSERT_MESSAGE(name, !is_stdout(name));
  }
}

}  // namespace raft::atomic_file_test
