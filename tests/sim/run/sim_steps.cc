// What the servers of a simulated cluster do, and when: they start, wake up,
// write, send, work on snapshots, and die.
#include <algorithm>
#include <cstdio>
#include <utility>

#include "tests/sim/run/sim.h"
#include "tests/support/message_fields.h"

namespace raft {

void Sim::start(SimServer& server) {
  const bool stays_down = !server.end().empty() ||
                          failed_leaders_.contains(server.id()) ||
                          minority_.contains(server.id());
  if (server.is_running() || stays_down) return;
  // A recovery that is cut short must leave what it has found.
  Random random({options_.seed, server.id(), server.crashes()});
  const bool has_crashes = !is_calm_ && fault_plan_.crash_interval > 0 &&
                           !options_.without.contains(Fault::kCrashes);
  if (has_crashes && random.happens(125)) {
    server.crash_at_change(1 + random.below(4));
  }
  if (witness_ != nullptr) witness_->before_start(server);
  server.start();
  note({.what = "start",
        .fields = {{"node", server.id()},
                   {"entries", server.durable().entries.size()}}});
  if (!server.refusal().empty()) {
    violate(guarantees::kRestarts,
            node_name(server.id()) + " can't start: " + server.refusal(),
            {.node = server.id()});
  }
  if (!server.is_running()) {
    schedule_.at(soon(kSimTick), [this, &server] { start(server); });
    return;
  }
  if (trace_file_) trace_file_->start(server);
  invariants_.check_start(server);
  wake(server);
}

void Sim::tick(SimServer& server) {
  Condition& its = condition(server);
  if (its.ticks_to_skip > 0) {
    --its.ticks_to_skip;
  } else if (server.is_running()) {
    server.tick();
    wake(server);
  }
  schedule_.at(its.tick, [this, &server] { tick(server); });
}

void Sim::wake(SimServer& server) {
  Condition& its = condition(server);
  if (its.is_woken) return;
  its.is_woken = true;
  const Microseconds now = schedule_.now();
  const Microseconds pause = std::max(its.paused_until, now) - now;
  schedule_.at(pause + soon(fault_plan_.wake_delay_max), [this, &server] {
    condition(server).is_woken = false;
    step(server);
  });
}

void Sim::step(SimServer& server) {
  Condition& its = condition(server);
  if (!server.is_running()) return;
  if (its.paused_until > schedule_.now()) return wake(server);
  // Without a log writer the loop waits, and end_write() wakes it.
  const bool was_writing = server.is_writing();
  if (was_writing && !kHasLogWriter) return;
  if (std::exchange(its.forgets_ticks, false)) server.forget_ticks();
  ++report_.steps;
  finish(server, server.iterate());
  if (!was_writing && server.is_writing()) later(server, &Sim::store_write);
}

// The next moment of a write, when the disk and its thread have the time.
void Sim::later(SimServer& server, void (Sim::*moment)(SimServer&)) {
  const Microseconds now = schedule_.now();
  Microseconds time = std::max(condition(server).disk_stalled_until, now) - now;
  if (fault_plan_.disk_delay_max > 0 && !is_calm_) {
    time += soon(fault_plan_.disk_delay_max);
  }
  if (time == 0) return (this->*moment)(server);
  schedule_.at(time, [=, this, &server, life = server.crashes()] {
    // Another life of the server would not know of the write.
    if (server.crashes() == life) (this->*moment)(server);
  });
}

void Sim::store_write(SimServer& server) {
  server.store_write();
  if (is_to_fail(server)) fail_leader(server);
  check_step(server);
  if (!server.is_running()) return end_life(server);
  later(server, &Sim::send_write);
}

void Sim::send_write(SimServer& server) {
  send(server, server.send_write());
  if (!server.is_running()) return end_life(server);
  later(server, &Sim::end_write);
}

void Sim::end_write(SimServer& server) {
  server.end_write();
  wake(server);
}

void Sim::finish(SimServer& server, const SimServer::Done& done) {
  send(server, done.messages);
  if (trace_file_) trace_file_->apply(server);
  check_step(server);
  const bool is_held_to_it = !invariants_.has_lost_majority();
  const bool checks_rules = is_held_to_it && invariants_.checks_rules();
  if (checks_rules) {
    keys_.check_run(server, invariants_.committed(), fastest_clock());
  }
  for (const ClientAnswer& answer : done.answers) {
    if (witness_ != nullptr) witness_->on_response(answer);
    if (answer.request.guest) {
      guests_.answer(answer);
      continue;
    }
    if (is_held_to_it) clients_.answer(answer);
    if (answer.request.probe) {
      probes_.answer(answer);
    } else if (RAFT_HAS_TTL) {
      wait_for_change(server, answer);
    }
  }
  if (!done.fault.empty() && checks_rules) {
    throw Violation{
        .property = "an operator is told what is so (§6, §7)",
        .detail = "server " + std::to_string(server.id()) + ": " + done.fault};
  }
  if (!server.is_running()) return end_life(server);
  if (!done.is_idle) wake(server);
  work_on_snapshots(server);
}

void Sim::check_step(SimServer& server) {
  const std::vector<SimMoment> moments = moment_finder_.after_step(server);
  for (const SimMoment moment : moments) notice(moment, server);
  invariants_.check_step(server);
  guests_.check_step(server);
  if (!moments.empty()) look_for_opening();
}

// A client that has read here waits for a change after the last entry that was
// known when it began. So there may have been one, seen at another server.
void Sim::wait_for_change(SimServer& server, const ClientAnswer& answer) {
  const ClientRequest& request = answer.request;
  if (!request.is_read || answer.status != AnswerStatus::kDone) return;
  server.push(KeyWatch{.key = request.number % 2 == 0 ? "client1" : "another",
                       .changed_after = request.known});
  wake(server);
}

// One after the other, each when the disk and the worker have had the time.
void Sim::work_on_snapshots(SimServer& server) {
  Condition& its = condition(server);
  if (!server.has_snapshot_work() || its.has_busy_worker) return;
  its.has_busy_worker = true;
  const Microseconds now = schedule_.now();
  const Microseconds stall = std::max(its.disk_stalled_until, now) - now;
  const Microseconds time = stall + soon(fault_plan_.snapshot_time_max);
  schedule_.at(time, [this, &server, life = server.crashes()] {
    if (server.crashes() != life) return;
    condition(server).has_busy_worker = false;
    const bool is_damaged =
        !is_calm_ && random_.happens(fault_plan_.snapshot_damage);
    const SnapshotWork work = server.work_on_snapshot(is_damaged);
    note({.what = work.is_received ? "load" : "snapshot",
          .fields = {{"node", server.id()},
                     {"last", work.last_index},
                     {"bytes", work.file.size()}}});
    if (!server.is_running()) return end_life(server);
    if (!work.is_received && !work.file.empty()) {
      ++report_.snapshots;
      notice(SimMoment::kSnapshotTaken, server);
    }
    invariants_.check_snapshot(server, work);
    wake(server);
  });
}

void Sim::end_life(SimServer& server) {
  condition(server).has_busy_worker = false;
  std::erase_if(callers_, [&](const auto& calls) {
    return std::get<0>(calls.first) == server.id();
  });
  note({.what = "crash", .fields = {{"node", server.id()}}});
  if (witness_ != nullptr) witness_->on_crash(server);
  if (!server.end().empty()) {
    note({.what = "stops for good", .fields = {{"node", server.id()}}});
    // With old disks, a majority may have founded another cluster.
    if (server.is_replaced() || invariants_.has_lost_majority()) return;
    violate(guarantees::kGoesOn,
            node_name(server.id()) + " stops: " + server.end(),
            {.node = server.id()});
  }
  schedule_.at(soon(20 * kSimTick / fault_plan_.speedup),
               [this, &server] { start(server); });
}

void Sim::send(const SimServer& server, const std::vector<Letter>& messages) {
  if (is_to_fail(server)) return;
  for (const Letter& envelope : messages) {
    invariants_.check_message(server, envelope);
    const auto* result = std::get_if<AppendEntriesResult>(&envelope.message);
    if (result != nullptr && !result->success) ++report_.refusals;
    if (answer_copy(envelope)) continue;
    note("send", envelope);
    if (const auto moment = moment_finder_.of_sending(server, envelope)) {
      notice(*moment, server);
    }
    const auto copies = network_.delays(envelope.from, envelope.to);
    SimTraceFile::Sent sent;
    if (trace_file_) sent = trace_file_->send(server, envelope, copies.size());
    const Transit transit{std::make_shared<const Letter>(envelope), sent};
    if (witness_ != nullptr) witness_->on_send(server, transit);
    if (copies.empty()) continue;
    if (options_.is_aimed) old_messages_.add(transit);
    for (Microseconds delay : copies) {
      schedule_.at(delay + lateness_of(envelope),
                   [this, transit, epoch = epoch_] {
                     if (epoch == epoch_) arrive(transit);
                   });
    }
  }
}

void Sim::deliver(const Transit& transit) {
  const auto& envelope = transit.letter;
  SimServer& server = servers_[envelope->to - 1];
  if (!server.is_running()) return lose(transit);
  note("deliver", *envelope);
  if (trace_file_) trace_file_->receive(*envelope, transit.sent);
  if (witness_ != nullptr) witness_->on_deliver(transit);
  ++report_.delivered;
  if (fault_plan_.echo_interval > 0) old_messages_.note_delivery(transit);
  if (is_request(envelope->message) &&
      fault_plan_.new_disk == Fault::kNamesakes) {
    callers_[caller_of(*envelope)].push_back(false);
  }
  server.push(*envelope);
  wake(server);
}

void Sim::lose(const Transit& transit) {
  const SimServer& sender = servers_[transit.letter->from - 1];
  if (trace_file_) trace_file_->lose(sender, *transit.letter, transit.sent);
}

void Sim::ask(NodeId id, const ClientRequest& request) {
  SimServer& server = servers_[id - 1];
  if (!server.is_running()) return;
  note({.what = request.is_read ? "read" : "write",
        .fields = {{"at", id},
                   {"client", request.client},
                   {"bytes", request.command.size()}}});
  keys_.note_sent(request.command, fastest_clock());
  if (witness_ != nullptr) witness_->on_request(server, request);
  server.push(request);
  wake(server);
}

void Sim::note(std::string_view what, const Letter& envelope) {
  note({.what = what,
        .fields = {{"from", envelope.from},
                   {"to", envelope.to},
                   {"kind", envelope.message.index()},
                   {"term", claims_in(envelope.message, envelope.to).term}}});
  if (!trace_.is_printed()) return;
  std::printf("  %s\n", trace_fields_of(envelope.message).text().c_str());
}

}  // namespace raft
