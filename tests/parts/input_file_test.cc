// Tests that InputFile reads a file in pieces, and reports its errors.
#include "extras/disk/input_file.h"

#include <fstream>

#include "common/files/files.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"

namespace raft::input_file_test {

using namespace std::string_literals;

TEST(pieces_add_up_to_the_file_and_its_checksum) {
  const TemporaryDirectory directory;
  const std::string path = directory.path() + "/file";
  const std::string bytes = "one\0two\nthree"s;
  std::ofstream(path) << bytes;
  for (std::size_t size = 1; size <= bytes.size() + 1; ++size) {
    InputFile in(path);
    std::string all;
    for (std::string data = in.read(size); !data.empty();
         data = in.read(size)) {
      all += data;
      CPPUNIT_ASSERT_EQUAL(crc32(all), in.crc32());
    }
    CPPUNIT_ASSERT_EQUAL(bytes, all);
    CPPUNIT_ASSERT_EQUAL(""s, in.error());
  }
}

TEST(file_that_can_not_be_read_is_named_with_the_reason) {
  const TemporaryDirectory directory;
  InputFile missing(directory.path() + "/none");
  CPPUNIT_ASSERT_EQUAL(""s, missing.read(1));
  CPPUNIT_ASSERT_EQUAL(directory.path() + "/none: No such file or directory",
                       missing.error());
  InputFile folder(directory.path());
  CPPUNIT_ASSERT_EQUAL(""s, folder.read(1));
  CPPUNIT_ASSERT_EQUAL(directory.path() + ": Is a directory", folder.error());
}

}  // namespace raft::input_file_test
