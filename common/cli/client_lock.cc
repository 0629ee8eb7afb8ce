#include "common/cli/client_lock.h"

#include <algorithm>
#include <array>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <fcntl.h>
#include <map>
#include <mutex>
#include <optional>
#include <poll.h>
#include <random>
#include <set>
#include <string>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>
#include <utility>
#include <vector>

#include <Poco/Environment.h>

#include "common/check.h"
#include "common/cli/lookout.h"
#include "common/client/client.h"
#include "common/deadline.h"
#include "common/escapes.h"
#include "common/json.h"
#include "common/program/running_children.h"
#include "common/program/user_directory.h"
#include "common/threads/helper_thread.h"

namespace raft {
namespace {

// A signal to a process group is assumed to reach all its members within
// kPause, and the consequences of a signal or an exit to follow within
// kAfterMs.
constexpr timespec kPause = {.tv_sec = 0, .tv_nsec = 100'000'000};
constexpr std::int64_t kAfterMs = 1000;

// The exit status for an unknown outcome, encoded as waitpid(2) reports it.
constexpr int kUnknown = W_EXITCODE(exit_status(Outcome::kUnknown), 0);

const sigset_t kAllSignals = [] {
  sigset_t all;
  sigfillset(&all);
  return all;
}();

// Returns the time since boot. Unlike Clock, it advances while the machine is
// suspended.
std::int64_t now_ms() {
  timespec now = {};
  ::clock_gettime(CLOCK_BOOTTIME, &now);
  return now.tv_sec * 1000 + now.tv_nsec / 1'000'000;
}

// A lease: a key that no other client can acquire as long as it is renewed.
class Lock {
 public:
  explicit Lock(const ClientOptions& options) : options_(options) {}

  // Waits for the lock. Fails if no server answers, or the time is up.
  Reply acquire() {
    const Deadline deadline = deadline_in_ms(options_.change_timeout_ms);
    Client client = with_lookout(Client(options_.servers, options_.timeout_ms),
                                 options_.servers);
    bool has_looked = false;
    while (true) {
      Reply reply = set(client, {});
      // Renew at once if a slow response has left too little of the lease for
      // the command.
      while (reply.outcome == Outcome::kDone && signal_due() != 0) {
        reply = set(client, owner_);
      }
      const std::int64_t left_ms = microseconds_until(deadline) / 1000;
      remember_servers(client);
      if (reply.error != "conflict") return reply;
      if (!std::exchange(has_looked, true)) warn_of_key(client);
      reply.message = "the lock belongs to " +
                      quoted_if_odd(reply.value.value_or("nobody"));
      if (left_ms == 0) return reply;
      client.set_timeout(std::min<std::int64_t>(left_ms, 60'000));
      client.get(key_, {.changed_after = reply.index, .wait_s = 10});
      client.set_timeout(options_.timeout_ms);
    }
  }

  // Renews the lock whenever a quarter of the TTL has passed, unless the
  // command is stopped. Runs on its own thread, so that no signal waits for a
  // slow server.
  //
  // It also renews when the server has closed the connection, because the
  // cluster may have been restored from a backup that does not know this owner,
  // and would give the lock to another client. It tries that until it succeeds:
  // a new connection alone says nothing about the lock.
  void keep(const std::atomic<bool>& is_stopped) {
    constexpr std::int64_t kLookMsPerServer = 500;
    // If the first read fails, renewals take over, so it need not wait long.
    constexpr std::int64_t kFirstReadMs = 5000;
    const std::int64_t renewal_ms = ttl_ms_ / 2;
    // A renewal that is not due must not wait long for a silent server. But it
    // needs time for all servers, because it may have to ask each to find out
    // that the cluster was restored or replaced.
    const std::int64_t look_ms = std::min<std::int64_t>(
        renewal_ms, kLookMsPerServer * std::ssize(options_.servers));
    Client client = new_client(std::min(renewal_ms, kFirstReadMs));
    client.hurry();
    // This read also connects to the leader.
    bool is_confirmed = client.get_at_leader(key_).value == owner_;
    for (;; ::nanosleep(&kPause, nullptr)) {
      const bool is_due = end_ms_ - now_ms() <= ttl_ms_ * 3 / 4;
      is_confirmed = is_confirmed && client.is_connected();
      if (is_stopped || (is_confirmed && !is_due)) continue;
      client.set_timeout(is_due ? renewal_ms : look_ms);
      const Reply reply = set(client, owner_);
      is_confirmed = reply.outcome == Outcome::kDone;
      // After a conflict, the lock has another owner, or none. And a cluster
      // that has taken the place of ours may give it to anybody.
      if (reply.error == "conflict" || client.is_replaced()) {
        end_ms_ = 0;
      }
      remember_servers(client);
    }
  }

  // Returns the signal that the command must get now, or 0: SIGTERM in the last
  // quarter of the TTL, and SIGKILL when the lease has ended.
  int signal_due() const {
    const std::int64_t left_ms = end_ms_ - now_ms();
    return left_ms > ttl_ms_ / 4 ? 0 : left_ms > 0 ? SIGTERM : SIGKILL;
  }

  void release() {
    const Reply reply = new_client(5'000).remove(key_, owner_);
    if (reply.outcome < Outcome::kNotExecuted) return;
    std::fprintf(stderr,
                 "error: the lock may stay for up to %s s: %s\n",
                 std::to_string(ttl_ms_ / 1000).c_str(),
                 reply.message.c_str());
  }

 private:
  // Threads and processes can't share a Client. But each new one must know the
  // leader, because a wait for a frozen follower would use up the lease.
  void remember_servers(const Client& client) {
    const std::lock_guard lock(mutex_);
    prototype_.emplace(client.with_timeout(options_.timeout_ms));
  }

  Client new_client(std::int64_t timeout_ms) {
    const std::lock_guard lock(mutex_);
    return with_lookout(prototype_->with_timeout(timeout_ms), options_.servers);
  }

  // Warns if the key has no TTL: another program may use the lock's name for a
  // key that it never deletes.
  void warn_of_key(Client& client) const {
    const auto key = JsonObject::parse(client.get(key_).json);
    if (!key || !key->has("key") || key->has("ttl_s")) return;
    std::fprintf(
        stderr,
        "%s is a permanent key, not a lock: waiting for its deletion\n",
        key_.c_str());
  }

  // Holds the lock for another ttl if the key has the `expected` value.
  Reply set(Client& client, const std::optional<std::string>& expected) {
    // Count from before the request, so the lease ends later on the servers
    // than here. The margin gives the command time to end.
    const std::int64_t end_ms = now_ms() + ttl_ms_ - 200;
    const Reply reply = client.cas(key_, expected, owner_, ttl_ms_ / 1000);
    if (reply.outcome == Outcome::kDone) end_ms_ = end_ms;
    return reply;
  }

  const ClientOptions& options_;
  const std::int64_t ttl_ms_ =
      (options_.ttl_s > 0 ? options_.ttl_s : 10) * 1000;
  const std::string key_ = options_.command[1];
  // The key's value, which is readable for people and unique to this process.
  const std::string owner_ = Poco::Environment::nodeName() + " process " +
                             std::to_string(::getpid()) + " " +
                             std::to_string(std::random_device{}());
  std::atomic<std::int64_t> end_ms_ = 0;
  std::mutex mutex_;  // guards prototype_
  std::optional<Client> prototype_;  // of new clients; it never connects
};

[[noreturn]] void end_like(int how) {
  if (WIFEXITED(how)) ::_exit(WEXITSTATUS(how));
  ::prctl(PR_SET_DUMPABLE, 0);  // one core file is enough
  std::signal(WTERMSIG(how), SIG_DFL);
  ::raise(WTERMSIG(how));
  sigset_t others = kAllSignals;
  sigdelset(&others, WTERMSIG(how));
  ::sigprocmask(SIG_SETMASK, &others, nullptr);
  ::_exit(128 + WTERMSIG(how));  // process 1 of a container survives raise()
}

// The process between the client and the command. If the client is killed, the
// keeper kills the command and all that the command has started; if the keeper
// is killed, the client does.
struct Keeper {
  Lock& lock;
  const pid_t client;
  pid_t command;  // 0 when it has ended
  int how = kUnknown;  // the command's wait status, as in waitpid(2)
  std::atomic<bool> is_stopped = false;
  bool is_lost = false;  // whether the lock was lost
  Deadline late = {};  // until then, wait for the command's own children
  std::map<int, Deadline> group_signals = {};  // signals to the whole group
  std::set<std::pair<pid_t, int>> sent = {};

  // Begins to renew the lock. False if no thread can start.
  bool start_renewals() {
    return start_detached_helper([this] { lock.keep(is_stopped); });
  }

  // Supervises the command, and releases the lock when it has exited. If a
  // signal has killed the command, the processes that it started must be gone
  // first.
  [[noreturn]] void run() {
    while (look_at_children()) {
      pass_signal_on();
      is_lost |= lock.signal_due() != 0;
      const int due = ::getppid() == client ? lock.signal_due() : SIGKILL;
      if (due != 0) signal_children(due);
      if (due != 0 || command != 0 || Clock::now() < late) continue;
      if (WIFEXITED(how)) break;
      if (group_signals[WTERMSIG(how)] != Deadline()) continue;
      signal_children(SIGTERM);
    }
    signal_children(0);
    lock.release();
    end_like(is_lost ? kUnknown : how);
  }

  // Sends `signal` (0: none) once to the command, and to each process that has
  // outlived its parent.
  void signal_children(int signal) {
    visit_running_children([&](pid_t child) {
      if (!sent.emplace(child, signal).second) return;
      const bool is_sent = ::kill(child, signal) == 0;
      const char* state = signal == 0 ? "continues without the lock"
                          : is_sent   ? "must end"
                                    : "belongs to another user, and continues";
      // Skip the message if writing to stderr would block, because that would
      // delay the next signal.
      pollfd output{.fd = STDERR_FILENO, .events = POLLOUT, .revents = 0};
      if (::poll(&output, 1, 0) != 1) return;
      const char* cause = is_lost ? "The lock can't be kept. " : "";
      std::fprintf(stderr, "%sProcess %d %s\n", cause, child, state);
    });
  }

  // Reaps children, and records whether the command has stopped or ended.
  // Returns false if no child is left.
  bool look_at_children() {
    constexpr int kAll = WNOHANG | WUNTRACED | WCONTINUED;
    int change = 0;
    pid_t child = 0;
    while ((child = ::waitpid(-1, &change, kAll)) > 0) {
      if (child != command) continue;
      is_stopped = WIFSTOPPED(change);
      if (is_stopped) ::kill(client, SIGSTOP);  // for the shell to see it
      if (!WIFEXITED(change) && !WIFSIGNALED(change)) continue;
      how = change;
      command = 0;
      late = deadline_in_ms(kAfterMs);
    }
    return child == 0;
  }

  // Forwards to the command a signal that the client has relayed. If the keeper
  // has also got that signal from another sender, it went to the whole process
  // group, so the command already has it.
  void pass_signal_on() {
    siginfo_t info = {};
    const int signal = ::sigtimedwait(&kAllSignals, &info, &kPause);
    if (signal <= 0 || signal == SIGCHLD || command == 0) return;
    if (info.si_pid != client) {
      group_signals[signal] = deadline_in_ms(kAfterMs);
      // Forward the signal if the command has left the process group, as
      // timeout(1) does.
      const pid_t group = ::getpgid(command);
      if (group != ::getpgrp()) ::kill(-group, signal);
    } else if (Clock::now() > group_signals[signal]) {
      ::kill(command, signal);
    }
  }
};

// Relays signals to the keeper until it has ended. Returns its wait status.
int follow(pid_t keeper) {
  sigset_t signals = kAllSignals;
  // Don't relay the terminal's stop signals. The keeper also gets them, and
  // stops this process when the command stops.
  for (const int stop : {SIGTSTP, SIGTTIN, SIGTTOU}) sigdelset(&signals, stop);
  while (true) {
    int signal = 0;
    int how = 0;
    ::sigwait(&signals, &signal);
    if (signal != SIGCHLD) {
      ::nanosleep(&kPause, nullptr);
      ::kill(keeper, signal);
    } else if (::waitpid(keeper, &how, WNOHANG | WUNTRACED) == keeper) {
      if (!WIFSTOPPED(how)) return how;
      ::kill(keeper, SIGCONT);  // a stopped keeper can't renew the lock
    }
  }
}

[[noreturn]] void give_up_at_the_limit(Lock& lock) {
  lock.release();
  std::fputs(
      "error: cannot start the command: the limit of processes or of "
      "open files is reached\n",
      stderr);
  ::_exit(exit_status(Outcome::kNotExecuted));
}

// Makes this process the keeper, and returns only in its child, the command.
// That waits until the renewals have their thread, because a command may use up
// the limit of processes at once.
void fork_command(Lock& lock, pid_t client) {
  std::array<int, 2> gate = {};
  const pid_t child = ::pipe2(gate.data(), O_CLOEXEC) == 0 ? ::fork() : -1;
  if (child < 0) give_up_at_the_limit(lock);
  char go = 0;
  if (child == 0) {
    ::close(gate[1]);
    if (::read(gate[0], &go, 1) != 1) ::_exit(0);  // The keeper has gone.
    return;
  }
  Keeper keeper{lock, client, child};
  if (!keeper.start_renewals()) {
    ::kill(child, SIGKILL);
    ::waitpid(child, nullptr, 0);
    give_up_at_the_limit(lock);
  }
  CHECK(::write(gate[1], &go, 1) == 1);
  keeper.run();
}

}  // namespace

int run_locked(const ClientOptions& options) {
  Lock lock(options);
  const Reply reply = lock.acquire();
  if (reply.outcome != Outcome::kDone) {
    std::fprintf(stderr, "error: %s\n", reply.message.c_str());
    return exit_status(reply.outcome);
  }
  ::setenv("RAFT_LOCK_INDEX", std::to_string(reply.index).c_str(), 1);
  std::vector<std::string> command = options.command;
  std::vector<char*> words;
  for (std::string& word : command) words.push_back(word.data());
  words.push_back(nullptr);
  std::signal(SIGCHLD, SIG_DFL);  // if ignored, nobody learns how children end
  sigset_t usual;
  ::sigprocmask(SIG_BLOCK, &kAllSignals, &usual);
  sigdelset(&usual, SIGPIPE);  // Poco has blocked it
  ::prctl(PR_SET_CHILD_SUBREAPER, 1);
  const pid_t client = ::getpid();
  const pid_t keeper = ::fork();
  if (keeper < 0) give_up_at_the_limit(lock);
  if (keeper > 0) {
    const int how = follow(keeper);
    // If the keeper was killed and has left children, kill them, and then
    // release the lock.
    const bool has_left = ::waitpid(-1, nullptr, WNOHANG) >= 0;
    if (WIFSIGNALED(how) && has_left) {
      Keeper heir{lock, 0, 0};
      heir.start_renewals();  // The children are killed at once in any case.
      heir.run();
    }
    end_like(how);
  }
  ::prctl(PR_SET_CHILD_SUBREAPER, 1);
  ::prctl(PR_SET_NAME, "keeper");  // killall(1) must find the client only
  fork_command(lock, client);
  if (!enter_user_directory()) {
    std::perror("cannot enter the directory in which bazel was run");
    return 126;
  }
  ::sigprocmask(SIG_SETMASK, &usual, nullptr);
  ::execvp(words[2], &words[2]);
  const int status = errno == ENOENT ? 127 : 126;  // the same as a shell's
  std::perror(words[2]);
  return status;
}

}  // namespace raft
