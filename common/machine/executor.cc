#include "common/machine/executor.h"

#include <algorithm>
#include <utility>

#include "common/logging.h"
#include "common/machine/excerpt.h"

namespace raft {
namespace {

constexpr std::size_t kBatchCommandsMax = 256;
constexpr std::size_t kBatchBytesMax = std::size_t{1} << 20;

// Processes in a row that may fail without a request's fault.
constexpr int kMishapsMax = 3;

// New processes that differ from the log, each in its own way, show that the
// answers depend on chance.
constexpr std::size_t kDifferencesMax = 3;

std::string name_of(const MachineCommand& command) {
  return excerpt(command.text) +
         (command.index == 0
              ? ""
              : " (entry " + std::to_string(command.index) + ")");
}

}  // namespace

Executor::Executor(ProgramKind kind, MachineState& state, OnDone on_done)
    : kind_(std::move(kind)), state_(state), on_done_(std::move(on_done)) {}

void Executor::settle() {
  if (std::exchange(state_.is_revised, false)) start_over();
  auto own = tentative_.begin();
  for (; own != tentative_.end(); ++own) {
    MachineCommand& command = *state_.find(own->index);
    if (command.outcome.empty()) break;
    // Another leader has decided otherwise.
    if (!agrees(own->reply, command.outcome)) return start_over();
    on_done_(command, own->reply);
  }
  tentative_.erase(tentative_.begin(), own);
}

void Executor::start_over() {
  program_.reset();
  tentative_.clear();
}

void Executor::reset() {
  start_over();
  suspects_.clear();
  left_out_.clear();
}

Response Executor::query(const std::string& text, std::uint64_t last) {
  return request([&] { return program_->query(text); }, last);
}

Result<void> Executor::compact(std::uint64_t last) {
  if (!kind_.has_dump) {
    state_.forget_outcomes(next_);
    return {};
  }
  // Nothing was applied since the last dump.
  if (next_ == 0) return {};
  const auto snapshot = [&] {
    const MachineCommand& first = state_.commands.front();
    return program_->snapshot(first.index == 0 ? std::string_view(first.text)
                                               : "");
  };
  Response dump = request(snapshot, last);
  if (!dump) return failure(dump.error().why);
  state_.fold(next_, std::move(*dump), kind_.is_plain);
  next_ = kind_.is_plain ? 1 : 0;
  suspects_.clear();
  left_out_.clear();
  return {};
}

// Each round gives the program a batch. A failure ends its process, and the
// next round starts over.
Result<void> Executor::run(std::uint64_t last, bool is_ahead) {
  is_fresh_ = false;
  mishaps_ = 0;
  if (!tentative_.empty() && next_ > state_.position_of(tentative_[0].index)) {
    program_.reset();  // it is ahead of the log
  }
  while (!is_ahead || tentative_.empty()) {
    if (!program_) {
      if (auto started = start(); !started) return started;
      continue;
    }
    const std::vector<std::size_t> batch = next_batch(last, is_ahead);
    if (batch.empty()) break;
    std::vector<std::string_view> texts;
    texts.reserve(batch.size());
    for (const std::size_t at : batch) {
      texts.emplace_back(state_.commands[at].text);
    }
    const std::string& outcome = state_.commands[batch.front()].outcome;
    const auto responses =
        program_->apply(texts, !outcome.empty() && outcome != kAssumedOutcome);
    for (std::size_t i = 0; i < responses.size() && program_; ++i) {
      auto taken = responses[i] ? take_answer(batch[i], *responses[i])
                                : take_failure(batch[i], responses[i].error());
      if (!taken) return taken;
    }
  }
  differences_.clear();
  return {};
}

Result<void> Executor::start() {
  program_ = kind_.start();
  is_fresh_ = true;
  next_ = 0;
  const Response loaded =
      state_.dump ? program_->restore(*state_.dump) : Response();
  if (loaded) return {};
  program_.reset();
  const ProgramFailure::Cause cause = loaded.error().cause;
  const bool was_killed =
      cause == ProgramFailure::kOutside || cause == ProgramFailure::kUnclear;
  if (was_killed && ++mishaps_ < kMishapsMax) return {};
  return failure("cannot load the program's state: " + loaded.error().why);
}

// The positions of the next commands: all of them decided, or all open. A
// suspect goes alone, so that a failure can be no other command's.
std::vector<std::size_t> Executor::next_batch(std::uint64_t last,
                                              bool is_ahead) {
  const auto& commands = state_.commands;
  for (; next_ < commands.size() && is_skipped(next_); ++next_) {
    if (commands[next_].index > last) break;
    on_done_(commands[next_], std::string(kRefusedOutcome));
  }
  std::vector<std::size_t> batch;
  std::size_t bytes = 0;
  for (std::size_t at = next_; at < commands.size(); ++at) {
    const MachineCommand& command = commands[at];
    const bool is_open = command.outcome.empty();
    const bool is_alone =
        suspects_.contains(at) || command.outcome == kAssumedOutcome;
    if (command.index > last || is_skipped(at) || (is_open && !is_ahead) ||
        is_open != commands[next_].outcome.empty() ||
        (is_alone && !batch.empty())) {
      break;
    }
    batch.push_back(at);
    bytes += command.text.size();
    if (is_alone || batch.size() == kBatchCommandsMax) break;
    if (bytes >= kBatchBytesMax) break;
  }
  return batch;
}

bool Executor::is_skipped(std::size_t at) const {
  return state_.commands[at].outcome == kRefusedOutcome ||
         left_out_.contains(at);
}

Result<void> Executor::take_answer(std::size_t at, const std::string& answer) {
  const MachineCommand& command = state_.commands[at];
  std::string reply = "=" + answer;
  next_ = at + 1;
  suspects_.erase(at);
  if (command.outcome.empty()) {
    tentative_.push_back({command.index, std::move(reply)});
  } else if (agrees(reply, command.outcome)) {
    on_done_(command, reply);
  } else {
    return take_difference(command, reply);
  }
  return {};
}

// The program answers otherwise than the log says. A process that has run for a
// while may have gone wrong, by a query that changed its state, say. If a new
// one differs, it is another program.
Result<void> Executor::take_difference(const MachineCommand& command,
                                       const std::string& reply) {
  const std::string difference =
      "the program's response to " + name_of(command) + " is " +
      excerpt(std::string_view(reply).substr(1)) + ", but the log says " +
      excerpt(std::string_view(command.outcome).substr(1));
  if (!kind_.has_dump && command.index <= last_old_) {
    if (!std::exchange(has_changed_the_past_, true)) {
      log_warning(difference +
                  ". Without --dump-query, a new version of the program "
                  "replays old commands by its own rules");
    }
  } else if (nondeterminism_.empty()) {
    const bool is_new = !is_fresh_ || (kind_.is_plain &&
                                       differences_.insert(difference).second);
    if (differences_.size() < kDifferencesMax) {
      if (!is_fresh_) log_warning(difference + "; starting a new process");
      start_over();
      if (is_new) return {};
      return failure(
          "this replica has diverged: " + difference +
          ". Is it another version of the program? Does it use a clock, a "
          "random number or a file? Did a query change the leader's state?");
    }
    nondeterminism_ =
        "the program is not deterministic: " + difference +
        ". Each process responds differently, so this node continues. Does it "
        "use a clock, a random number, the order of a hash map, or a file?";
    log_error(nondeterminism_);
  }
  on_done_(command, std::nullopt);
  return {};
}

// Decides which command is at fault, if any. `at` is the position of the one
// without a response. In doubt, a new process shows whether it fails there too.
Result<void> Executor::take_failure(std::size_t at, ProgramFailure failed) {
  const bool was_fresh = is_fresh_;
  program_.reset();
  if (failed.cause == ProgramFailure::kStop) return failure(failed.why);
  const bool is_certain = failed.cause == ProgramFailure::kRequest ||
                          (failed.cause != ProgramFailure::kOutside &&
                           !suspects_.insert(at).second && was_fresh);
  if (!is_certain) {
    if (state_.commands[at].outcome.empty()) tentative_.clear();
    if (failed.cause == ProgramFailure::kOutside && ++mishaps_ == kMishapsMax) {
      return failure(failed.why + " before it read a command");
    }
    return {};
  }
  if (failed.cause == ProgramFailure::kEarlier) {
    return leave_out_command_before(at, failed.why);
  }
  MachineCommand& command = state_.commands[at];
  if (!command.outcome.empty() && command.outcome != kAssumedOutcome) {
    return failure("cannot replay " + name_of(command) + ": " + failed.why +
                   ". Is it another version of the program?");
  }
  log_error("rejecting " + name_of(command) + ": " + failed.why);
  if (command.outcome == kAssumedOutcome) {
    command.outcome = kRefusedOutcome;
  } else {
    tentative_.push_back(
        {command.index,
         "!" + failed.why +
             " (the command is rejected; see the leader's log)"});
  }
  return {};
}

// The program answers a command such as "quit", and ends after it. No process
// can get past that command, so each replica leaves it out.
Result<void> Executor::leave_out_command_before(std::size_t at,
                                                const std::string& why) {
  while (at > 0 && is_skipped(at - 1)) --at;
  const bool is_dump = at == 1 && kind_.is_plain && kind_.has_dump &&
                       state_.commands[0].index == 0;
  if (at == 0 || is_dump) return failure(why + " after loading its state");
  log_error("leaving out " + name_of(state_.commands[at - 1]) + ": " + why +
            " after its response");
  left_out_.insert(at - 1);
  return {};
}

// Sends a query, or asks for a dump. It is repeated in a new process unless it
// is at fault itself.
Response Executor::request(const std::function<Response()>& send,
                           std::uint64_t last) {
  for (int tries = 1;; ++tries) {
    if (const auto ran = run(last, false); !ran) {
      return failed(ProgramFailure::kOutside, ran.error().message);
    }
    Response response = send();
    if (response || response.error().cause == ProgramFailure::kDeclined) {
      return response;
    }
    const ProgramFailure& failed = response.error();
    program_.reset();
    if (failed.cause == ProgramFailure::kEarlier && is_fresh_) {
      if (leave_out_command_before(next_, failed.why)) continue;
    }
    const bool is_final = failed.cause == ProgramFailure::kRequest ||
                          failed.cause == ProgramFailure::kStop ||
                          tries >= kMishapsMax;
    if (is_final) return response;
  }
}

}  // namespace raft
