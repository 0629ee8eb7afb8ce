#include "operations/machine/process.h"

#include <algorithm>
#include <csignal>
#include <thread>
#include <utility>

#include "common/logging.h"
#include "operations/machine/excerpt.h"

namespace raft {
namespace {

// Wait::limit_ms is counted in steps of this length, and not read from the
// clock. So a pause of the machine or the server does not use up the program's
// time.
constexpr std::int64_t kStepMs = 50;
constexpr std::int64_t kSlowMs = 5'000;

// How long a node that stops still waits for a dump.
constexpr std::chrono::minutes kDumpTimeAtStop(10);

// How long to let responses accumulate before reading them. A Python program
// answers about ten commands in this time.
constexpr std::chrono::microseconds kGatherTime(100);

// These limits keep a program's endless output from taking all memory.
constexpr std::size_t kLineBytesMax = std::size_t{256} << 20;
constexpr std::size_t kUnaskedBytesMax = std::size_t{4} << 20;

constexpr const char* kHasEnded = "a part of the program's pipeline has ended";

// Whether a signal from outside has killed the process. A shell reports that as
// the exit status 128 + signal.
bool was_killed(const ExitStatus& status) {
  const int signal = status.signal != 0 ? status.signal : status.code - 128;
  return signal == SIGKILL || signal == SIGTERM || signal == SIGINT ||
         signal == SIGHUP;
}

}  // namespace

Process::Process(Spec spec)
    : spec_(std::move(spec)),
      child_(spec_.command, spec_.input, spec_.keeps_errors) {
  spec_.supervision->progress_at = Clock::now();
}

void Process::send(std::string_view text) {
  request_at_ = child_.sent_bytes();
  idle_ms_ = 0;
  child_.send(text);
}

Response Process::receive(const Wait& wait) {
  std::string& text = output();
  std::size_t end = 0;
  const auto has_line = [&] {
    end = std::min(text.find('\n', end), text.size());
    return end < text.size() || end > kLineBytesMax;
  };
  if (auto failure = wait_until(has_line, wait, Wake::kNothing)) {
    return std::unexpected(std::move(*failure));
  }
  if (end == text.size()) {
    return failed(ProgramFailure::kRequest,
                  "the program printed a line of more than 256 MiB");
  }
  std::string line = text.substr(0, end);
  text.erase(0, end + 1);
  if (line.ends_with('\r')) line.pop_back();
  return line;
}

void Process::note_response() {
  idle_ms_ = 0;
  spec_.supervision->progress_at.store(Clock::now(), std::memory_order_relaxed);
}

std::optional<ProgramFailure> Process::wait_until_idle(const Wait& wait) {
  if (!spec_.manners.shows_waiting) return std::nullopt;
  InputWatch::State state = InputWatch::kBusy;
  const auto is_done = [&] {
    state = child_.input_state();
    return state != InputWatch::kBusy || is_flooding();
  };
  // Let the program run on: its response has woken this thread, perhaps on the
  // program's own core.
  std::this_thread::yield();
  auto failure = wait_until(is_done, wait, Wake::kTime);
  if (state == InputWatch::kBroken) {
    failure = {ProgramFailure::kRequest, kHasEnded};
  }
  if (is_flooding()) {
    failure = {ProgramFailure::kRequest, "the program prints without end"};
  }
  if (is_silent_) {
    failure->why = "the program has not read on for " +
                   std::to_string(wait.limit_ms) + " ms";
  }
  if (failure && failure->cause == ProgramFailure::kRequest) {
    failure->why += " after its response";
    if (!is_silent_) failure->cause = ProgramFailure::kAfter;
  }
  return failure;
}

// A wrapper may notice that its program has exited only when it has input to
// forward. So this slowly sends spaces, which complete no request.
std::optional<ProgramFailure> Process::end_without_request() {
  constexpr int kSteps = 6;
  for (int step = 0; step < kSteps && !child_.is_closed(); ++step) {
    if (spec_.manners.waits_for_line) send(" ");
    child_.wait(deadline_in_ms(kStepMs));
  }
  if (!child_.wait(Clock::now())) return std::nullopt;
  ProgramFailure failure = ending();
  const bool is_killed = failure.cause == ProgramFailure::kUnclear ||
                         failure.cause == ProgramFailure::kOutside;
  failure.cause =
      is_killed ? ProgramFailure::kOutside : ProgramFailure::kEarlier;
  return failure;
}

std::optional<ProgramFailure> Process::wait_until_read(const Wait& wait) {
  const auto is_done = [&] { return has_read_all() || is_flooding(); };
  // No event signals that a terminal's input has been read, so poll for that.
  const Wake wake = child_.is_terminal() ? Wake::kTime : Wake::kEmptyInput;
  if (auto failure = wait_until(is_done, wait, wake)) return failure;
  while (!is_flooding() && child_.read_output()) {
  }
  if (!is_flooding()) return std::nullopt;
  // One long line after the request is its response, which receive() limits.
  if (has_begun() && has_read_all() && output().find('\n') > kUnaskedBytesMax) {
    return std::nullopt;
  }
  return ProgramFailure{
      has_begun() ? ProgramFailure::kRequest : ProgramFailure::kEarlier,
      "the program prints without end"};
}

bool Process::prints_without_end() {
  constexpr std::size_t kBytesMax = std::size_t{64} << 10;
  constexpr std::int64_t kPauseUs = 10'000;
  while (output().size() < kBytesMax) {
    const std::size_t before = output().size();
    child_.exchange(kPauseUs);
    if (output().size() == before) return false;
  }
  return true;
}

void Process::wait_for_end(Deadline deadline) {
  child_.close_input();
  while (!child_.is_closed() && !is_flooding() && Clock::now() < deadline) {
    child_.exchange(kStepMs * 1000);
  }
}

std::optional<ProgramFailure> Process::wait_until(
    const std::function<bool()>& is_done, const Wait& wait, Wake wake) {
  is_silent_ = false;
  std::int64_t waited_ms = 0;
  std::int64_t silent_ms = 0;
  std::int64_t pause_us = wake == Wake::kTime ? 20 : kStepMs * 1000;
  bool is_broken = false;
  std::size_t output_bytes = output().size();  // at the previous step
  Deadline step = deadline_in_ms(kStepMs);
  while (!is_done()) {
    if (child_.is_closed()) return ending();
    if (wait.deadline != Deadline::max() && Clock::now() >= wait.deadline) {
      return lateness(wait);
    }
    if (wait.expects_many) std::this_thread::sleep_for(kGatherTime);
    child_.exchange(pause_us, wake == Wake::kEmptyInput);
    pause_us = std::min(2 * pause_us, kStepMs * 1000);
    if (Clock::now() < step || is_done()) continue;
    step = deadline_in_ms(kStepMs);
    child_.wait(Clock::now());
    // Report a broken pipeline one step late, so that its remaining parts can
    // pass on their output.
    const InputWatch::State state = child_.input_state();
    if (std::exchange(is_broken, state == InputWatch::kBroken)) {
      return ProgramFailure{ProgramFailure::kRequest, kHasEnded};
    }
    const bool has_grown =
        std::exchange(output_bytes, output().size()) != output().size();
    idle_ms_ = !has_grown && is_idle(wait, state) ? idle_ms_ + kStepMs : 0;
    // The program may have responded just before it began to wait.
    if (idle_ms_ > wait.idle_ms && !child_.read_output()) {
      return missing_response();
    }
    if (must_stop(wait, waited_ms - silent_ms)) {
      return ProgramFailure{ProgramFailure::kStop, "this node stops"};
    }
    if (wait.is_ahead && spec_.supervision->is_overtaken) {
      return ProgramFailure{ProgramFailure::kOvertaken};
    }
    waited_ms += kStepMs;
    if (waited_ms == kSlowMs) {
      log_warning("the program needs more than 5 s for " +
                  std::string(wait.what) + "; this node waits for it");
    }
    const bool lingers = wait.follows_response && !has_begun();
    if (has_read_all() || lingers) {
      silent_ms += kStepMs;
      // While a timeout runs, the wait will end by itself, so the program does
      // not count as stuck.
      if (wait.limit_ms > 0) spec_.supervision->progress_at = Clock::now();
    }
    is_silent_ = wait.limit_ms > 0 && silent_ms >= wait.limit_ms;
    if (is_silent_) {
      return ProgramFailure{
          lingers ? ProgramFailure::kEarlier : ProgramFailure::kRequest,
          "the program gave no response within " +
              std::to_string(wait.limit_ms) + " ms"};
    }
  }
  return std::nullopt;
}

// Whether the node's shutdown ends this wait. A wait for a dump gets extra
// time, but a program that does not even read its request is not writing a
// dump.
bool Process::must_stop(const Wait& wait, std::int64_t unread_ms) const {
  const Deadline stop = spec_.supervision->stop;
  if (Clock::now() < stop) return false;
  return !wait.outlasts_stop || unread_ms >= kSlowMs ||
         Clock::now() - kDumpTimeAtStop >= stop;
}

bool Process::is_flooding() {
  return output().size() > kUnaskedBytesMax;
}

// Whether the present step counts towards Wait::idle_ms. A program that can't
// be seen waiting gets no benefit of the doubt after a faulty response.
bool Process::is_idle(const Wait& wait, InputWatch::State state) {
  if (wait.idle_ms == 0 || !has_read_all()) return false;
  if (state == InputWatch::kWaiting && child_.needs_input()) return true;
  return (state == InputWatch::kWaiting || !spec_.manners.shows_waiting) &&
         wait.has_tried_to_respond(output());
}

// Drops the unfinished line, because it would spoil the next response.
ProgramFailure Process::missing_response() {
  const std::string unfinished = std::exchange(output(), {});
  return {ProgramFailure::kDeclined,
          "the program waits for input, but has not printed and flushed a "
          "response" +
              (unfinished.empty()
                   ? ""
                   : ". There is no end to the line " + excerpt(unfinished))};
}

ProgramFailure Process::lateness(const Wait& wait) const {
  return {ProgramFailure::kRequest,
          has_begun()
              ? "the program took too long for " + std::string(wait.what)
              : "the program did not begin to read in time. Can two "
                "processes of it run at once?"};
}

ProgramFailure Process::ending() {
  const auto status = child_.wait(deadline_in_ms(1'000));
  const std::string why =
      "the program " + (status ? describe(*status) : "closed its output");
  if (status && was_killed(*status)) {
    return {has_begun() ? ProgramFailure::kUnclear : ProgramFailure::kOutside,
            why};
  }
  return {has_begun() ? ProgramFailure::kRequest : ProgramFailure::kEarlier,
          why};
}

}  // namespace raft
