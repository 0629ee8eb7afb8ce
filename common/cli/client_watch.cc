#include "common/cli/client_watch.h"

#include <cstdlib>
#include <optional>
#include <string>
#include <utility>

#include "common/cli/show.h"
#include "common/program/output.h"

namespace raft {

Reply watch(const ClientOptions& options,
            const std::function<void(const Reply&)>& show) {
  // A long poll asks the server to wait for kWaitS. A server that stays silent
  // for kSilenceMs counts as frozen.
  constexpr std::int64_t kWaitS = 10;
  constexpr std::int64_t kSilenceMs = 15'000;
  const auto servers = static_cast<std::int64_t>(options.servers.size());
  Client client(options.servers, servers * kSilenceMs);
  const std::string& key = options.command[1];
  ReadAfter time{.wait_s = kWaitS};
  std::optional<Reply> last;
  while (true) {
    Reply reply =
        options.prefix ? client.list(key, time) : client.get(key, time);
    if (reply.index == 0) return reply;
    // A long poll may end without a change, so compare with the last reply.
    const bool is_new =
        !last || reply.value != last->value || reply.entries != last->entries;
    if (is_new) show(reply);
    time.changed_after = reply.index;
    last = std::move(reply);
  }
}

int run_watch(const ClientOptions& options) {
  end_with_reader();
  bool had_value = false;
  const Reply last = watch(options, [&](const Reply& reply) {
    show(reply, options);
    const bool has_value = reply.outcome == Outcome::kDone;
    // An empty line ends a list, or shows that the key was deleted.
    const bool must_end = options.prefix || (had_value && !has_value);
    if (must_end && !options.json) print_line("");
    // Exit if the output is lost, as on a full disk. Otherwise a script would
    // wait for it forever.
    if (end_output(0) != 0) std::exit(kExitOutputLost);
    had_value = has_value;
  });
  return end_output(show(last, options));
}

}  // namespace raft
