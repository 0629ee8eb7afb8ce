#include "tests/sim/log_judge/log_truth.h"

#include <utility>

#include "common/logging.h"
#include "tests/sim/parts/sim_words.h"

namespace raft {
namespace {

std::string range_name(Index first, Index last) {
  if (first == last) return entry_name(first);
  return "entries " + std::to_string(first) + " to " + std::to_string(last);
}

// As a user would type it.
std::string typed(const Command& command) {
  const std::string key = quoted_for_log(command.key);
  const std::string value = quoted_for_log(command.value);
  const std::string expected = quoted_for_log(command.expected.value_or(""));
  std::string text = "put " + key + " " + value;
  if (command.operation == Operation::kDelete) {
    text = "delete " + key + (command.expected ? " if it is " + expected : "");
  } else if (command.operation == Operation::kCas) {
    text = command.expected ? "cas " + key + " " + expected + " " + value
                            : "cas --expect-absent " + key + " " + value;
  }
#if RAFT_HAS_TTL
  if (command.operation == Operation::kSecond) {
    return "a second has passed for the keys with a ttl";
  }
  if (command.ttl_s > 0) text += " --ttl-s " + std::to_string(command.ttl_s);
#endif
  return text;
}

// Why the store will not execute the command, or an empty text.
std::string reason_to_skip([[maybe_unused]] const KvStore& store,
                           [[maybe_unused]] const Command& command) {
#if RAFT_HAS_SESSIONS
  if (command.client_id.empty()) return "";
  const auto found = store.sessions_.find(command.client_id);
  if (found == store.sessions_.end()) {
    const bool is_above_floor =
        command.stamp == kNoStamp || command.stamp > store.stamps_.floor;
    if (command.serial == 1 && is_above_floor) return "";
    return " belongs to a session that the store may have evicted";
  }
  if (command.serial < found->second.serial) {
    return " has an older serial than its client's latest command";
  }
  if (command.serial == found->second.serial) {
    return " is a retry, with the client id and the serial of " +
           entry_name(found->second.result.index);
  }
#endif
  return "";
}

}  // namespace

LogTruth::LogTruth(const Replica& replica)
    : node_(replica.node()),
      store_(replica.store()),
      term_(node_.current_term()) {
  const Index last = node_.log().last_index();
  std::string state =
      last == 0 ? "an empty log" : "a log up to " + entry_name(last);
#if RAFT_HAS_SNAPSHOTS
  if (const Index compacted = node_.log().base().index; compacted > 0) {
    state = "a snapshot up to " + entry_name(compacted) + ", and " +
            (last == compacted ? "an empty log" : state);
  }
#endif
  if (RAFT_HAS_ELECTIONS && term_ > 0) state += ", in " + term_name(term_);
  add_fact(TrueDecision::kOther,
           "starts with " + state + "; its data directory is data/node-" +
               std::to_string(node_.options_.id));
#if RAFT_HAS_MEMBERS
  const Configuration& first = node_.log().configuration();
  if (first.index == 0) configuration_ = first;
#endif
  find_configuration();
}

void LogTruth::before(const NodeCall& call, EntryId leaders_snapshot) {
  const RaftLog& log = node_.log_;
  before_ = {.role = node_.role(),
             .ballot = ballot_of(node_),
             .leader = node_.leader(),
             .first_index = log.first_index(),
             .last = {log.last_index(), log.last_term()},
             .commit_index = node_.commit_index_,
             .leaders_snapshot = leaders_snapshot,
             .outbox = node_.outbox_.size()};
  if (call.received != nullptr || leaders_snapshot.index != 0) {
    for (Index index = log.first_index(); index <= log.last_index(); ++index) {
      before_.terms.push_back(log.term_at(index));
    }
  }
  if (call.is_tick) ++ticks_;
#if RAFT_HAS_ELECTIONS
  before_.outbox_at_once = node_.outbox_at_once_.size();
  before_.lacks_quorum_after_tick = call.is_tick && lacks_quorum_after_tick();
#endif
#if RAFT_HAS_SNAPSHOTS
  before_.snapshot_index = node_.snapshot_.index;
#endif
}

void LogTruth::after(const NodeCall& call) {
#if RAFT_HAS_ELECTIONS
  find_elections(call);
#endif
  if (!find_snapshot()) find_entries(call);
  find_configuration();
  find_transfers();
  find_wait(call);
  if (node_.commit_index_ != before_.commit_index) {
    add_fact(TrueDecision::kWrite,
             "knows that the log is committed up to " +
                 entry_name(node_.commit_index_));
  }
  if (call.output != nullptr) find_applied(call.output->committed);
}

void LogTruth::before_apply(const Command& command) {
  const std::string entry = entry_name(*unapplied_commands_.begin());
  unapplied_commands_.erase(unapplied_commands_.begin());
  std::string text = typed(command);
  if (const std::string why = reason_to_skip(store_, command); !why.empty()) {
    return add(TrueDecision::kWrite, "skips " + entry, {text + why});
  }
  const auto value = store_.get(command.key);
  const bool compares =
      command.operation == Operation::kCas || command.expected;
  if (compares && value != command.expected) {
    text += ", whose condition fails, so nothing changes";
  } else if (command.operation == Operation::kDelete && !value) {
    text += ", which finds no such key";
  }
  add(TrueDecision::kWrite, "applies " + entry, {text});
}

std::vector<TrueDecision> LogTruth::take_decisions() {
  leaderless_terms_max_ = leaderless_terms_;
  return std::exchange(decisions_, {});
}

void LogTruth::add(TrueDecision::Kind kind,
                   const std::string& action,
                   Reasons reasons,
                   Exemption exemption) {
  decisions_.push_back({.kind = kind,
                        .action = node_name(node_.options_.id) + " " + action,
                        .reasons = std::move(reasons),
                        .exemption = exemption,
                        .term = term_,
                        .leaderless_terms = leaderless_terms_});
}

void LogTruth::add_fact(TrueDecision::Kind kind, const std::string& action) {
  add(kind, action, {}, Exemption::kPlainFact);
}

// Returns the messages that the call has queued.
std::vector<Message> LogTruth::sent_messages() const {
  std::vector<Message> sent;
  const auto add_from = [&](const std::vector<Envelope>& box,
                            std::size_t first) {
    for (std::size_t i = first; i < box.size(); ++i)
      sent.push_back(box[i].message);
  };
  add_from(node_.outbox_, before_.outbox);
#if RAFT_HAS_ELECTIONS
  add_from(node_.outbox_at_once_, before_.outbox_at_once);
#endif
  return sent;
}

void LogTruth::find_entries(const NodeCall& call) {
  const RaftLog& log = node_.log_;
  Index first_new = before_.last.index + 1;
  for (std::size_t i = 0; i < before_.terms.size(); ++i) {
    const Index index = before_.first_index + i;
    if (log.matches(index, before_.terms[i])) continue;
    first_new = index;
    const bool is_replaced =
        call.received != nullptr && index <= log.last_index();
    const std::string why =
        "the leader's " + entry_name(index) + " is of another term";
    add(TrueDecision::kOther,
        "deletes " + range_name(index, before_.last.index) + " from its log",
        is_replaced ? Reasons{why} : Reasons{});
    break;
  }
  if (first_new > log.last_index()) return;
  add_fact(
      TrueDecision::kWrite,
      "appends " + range_name(first_new, log.last_index()) + " to its log");
}

// Returns false if the node has no new snapshot.
bool LogTruth::find_snapshot() {
#if RAFT_HAS_SNAPSHOTS
  const auto [index, term] = node_.snapshot_;
  if (index == before_.snapshot_index) return false;
  const std::string up_to = " snapshot up to " + entry_name(index);
  if (before_.leaders_snapshot == node_.snapshot_) {
    std::string why = "its own log was empty";
    if (index <= before_.last.index) {
      why = before_.terms.at(index - before_.first_index) == term
                ? "it had that entry, but did not know that it is committed"
                : "its own " + entry_name(index) + " was of another term";
    } else if (before_.last.index > 0) {
      why = "its own log ended at " + entry_name(before_.last.index);
    }
    add(TrueDecision::kOther, "has installed the leader's" + up_to, {why});
    return true;
  }
  const Index base = node_.log_.base().index;
  const std::string discards =
      "it discards " + range_name(before_.first_index, base);
  const std::string keeps =
      "it keeps " + range_name(base + 1, index) +
      " in memory, so that a follower that is behind needs no snapshot";
  std::string effect = discards + ", but " + keeps;
  if (base == index) effect = discards;
  if (base < before_.first_index) effect = keeps;
  add(TrueDecision::kOther, "has taken a" + up_to, {effect});
  return true;
#else
  return false;
#endif
}

// This sentence is true during a whole transfer, but is said only once.
void LogTruth::find_transfers() {
#if RAFT_HAS_SNAPSHOTS
  for (const auto& [peer, progress] : node_.progress_) {
    const Index index = progress.transfer.last.index;
    if (index == 0 || !progress.needs_snapshot(node_.log_)) continue;
    add(TrueDecision::kOptional,
        "sends " + node_name(peer) + " its snapshot up to " + entry_name(index),
        {"it would send " + entry_name(progress.next_index) +
         " next, but has discarded it"});
  }
#endif
}

void LogTruth::find_configuration() {
#if RAFT_HAS_MEMBERS
  const Configuration& now = node_.log_.configuration();
  if (now == configuration_) return;
  const bool goes_back = now.index < configuration_.index;
  configuration_ = now;
  if (now.members.empty()) {
    return add(TrueDecision::kOther,
               "waits to join again",
               {"no configuration is left in its log"});
  }
  const auto names = [](const std::vector<NodeAddress>& members) {
    const std::vector<NodeId> ids = ids_of(members);
    return node_names({ids.begin(), ids.end()});
  };
  std::string name = now.is_joint() ? "the joint " : "the ";
  name += "configuration of " + entry_name(now.index);
  if (now.index == 0) name = "the cluster's first configuration";
  std::string why = "a decision needs a majority of " + names(now.members);
  if (now.is_joint()) why += ", and also one of " + names(now.new_members);
  add(TrueDecision::kOther,
      goes_back
          ? "returns to " + name + ", because the later one has left its log"
          : "now uses " + name + ", the latest that it has",
      {why});
#endif
}

// No sentence about lost entries is ever true here: a simulated disk is lost
// only in a stage whose guard then stops the node.
void LogTruth::find_wait(const NodeCall& call) {
  if (call.received == nullptr || call.received->from != node_.leader()) return;
  const auto* args = std::get_if<AppendEntries>(&call.received->message);
  if (args == nullptr || args->term != node_.current_term()) return;
  AppendEntriesResult result;
  for (const Message& message : sent_messages()) {
    if (const auto* it = std::get_if<AppendEntriesResult>(&message))
      result = *it;
  }
  if (result.success) accepted_at_ = ticks_;
  if ((ticks_ - accepted_at_) * kTick < std::chrono::seconds(1)) return;
  if (result.match_index >= args->prev_log_index) return;
  add(TrueDecision::kOptional,
      "waits for " + entry_name(result.match_index + 1),
      {"for a second, each AppendEntries from the leader, " +
       node_name(node_.leader()) +
       ", has begun after that entry. If this lasts, see the leader's log "
       "output"});
}

// A command's sentence depends on the store, so it waits for before_apply().
void LogTruth::find_applied(const std::vector<Entry>& committed) {
  for (const Entry& entry : committed) {
    if (entry.type == EntryType::kCommand) {
      unapplied_commands_.insert(entry.index);
      continue;
    }
    add(TrueDecision::kWrite,
        "applies " + entry_name(entry.index),
        {entry.command.empty() ? "a no-op" : "a configuration"});
  }
}

}  // namespace raft
