#include "tests/sim/run/sim_guests.h"

#include <array>

#include "common/check.h"

namespace raft {

#if RAFT_HAS_SESSIONS

namespace {

constexpr std::uint64_t kRequestsPerGuest = 10;

// Every other guest's clock is wrong, by up to `skew_max` in either direction.
// Some guests send no stamp, and so have the lowest one.
Stamp draw_stamp(Microseconds now, Microseconds skew_max, Random& random) {
  if (random.happens(100)) return kLowestStamp;
  const Stamp slowest = kLowestStamp + now;
  return slowest +
         (random.happens(500) ? skew_max : random.below(2 * skew_max));
}

// Keys and values are few, so that a condition often holds, too.
std::string draw_write(std::size_t guest,
                       Serial serial,
                       Stamp stamp,
                       Random& random) {
  constexpr std::array kOperations = {
      Operation::kPut, Operation::kDelete, Operation::kCas};
  constexpr std::array kKeys = {"a", "b"};
  constexpr std::array kValues = {"x", "y", ""};
  const auto draw = [&](const auto& choices) {
    return choices[random.below(choices.size())];
  };
  Command command{.operation = draw(kOperations),
                  .key = draw(kKeys),
                  .client_id = "guest" + std::to_string(guest + 1),
                  .serial = serial,
                  .stamp = stamp};
  if (command.operation != Operation::kDelete) command.value = draw(kValues);
  if (command.operation != Operation::kPut && random.happens(500))
    command.expected = draw(kValues);
  return encode(command);
}

}  // namespace

void SimGuests::add(std::uint64_t seed) {
  guests_.push_back(
      {.random = Random({seed}), .request = {.guest = guests_.size()}});
  Guest& guest = guests_.back();
  guest.stamp =
      draw_stamp(schedule_.now(), 5 * fault_plan_.guest_interval, guest.random);
  take_turn(guest);
}

void SimGuests::check_step(const SimServer& server) {
  if (fault_plan_.guest_interval == 0 || !server.is_running()) return;
  const std::vector<Entry>& applied = server.applied();
  if (std::exchange(checked_[server.id()], applied.size()) == applied.size())
    return;
  while (last_applied_ < applied.size()) {
    const Entry& entry = applied[last_applied_++];
    const std::optional<Command> command = decode(entry.command);
    if (!command) continue;
    const ApplyResult result = store_.apply(*command, entry.index, entry.term);
    if (!command->client_id.empty()) model_.apply(server.id(), entry, result);
  }
  model_.check_values(server.id(), server.kv_store(), applied.size());
}

void SimGuests::answer(const ClientAnswer& answer) {
  if (answer.status != AnswerStatus::kDone) return;
  model_.check_response(answer);
  Guest& guest = guests_[answer.request.guest.value()];
  const bool is_lost = guest.random.happens(300);
  if (!is_lost && answer.request.serial == guest.request.serial)
    guest.awaits_result = false;
}

// The guest retries its write, or begins the next one.
void SimGuests::take_turn(Guest& guest) {
  ClientRequest& request = guest.request;
  if (++request.number > kRequestsPerGuest) return;
  if (!std::exchange(guest.awaits_result, true)) {
    request.command = draw_write(
        request.guest.value(), ++request.serial, guest.stamp, guest.random);
  }
  // With such pauses, the visits of a few guests overlap.
  const Microseconds pause_max = fault_plan_.guest_interval / 2;
  send_after(0, guest);
  if (guest.random.happens(200))
    send_after(guest.random.below(kRequestsPerGuest * pause_max), guest);
  schedule_.at(1 + guest.random.below(pause_max),
               [this, &guest] { take_turn(guest); });
}

void SimGuests::send_after(Microseconds delay, Guest& guest) {
  const std::uint64_t choice = guest.random.next();
  if (schedule_.now() + delay >= fault_plan_.faults_end) return;
  schedule_.at(delay, [this, choice, request = guest.request] {
    send_(choice, request);
  });
}

#else

void SimGuests::add(std::uint64_t) {
  CHECK(RAFT_HAS_SESSIONS);
}

void SimGuests::check_step(const SimServer&) {}

void SimGuests::answer(const ClientAnswer&) {
  CHECK(RAFT_HAS_SESSIONS);
}

#endif

}  // namespace raft
