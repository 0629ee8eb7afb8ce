// Tests the first look at the file of --restore: a compressed backup is refused
// with the name of its format.
#include "extras/server/set_up_restore.h"

#include <string>

#include "tests/support/death.h"
#include "tests/support/expect_part.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"

namespace raft::set_up_restore_test {

struct Fixture : Test {
  // Returns the error for a backup that begins with these bytes.
  std::string refusal_of(const std::string& start) const {
    ServerOptions options;
    options.restore_file = directory_.write("backup", start);
    return death_message([&] { set_up_restore(options); });
  }

  const TemporaryDirectory directory_;
};

TEST(a_compressed_backup_is_refused_with_its_format) {
  expect_part("cannot restore: " + directory_.file("backup") +
                  " is compressed by gzip; nothing was changed. Uncompress it "
                  "first",
              refusal_of("\x1f\x8b\b"));
  expect_part("is compressed by zstd;", refusal_of("(\xb5/\xfd"));
  expect_part("is compressed by xz;", refusal_of("\xfd\x37zXZ"));
  expect_part("is compressed by bzip2;", refusal_of("BZh"));
}

}  // namespace raft::set_up_restore_test
