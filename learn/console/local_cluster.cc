#include "learn/console/local_cluster.h"

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <optional>
#include <span>
#include <sys/stat.h>
#include <system_error>
#include <unistd.h>
#include <utility>

#include "common/check.h"
#include "common/files/files.h"
#include "common/net/lines/line_connection.h"
#include "common/net/socket/socket.h"
#include "common/program/signals.h"
#include "common/server/server_options.h"
#include "common/server/stop_signal.h"
#include "common/shell_words.h"
#include "learn/console/browser_offer.h"
#include "learn/console/console.h"
#include "learn/console/local_nodes.h"
#include "learn/console/unused_data.h"

namespace raft {
namespace {

constexpr std::int64_t kReadyTimeoutMs = 20'000;
constexpr char kNotEmpty[] = "the cluster is not empty";

// Whether a running node has locked a directory below `path`.
bool has_directory_in_use(const std::string& path) {
  namespace fs = std::filesystem;
  std::error_code error;
  for (fs::recursive_directory_iterator entry(path, error);
       entry != fs::recursive_directory_iterator();
       entry.increment(error)) {
    if (entry->is_directory(error) && is_in_use(entry->path())) return true;
  }
  return false;
}

class Launcher {
 public:
  explicit Launcher(const LocalCluster& local) : local_(local) {}

  int run() {
    block_signals();
    check_addresses();
    make_data_dir();
    launch();
    print_table();
    print_client_command_when_ready();
    if (console_) return serve_console();
    while (nodes_.running() > 0) {
      const int signal = next_signal(Deadline::max());
      if (is_stop(signal)) return stop();
      report_deaths();
    }
    nodes_.stop();
    clean_up();
    say_on_stderr("no node is left in this terminal");
    return 1;
  }

 private:
  // Before any thread is started: a thread that does not block SIGCHLD would
  // take it, and the death of a node would not be seen.
  static void block_signals() {
    const sigset_t set = signals();
    CHECK(pthread_sigmask(SIG_BLOCK, &set, nullptr) == 0);
  }

  static sigset_t signals() {
    sigset_t set = stop_signals();
    sigaddset(&set, SIGCHLD);
    return set;
  }

  static bool is_stop(int signal) { return signal > 0 && signal != SIGCHLD; }

  // Before any process is started, so that there is one error and not one from
  // each node.
  void check_addresses() {
    std::string advice;
    if (local_.has_stored_addresses) {
      advice = "Stop that process: the data in " + local_.data_dir +
               " names this address. For a cluster with other addresses, use "
               "another --data-dir";
    }
    for (const NodeAddress& address : local_.cluster.nodes) {
      check_address(address.client, advice);
      check_address(address.peer, advice);
    }
  }

  // After check_addresses(), so that a failed start leaves no directory.
  void make_data_dir() {
    if (local_.temporary_data_dir.empty()) return;
    local_.data_dir = new_temporary_directory();
    local_.command.insert(local_.command.end(),
                          {"--data-dir", local_.data_dir});
  }

  std::string new_temporary_directory() const {
    std::string path = local_.temporary_data_dir;
    if (mkdtemp(path.data()) == nullptr) {
      fatal("cannot create a directory like " + local_.temporary_data_dir +
            ": " + std::strerror(errno) +
            "; nothing was changed. Give one with --data-dir");
    }
    return path;
  }

  void launch() {
    if (local_.console) {
      local_.console->data_dir = local_.data_dir;
      local_.console->is_temporary =
          local_.data_dir.empty() || !local_.temporary_data_dir.empty();
      local_.console->on_renewal = [this](std::uint64_t nodes) {
        on_renewal(nodes);
      };
      console_.emplace(*local_.console, nodes_);
      return console_->launch();
    }
    for (const NodeAddress& address : local_.cluster.nodes) {
      nodes_.start(address, command_of(address));
    }
  }

  std::vector<std::string> command_of(const NodeAddress& address) const {
    std::vector<std::string> command = local_.command;
    if (local_.nodes_get_join) {
      command.insert(command.end(),
                     {"--join",
                      "--client-address",
                      address.client,
                      "--peer-address",
                      address.peer});
    }
    command.insert(command.end(), {"--id", std::to_string(address.id)});
    return command;
  }

  // Returns the line that a user types to run `command` again. A backup is
  // restored only at a node's first start.
  std::string typed_again(const std::vector<std::string>& command) const {
    const std::vector<std::string> again =
        without_options(command, {"accept-responses", "restore"});
    std::string line = local_.typed_program;
    for (const std::string& word : std::span(again).subspan(1)) {
      line += " " + quoted(word);
    }
    return line;
  }

  void print_table() const {
    std::printf("%-4s %-9s %-21s %-21s %-8s %s\n",
                "id",
                "role",
                "clients",
                "peers",
                "pid",
                "data");
    for (const auto& [id, node] : nodes_.all()) {
      std::printf("%-4s %-9s %-21s %-21s %-8d %s\n",
                  std::to_string(id).c_str(),
                  role_of(id).c_str(),
                  node.address.client.c_str(),
                  node.address.peer.c_str(),
                  node.process.pid(),
                  data_of(id).c_str());
    }
    std::fflush(stdout);
  }

  std::string role_of(NodeId id) const {
    if (!local_.has_fixed_leader) return "-";
    return id == local_.cluster.leader ? "leader" : "follower";
  }

  std::string data_of(NodeId id) const {
    if (local_.data_dir.empty()) return "in memory only";
    return local_.data_dir + "/node-" + std::to_string(id);
  }

  // A user may run the command as soon as it is printed, so first all nodes
  // must accept connections. A signal ends the wait.
  void print_client_command_when_ready() {
    const Deadline deadline = deadline_in_ms(kReadyTimeoutMs);
    for (const auto& [id, node] : nodes_.all()) {
      while (node.is_running &&
             !LineConnection::connect(node.address.client, deadline)) {
        if (microseconds_until(deadline) == 0) {
          return say_on_stderr(node.name() + " does not respond at " +
                               node.address.client + " yet; see its log");
        }
        constexpr std::int64_t kPollMs = 10;
        const auto signal = next_signal(deadline_in_ms(kPollMs));
        if (signal == SIGCHLD) report_deaths();
        if (is_stop(signal)) {
          raise(signal);  // for run(), which waits for it next
          return;
        }
      }
    }
    if (!has_nodes_for_a_write()) {
      return say_on_stderr("not ready: writes need the nodes that have ended");
    }
    std::printf(
        "ready; Ctrl-C stops all nodes. Try, in another terminal:\n  %s\n",
        local_.client_command.c_str());
    std::fflush(stdout);
  }

  bool has_nodes_for_a_write() const {
    if (2 * nodes_.running() <= std::ssize(nodes_.all())) return false;
    return !local_.has_fixed_leader ||
           nodes_.all().at(local_.cluster.leader).is_running;
  }

  // A signal to stop or SIGCHLD, whichever comes first; 0 at `deadline`.
  static int next_signal(Deadline deadline) {
    const sigset_t set = signals();
    constexpr std::int64_t kLongestMicroseconds = 1'000'000'000;
    const auto left =
        std::min(microseconds_until(deadline), kLongestMicroseconds);
    const timespec timeout{.tv_sec = left / 1'000'000,
                           .tv_nsec = left % 1'000'000 * 1000};
    return std::max(0, sigtimedwait(&set, nullptr, &timeout));
  }

  // The address stands alone on the last line, so that it can be copied.
  int serve_console() {
    const std::string address = console_->serve();
    BrowserOffer offer;
    std::printf("\nSee the cluster in your browser, and break it%s:\n%s\n",
                offer.text().c_str(),
                address.c_str());
    std::fflush(stdout);
    while (!is_stop(next_signal(Clock::now()))) {
      console_->run_iteration();
      offer.run_iteration(address);
    }
    if (console_->has_seen_crash()) has_crash_ = true;
    console_.reset();
    return stop();
  }

  void report_deaths() {
    if (console_) return console_->run_iteration();
    // All are taken first, so that no count includes a node that has ended.
    std::vector<LocalNodes::Death> deaths;
    while (const auto death = nodes_.take_death()) deaths.push_back(*death);
    for (const LocalNodes::Death& death : deaths) report(death);
  }

  // The launcher knows nothing of nodes that were started in other terminals.
  void report(const LocalNodes::Death& death) {
    if (death.status != ExitStatus{}) has_crash_ = true;
    has_offered_restart_ = true;
    const bool has_error = death.status.signal == 0 && death.status.code != 0;
    say_on_stderr(
        death.node->name() + " " + describe(death.status) +
        "; it is not restarted, and this terminal still runs " +
        std::to_string(nodes_.running()) + " of its " +
        std::to_string(nodes_.all().size()) + " nodes\nTo restart it, " +
        (has_error ? "first fix the cause of its error, and then " : "") +
        "run in another terminal:\n  " +
        typed_again(command_of(death.node->address)));
  }

  int stop() {
    const bool in_order = nodes_.stop();
    if (!in_order) has_crash_ = true;
    clean_up();
    return in_order ? 0 : 1;
  }

  // Returns why the temporary directory must stay, or "" if it can go.
  // REQUIRES: the launcher's own nodes have ended.
  std::string reason_to_keep_data() const {
    if (has_directory_in_use(local_.data_dir)) {
      return "a node that was started elsewhere still runs";
    }
    if (!is_unused_data(local_.data_dir)) return kNotEmpty;
    if (has_crash_) return "a node has crashed";  // The data may show why.
    if (has_offered_restart_) return "a command above can restart a node";
    return "";
  }

  void report_kept_data(const std::string& reason,
                        const std::string& path) const {
    std::vector<std::string> command =
        without_options(local_.command, {"data-dir"});
    command.insert(command.end(), {"--data-dir", path});
    say_on_stderr(reason + ", so the nodes' data is kept in " + path +
                  "\nTo resume the cluster, run:\n  " + typed_again(command) +
                  "\nTo remove its data, run:\n  rm -r " + raft::quoted(path));
  }

  // The page replaces the cluster. Any client may have written to it, also
  // during a scene, and the logs don't tell whose writes they hold.
  void on_renewal(std::uint64_t nodes) {
    if (!local_.data_dir.empty() && !is_unused_data(local_.data_dir)) {
      const std::string place = move_data_aside();
      free_unused_space(place);
      report_kept_data(kNotEmpty, place);
    }
    local_.command = without_options(local_.command, {"nodes"});
    local_.command.insert(local_.command.end(),
                          {"--nodes", std::to_string(nodes)});
  }

  // Returns the data's new place. The old one is then an empty directory.
  std::string move_data_aside() const {
    const std::string place = new_temporary_directory();
    if (std::rename(local_.data_dir.c_str(), place.c_str()) != 0 ||
        mkdir(local_.data_dir.c_str(), S_IRWXU) != 0) {
      fatal("cannot move the nodes' data from " + local_.data_dir + " to " +
            place + ": " + std::strerror(errno) + "; nothing was removed");
    }
    return place;
  }

  // Removes what was made for this run only: 16 MiB a node.
  void clean_up() {
    if (local_.temporary_data_dir.empty()) return;
    if (const std::string reason = reason_to_keep_data(); !reason.empty()) {
      return report_kept_data(reason, local_.data_dir);
    }
    std::error_code error;
    std::filesystem::remove_all(local_.data_dir, error);
    if (error) {
      say_on_stderr("cannot remove the nodes' data in " + local_.data_dir +
                    ": " + error.message() + "; remove it yourself");
    }
  }

  LocalCluster local_;
  bool has_crash_ = false;
  bool has_offered_restart_ = false;
  LocalNodes nodes_{{{kLauncherVariable, std::to_string(getpid())},
                     {kTemporaryDataVariable,
                      local_.temporary_data_dir.empty() ? "0" : "1"}}};
  std::optional<Console> console_;  // after what it uses
};

}  // namespace

int run_local_cluster(const LocalCluster& local) {
  return Launcher(local).run();
}

}  // namespace raft
