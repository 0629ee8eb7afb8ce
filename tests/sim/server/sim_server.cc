#include "tests/sim/server/sim_server.h"

#include <algorithm>
#include <new>
#include <utility>

#include "common/check.h"
#include "tests/sim/parts/sim_random.h"
#include "tests/sim/server/sim_members.h"
#include "tests/support/answers.h"

namespace raft {
namespace {

constexpr std::chrono::milliseconds kRequestTimeout(300);

// After so many reads, a client wants a backup, too.
constexpr std::uint64_t kReadsABackup = 8;

// Returns the event that starts a watch. `done` is called when it ends.
#if RAFT_HAS_TTL
Event event_of(const KeyWatch& watch, std::function<void()> done) {
  return Watch{.range = {.key = watch.key},
               .changed_after = watch.changed_after,
               .wait_s = 1,
               .done = [done = std::move(done)](WatchEnd) { done(); }};
}
#else
Event event_of(const KeyWatch&, std::function<void()>) {
  return {};
}
#endif

AnswerStatus status_of(WriteStatus status) {
  switch (status) {
    case WriteStatus::kApplied:
      return AnswerStatus::kDone;
    case WriteStatus::kNotLeader:
    case WriteStatus::kUnavailable:
      return AnswerStatus::kRefused;
    default:
      return AnswerStatus::kUnknown;
  }
}

// Whether the API responds to it with the outcome "not_executed".
bool is_not_executed(WriteStatus status) {
  switch (status) {
    case WriteStatus::kNotLeader:
    case WriteStatus::kUnavailable:
#if RAFT_HAS_SESSIONS
    case WriteStatus::kOverloaded:
#endif
#if RAFT_HAS_MEMBERS
    case WriteStatus::kDataFull:
    case WriteStatus::kOldMember:
    case WriteStatus::kUnheardMember:
#endif
      return true;
    default:
      return false;
  }
}

bool is_ready(const std::future<WriteResult>& result) {
  return result.wait_for(std::chrono::seconds(0)) == std::future_status::ready;
}

// A Replica has no option for the size of its session table, so this replaces
// its store in place. REQUIRES: the replica is new.
void limit_sessions(Replica& replica, std::size_t sessions_max) {
  auto* store = const_cast<KvStore*>(&replica.store());
  std::destroy_at(store);
  new (store) KvStore(empty_store(sessions_max));
}

}  // namespace

SimServer::SimServer(Spec spec, const Durable& durable)
    : spec_(std::move(spec)), disk_(spec_.seed) {
  begin_disk(durable);
}

void SimServer::replace_disk(const Durable& durable) {
  CHECK(!is_running());
  disk_ = SimDisk(spec_.seed + 1);
  lost_ = std::move(durable_.entries);
  in_doubt_ = {};
  is_replaced_ = true;
  is_foreign_ = !durable.entries.empty();
  begin_disk(durable);
}

// REQUIRES: there is nothing on the disk.
void SimServer::begin_disk(const Durable& durable) {
  durable_ = durable;
  auto storage =
      Storage::open(disk_.directory(), owner_of(spec_.core), spec_.file_bytes);
  CHECK(storage.has_value());
  install(**storage, durable);
  storage->reset();
  disk_.stop_process();
}

void SimServer::restore_copy() {
  CHECK(!is_running());
  CHECK(copy_.has_value());
  disk_ = copy_->first;
  disk_.stop_process();
  lost_ = std::exchange(durable_, copy_->second).entries;
  in_doubt_ = {};
  is_replaced_ = true;
}

Index SimServer::remembers(NodeId member) const {
  const auto found = remembered_.find(member);
  return found == remembered_.end() ? 0 : found->second;
}

// Every life draws when it takes snapshots, and whether its log then keeps what
// followers still need.
CoreSpec SimServer::draw_core() {
  Random random({spec_.seed, ++starts_});
  CoreSpec core = spec_.core;
  core.seed = random.next();
  if (random.happens(500)) core.kept_bytes_max = 0;
  if (core.snapshot_log_bytes < UINT64_MAX) {
    core.snapshot_log_bytes = 1 + random.below(core.snapshot_log_bytes);
  }
  core.process = 1 + static_cast<std::uint32_t>(random.below(UINT32_MAX));
  if (spec_.adjust) spec_.adjust(core);
  return core;
}

void SimServer::start() {
  CHECK(!is_running());
  try {
    auto storage = Storage::open(
        disk_.directory(), owner_of(spec_.core), spec_.file_bytes);
    if (!storage) {
      refusal_ = storage.error().message;
      return;
    }
    storage_ = std::move(*storage);
#if RAFT_HAS_SNAPSHOTS
    // No simulated fault damages a snapshot that is durable.
    storage_->remove_obsolete_files();
#endif
  } catch (const SimCrash&) {
    return crash();
  }
  durable_before_ = std::exchange(durable_, {});
  replica_ = recover(draw_core(), *storage_, durable_);
  if (spec_.sessions_max) limit_sessions(*replica_, *spec_.sessions_max);
#if RAFT_HAS_MEMBERS
  if (spec_.machine != nullptr) replica_->attach(*spec_.machine);
#endif
  next_run_ = {};
  refusal_ = restore(*replica_, *storage_);
  applied_ = replaced_by(durable_.base);
  restored_ = applied_.size();
  durable_.entries.insert(
      durable_.entries.begin(), applied_.begin(), applied_.end());
  if (witness_ != nullptr) witness_->on_start(*this, *replica_);
}

// The entries that a snapshot stands for.
std::vector<Entry> SimServer::replaced_by(EntryId snapshot) const {
  if (snapshot.index == 0) return {};
  if (spec_.committed == nullptr) return std::vector<Entry>(snapshot.index);
  const std::vector<Entry>& committed = *spec_.committed;
  CHECK(snapshot.index <= committed.size());
  CHECK(snapshot.term == committed[snapshot.index - 1].term);
  return {committed.begin(),
          committed.begin() + static_cast<std::ptrdiff_t>(snapshot.index)};
}

Index SimServer::last_index() const {
  return is_running() ? node().log().last_index() : durable_.entries.size();
}

Entry SimServer::entry_at(Index index) const {
  if (!is_running()) return durable_.entries[index - 1];
  if (index < node().log().first_index()) return applied_.at(index - 1);
  return node().log().at(index);
}

Serial SimServer::serial_of(ClientId client) const {
  return is_running() ? raft::serial_of(replica_->store(), client) : 0;
}

std::string SimServer::waiting() const {
  if (!pending_writes_.empty()) return "a write";
  return waiting_.empty() ? "" : *waiting_.begin();
}

int SimServer::tick_before_election(int ticks_max) {
  const int ticks = std::min(ticks_max, ticks_without_election(node()));
  now_ += ticks * kTick;
  // A replica that sleeps counts its ticks later, so its node would be behind
  // the clock at the next call.
  next_run_ = {};
  return ticks;
}

void SimServer::push(const Letter& envelope) {
  if (is_running()) events_.emplace_back(envelope);
}

void SimServer::push(ClientRequest request) {
  if (!is_running()) return;
  if (request.is_read) {
    return add_read(
        events_,
        *replica_,
        [this, request = std::move(request), waits = waiting_.insert("a read")](
            std::optional<Index> index) {
          waiting_.erase(waits);
          answer_read(request, index);
        });
  }
  std::promise<WriteResult> result;
  pending_writes_.push_back({std::move(request), result.get_future()});
  events_.push_back(proposal_of(pending_writes_.back().request.command,
                                now_ + kRequestTimeout,
                                std::move(result)));
}

void SimServer::push(const OperatorRequest& request) {
  if (!is_running()) return;
  const bool is_to_stop =
      request.members.empty() && request.successor == kNoNode;
  add_request(
      events_,
      request,
      node(),
      [this, is_to_stop, tell = hold_to_it(kOperator)](std::string fault) {
        tell(std::move(fault));
        if (is_to_stop) must_stop_ = true;
      });
}

void SimServer::push(const KeyWatch& watch) {
  if (!is_running()) return;
  const auto waits = watches_.insert(watches_.end(), watch);
  events_.push_back(event_of(watch, [=, this] { watches_.erase(waits); }));
}

void SimServer::push_event(Event event) {
  if (is_running()) events_.push_back(std::move(event));
}

// An operator takes the replica at its word.
std::function<void(std::string)> SimServer::hold_to_it(std::string what) {
  return [this, waits = waiting_.insert(std::move(what))](std::string fault) {
    waiting_.erase(waits);
    if (!fault.empty()) done_.fault = std::move(fault);
  };
}

// Those that have an end by now.
void SimServer::answer_writes() {
  std::erase_if(pending_writes_, [this](PendingWrite& write) {
    if (!is_ready(write.result)) return false;
    const WriteResult result = write.result.get();
    ClientAnswer answer{.status = status_of(result.status),
                        .is_not_executed = is_not_executed(result.status),
                        .responder = id(),
                        .leader = node().leader()};
    if (answer.status == AnswerStatus::kDone) {
      answer.index = index_of(result.applied, write.request.command, applied_);
      answer.result = result.applied.status;
      answer.value = result.applied.value;
      answer.fault = fault_in(answer.result);
    }
    answer.request = std::move(write.request);
    done_.answers.push_back(std::move(answer));
    return true;
  });
}

void SimServer::answer_read(const ClientRequest& request,
                            std::optional<Index> index) {
  ClientAnswer answer{
      .request = request,
      .status = index ? AnswerStatus::kDone : AnswerStatus::kRefused,
      .responder = id(),
      .leader = node().leader(),
      .index = index.value_or(0)};
  for (ClientId client = 1; client <= spec_.clients; ++client) {
    answer.serials.push_back(serial_of(client));
  }
  if (request.probe) answer.value = kv_store().get(request.key);
  done_.answers.push_back(std::move(answer));
  const bool wants_backup = index && !request.probe &&
                            request.number % kReadsABackup == 0 &&
                            spec_.core.snapshot_log_bytes < UINT64_MAX;
  if (wants_backup) add_backup(events_, *replica_, hold_to_it("a backup"));
}

SimServer::Done SimServer::iterate() {
  CHECK(is_running());
  CHECK(!is_writing() || kHasLogWriter);
  done_ = {.is_idle = true};
  try {
    run_iteration();
  } catch (const SimCrash&) {
    crash();
  }
  return std::move(done_);
}

// As Server::run_iteration() does it.
void SimServer::run_iteration() {
  if (must_stop_) return crash();  // it has handed its leadership over
  if (events_.empty() && now_ < next_run_) return;
  if (witness_ != nullptr) witness_->before_run(*this);
  ReplicaOutput output = replica_->run(std::exchange(events_, {}), now_);
  if (witness_ != nullptr) witness_->after_run(*this);
  last_run_ = now_;
  next_run_ = output.next_run;
  end_ = reason_to_stop(output);
  if (!end_.empty()) return crash();
  note_applied(output);
  if (witness_ != nullptr) witness_->on_output(*this, output);
  if (spec_.watch) spec_.watch(node(), output);
  send(take_messages(output), done_.messages);
  done_.is_idle = now_ < next_run_;
  if (output.write) {
    CHECK(!is_writing());
    write_ = std::move(output.write);
  } else if (done_.is_idle && !is_writing()) {
    storage_->write_marker();
  }
  for (SnapshotJob& job : take_jobs(*replica_, output, *storage_)) {
    jobs_.push_back(std::move(job));
  }
  answer_clients(output);
  answer_writes();
  if (!events_.empty() || must_stop_) done_.is_idle = false;
}

void SimServer::note_applied(const ReplicaOutput& output) {
  const EntryId installed = installed_by(output, node());
  if (installed.index > 0) {
    applied_ = replaced_by(installed);
    restored_ = applied_.size();
    ++installs_;
  }
  applied_.insert(applied_.end(), output.applied.begin(), output.applied.end());
}

void SimServer::store_write() {
  CHECK(is_writing());
  in_doubt_ = {};
  try {
    store(*storage_, *write_);
  } catch (const SimCrash&) {
    in_doubt_ = std::move(*write_);
    return crash();
  }
  if (const auto ballot = ballot_in(*write_)) durable_.ballot = *ballot;
  if (auto stored = stored_in(*write_); !stored.empty()) {
    remembered_ = std::move(stored);
  }
  if (const EntryId base = base_in(*write_); base.index > 0) {
    durable_.base = base;
    durable_.entries = replaced_by(base);
  }
  if (write_->entries.empty()) return;
  std::vector<Entry>& stored = durable_.entries;
  const Index first = write_->entries.front().index;
  CHECK(first <= stored.size() + 1);
  if (first <= stored.size()) ++overwrites_;
  stored.resize(first - 1);
  stored.insert(stored.end(), write_->entries.begin(), write_->entries.end());
}

std::vector<Letter> SimServer::send_write() {
  CHECK(is_writing());
  std::vector<Letter> sent;
  try {
    send(std::move(write_->messages), sent);
  } catch (const SimCrash&) {
    crash();
  }
  return sent;
}

void SimServer::end_write() {
  CHECK(is_writing());
  write_.reset();
  add_written(events_);
}

SnapshotWork SimServer::work_on_snapshot(bool is_damaged) {
  CHECK(has_snapshot_work());
  const SnapshotJob job = std::move(jobs_.front());
  jobs_.pop_front();
  try {
    SnapshotWork work = job(is_damaged ? &disk_ : nullptr);
    events_.push_back(std::move(work.event));
    return work;
  } catch (const SimCrash&) {
    crash();
    return {};
  }
}

void SimServer::crash() {
  Random random({spec_.seed, ++crashes_});
  events_.clear();
  jobs_.clear();
  replica_.reset();
  storage_.reset();
  write_.reset();
  pending_writes_.clear();
  waiting_.clear();
  watches_.clear();
  must_stop_ = false;
  messages_to_crash_ = 0;
  if (random.happens(spec_.power_loss)) {
    disk_.lose_power();
  } else {
    disk_.stop_process();
  }
}

void SimServer::send(std::vector<Letter> from, std::vector<Letter>& to) {
  for (Letter& envelope : from) {
    if (messages_to_crash_ > 0 && --messages_to_crash_ == 0) {
      throw SimCrash{"it is to die before this message"};
    }
    if (!fill(*storage_, spec_.chunk_bytes_max, envelope)) continue;
    to.push_back(std::move(envelope));
  }
}

}  // namespace raft
