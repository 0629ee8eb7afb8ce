// What a server does for a user's program: docs/own_machine.md.
#include <algorithm>
#include <future>
#include <set>
#include <thread>
#include <utility>

#include "common/logging.h"
#include "common/machine/excerpt.h"
#include "server/server.h"

namespace raft {

MachineHost Operations::machine_host() {
  return {
      .id = *server_.options().id,
      .data_bytes_max = server_.options().data_bytes_max,
      .propose =
          [this](std::string note, Term term) {
            // After its first line, a note has one for each command.
            const auto lines =
                static_cast<std::size_t>(std::ranges::count(note, '\n'));
            server_.post(Note{
                .text = std::move(note), .term = term, .clients = lines - 1});
          },
      .hand_over = [this] { hand_over_to_next(); },
      .take_snapshot = [this] { server_.take_snapshot(false, [](auto) {}); },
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

// The next leader's program may fail, too. If each hands over to the next id,
// the leadership reaches any member whose program works.
void Operations::hand_over_to_next() {
  const ServerStatus now = server_.status();
  std::set<NodeId> alive;
  for (const PeerStatus& peer : now.peers) {
    if (now.configuration.contains(peer.id) &&
        peer.last_contact_ms <= server_.options().election_timeout.max_ms) {
      alive.insert(peer.id);
    }
  }
  if (alive.empty()) return;
  const auto next = alive.upper_bound(now.id);
  const NodeId to = next == alive.end() ? *alive.begin() : *next;
  log_warning("the program fails here, or is too slow; handing over to node " +
              std::to_string(to));
  server_.transfer_leadership(to, [](bool) {});
}

// Tells the program whether this node serves, and whether it leads.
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
    // Only a snapshot of the whole log has entries for the program already.
    snapshot->others_commands = state->get() + snapshot->others_commands;
  });
}

// Waits until the program has all commands that were answered anywhere.
void Operations::settle_machine() {
  if (!machine_.has_dump()) return;
  std::promise<void> over;
  server_.read(Consistency::kLinearizable, [&](ReadStatus status) {
    if (status != ReadStatus::kReady) return over.set_value();
    machine_.await(server_.store().last_applied(),
                   [&](const ProgramAnswer&) { over.set_value(); });
  });
  over.get_future().wait();
}

// Another version of the program may come next, and would replay old commands
// in its own way. So it begins with a dump of this one.
void Operations::save_machine() {
  if (!machine_.has_dump()) return;
  const auto take = [this] {
    std::promise<std::optional<Index>> taken;
    server_.take_snapshot(false, [&](auto index) { taken.set_value(index); });
    return taken.get_future().get().value_or(0);
  };
  const Index index = take();
  // That snapshot was there already, with commands. A new one replaces its
  // file.
  if (machine_.has_skipped_dump()) {
    server_.post(SnapshotDamaged{.index = index});
    take();
  }
  // A start uses the snapshot only if the stored log begins after it.
  while (stored_snapshot_ < index) {
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
}

}  // namespace raft
