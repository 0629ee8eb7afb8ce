#include "operations/machine/input_watch.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <fcntl.h>
#include <filesystem>
#include <fstream>
#include <functional>
#include <optional>
#include <poll.h>
#include <sstream>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <system_error>
#include <unistd.h>
#include <vector>

namespace raft {
namespace {

// After this many checks in which the last known reader thread was not waiting,
// all threads are searched for another reader.
constexpr int kMissesMax = 3;

constexpr std::array kPolls = {
#ifdef SYS_poll  // newer architectures lack these two system calls
    SYS_poll,
    SYS_select,
#endif
    SYS_ppoll,
    SYS_pselect6};
constexpr std::array kEpolls = {
#ifdef SYS_epoll_wait
    SYS_epoll_wait,
#endif
#ifdef SYS_epoll_pwait2
    SYS_epoll_pwait2,
#endif
    SYS_epoll_pwait};

struct SystemCall {
  std::int64_t number = -1;
  std::uint64_t argument = 0;  // the call's first argument
};

// Returns the system call in which the thread is blocked. Its file `syscall` in
// /proc has "running", or the call's number and then its arguments in
// hexadecimal.
SystemCall system_call_of(const std::string& thread) {
  std::array<char, 256> text = {};
  const int file = open((thread + "/syscall").c_str(), O_RDONLY | O_CLOEXEC);
  if (file < 0) return {};
  const ssize_t size = read(file, text.data(), text.size() - 1);
  close(file);
  std::istringstream words(text.data());
  SystemCall call;
  words >> call.number >> std::hex >> call.argument;
  return size > 0 && words ? call : SystemCall{};
}

using FileId = std::pair<dev_t, ino_t>;

struct OpenFile {
  FileId id = {};
  bool is_pipe = false;
};

OpenFile file_of(const std::string& thread, std::uint64_t descriptor) {
  struct stat file = {};
  const std::string path = thread + "/fd/" + std::to_string(descriptor);
  if (stat(path.c_str(), &file) != 0) return {};
  return {{file.st_dev, file.st_ino}, S_ISFIFO(file.st_mode)};
}

FileId id_of(int descriptor) {
  struct stat file = {};
  fstat(descriptor, &file);
  return {file.st_dev, file.st_ino};
}

// Whether the epoll instance watches `input`. Its fdinfo file in /proc has a
// line for each watched file.
bool watches(const std::string& thread,
             std::uint64_t epoll,
             const FileId& input) {
  std::ostringstream inode;
  inode << " ino:" << std::hex << input.second << ' ';
  std::ifstream lines(thread + "/fdinfo/" + std::to_string(epoll));
  for (std::string line; std::getline(lines, line);) {
    if (line.find(inode.str()) != line.npos) return true;
  }
  return false;
}

bool is_read(const SystemCall& call) {
  return call.number == SYS_read || call.number == SYS_readv;
}

bool waits_for(const std::string& thread, const FileId& input) {
  const SystemCall call = system_call_of(thread);
  if (is_read(call)) return file_of(thread, call.argument).id == input;
  if (std::ranges::count(kEpolls, call.number) > 0) {
    return watches(thread, call.argument, input);
  }
  // With no descriptors, poll() and select() only sleep.
  return call.argument != 0 && std::ranges::count(kPolls, call.number) > 0 &&
         file_of(thread, STDIN_FILENO).id == input;
}

// Returns the /proc folder of the first thread that `fits`, in the process
// `root` or in a descendant.
std::optional<std::string> find_thread(
    pid_t root, const std::function<bool(const std::string&)>& fits) {
  for (std::vector<pid_t> left = {root}; !left.empty();) {
    std::error_code error;  // an error means that the process has exited
    std::filesystem::directory_iterator thread(
        "/proc/" + std::to_string(left.back()) + "/task", error);
    left.pop_back();
    for (; !error && thread != end(thread); thread.increment(error)) {
      if (fits(thread->path())) return thread->path();
      std::ifstream children(thread->path() / "children");
      for (pid_t child = 0; children >> child;) left.push_back(child);
    }
  }
  return std::nullopt;
}

// Whether the thread's stdout is a pipe that nobody can read any more.
bool writes_to_nobody(const std::string& thread) {
  const std::string path = thread + "/fd/1";
  pollfd wanted = {.fd = open(path.c_str(), O_WRONLY | O_NONBLOCK | O_CLOEXEC),
                   .events = 0,
                   .revents = 0};
  if (wanted.fd < 0) return false;
  poll(&wanted, 1, 0);
  close(wanted.fd);
  return (wanted.revents & POLLERR) != 0;
}

}  // namespace

InputWatch::InputWatch(pid_t pid, int input, int output)
    : pid_(pid), input_(id_of(input)), output_(id_of(output)) {}

InputWatch::State InputWatch::state() {
  FileId input = input_;
  const Reader* writer = nullptr;
  for (Reader& reader : readers_) {
    if (!is_waiting(reader, input)) {
      return writer != nullptr && writes_to_nobody(writer->thread) ? kBroken
                                                                   : kBusy;
    }
    const OpenFile output = file_of(reader.thread, STDOUT_FILENO);
    // The pipeline ends here, unless stdout is a pipe to a further part. A
    // program may also have redirected its stdout to stderr, and respond on
    // another descriptor.
    if (!output.is_pipe || output.id == output_ ||
        output.id == file_of(reader.thread, STDERR_FILENO).id) {
      break;
    }
    input = output.id;
    writer = &reader;
  }
  return kWaiting;
}

bool InputWatch::needs_input() const {
  bool has_reader = false;
  const auto may_work = [&](const std::string& thread) {
    const SystemCall call = system_call_of(thread);
    if (call.number == SYS_wait4 || call.number == SYS_waitid) return false;
    has_reader = is_read(call) && file_of(thread, call.argument).id == input_;
    return !has_reader;
  };
  return !find_thread(pid_, may_work) && has_reader;
}

bool InputWatch::is_waiting(Reader& reader, const FileId& input) const {
  if (reader.thread.empty() || !waits_for(reader.thread, input)) {
    if (!reader.thread.empty() && ++reader.misses <= kMissesMax) return false;
    const auto found = find_thread(pid_, [&](const std::string& thread) {
      return waits_for(thread, input);
    });
    if (!found) return false;
    reader.thread = *found;
  }
  reader.misses = 0;
  return true;
}

}  // namespace raft
