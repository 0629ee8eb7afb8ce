// Connects a server to a user's program, the *machine* (docs/own_machine.md). A
// *dump* is that program's serialized state.
#include <algorithm>
#include <future>
#include <set>
#include <thread>
#include <utility>

#include "common/logging.h"
#include "operations/machine/excerpt.h"
#include "server/server.h"

namespace raft {

// Returns the callbacks through which the OwnMachine uses this server.
MachineHost Operations::machine_host() {
  return {
      .id = *server_.options().id,
      .data_bytes_max = server_.options().data_bytes_max,
      .propose =
          [this](std::string note, Term term) {
            // Each line of the note, except for its header, counts as one
            // waiting client.
            const auto lines =
                static_cast<std::size_t>(std::ranges::count(note, '\n'));
            server_.post(Note{
                .text = std::move(note), .term = term, .clients = lines - 1});
          },
      .hand_over = [this] { hand_over_to_next(); },
      .take_snapshot =
          [this] { server_.take_snapshot(/*is_stale=*/false, [](auto) {}); },
      .trace =
          [this](const MachineCommand& command, const std::string& reply) {
            trace_.write("answer", [&] {
              return JsonWriter()
                  .add("index", command.index)
                  .add("line", command.text)
                  .add(reply.starts_with('!') ? "error" : "value",
                       beginning_of(std::string_view(reply).substr(1)));
            });
          }};
}

// Transfers the leadership because this node's program fails. Each such leader
// picks the next id, so the leadership reaches any member whose program works.
void Operations::hand_over_to_next() {
  const ServerStatus now = server_.status();
  std::set<NodeId> alive;
  for (const PeerStatus& peer : now.peers) {
    if (now.configuration.contains(peer.id) &&
        peer.last_contact_ms <= server_.options().election_timeout.max_ms)
      alive.insert(peer.id);
  }
  if (alive.empty()) return;
  const auto next = alive.upper_bound(now.id);
  const NodeId to = next == alive.end() ? *alive.begin() : *next;
  log_warning("the program fails here, or is too slow; handing over to node " +
              std::to_string(to));
  server_.transfer_leadership(to, [](bool) {});
}

void Operations::before_answers() {
  const GuardedNode& node = replica_.node();
  if (!node.is_writing()) stored_snapshot_ = node.snapshot_index();
  const bool is_ready = replica_.is_ready();
  const bool leads = is_ready && node.role() == Role::kLeader;
  machine_.set_standing(
      {.is_ready = is_ready, .leads_in_term = leads ? node.current_term() : 0});
}

void Operations::add_machine_state(std::shared_ptr<KvSnapshot> snapshot) {
  const auto state =
      std::make_shared<std::future<std::string>>(machine_.state());
  snapshot_worker_.post([state, snapshot = std::move(snapshot)] {
    // others_commands holds the program's state. In a stale snapshot, it
    // already has the unapplied commands, which must follow that state.
    snapshot->others_commands = state->get() + snapshot->others_commands;
  });
}

// Waits until the program has applied all commands that any node acknowledged.
void Operations::settle_machine() {
  if (!machine_.has_dump()) return;
  std::promise<void> done;
  server_.read(Consistency::kLinearizable, [&](ReadStatus status) {
    if (status != ReadStatus::kReady) return done.set_value();
    machine_.await(server_.store().last_applied(),
                   [&](const ProgramAnswer&) { done.set_value(); });
  });
  done.get_future().wait();
}

// Takes a snapshot with a dump before the server stops. The program's next
// version starts from it, because it might replay old commands differently.
void Operations::save_machine() {
  if (!machine_.has_dump()) return;
  const auto take = [this] {
    std::promise<std::optional<Index>> taken;
    server_.take_snapshot(/*is_stale=*/false,
                          [&](auto index) { taken.set_value(index); });
    return taken.get_future().get().value_or(0);
  };
  const Index index = take();
  // If the dump came too late, the snapshot holds commands instead. Report it
  // as damaged, so that the next one replaces its file.
  if (machine_.has_skipped_dump()) {
    server_.post(SnapshotDamaged{.index = index});
    take();
  }
  // A restart uses the snapshot only if the log on disk begins after it.
  while (stored_snapshot_ < index)
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
}

}  // namespace raft
