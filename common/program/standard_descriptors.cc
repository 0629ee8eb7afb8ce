// Ensures that stdin, stdout and stderr are open before a program does anything
// else. Nothing calls this file: once it is linked in, it runs before main().
//
// A program can be started without them, as by `server <&- >&- 2>&-`. The next
// file that it opens gets the lowest free descriptor. If the Raft log got
// descriptor 2, error messages would overwrite its entries.
#include <array>
#include <fcntl.h>
#include <unistd.h>

#include "common/check.h"

namespace raft {
namespace {

// Each replacement is opened in the wrong direction, so using it fails as on a
// closed descriptor. So a program still notices that its output is lost.
constexpr std::array<int, 3> kUselessModes = {O_WRONLY, O_RDONLY, O_RDONLY};

constexpr int kFirstPriority = 101;  // lower ones belong to the compiler

[[gnu::constructor(kFirstPriority)]] void open_closed_descriptors() {
  for (int descriptor = 0; descriptor <= STDERR_FILENO; ++descriptor) {
    if (fcntl(descriptor, F_GETFD) != -1) continue;
    const int mode = kUselessModes.at(static_cast<std::size_t>(descriptor));
    if (open("/dev/null", mode) != descriptor) {
      fatal("cannot open /dev/null in place of a closed standard descriptor");
    }
  }
}

}  // namespace
}  // namespace raft
