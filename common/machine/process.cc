#include "common/machine/process.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <fcntl.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <termios.h>
#include <thread>
#include <unistd.h>
#include <utility>

#include "common/check.h"
#include "common/logging.h"
#include "common/program/user_directory.h"
#include "common/shell_words.h"

namespace raft {
namespace {

// Time is counted in such steps. So a machine or a server that stands still for
// a while takes no time from the program.
constexpr std::int64_t kStepMs = 50;
constexpr std::int64_t kSlowMs = 5'000;

// A Python program answers about ten commands in this time.
constexpr std::chrono::microseconds kGatherTime(100);

// Endless output must not take all memory.
constexpr std::size_t kLineBytesMax = std::size_t{256} << 20;
constexpr std::size_t kUnaskedBytesMax = std::size_t{4} << 20;

struct Ends {
  int read = -1;
  int write = -1;
};

Ends open_pipe() {
  std::array<int, 2> ends = {};
  if (pipe2(ends.data(), O_CLOEXEC) != 0) {
    fatal("cannot open a pipe: " + std::string(std::strerror(errno)));
  }
  return {.read = ends[0], .write = ends[1]};
}

// The program's end reads, and changes no byte.
std::optional<Ends> open_terminal() {
  constexpr int kFlags = O_RDWR | O_NOCTTY | O_CLOEXEC;
  const int ours = posix_openpt(kFlags);
  if (ours < 0) return std::nullopt;
  std::array<char, 64> name = {};
  const bool has_name = grantpt(ours) == 0 && unlockpt(ours) == 0 &&
                        ptsname_r(ours, name.data(), name.size()) == 0;
  const int its = has_name ? open(name.data(), kFlags) : -1;
  if (its < 0) {
    close(ours);
    return std::nullopt;
  }
  termios mode = {};
  CHECK(tcgetattr(its, &mode) == 0);
  cfmakeraw(&mode);
  CHECK(tcsetattr(its, TCSANOW, &mode) == 0);
  return Ends{.read = its, .write = ours};
}

// A shell in the background waits for the end of descriptor 3, and then kills
// the process group. Only the node has the other end.
std::string script_for(const std::string& command) {
  return "( (read -r _ <&3; kill -KILL 0) >/dev/null 2>&1 & ); cd " +
         quoted(in_user_directory(".")) + " && exec /bin/sh -c " +
         quoted(command) + " 3<&-";
}

// Whether somebody else has ended the process. A shell reports 128 + signal.
bool was_killed(const ExitStatus& status) {
  const int signal = status.signal != 0 ? status.signal : status.code - 128;
  return signal == SIGKILL || signal == SIGTERM || signal == SIGINT ||
         signal == SIGHUP;
}

}  // namespace

Process::Process(const Spec& spec) : spec_(spec) {
  const auto terminal =
      spec.input == Input::kTerminal ? open_terminal() : std::nullopt;
  is_terminal_ = terminal.has_value();
  const Ends in = terminal ? *terminal : open_pipe();
  const Ends out = terminal ? Ends{.read = fcntl(in.write, F_DUPFD_CLOEXEC, 0),
                                   .write = fcntl(in.read, F_DUPFD_CLOEXEC, 0)}
                            : open_pipe();
  const Ends lifeline = open_pipe();
  // A pipe of one page is writable only when it is empty, which poll() tells.
  if (!terminal && spec.input != Input::kPipe) fcntl(in.write, F_SETPIPE_SZ, 1);
  if (spec.keeps_errors) errors_ = memfd_create("stderr", MFD_CLOEXEC);
  const int errors = errors_ >= 0 ? errors_ : STDERR_FILENO;
  child_.emplace(ChildProcess::Spec{
      .command = {"/bin/sh", "-c", script_for(spec.command)},
      .environment = {{"PYTHONUNBUFFERED", "1"},
                      {"TERM", "dumb"},
                      {"NO_COLOR", "1"}},
      .leads_session = true,
      .descriptors = {in.read, out.write, errors, lifeline.read}});
  close(out.write);
  close(lifeline.read);
  input_ = in.write;
  its_input_ = in.read;
  output_end_ = out.read;
  lifeline_ = lifeline.write;
  CHECK(fcntl(input_, F_SETFL, O_NONBLOCK) == 0);
  CHECK(fcntl(output_end_, F_SETFL, O_NONBLOCK) == 0);
}

Process::~Process() {
  child_.reset();
  for (const int end : {input_, its_input_, output_end_, errors_, lifeline_}) {
    if (end >= 0) close(end);
  }
}

void Process::send(std::string_view text) {
  request_at_ = written_bytes_ + (unsent_.size() - unsent_at_);
  send_more(text);
}

void Process::send_more(std::string_view text) {
  unsent_ += text;
  write_input();
}

Response Process::receive(const Wait& wait) {
  std::size_t end = 0;
  const auto has_line = [&] {
    end = std::min(output_.find('\n', end), output_.size());
    return end < output_.size() || end > kLineBytesMax;
  };
  if (auto failure = wait_until(has_line, wait, false)) {
    return tl::make_unexpected(std::move(*failure));
  }
  if (end == output_.size()) {
    return failed(ProgramFailure::kRequest,
                  "the program printed a line of more than 256 MiB");
  }
  std::string line = output_.substr(0, end);
  output_.erase(0, end + 1);
  if (line.ends_with('\r')) line.pop_back();
  return line;
}

std::optional<ProgramFailure> Process::wait_until_read(const Wait& wait) {
  const auto is_endless = [this] { return output_.size() > kUnaskedBytesMax; };
  const auto is_done = [&] { return has_read_all() || is_endless(); };
  if (auto failure = wait_until(is_done, wait, true)) return failure;
  while (!is_endless() && read_output()) {
  }
  if (!is_endless()) return std::nullopt;
  const bool has_begun = read_bytes() > request_at_;
  return ProgramFailure{
      has_begun ? ProgramFailure::kRequest : ProgramFailure::kEarlier,
      "the program prints without end"};
}

bool Process::prints_without_end() {
  constexpr std::size_t kBytesMax = std::size_t{64} << 10;
  constexpr std::int64_t kPauseUs = 10'000;
  while (output_.size() < kBytesMax) {
    const std::size_t before = output_.size();
    exchange(kPauseUs, false);
    if (output_.size() == before) return false;
  }
  return true;
}

void Process::wait_for_end(Deadline deadline) {
  CHECK(!is_terminal_);
  close(std::exchange(input_, -1));
  while (!is_closed_ && output_.size() < kUnaskedBytesMax &&
         Clock::now() < deadline) {
    exchange(kStepMs * 1000, false);
  }
}

std::string Process::last_errors() const {
  constexpr off_t kBytesMax = 2000;
  std::string text(kBytesMax, '\0');
  const off_t at = std::max<off_t>(0, lseek(errors_, 0, SEEK_END) - kBytesMax);
  const ssize_t size = pread(errors_, text.data(), text.size(), at);
  text.resize(static_cast<std::size_t>(std::max<ssize_t>(0, size)));
  return text;
}

std::optional<ProgramFailure> Process::wait_until(
    const std::function<bool()>& is_done,
    const Wait& wait,
    bool watches_input) {
  is_silent_ = false;
  std::int64_t waited_ms = 0;
  std::int64_t silent_ms = 0;
  // Nothing signals that a terminal's input is read: look again, soon at first.
  std::int64_t pause_us = watches_input && is_terminal_ ? 20 : kStepMs * 1000;
  Deadline step = deadline_in_ms(kStepMs);
  while (!is_done()) {
    if (is_closed_) return ending();
    if (wait.expects_many) std::this_thread::sleep_for(kGatherTime);
    exchange(pause_us, watches_input && !is_terminal_);
    pause_us = std::min(2 * pause_us, kStepMs * 1000);
    if (Clock::now() < step || is_done()) continue;
    step = deadline_in_ms(kStepMs);
    // After its end, a terminal or a process of its own keeps its output open.
    if (child_->wait(Clock::now()) && !read_output()) is_closed_ = true;
    if (!wait.outlasts_stop && Clock::now() >= spec_.stop->load()) {
      return ProgramFailure{ProgramFailure::kStop, "this node stops"};
    }
    waited_ms += kStepMs;
    if (waited_ms == kSlowMs) {
      log_warning("the program needs more than 5 s for " +
                  std::string(wait.what) + "; this node waits for it");
    }
    if (has_read_all()) silent_ms += kStepMs;
    is_silent_ = wait.limit_ms > 0 && silent_ms >= wait.limit_ms;
    if (is_silent_) {
      return ProgramFailure{ProgramFailure::kRequest,
                            "the program gave no response within " +
                                std::to_string(wait.limit_ms) + " ms"};
    }
  }
  return std::nullopt;
}

// Waits until the program reads or writes.
void Process::exchange(std::int64_t timeout_us, bool watches_input) {
  const bool needs_room = watches_input || !unsent_.empty();
  std::array<pollfd, 2> wanted = {
      pollfd{.fd = output_end_, .events = POLLIN, .revents = 0},
      pollfd{.fd = needs_room ? input_ : -1, .events = POLLOUT, .revents = 0}};
  const timespec timeout = {.tv_sec = 0, .tv_nsec = timeout_us * 1000};
  if (ppoll(wanted.data(), wanted.size(), &timeout, nullptr) <= 0) return;
  if (wanted[0].revents != 0) read_output();
  if (wanted[1].revents != 0) write_input();
}

void Process::write_input() {
  if (unsent_.empty()) return;
  const ssize_t size =
      write(input_, &unsent_[unsent_at_], unsent_.size() - unsent_at_);
  if (size <= 0) return;
  unsent_at_ += static_cast<std::size_t>(size);
  written_bytes_ += static_cast<std::size_t>(size);
  if (unsent_at_ < unsent_.size()) return;
  unsent_ = std::string();
  unsent_at_ = 0;
}

// False if nothing is there.
bool Process::read_output() {
  std::array<char, 16384> chunk;
  const ssize_t size = read(output_end_, chunk.data(), chunk.size());
  if (size == 0) is_closed_ = true;
  if (size <= 0) return false;
  output_.append(chunk.data(), static_cast<std::size_t>(size));
  printed_bytes_ += static_cast<std::size_t>(size);
  return true;
}

// How much of its input the program has read.
std::uint64_t Process::read_bytes() const {
  // A terminal counts its input only after a poll() has let it through.
  pollfd wanted{.fd = its_input_, .events = POLLIN, .revents = 0};
  if (is_terminal_) poll(&wanted, 1, 0);
  int unread = 0;
  ioctl(its_input_, FIONREAD, &unread);
  return written_bytes_ - static_cast<std::uint64_t>(unread);
}

bool Process::has_read_all() const {
  return unsent_.empty() && read_bytes() == written_bytes_;
}

ProgramFailure Process::ending() {
  const auto status = child_->wait(deadline_in_ms(1'000));
  const std::string why =
      "the program " + (status ? describe(*status) : "closed its output");
  const bool has_begun = read_bytes() > request_at_;
  if (status && was_killed(*status)) {
    return {has_begun ? ProgramFailure::kUnclear : ProgramFailure::kOutside,
            why};
  }
  return {has_begun ? ProgramFailure::kRequest : ProgramFailure::kEarlier, why};
}

}  // namespace raft
