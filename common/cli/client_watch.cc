#include "common/cli/client_watch.h"

#include <cstdio>
#include <cstdlib>
#include <optional>
#include <string>
#include <utility>

#include "common/backoff.h"
#include "common/cli/lookout.h"
#include "common/cli/show.h"
#include "common/program/output.h"

namespace raft {
namespace {

// How long a poll asks the server to wait. If there are other servers, the
// lookout finds a frozen one, so the polls can be rare.
constexpr std::int64_t kWaitS = 25;
constexpr std::int64_t kOnlyServerWaitS = 10;

// A server that stays silent for this much longer counts as frozen.
constexpr std::int64_t kLateS = 5;

constexpr std::int64_t kRetryPauseMs = 1000;

std::int64_t wait_s_of(const ClientOptions& options) {
  return options.servers.size() == 1 ? kOnlyServerWaitS : kWaitS;
}

// Returns a timeout in which each server may take `wait_s`, and be late.
std::int64_t timeout_ms_for(std::int64_t wait_s, const ClientOptions& options) {
  return std::ssize(options.servers) * (wait_s + kLateS) * 1000;
}

// Passes each response to `on_reply`, until a read fails. Returns that failure.
Reply poll_until_failure(Client& client,
                         const ClientOptions& options,
                         const std::function<void(Reply)>& on_reply) {
  const std::string& key = options.command[1];
  ReadAfter time{.wait_s = wait_s_of(options)};
  // The first read does not wait for a change, so it shows an outage sooner.
  client.set_timeout(timeout_ms_for(kOnlyServerWaitS, options));
  while (true) {
    Reply reply =
        options.prefix ? client.list(key, time) : client.get(key, time);
    if (reply.index == 0) return reply;
    time.changed_after = reply.index;
    client.set_timeout(timeout_ms_for(time.wait_s, options));
    on_reply(std::move(reply));
  }
}

// True if a server runs, but is not the one that the options describe. Before
// the first response, that is the user's mistake, and not an outage.
bool is_wrong_set_up(const Reply& failed) {
  return failed.error == kTwoClusters || failed.error == "other_cluster" ||
         failed.cause == ErrorCause::kCertificate ||
         failed.cause == ErrorCause::kOtherProtocol;
}

void report_outage(const Reply& failed) {
  // Only one request has given up, so leave that part out.
  const std::string& cause =
      failed.last_failure.empty() ? failed.message : failed.last_failure;
  std::fprintf(stderr, "note: %s; the watch keeps trying\n", cause.c_str());
}

}  // namespace

Reply watch(const ClientOptions& options,
            const std::function<void(const Reply&)>& show) {
  Client client = with_lookout(Client(options.servers), options.servers);
  std::optional<Reply> last;
  bool is_in_outage = false;
  const auto show_if_new = [&](Reply reply) {
    if (std::exchange(is_in_outage, false)) {
      std::fputs("note: the cluster serves the watch again\n", stderr);
    }
    // A long poll may end without a change, so compare with the last reply.
    const bool is_new =
        !last || reply.value != last->value || reply.entries != last->entries;
    if (is_new) show(reply);
    last = std::move(reply);
  };
  Backoff pause(kRetryPauseMs, kRetryPauseMs);
  while (true) {
    Reply failed = poll_until_failure(client, options, show_if_new);
    if (failed.outcome != Outcome::kNotExecuted) return failed;
    // The watched cluster is gone, and its last value must not seem current.
    if (client.is_replaced()) return failed;
    if (!last && is_wrong_set_up(failed)) return failed;
    if (!std::exchange(is_in_outage, true)) report_outage(failed);
    pause.wait(Deadline::max());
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
