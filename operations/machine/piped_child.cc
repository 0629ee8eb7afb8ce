#include "operations/machine/piped_child.h"

#include <algorithm>
#include <array>
#include <fcntl.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <termios.h>
#include <unistd.h>
#include <utility>

#include "common/check.h"
#include "common/net/socket/open_files.h"
#include "common/program/user_directory.h"
#include "common/shell_words.h"

namespace raft {
namespace {

// Opens a pseudo-terminal in raw mode, so that it changes no byte. `read` is
// the program's end, and `write` is ours.
std::optional<Pipe> open_terminal() {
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
  return Pipe{.read = its, .write = ours};
}

// Returns a script that runs `command` with a watchdog: a background shell that
// kills the process group at EOF on descriptor 3. Only the node has the other
// end of that pipe. The program gets the limit of open files that the node was
// started with, because select() fails above 1,024.
std::string script_for(const std::string& command) {
  return "( (read -r _ <&3; kill -KILL 0) >/dev/null 2>&1 & ); ulimit -Sn " +
         std::to_string(inherited_limit_of_open_files()) + "; cd " +
         quoted(in_user_directory(".")) + " && exec /bin/sh -c " +
         quoted(command) + " 3<&-";
}

}  // namespace

PipedChild::PipedChild(const std::string& command,
                       Input input,
                       bool keeps_errors) {
  const auto terminal =
      input == Input::kTerminal ? open_terminal() : std::nullopt;
  is_terminal_ = terminal.has_value();
  const Pipe in = terminal ? *terminal : make_pipe();
  const Pipe out = terminal ? Pipe{.read = fcntl(in.write, F_DUPFD_CLOEXEC, 0),
                                   .write = fcntl(in.read, F_DUPFD_CLOEXEC, 0)}
                            : make_pipe();
  const Pipe lifeline = make_pipe();
  // A pipe of one page is writable only when it is empty, so poll() tells when
  // the child has read everything.
  if (!terminal && input != Input::kPipe) fcntl(in.write, F_SETPIPE_SZ, 1);
  if (keeps_errors) errors_ = memfd_create("stderr", MFD_CLOEXEC);
  const int errors = errors_ >= 0 ? errors_ : STDERR_FILENO;
  child_.emplace(ChildProcess::Spec{
      .command = {"/bin/sh", "-c", script_for(command)},
      .environment = {{"PYTHONUNBUFFERED", "1"},
                      {"TERM", "dumb"},
                      {"NO_COLOR", "1"}},
      .leads_session = true,
      .descriptors = {in.read, out.write, errors, lifeline.read}});
  close(out.write);
  close(lifeline.read);
  input_ = in.write;
  child_input_ = in.read;
  output_end_ = out.read;
  lifeline_ = lifeline.write;
  input_watch_.emplace(child_->pid(), child_input_, output_end_);
  CHECK(fcntl(input_, F_SETFL, O_NONBLOCK) == 0);
  CHECK(fcntl(output_end_, F_SETFL, O_NONBLOCK) == 0);
}

PipedChild::~PipedChild() {
  child_.reset();
  for (const int end :
       {input_, child_input_, output_end_, errors_, lifeline_}) {
    if (end >= 0) close(end);
  }
}

void PipedChild::send(std::string_view text) {
  unsent_ += text;
  sent_bytes_ += text.size();
  write_input();
}

void PipedChild::close_input() {
  CHECK(!is_terminal_);
  close(std::exchange(input_, -1));
}

void PipedChild::exchange(std::int64_t timeout_us, bool watches_input) {
  const bool needs_room = watches_input || !unsent_.empty();
  std::array<pollfd, 2> wanted = {
      pollfd{.fd = output_end_, .events = POLLIN, .revents = 0},
      pollfd{.fd = needs_room ? input_ : -1, .events = POLLOUT, .revents = 0}};
  const timespec timeout = {.tv_sec = 0, .tv_nsec = timeout_us * 1000};
  if (ppoll(wanted.data(), wanted.size(), &timeout, nullptr) <= 0) return;
  if (wanted[0].revents != 0) read_output();
  if (wanted[1].revents != 0) write_input();
}

void PipedChild::write_input() {
  if (unsent_.empty()) return;
  const ssize_t size =
      write(input_, &unsent_[unsent_at_], unsent_.size() - unsent_at_);
  if (size <= 0) return;
  unsent_at_ += static_cast<std::size_t>(size);
  if (unsent_at_ < unsent_.size()) return;
  unsent_ = std::string();
  unsent_at_ = 0;
}

bool PipedChild::read_output() {
  std::array<char, 16384> chunk;
  const ssize_t size = read(output_end_, chunk.data(), chunk.size());
  if (size == 0) is_closed_ = true;
  if (size <= 0) return false;
  output_.append(chunk.data(), static_cast<std::size_t>(size));
  printed_bytes_ += static_cast<std::size_t>(size);
  return true;
}

// The output counts as closed once the child has exited and nothing is left to
// read. EOF may never come, because a terminal or a grandchild keeps the output
// open.
std::optional<ExitStatus> PipedChild::wait(Deadline deadline) {
  const auto status = child_->wait(deadline);
  if (status && !read_output()) is_closed_ = true;
  return status;
}

std::uint64_t PipedChild::read_bytes() const {
  // On a terminal, FIONREAD counts new input only after a poll() has made the
  // kernel deliver it.
  pollfd wanted{.fd = child_input_, .events = POLLIN, .revents = 0};
  if (is_terminal_) poll(&wanted, 1, 0);
  int unread = 0;
  ioctl(child_input_, FIONREAD, &unread);
  return sent_bytes_ - (unsent_.size() - unsent_at_) -
         static_cast<std::uint64_t>(unread);
}

std::string PipedChild::last_errors() const {
  constexpr off_t kBytesMax = 2000;
  std::string text(kBytesMax, '\0');
  const off_t at = std::max<off_t>(0, lseek(errors_, 0, SEEK_END) - kBytesMax);
  const ssize_t size = pread(errors_, text.data(), text.size(), at);
  text.resize(static_cast<std::size_t>(std::max<ssize_t>(0, size)));
  return text;
}

}  // namespace raft
