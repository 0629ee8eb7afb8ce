#include "common/program/child_process.h"

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstring>
#include <fcntl.h>
#include <poll.h>
#include <spawn.h>
#include <sys/wait.h>
#include <thread>
#include <unistd.h>
#include <utility>

#include "common/check.h"

extern char** environ;

namespace raft {

Pipe make_pipe() {
  int ends[2];
  if (pipe2(ends, O_CLOEXEC) != 0) {
    fatal("cannot open a pipe: " + std::string(std::strerror(errno)));
  }
  return {.read = ends[0], .write = ends[1]};
}

namespace {

// For the child's own use; stdin, stdout and stderr come before it.
constexpr int kPipeDescriptor = 3;

// Reading never waits; writing waits only when a megabyte is in it.
Pipe make_large_pipe() {
  constexpr int kBytes = 1 << 20;
  const Pipe pipe = make_pipe();
  CHECK(fcntl(pipe.read, F_SETFL, O_NONBLOCK) == 0);
  fcntl(pipe.write, F_SETPIPE_SZ, kBytes);  // else 64 KiB have to do
  return pipe;
}

void hand_over(const std::vector<int>& descriptors,
               posix_spawn_file_actions_t& actions) {
  int number = 0;
  for (const int descriptor : descriptors) {
    posix_spawn_file_actions_adddup2(&actions, descriptor, number++);
  }
#if __GLIBC_PREREQ(2, 34)
  if (number > 0) posix_spawn_file_actions_addclosefrom_np(&actions, number);
#endif
}

void close_if_open(int& descriptor) {
  if (descriptor >= 0) close(descriptor);
  descriptor = -1;
}

std::vector<char*> pointers(std::vector<std::string>& strings) {
  std::vector<char*> result;
  for (std::string& string : strings) result.push_back(string.data());
  result.push_back(nullptr);
  return result;
}

std::vector<std::string> environment_with(
    const std::map<std::string, std::string>& added) {
  std::vector<std::string> result;
  for (char** variable = environ; *variable != nullptr; ++variable) {
    const std::string text = *variable;
    if (!added.contains(text.substr(0, text.find('=')))) result.push_back(text);
  }
  for (const auto& [name, value] : added) result.push_back(name + "=" + value);
  return result;
}

bool read_from(int descriptor, std::string& text, Deadline deadline) {
  CHECK(descriptor >= 0);
  pollfd wanted{.fd = descriptor, .events = POLLIN, .revents = 0};
  while (true) {
    // Rounded up, so that it never returns too early.
    const auto timeout_ms = std::min<std::int64_t>(
        (microseconds_until(deadline) + 999) / 1000, 1'000'000'000);
    const int ready = poll(&wanted, 1, static_cast<int>(timeout_ms));
    if (ready < 0 && errno == EINTR) continue;
    if (ready <= 0) return false;
    char chunk[4096];
    const ssize_t size = read(descriptor, chunk, sizeof chunk);
    if (size < 0 && errno == EINTR) continue;
    if (size <= 0) return false;
    text.append(chunk, static_cast<std::size_t>(size));
    return true;
  }
}

// Starts the program with no signal blocked, unlike ours. A signal that we
// ignore it ignores, too: nohup means all processes that its command starts.
// Only these two are ignored by our own choice.
pid_t spawn(std::vector<std::string> command,
            const std::map<std::string, std::string>& added,
            const posix_spawn_file_actions_t& actions,
            bool leads_session) {
  posix_spawnattr_t attributes;
  posix_spawnattr_init(&attributes);
  sigset_t signals;
  sigemptyset(&signals);
  posix_spawnattr_setsigmask(&attributes, &signals);
  sigaddset(&signals, SIGPIPE);
  sigaddset(&signals, SIGXFSZ);
  posix_spawnattr_setsigdefault(&attributes, &signals);
  const int session = leads_session ? POSIX_SPAWN_SETSID : 0;
  posix_spawnattr_setflags(&attributes,
                           static_cast<short>(POSIX_SPAWN_SETSIGMASK |
                                              POSIX_SPAWN_SETSIGDEF | session));
  std::vector<std::string> environment = environment_with(added);
  pid_t pid = 0;
  const int failed = posix_spawn(&pid,
                                 command.front().c_str(),
                                 &actions,
                                 &attributes,
                                 pointers(command).data(),
                                 pointers(environment).data());
  posix_spawnattr_destroy(&attributes);
  if (failed != 0) {
    fatal("cannot start " + command.front() + ": " + std::strerror(failed));
  }
  return pid;
}

}  // namespace

std::string describe(const ExitStatus& status) {
  if (status.signal == 0) {
    return "exited with status " + std::to_string(status.code);
  }
  return "was killed by signal " + std::to_string(status.signal) + " (" +
         strsignal(status.signal) + ")";
}

ChildProcess::ChildProcess(const Spec& spec) {
  CHECK(!spec.command.empty());
  // A process whose parent ignored this signal ignores it, too. Then the kernel
  // tells neither that a child has ended, nor how.
  struct sigaction of_children = {};
  CHECK(sigaction(SIGCHLD, nullptr, &of_children) == 0);
  if (of_children.sa_handler == SIG_IGN) std::signal(SIGCHLD, SIG_DFL);
  posix_spawn_file_actions_t actions;
  posix_spawn_file_actions_init(&actions);
  Pipe in;
  Pipe out;
  Pipe err;
  Pipe own;
  std::map<std::string, std::string> environment = spec.environment;
  if (spec.has_input) {
    // When the child has ended, write() fails, and no signal ends our process.
    std::signal(SIGPIPE, SIG_IGN);
    in = make_pipe();
    posix_spawn_file_actions_adddup2(&actions, in.read, STDIN_FILENO);
  } else {
    posix_spawn_file_actions_addopen(
        &actions, STDIN_FILENO, "/dev/null", O_RDONLY, 0);
  }
  if (spec.captures_stdout) {
    out = make_pipe();
    posix_spawn_file_actions_adddup2(&actions, out.write, STDOUT_FILENO);
  }
  if (spec.captures_stderr) {
    err = make_pipe();
    posix_spawn_file_actions_adddup2(&actions, err.write, STDERR_FILENO);
  }
  if (!spec.pipe_variable.empty()) {
    // The last one: it may take the number of another pipe's end.
    own = make_large_pipe();
    posix_spawn_file_actions_adddup2(&actions, own.write, kPipeDescriptor);
    environment[spec.pipe_variable] = std::to_string(kPipeDescriptor);
  }
  hand_over(spec.descriptors, actions);
  pid_ = spawn(spec.command, environment, actions, spec.leads_session);
  leads_session_ = spec.leads_session;
  posix_spawn_file_actions_destroy(&actions);
  close_if_open(in.read);
  close_if_open(out.write);
  close_if_open(err.write);
  close_if_open(own.write);
  input_ = in.write;
  output_ = out.read;
  error_ = err.read;
  pipe_ = own.read;
}

ChildProcess::~ChildProcess() {
  if (!status_) {
    send_signal(SIGKILL);
    wait(Deadline::max());
  }
  close_if_open(input_);
  close_if_open(output_);
  close_if_open(error_);
  close_if_open(pipe_);
}

bool ChildProcess::read_output(std::string& text, Deadline deadline) {
  return read_from(output_, text, deadline);
}

bool ChildProcess::read_error(std::string& text, Deadline deadline) {
  return read_from(error_, text, deadline);
}

void ChildProcess::read_pipe(std::string& text) {
  // More than it holds: the child may go on writing for ever.
  constexpr int kChunksMax = 32;
  char chunk[65536];
  for (int i = 0; i < kChunksMax; ++i) {
    const ssize_t size = read(pipe_, chunk, sizeof chunk);
    if (size <= 0) return;
    text.append(chunk, static_cast<std::size_t>(size));
  }
}

void ChildProcess::close_pipe() {
  close_if_open(pipe_);
}

void ChildProcess::write_input(const std::string& text) {
  std::size_t written = 0;
  while (written < text.size()) {
    const ssize_t size =
        write(input_, text.data() + written, text.size() - written);
    if (size < 0 && errno == EINTR) continue;
    if (size < 0) return;  // The child has ended; wait() says how.
    written += static_cast<std::size_t>(size);
  }
}

void ChildProcess::close_input() {
  close_if_open(input_);
}

void ChildProcess::send_signal(int signal) {
  if (!status_) kill(leads_session_ ? -pid_ : pid_, signal);
}

std::optional<ExitStatus> ChildProcess::wait(Deadline deadline) {
  if (status_) return status_;
  // Before Linux 5.3, no descriptor tells of the end. So this looks again and
  // again, unless it can wait for ever.
  const int options = deadline == Deadline::max() ? 0 : WNOHANG;
  while (true) {
    siginfo_t ended = {};
    CHECK(waitid(P_PID,
                 static_cast<id_t>(pid_),
                 &ended,
                 WEXITED | WNOWAIT | options) == 0 ||
          errno == EINTR);
    if (ended.si_pid == pid_) break;
    if (microseconds_until(deadline) == 0) return std::nullopt;
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
  // Its number is free, and may be another's, as soon as we have its status.
  if (leads_session_) kill(-pid_, SIGKILL);
  int status = 0;
  CHECK(waitpid(pid_, &status, 0) == pid_);
  // As process 1 of a container, we have adopted what it had started.
  while (leads_session_ && waitpid(-pid_, nullptr, 0) > 0) {
  }
  status_ = WIFSIGNALED(status)
                ? ExitStatus{.code = 0, .signal = WTERMSIG(status)}
                : ExitStatus{.code = WEXITSTATUS(status)};
  return status_;
}

}  // namespace raft
