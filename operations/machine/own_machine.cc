#include "operations/machine/own_machine.h"

#include <memory>
#include <sys/prctl.h>
#include <utility>

#include "common/logging.h"
#include "common/program/service.h"
#include "common/threads/deferred_tasks.h"
#include "operations/machine/try_out.h"

namespace raft {
namespace {

constexpr std::chrono::seconds kStartWait(5);
constexpr std::chrono::seconds kHandOverInterval(2);

constexpr const char* kStarting = "the program has not started yet";

}  // namespace

OwnMachine::OwnMachine(const ServerOptions& options, MachineHost host)
    : has_program_(!options.state_machine.empty()),
      timeout_ms_(options.request_timeout_ms),
      hand_over_(host.hand_over),
      timer_(timeout_ms_, {.kind = ProgramAnswer::kLate}),
      replica_(std::move(host)),
      health_{.problem = has_program_ ? kStarting : ""},
      thread_([this] { run(); }) {
  if (!has_program_) return;
  const auto started = std::make_shared<std::promise<void>>();
  post([this, options, started] {
    start_program(options);
    started->set_value();
  });
  started->get_future().wait_for(kStartWait);
}

OwnMachine::~OwnMachine() {
  supervision_.stop = Deadline::min();
  stop();
}

void OwnMachine::stop() {
  wake_up_.close();
  if (thread_.joinable()) thread_.join();
}

void OwnMachine::start_program(const ServerOptions& options) {
  auto kind = try_out(options, supervision_);
  if (!kind && Clock::now() < supervision_.stop.load())
    refuse(kind.error().message);
  if (!kind) return;
  replica_.set_program(*kind);
  kind->start = {};
  const std::lock_guard lock(mutex_);
  kind_ = *kind;
}

void OwnMachine::prepare_stop(Deadline deadline) {
  supervision_.stop = deadline;
  timer_.set_last_deadline(deadline);
}

void OwnMachine::apply(std::uint64_t index, const std::string& command) {
  std::unique_lock lock(mutex_);
  kept_.add(index, command);
  if (MachineState::is_note(command) && standing_.leads_in_term == 0) {
    // This note comes from another leader, so that leader's program works.
    supervision_.is_overtaken = true;
    handed_over_in_term_ = 0;
  }
  post([this, index, command] { replica_.apply(index, command); }, lock);
}

void OwnMachine::restore(std::uint64_t index, const std::string& state) {
  const auto text = std::make_shared<const std::string>(state);
  std::unique_lock lock(mutex_);
  kept_.replace({index, text});
  supervision_.is_overtaken = true;
  post([this, index, text] { replica_.restore(index, *text); }, lock);
}

void OwnMachine::set_standing(Standing standing) {
  std::unique_lock lock(mutex_);
  const bool is_new = std::exchange(standing_, standing) != standing;
  const bool hands_over = must_hand_over();
  lock.unlock();
  if (is_new) post([this, standing] { replica_.set_standing(standing); });
  if (hands_over) hand_over_();
}

// Whether to transfer the leadership now, because the program fails here. If
// this node still leads in the term of its last attempt, that transfer has
// failed, and is retried.
bool OwnMachine::must_hand_over() {
  if (!health_.is_sick && !is_stuck() && !is_missing()) return false;
  const std::uint64_t term = standing_.leads_in_term;
  if (term == 0) return false;
  if (handed_over_in_term_ != 0 &&
      (handed_over_in_term_ != term || Clock::now() < next_hand_over_)) {
    return false;
  }
  handed_over_in_term_ = term;
  next_hand_over_ = Clock::now() + kHandOverInterval;
  return true;
}

bool OwnMachine::is_stuck() const {
  if (!has_program_ || busy_since_ == TimePoint::max()) return false;
  const TimePoint since =
      std::max(busy_since_, supervision_.progress_at.load());
  return since < Clock::now() - std::chrono::milliseconds(timeout_ms_);
}

std::optional<ProgramAnswer> OwnMachine::objection_to(const std::string& text,
                                                      bool is_query) {
  const std::lock_guard lock(mutex_);
  if (!has_program_) {
    // If the log has commands, another node may have the program.
    return ProgramAnswer{
        is_missing() ? ProgramAnswer::kUnavailable : ProgramAnswer::kRejected,
        "there is no program: start the servers with --state-machine"};
  }
  if (text.empty()) {
    return ProgramAnswer{ProgramAnswer::kRejected,
                         "the command, or ?query=TEXT, is empty"};
  }
  if (!kind_) return ProgramAnswer{ProgramAnswer::kUnavailable, kStarting};
  // Node.js, Java and .NET end a line at a carriage return, too.
  if (kind_->is_plain && text.find_first_of("\r\n") != text.npos) {
    return ProgramAnswer{
        ProgramAnswer::kRejected,
        "for a program with plain lines, a command, or ?query=TEXT, "
        "is one line"};
  }
  // A follower only redirects a command, so its program's health does not
  // matter.
  if (!is_query && standing_.leads_in_term == 0) return std::nullopt;
  if (health_.is_sick) {
    return ProgramAnswer{ProgramAnswer::kUnavailable, health_.problem};
  }
  if (is_stuck()) return ProgramAnswer{.kind = ProgramAnswer::kLate};
  return std::nullopt;
}

void OwnMachine::await(std::uint64_t index, AnswerDone done) {
  post([this, index, done = timer_.start(std::move(done))] {
    replica_.await(index, done);
  });
}

void OwnMachine::query(std::string text, bool is_stale, AnswerDone done) {
  post([this,
        text = std::move(text),
        is_stale,
        deadline = deadline_in_ms(timeout_ms_),
        done = timer_.start(std::move(done))] {
    replica_.query(text, is_stale, deadline, done);
  });
}

std::future<std::string> OwnMachine::state() {
  const auto made = std::make_shared<std::promise<KeptState::Part>>();
  std::unique_lock lock(mutex_);
  const bool stops = supervision_.stop.load() != Deadline::max();
  const Deadline deadline = deadline_in_ms(is_stuck() ? 0 : timeout_ms_ / 2);
  auto get = [=,
              this,
              kept = kept_.parts(),
              fresh = made->get_future()]() mutable {
    has_skipped_dump_ =
        !stops && fresh.wait_until(deadline) != std::future_status::ready;
    if (!has_skipped_dump_) return *fresh.get().text;
    log_warning("the snapshot keeps the program's commands: its dump is late");
    return KeptState::join(kept);
  };
  const auto take = [this, made, last = kept_.last()](std::string text) {
    const KeptState::Part state = {
        last, std::make_shared<std::string>(std::move(text))};
    made->set_value(state);
    const std::lock_guard again(mutex_);
    kept_.replace(state);
  };
  post([this, take] { replica_.save(take); }, lock);
  return std::async(std::launch::deferred, std::move(get));
}

MachineHealth OwnMachine::health() const {
  const std::lock_guard lock(mutex_);
  MachineHealth health = health_;
  if (!health.is_sick && has_program_ &&
      busy_since_ < Clock::now() - std::chrono::milliseconds(timeout_ms_)) {
    const auto seconds = (Clock::now() - busy_since_) / std::chrono::seconds(1);
    health.problem =
        "the program has been busy for " + std::to_string(seconds) + " s";
  }
  return health;
}

bool OwnMachine::has_dump() const {
  const std::lock_guard lock(mutex_);
  return kind_ && kind_->has_dump;
}

bool OwnMachine::has_plain_lines() const {
  const std::lock_guard lock(mutex_);
  return kind_ && kind_->is_plain;
}

void OwnMachine::post(Task task) {
  std::unique_lock lock(mutex_);
  post(std::move(task), lock);
}

// Queues the task, but defers waking the thread. The server posts a whole batch
// of entries in one iteration, and waking at the first entry would split the
// batch.
void OwnMachine::post(Task task, std::unique_lock<std::mutex>& lock) {
  tasks_.push_back(std::move(task));
  if (tasks_.size() > 1) return;
  lock.unlock();
  DeferredTasks::at_end([this] { wake_up_.push({}); });
}

void OwnMachine::run() {
  // Reduce the kernel's timer slack to a microsecond, because clients wait for
  // each of this thread's sleeps, which should take only microseconds.
  prctl(PR_SET_TIMERSLACK, 1000);
  TimePoint next = TimePoint::max();
  while (wake_up_.pop_all(next)) {
    std::unique_lock lock(mutex_);
    std::vector<Task> tasks = std::exchange(tasks_, {});
    supervision_.is_overtaken = false;
    busy_since_ = Clock::now();
    lock.unlock();
    for (const Task& task : std::exchange(tasks, {})) task();
    next = step();
  }
  replica_.save_as_it_is();
}

TimePoint OwnMachine::step() {
  const TimePoint next = replica_.step(Clock::now());
  bytes_ = replica_.bytes();
  const std::lock_guard lock(mutex_);
  busy_since_ = TimePoint::max();
  if (kind_ || !has_program_) health_ = replica_.health();
  if (has_program_ && !health_.is_sick) handed_over_in_term_ = 0;
  return next;
}

}  // namespace raft
