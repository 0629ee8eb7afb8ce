#include "tests/sim/explore/explore.h"

#include <algorithm>
#include <map>
#include <memory>
#include <numeric>
#include <unordered_map>
#include <unordered_set>
#include <utility>

#include "common/check.h"
#include "tests/sim/explore/explore_history.h"
#include "tests/sim/explore/explore_server.h"
#include "tests/sim/parts/sim_random.h"

namespace raft {
namespace {

using Number = std::uint32_t;  // of something that is stored once

// Things that are stored once, numbered from 0. `Hashes` has one for each
// renaming.
template <typename T>
class Store {
 public:
  explicit Store(const std::vector<Renaming>& renamings)
      : renamings_(renamings) {}

  Number number_of(T thing) {
    const std::string text = text_of(thing, renamings_.front());
    const auto [found, is_new] =
        numbers_.emplace(text, static_cast<Number>(things_.size()));
    if (!is_new) return found->second;
    for (const Renaming& names : renamings_) {
      hashes_.push_back(std::hash<std::string>()(text_of(thing, names)));
    }
    things_.push_back(std::make_unique<const T>(std::move(thing)));
    return found->second;
  }

  const T& at(Number number) const { return *things_[number]; }
  std::uint64_t hash(Number number, std::size_t renaming) const {
    return hashes_[number * renamings_.size() + renaming];
  }
  std::size_t size() const { return things_.size(); }

 private:
  const std::vector<Renaming>& renamings_;
  std::unordered_map<std::string, Number> numbers_;
  std::vector<std::unique_ptr<const T>> things_;
  std::vector<std::uint64_t> hashes_;
};

enum class EventKind : std::uint8_t {
  kStart,
  kDeliver,
  kTimeout,
  kHeartbeat,
  kPropose,
  kChange,
  kCrash,
  kLose,
};

struct Event {
  EventKind kind = EventKind::kStart;
  std::uint8_t server = 0;  // from 0
  Number argument = 0;  // a message, a peer, or how many commands there were
};

struct State {
  std::array<Number, kExploredServers> servers = {};
  Number network = 0;
  Number history = 0;
  Number previous = 0;  // state
  Event event = {};  // that led here from there
  std::uint8_t commands = 0;
  std::uint8_t crashes = 0;
  std::uint8_t losses = 0;
  bool has_changed = false;
};

// What a step makes of a server: another one, and messages.
struct Step {
  Number server = 0;
  std::vector<Number> messages = {};
};

// The names that servers can swap without a difference: those that keep the
// founders and the new members. The first renaming changes none.
std::vector<Renaming> renamings_of(const ExploreOptions& options) {
  const auto is_kept = [](const Renaming& names,
                          const std::vector<NodeId>& set) {
    return std::ranges::all_of(
        set, [&](NodeId id) { return std::ranges::count(set, names[id]) > 0; });
  };
  std::vector<Renaming> renamings;
  Renaming names;
  std::iota(names.begin(), names.end(), kNoNode);
  do {
    if (is_kept(names, options.founders) &&
        is_kept(names, options.new_members)) {
      renamings.push_back(names);
    }
  } while (std::next_permutation(names.begin() + 1, names.end()));
  return renamings;
}

class Explorer {
 public:
  explicit Explorer(const ExploreOptions& options)
      : options_(options), renamings_(renamings_of(options)) {}

  Exploration run() {
    State first;
    for (NodeId id = 1; id <= kExploredServers; ++id) {
      first.servers[id - 1] =
          servers_.number_of(new_server(id, options_.founders));
    }
    first.network = number_of({});
    first.history = histories_.number_of({});
    add(first);
    Number next = 0;
    while (next < states_.size() && states_.size() < options_.states_max &&
           result_.violation.empty()) {
      expand(next++);
    }
    result_.states = states_.size();
    result_.servers = servers_.size();
    result_.is_complete = next == states_.size();
    return std::move(result_);
  }

 private:
  void expand(Number number) {
    const State state = states_[number];
    for (Number message : networks_[state.network]) {
      const auto to = static_cast<std::uint8_t>(messages_.at(message).to - 1);
      take(number, {EventKind::kDeliver, to, message});
      if (state.losses < options_.losses) {
        take(number, {EventKind::kLose, to, message});
      }
    }
    for (std::uint8_t server = 0; server < kExploredServers; ++server) {
      const RaftNode& node = servers_.at(state.servers[server]);
      if (node.current_term() < options_.terms) {
        take(number, {EventKind::kTimeout, server});
      }
      if (state.crashes < options_.crashes) {
        take(number, {EventKind::kCrash, server});
      }
      if (node.role() != Role::kLeader) continue;
      for (NodeId peer = 1; peer <= kExploredServers; ++peer) {
        const bool is_due = owes_heartbeat(node, peer) &&
                            !is_talking(state.network, server + 1, peer);
        if (is_due) {
          take(number,
               {EventKind::kHeartbeat, server, static_cast<Number>(peer)});
        }
      }
      if (state.commands < options_.commands) {
        take(number, {EventKind::kPropose, server, state.commands});
      }
      if (!state.has_changed) take(number, {EventKind::kChange, server});
    }
  }

  // The state after `event`, if it makes a difference.
  void take(Number previous, const Event& event) {
    if (!result_.violation.empty()) return;
    State next = states_[previous];
    Number& server = next.servers[event.server];
    const Step& step = step_of(server, event);
    std::vector<Number> network = networks_[next.network];
    const bool takes_message =
        event.kind == EventKind::kDeliver || event.kind == EventKind::kLose;
    const bool is_idle = step.server == server && step.messages.empty();
    if (is_idle && !takes_message) return;
    if (takes_message) std::erase(network, event.argument);
    network.insert(network.end(), step.messages.begin(), step.messages.end());
    if (event.kind == EventKind::kPropose) ++next.commands;
    if (event.kind == EventKind::kCrash) ++next.crashes;
    if (event.kind == EventKind::kLose) ++next.losses;
    next.has_changed = next.has_changed || event.kind == EventKind::kChange;
    next.previous = previous;
    next.event = event;
    History history = histories_.at(next.history);
    const RaftNode& before = servers_.at(server);
    const RaftNode& after = servers_.at(step.server);
    server = step.server;
    next.network = number_of(tidy(std::move(network), next));
    std::vector<const RaftNode*> servers;
    for (Number each : next.servers) servers.push_back(&servers_.at(each));
    result_.violation = history.add(event.server + 1, before, after, servers);
    if (history != histories_.at(next.history)) {
      next.history = histories_.number_of(std::move(history));
    }
    const Configuration& latest = after.log().configuration();
    const bool has_new_members = latest.index > 0 && !latest.is_joint() &&
                                 latest.index <= after.commit_index();
    if (has_new_members) result_.has_new_members = true;
    add(next);
    if (!result_.violation.empty()) tell(next);
  }

  void add(const State& state) {
    if (!visited_.insert(key_of(state)).second) return;
    CHECK(states_.size() < UINT32_MAX);
    states_.push_back(state);
  }

  // The same for states that differ only in names: the smallest of the hashes
  // under all renamings.
  std::uint64_t key_of(const State& state) const {
    std::uint64_t key = UINT64_MAX;
    for (std::size_t i = 0; i < renamings_.size(); ++i) {
      // The text of a server begins with its name, so their order says nothing.
      std::uint64_t servers = 0;
      for (Number server : state.servers) {
        servers += Random({servers_.hash(server, i)}).next();
      }
      std::uint64_t network = 0;
      for (Number message : networks_[state.network]) {
        network += Random({messages_.hash(message, i)}).next();
      }
      Random hash({servers,
                   network,
                   histories_.hash(state.history, i),
                   state.commands,
                   state.crashes,
                   state.losses,
                   state.has_changed});
      key = std::min(key, hash.next());
    }
    return key;
  }

  const Step& step_of(Number server, const Event& event) {
    const std::uint64_t what = static_cast<std::uint64_t>(event.kind) << 56;
    const std::uint64_t key =
        what | std::uint64_t{event.argument} << 28 | server;
    const auto [found, is_new] = steps_.try_emplace(key);
    if (!is_new) return found->second;
    ++result_.steps;
    Step step{.server = server};
    if (auto taken = run(servers_.at(server), event)) {
      for (Envelope& envelope : taken->messages) {
        step.messages.push_back(messages_.number_of(std::move(envelope)));
      }
      step.server = servers_.number_of(std::move(taken->node));
    }
    return found->second = std::move(step);
  }

  std::optional<ServerStep> run(const RaftNode& node,
                                const Event& event) const {
    switch (event.kind) {
      case EventKind::kStart:
        return std::nullopt;
      case EventKind::kDeliver:
        return deliver(node, messages_.at(event.argument));
      case EventKind::kTimeout:
        return time_out(node);
      case EventKind::kHeartbeat:
        return beat(node, event.argument);
      case EventKind::kPropose:
        return propose(node,
                       std::string(1, static_cast<char>('a' + event.argument)));
      case EventKind::kChange:
        return options_.switches_directly
                   ? switch_directly(node, options_.new_members)
                   : change(node, options_.new_members);
      case EventKind::kCrash:
        return restart(node);
      case EventKind::kLose:
        return std::nullopt;
    }
    return std::nullopt;
  }

  // Whether a message is under way between the two, one way or the other.
  bool is_talking(Number network, NodeId one, NodeId other) const {
    return std::ranges::any_of(networks_[network], [&](Number number) {
      const Envelope& envelope = messages_.at(number);
      return (envelope.from == one && envelope.to == other) ||
             (envelope.from == other && envelope.to == one);
    });
  }

  // In order, each message once, without those that come to nothing.
  std::vector<Number> tidy(std::vector<Number> network,
                           const State& state) const {
    std::erase_if(network, [&](Number number) {
      const Envelope& envelope = messages_.at(number);
      return is_void(servers_.at(state.servers[envelope.to - 1]),
                     envelope.message);
    });
    std::ranges::sort(network);
    network.erase(std::ranges::unique(network).begin(), network.end());
    return network;
  }

  Number number_of(std::vector<Number> network) {
    const auto [found, is_new] = network_numbers_.emplace(
        network, static_cast<Number>(networks_.size()));
    if (is_new) networks_.push_back(std::move(network));
    return found->second;
  }

  // From the start to `last`.
  void tell(State last) {
    while (last.event.kind != EventKind::kStart) {
      result_.story.push_back(line_of(last));
      last = states_[last.previous];
    }
    std::ranges::reverse(result_.story);
  }

  std::string line_of(const State& state) const {
    const Event& event = state.event;
    const RaftNode& node = servers_.at(state.servers[event.server]);
    std::string line = "server " + std::to_string(event.server + 1) + " ";
    switch (event.kind) {
      case EventKind::kDeliver:
        line += "gets " + name_of(messages_.at(event.argument));
        break;
      case EventKind::kLose:
        line += "never gets " + name_of(messages_.at(event.argument));
        break;
      case EventKind::kTimeout:
        line += "stands for election";
        break;
      case EventKind::kHeartbeat:
        line += "sends heartbeats";
        break;
      case EventKind::kPropose:
        line += "is asked to write";
        break;
      case EventKind::kChange:
        line += "is asked to change the members";
        break;
      default:
        line += "crashes, and restarts";
    }
    return line + ": " + summary_of(node);
  }

  const ExploreOptions options_;
  const std::vector<Renaming> renamings_;
  Store<RaftNode> servers_{renamings_};
  Store<Envelope> messages_{renamings_};
  Store<History> histories_{renamings_};
  std::vector<std::vector<Number>> networks_;
  std::map<std::vector<Number>, Number> network_numbers_;
  std::unordered_map<std::uint64_t, Step> steps_;
  std::vector<State> states_;
  std::unordered_set<std::uint64_t> visited_;
  Exploration result_;
};

}  // namespace

Exploration explore(const ExploreOptions& options) {
  return Explorer(options).run();
}

}  // namespace raft
