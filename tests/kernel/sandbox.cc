#include "tests/kernel/sandbox.h"

#include <array>
#include <atomic>
#include <csetjmp>
#include <csignal>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <cwchar>
#include <linux/filter.h>
#include <linux/futex.h>
#include <linux/seccomp.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <thread>
#include <unistd.h>
#include <utility>
#include <vector>

#include "common/check.h"

namespace raft::simulated {
namespace {

// The system calls that may reach the real kernel: those for memory, signals,
// printing, the second thread's pipes, yielding and exiting.
constexpr std::array kHarmless = {
    SYS_brk,          SYS_mmap,         SYS_mremap,
    SYS_munmap,       SYS_mprotect,     SYS_madvise,
    SYS_rt_sigaction, SYS_rt_sigreturn, SYS_rt_sigprocmask,
    SYS_setitimer,    SYS_read,         SYS_write,
    SYS_writev,       SYS_fstat,        SYS_newfstatat,
    SYS_getpid,       SYS_gettid,       SYS_tgkill,
    SYS_sched_yield,  SYS_exit_group};

// The number of clone3(), on every architecture. The headers of Linux 4.18,
// which conda-forge's compiler has, lack SYS_clone3.
constexpr int kClone3 = 435;

// Names for the system calls that are not simulated, but that a learner's
// function is likely to make.
constexpr std::pair<int, const char*> kLacking[] = {
    {SYS_clock_nanosleep, "clock_nanosleep()"},
    {SYS_clone, "a new thread"},
    {kClone3, "a new thread"},
    {SYS_dup, "dup()"},
    {SYS_epoll_pwait, "epoll_pwait()"},
    {SYS_futex, "a wait for a lock"},
    {SYS_getsockname, "getsockname()"},
    {SYS_openat, "a file"},
    {SYS_pselect6, "pselect()"},
    {SYS_rt_sigpending, "sigpending()"},
    {SYS_rt_sigtimedwait, "sigtimedwait()"},
    {SYS_socket, "socket()"},
    {SYS_timerfd_create, "timerfd_create()"}};

constexpr std::size_t kMissingBytes = 128;
char* const missing_in_model = static_cast<char*>(share(kMissingBytes));

thread_local std::jmp_buf way_out;

void name_the_call(int, siginfo_t* refused, void*) {
  for (const auto& [call, name] : kLacking) {
    if (call == refused->si_syscall) leave_the_model(name);
  }
  std::array<char, 32> name = {};
  std::snprintf(
      name.data(), name.size(), "system call %d", refused->si_syscall);
  leave_the_model(name.data());
}

void confine() {
  const auto load = [](std::size_t offset) -> sock_filter {
    return BPF_STMT(BPF_LD | BPF_W | BPF_ABS,
                    static_cast<std::uint32_t>(offset));
  };
  const sock_filter allow = BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW);
  const auto unless = [](int value, std::uint8_t skipped) -> sock_filter {
    return BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K,
                    static_cast<std::uint32_t>(value),
                    0,
                    skipped);
  };
  std::vector<sock_filter> code = {load(offsetof(seccomp_data, nr))};
  for (const int call : kHarmless) {
    code.insert(code.end(), {unless(call, 1), allow});
  }
  // Allow a futex call that wakes other threads, but not one that waits.
  code.insert(code.end(),
              {unless(SYS_futex, 3),
               load(offsetof(seccomp_data, args[1])),
               unless(FUTEX_WAKE_PRIVATE, 1),
               allow,
               BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_TRAP)});
  const sock_fprog filter = {.len = static_cast<unsigned short>(code.size()),
                             .filter = code.data()};
  struct sigaction action = {};
  action.sa_sigaction = name_the_call;
  action.sa_flags = SA_SIGINFO;
  CHECK(::sigaction(SIGSYS, &action, nullptr) == 0);
  CHECK(::prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0);
  CHECK(::syscall(SYS_seccomp,
                  SECCOMP_SET_MODE_FILTER,
                  SECCOMP_FILTER_FLAG_TSYNC,
                  &filter) == 0);
}

// signal_to() and await() use syscall(), because write() and read() are
// simulated.
void signal_to(const std::array<int, 2>& pipe) {
  CHECK(::syscall(SYS_write, pipe[1], "!", 1) == 1);
}

void await(const std::array<int, 2>& pipe) {
  char byte = 0;
  CHECK(::syscall(SYS_read, pipe[0], &byte, 1) == 1);
}

[[noreturn]] void be_the_sandbox(const std::function<void()>& job) noexcept {
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  ::prctl(PR_SET_DUMPABLE, 0);  // a crash leaves no core file
  for (const int number : {SIGSEGV, SIGPIPE}) std::signal(number, SIG_DFL);
  // Unblock all signals, because Poco blocks SIGPIPE in each program that links
  // it.
  const sigset_t none = {};
  ::pthread_sigmask(SIG_SETMASK, &none, nullptr);
  for (std::FILE* stream : {stdout, stderr}) {
    CHECK(std::freopen("/dev/null", "w", stream) != nullptr);
    std::setbuf(stream, nullptr);
    std::fwide(stream, -1);  // or perror() would call dup()
  }
  run_on_second_thread([] {});  // later, no thread can be started
  if (can_confine()) confine();
  job();
  ::_exit(0);
}

}  // namespace

End run_in_sandbox(const std::function<void()>& job, std::string& missing) {
  *missing_in_model = '\0';
  std::fflush(nullptr);
  const pid_t child = ::fork();
  CHECK(child >= 0);
  if (child == 0) be_the_sandbox(job);
  int status = 0;
  CHECK(::waitpid(child, &status, 0) == child);
  // If the job has blocked all signals, a refused system call kills the child,
  // and name_the_call() does not run.
  const bool is_refused = WIFSIGNALED(status) && WTERMSIG(status) == SIGSYS;
  missing = is_refused ? "one of your system calls" : missing_in_model;
  if (!missing.empty()) return End::kLeftTheModel;
  return status == 0 ? End::kReturned : End::kCrashed;
}

bool can_confine() {
#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
  return false;
#else
  const std::uint32_t action = SECCOMP_RET_TRAP;
  return ::syscall(SYS_seccomp, SECCOMP_GET_ACTION_AVAIL, 0, &action) == 0;
#endif
}

void leave_the_model(const char* missing) {
  std::snprintf(missing_in_model, kMissingBytes, "%s", missing);
  ::_exit(1);
}

void renew_time_limit() {
  const itimerval limit = {.it_interval = {},
                           .it_value = {.tv_sec = 1, .tv_usec = 0}};
  ::setitimer(ITIMER_VIRTUAL, &limit, nullptr);
}

void* share(std::size_t bytes) {
  const int access = PROT_READ | PROT_WRITE;
  void* const memory =
      ::mmap(nullptr, bytes, access, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  CHECK(memory != MAP_FAILED);
  return memory;
}

void run_on_second_thread(const std::function<void()>& job) {
  static std::array<int, 2> begun, ended;
  static std::atomic<const std::function<void()>*> next;
  static pid_t started_in = 0;  // a thread does not survive fork()
  if (std::exchange(started_in, ::getpid()) != ::getpid()) {
    CHECK(::pipe(begun.data()) == 0);
    CHECK(::pipe(ended.data()) == 0);
    std::thread([] {
      while (true) {
        await(begun);
        (*next)();
        next = nullptr;
        signal_to(ended);
      }
    }).detach();
  }
  next = &job;
  signal_to(begun);
  await(ended);
  CHECK(next == nullptr);
}

void attempt(const std::function<void()>& job) {
  if (setjmp(way_out) == 0) job();
}

void abandon() {
  std::longjmp(way_out, 1);
}

bool survives_sigpipe() {
  struct sigaction action = {};
  sigset_t blocked;
  ::sigaction(SIGPIPE, nullptr, &action);
  ::pthread_sigmask(SIG_BLOCK, nullptr, &blocked);
  return action.sa_handler != SIG_DFL || sigismember(&blocked, SIGPIPE) == 1;
}

}  // namespace raft::simulated
