#include "tests/sim/run/sim_clients.h"

#include <algorithm>
#include <map>
#include <utility>

namespace raft {
namespace {

constexpr Microseconds kTripMax = 2'000;  // to a server, and back
constexpr Microseconds kPatience = 400'000;
constexpr Microseconds kRetryDelayMax = 40'000;

std::string write_name(ClientId client, Serial serial) {
  if (client == 0) return "a write";
  return "write " + std::to_string(serial) + " of client " +
         std::to_string(client);
}

}  // namespace

SimClients::SimClients(SimSchedule& schedule,
                       const FaultPlan& fault_plan,
                       const Invariants& invariants,
                       ClientHistory& history,
                       std::uint64_t seed,
                       Send send)
    : schedule_(schedule),
      fault_plan_(fault_plan),
      invariants_(invariants),
      history_(history),
      send_(std::move(send)) {
  known_.serials.resize(fault_plan.clients);
  for (ClientId id = 1; id <= fault_plan.clients; ++id) {
    clients_.push_back({.id = id, .random = Random({seed, id})});
  }
}

void SimClients::start() {
  for (Client& client : clients_) think(client);
}

void SimClients::answer(const ClientAnswer& answer) {
  // It was said, whether it will be heard or not.
  const bool is_write = !answer.request.is_read;
  if (is_write && answer.status == AnswerStatus::kDone) check_write(answer);
  if (answer.request.client == 0) return;
  Client& client = clients_[answer.request.client - 1];
  if (is_lost(client)) return;
  schedule_.at(1 + client.random.below(kTripMax),
               [this, answer] { receive(answer); });
}

void SimClients::calm_down() {
  is_calm_ = true;
  for (Client& client : clients_) {
    client.left = (kHasReads ? 2 : 1) + (client.is_busy ? 1 : 0);
    if (!client.is_busy) begin(client);
  }
}

bool SimClients::are_done() const {
  return std::all_of(clients_.begin(), clients_.end(), [](const auto& client) {
    return client.left == 0 && !client.is_busy;
  });
}

void SimClients::check_end(const std::vector<SimServer>& servers) {
  std::map<std::string, int> times;
  for (const Entry& entry : invariants_.committed()) {
    const bool is_again = !entry.command.empty() && ++times[entry.command] > 1;
    if (!is_again || RAFT_HAS_SESSIONS) continue;
    violate(
        guarantees::kExactlyOnce,
        entry_name(entry.index) + " repeats a write that was sent once",
        {.node = kFixedLeader, .index = entry.index, .command = entry.command});
  }
  for (const SimServer& server : servers) {
    if (!invariants_.is_member(server) || !server.end().empty()) continue;
    for (const Client& client : clients_) {
      const Serial found = server.serial_of(client.id);
      record_get(client.id, found, schedule_.now(), server.id());
      if (found == client.serial || !RAFT_HAS_SESSIONS) continue;
      violate(guarantees::kAcknowledgedIsKept,
              node_name(server.id()) + " has " + write_name(client.id, found) +
                  ", but the last one was write " +
                  std::to_string(client.serial),
              {.node = server.id(), .command = client.request.command});
    }
  }
}

void SimClients::think(Client& client) {
  schedule_.at(1 + client.random.below(fault_plan_.think_time_max),
               [this, &client] { begin(client); });
}

void SimClients::begin(Client& client) {
  if (client.is_busy || (is_calm_ && client.left == 0)) return;
  client.is_busy = true;
  // In the end, the last one is a read.
  const bool is_read =
      kHasReads && (is_calm_ ? client.left == 1 : client.random.happens(400));
  client.request.is_read = is_read;
  if (is_read) {
    client.floor = known_;
    client.request.known = known_.index;
    client.target = kNoNode;  // any node will do
  } else {
    client.request.serial = ++client.serial;
    client.request.command =
        command_of(client.id, client.serial, fault_plan_.command_bytes_max);
  }
  client.request.client = client.id;
  send(client);
}

void SimClients::send(Client& client) {
  const std::uint64_t number = ++client.request.number;
  if (client.target == kNoNode) {
    client.target = any_server(client);
  }
  record_attempt(client);
  if (!is_lost(client)) {
    schedule_.at(1 + client.random.below(kTripMax),
                 [this, to = client.target, request = client.request] {
                   send_(to, request);
                 });
  }
  schedule_.at(kPatience, [this, &client, number] {
    const bool is_late = client.is_busy && client.request.number == number;
    if (!is_late) return;
    client.target = kNoNode;
    // It may be carried out: to send it again would be to do it twice.
    const bool must_give_up = !client.request.is_read && !RAFT_HAS_SESSIONS;
    if (must_give_up) return end(client, false);
    send(client);
  });
}

// In the end, clients know who is in the cluster.
NodeId SimClients::any_server(Client& client) const {
  if (!is_calm_) return 1 + client.random.below(fault_plan_.nodes);
  const std::set<NodeId>& members = invariants_.members().members;
  const std::uint64_t chosen = client.random.below(members.size());
  return *std::next(members.begin(), static_cast<std::ptrdiff_t>(chosen));
}

void SimClients::try_again(Client& client, NodeId target) {
  const std::uint64_t number = client.request.number;
  client.target = target;
  schedule_.at(1 + client.random.below(kRetryDelayMax),
               [this, &client, number] {
                 if (client.is_busy && client.request.number == number)
                   send(client);
               });
}

void SimClients::receive(const ClientAnswer& answer) {
  Client& client = clients_[answer.request.client - 1];
  if (!client.is_busy || client.request.number != answer.request.number) {
    return;
  }
  record_response(client, answer);
  if (answer.status == AnswerStatus::kRefused) {
    return try_again(client, answer.leader);
  }
  if (answer.status == AnswerStatus::kUnknown) {
    if (!RAFT_HAS_SESSIONS) return end(client, false);
    return try_again(client, kNoNode);
  }
  client.target = kNoNode;
  if (answer.request.is_read) {
    // Otherwise the judge of the history finds a stale read, and explains it.
    if (invariants_.checks_rules()) check_read(client, answer);
    ++reads_;
  } else {
    client.target = client.random.happens(900) ? answer.leader : kNoNode;
    known_.index = std::max(known_.index, answer.index);
    Serial& known = known_.serials[client.id - 1];
    known = std::max(known, client.serial);
    ++writes_;
  }
  end(client, true);
}

// A server may reject a stale serial from its session table, without an entry.
// That acknowledges nothing.
static bool is_rejected_as_stale([[maybe_unused]] const ClientAnswer& answer) {
#if RAFT_HAS_SESSIONS
  return answer.index == 0 && answer.result == ApplyStatus::kStaleSerial;
#else
  return false;
#endif
}

void SimClients::check_write(const ClientAnswer& answer) {
  const std::vector<Entry>& committed = invariants_.committed();
  const bool is_committed =
      1 <= answer.index && answer.index <= committed.size() &&
      committed[answer.index - 1].command == answer.request.command;
  const ClientRequest& request = answer.request;
  if (!is_committed && !is_rejected_as_stale(answer)) {
    violate(guarantees::kAcknowledgedIsCommitted,
            write_name(request.client, request.serial) +
                " is acknowledged as " + entry_name(answer.index) +
                ", but is not committed there",
            {.node = answer.responder,
             .index = answer.index,
             .command = request.command});
  }
  // A late copy of what was answered before comes to nothing, and may.
  if (!answer.fault.empty() && waits_for(request)) {
    violate(guarantees::kExactlyOnce,
            write_name(request.client, request.serial) + " is applied, but " +
                answer.fault,
            {.node = answer.responder,
             .index = answer.index,
             .command = request.command});
  }
}

void SimClients::check_read(const Client& client, const ClientAnswer& answer) {
  known_.index = std::max(known_.index, answer.index);
  // Without sessions, a late write may undo a later one.
  for (std::size_t i = 0; RAFT_HAS_SESSIONS && i < answer.serials.size(); ++i) {
    const Serial found = answer.serials[i];
    known_.serials[i] = std::max(known_.serials[i], found);
    if (found >= client.floor.serials[i]) continue;
    violate(guarantees::kLinearizability,
            "a read finds " + write_name(i + 1, found) + ", but write " +
                std::to_string(client.floor.serials[i]) +
                " was known before it began");
  }
  // This is only a rule, because the entries in between may change no value.
  if (answer.index < client.floor.index) {
    throw Violation{.property = "a read sees all entries that were known (§8)",
                    .detail = "client " + std::to_string(client.id) +
                              " reads the state after " +
                              entry_name(answer.index) + ", but " +
                              entry_name(client.floor.index) +
                              " was known before"};
  }
}

bool SimClients::waits_for(const ClientRequest& request) const {
  if (request.client == 0) return false;
  const Client& client = clients_[request.client - 1];
  return client.is_busy && !client.request.is_read &&
         client.serial == request.serial;
}

void SimClients::end(Client& client, bool is_done) {
  client.is_busy = false;
  client.put.reset();
  if (!is_calm_) return think(client);
  if (is_done && client.left > 0) --client.left;
  begin(client);
}

bool SimClients::is_lost(Client& client) {
  return !is_calm_ && client.random.happens(fault_plan_.network.loss);
}

}  // namespace raft
