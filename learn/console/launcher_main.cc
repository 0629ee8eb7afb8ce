// The launcher, which starts the nodes of a local cluster. A server without
// --id executes it: see common/server/launch.h.
#include "common/server/stop_signal.h"
#include "learn/console/launch_options.h"
#include "learn/console/page_files.h"
#include "learn/console/set_up_any_stage.h"

int main(int argc, char** argv) {
  raft::prepare_stop_signal();
  auto options = raft::launched_options(argc, argv);
  raft::set_up_any_stage(options);
  // Loads the console's web page now, so that a missing file is fatal before
  // any node starts.
  if (options.console) raft::page_files();
  return run_local_cluster(raft::local_cluster(options, argc, argv));
}
