#include "set_up_members.h"

#include "common/program/service.h"
#include "moved_members.h"
#include "server_storage.h"

namespace raft {

void set_up_members(const ServerOptions& options) {
  if (options.id && !has_stored_data(options)) {
    or_refuse(check_local_hosts(options.cluster.nodes));
  }
  if (options.moved_from_file.empty()) return;
  or_refuse(choose_moves(options.moved_from_file, options.cluster));
}

}  // namespace raft
