// The server program: options in, a Server out, and an Api that serves it; or
// the launcher of a whole cluster.
#include "api.h"
#include "common/net/http/web_page.h"
#include "common/program/service.h"
#include "common/server/announce.h"
#include "common/server/launch.h"
#include "common/server/listening.h"
#include "common/server/server_options.h"
#include "common/server/set_up.h"
#include "common/server/set_up_snapshots.h"
#include "common/server/set_up_tls.h"
#include "common/server/stop_signal.h"
#include "extras/disk/data_directory_members.h"
#include "extras/server/server_storage.h"
#include "extras/server/set_up_members.h"
#include "extras/server/set_up_restore.h"
#include "server.h"

int main(int argc, char** argv) {
  raft::prepare_stop_signal();
  auto options = raft::parse_server_options(RAFT_STAGE, argc, argv);
  raft::set_up_process(options);
  raft::log_version(options);
  raft::set_up_listening(options);
  raft::or_refuse(raft::allow_hosts(options.allowed_hosts));
  raft::set_up_snapshots(options);
  raft::set_up_restore(options);
  raft::set_up_tls(options);
  raft::set_up_members(options);
  if (!options.id) {
    raft::use_stored_members(options);
    raft::check_for_operators(options);
    return raft::launch(options, argc, argv);
  }
  raft::check_addresses(options);
  raft::Server server(options);
  raft::Api api(server, options.client_address);
  raft::announce(options, server.operations().rejoin_notice());
  // A leader first hands over, so that the others need not elect one (diss.
  // §3.10).
  const bool others_go_on = raft::wait_for_stop_signal();
  if (others_go_on) server.hand_over();
  api.stop();
  server.stop();
}
