// Overrides the weak launch() of common/server/launch.cc, so that the server
// itself contains the launcher and the console's page. It then needs no other
// file, and still works when it is copied into a container.
#include "common/server/launch.h"
#include "learn/console/launch_options.h"
#include "learn/console/page_files.h"

namespace raft {

int launch(const ServerOptions& options, int argc, char** argv) {
  // The first call of page_files() sets the files that all later calls return.
  // Bazel generates page_text.inc: all files of the page, packed into a string.
  page_files(
#include "learn/console/page_text.inc"
  );
  return run_local_cluster(local_cluster(options, argc, argv));
}

}  // namespace raft
