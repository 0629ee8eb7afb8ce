#include "kv_store.h"

#include <algorithm>

#include "common/netstrings.h"
#include "common/number.h"

namespace raft {
namespace {

// Of the keys and values in a listing.
constexpr std::size_t kListingBytesMax = 4 * 1024 * 1024;

// How many words of a command say whose it is: "as", the client, the serial.
constexpr std::size_t kSessionWords = 3;

// Takes the words that say when the session has begun off the front: "since",
// and the stamp.
bool take_stamp(std::vector<std::string>& words, Command& command) {
  if (words.front() != "since") return true;
  if (words.size() < 3) return false;
  const auto stamp = number_in(words[1], kLowestStamp);
  if (!stamp) return false;
  command.stamp = *stamp;
  words.erase(words.begin(), words.begin() + 2);
  return true;
}

// Takes the words that say whose command it is off the front.
bool take_session(std::vector<std::string>& words, Command& command) {
  if (words.front() != "as") return true;
  if (words.size() <= kSessionWords || words[1].empty()) return false;
  const auto serial = number_in(words[2], 1);
  if (!serial) return false;
  command.client_id = words[1];
  command.serial = *serial;
  words.erase(words.begin(), words.begin() + kSessionWords);
  return take_stamp(words, command);
}

}  // namespace

std::string encode(const Command& command) {
  std::vector<std::string_view> words;
  const std::string serial = std::to_string(command.serial);
  if (!command.client_id.empty()) words = {"as", command.client_id, serial};
  const std::string stamp = std::to_string(command.stamp);
  if (command.stamp != kNoStamp) words.insert(words.end(), {"since", stamp});
  switch (command.operation) {
    case Operation::kPut:
      words.insert(words.end(), {"put", command.key, command.value});
      break;
    case Operation::kDelete:
      words.insert(words.end(), {"delete", command.key});
      if (command.expected) words.push_back(*command.expected);
      break;
    case Operation::kCas:
      words.insert(words.end(), {"cas", command.key, command.value});
      if (command.expected) words.push_back(*command.expected);
      break;
  }
  return join_netstrings(words);
}

std::optional<Command> decode(const std::string& text) {
  auto words = split_netstrings(text);
  Command command;
  if (!words || words->empty() || !take_session(*words, command)) {
    return std::nullopt;
  }
  const std::string& name = words->front();
  const std::size_t size = words->size();
  if (size < 2) return std::nullopt;
  command.key = (*words)[1];
  if (name == "delete" && size <= 3) {
    command.operation = Operation::kDelete;
    if (size == 3) command.expected = (*words)[2];
    return command;
  }
  if (size < 3) return std::nullopt;
  command.value = (*words)[2];
  if (name == "put" && size == 3) return command;
  if (name != "cas" || size > 4) return std::nullopt;
  command.operation = Operation::kCas;
  if (size == 4) command.expected = (*words)[3];
  return command;
}

ApplyResult KvStore::apply(const Command& command, Index index, Term term) {
  const std::lock_guard lock(mutex_);
  last_applied_ = std::max(last_applied_, index);
  if (!command.client_id.empty()) {
    return result_for(command, execute_stamped(command, index, term));
  }
  ApplyResult result = execute(command);
  result.index = index;
  result.term = term;
  return result;
}

void KvStore::skip(Index index) {
  const std::lock_guard lock(mutex_);
  last_applied_ = std::max(last_applied_, index);
}

// Unlike the dissertation (diss. §6.3), clients don't register, so a first
// write opens a session. But a late copy of that write must not open the
// session again after its eviction. Its stamp is then at or below the floor.
ApplyResult KvStore::execute_stamped(const Command& command,
                                     Index index,
                                     Term term) {
  stamp_old_sessions(command);
  const bool may_be_evicted =
      !sessions_.contains(command.client_id) && command.stamp <= stamps_.floor;
  // An entry that was stored without a stamp must replay as it always did.
  if (may_be_evicted && command.stamp != kNoStamp) {
    return {.status = ApplyStatus::kSessionExpired};
  }
  const std::string next_to_go = lru_.empty() ? "" : lru_.front();
  ApplyResult result = execute_once(command, index, term);
  if (result.status != ApplyStatus::kSessionExpired) note_stamp(command);
  const bool has_evicted = next_to_go != "" && !sessions_.contains(next_to_go);
  if (has_evicted) raise_floor(next_to_go);
  return result;
}

// A client numbers its commands; the state machine remembers, for each client,
// the number of the latest and its result (§8). All of it is decided by the
// log, so it is the same on every node, and after every restart.
ApplyResult KvStore::execute_once(const Command& command,
                                  Index index,
                                  Term term) {
  // The write of a forgotten client may have been executed already.
  const bool is_known = sessions_.contains(command.client_id);
  if (!is_known && command.serial != 1) {
    return {.status = ApplyStatus::kSessionExpired};
  }
  Session& session = sessions_[command.client_id];
  mark_used(session, command.client_id);
  if (command.serial == session.serial) return repeat(session, command.key);
  if (command.serial < session.serial) {
    return {.status = ApplyStatus::kStaleSerial};
  }
  ApplyResult result = execute(command);
  result.index = index;
  result.term = term;
  remember(session, command.serial, result);
  evict_sessions();
  return result;
}

std::optional<ApplyResult> KvStore::known_result(const Command& command) const {
  const std::lock_guard lock(mutex_);
  const auto found = sessions_.find(command.client_id);
  if (found == sessions_.end() || command.serial > found->second.serial) {
    return std::nullopt;
  }
  if (command.serial < found->second.serial) {
    return ApplyResult{.status = ApplyStatus::kStaleSerial};
  }
  return result_for(command, repeat(found->second, command.key));
}

ApplyResult KvStore::repeat(const Session& session,
                            const std::string& key) const {
  ApplyResult result = session.result;
  if (session.value_omitted) result.value = value_of(key);
  return result;
}

// Only a write with a condition has room for a large value in its response. One
// without may have reused the serial of such a write.
ApplyResult KvStore::result_for(const Command& command,
                                ApplyResult result) const {
  const bool may_conflict =
      command.operation == Operation::kCas || command.expected;
  if (!may_conflict && result.value &&
      result.value->size() > limits_.remembered_bytes_max) {
    result.value.reset();
  }
  return result;
}

// Ten thousand clients with a conflict, and a mebibyte with each, would be ten
// gibibytes.
void KvStore::remember(Session& session,
                       std::uint64_t serial,
                       ApplyResult result) {
  session.serial = serial;
  session.value_omitted =
      result.value && result.value->size() > limits_.remembered_bytes_max;
  if (session.value_omitted) result.value.reset();
  session.result = std::move(result);
}

// Moves the session to the end of the order of use.
void KvStore::mark_used(Session& session, const std::string& client_id) {
  // A second call for a new session must not add it twice.
  if (!lru_.empty() && lru_.back() == client_id) return;
  // A new session may have its first serial already, but the list lacks it.
  const bool is_new = session.serial == 0 || lru_.size() < sessions_.size();
  if (is_new) {
    session.use = lru_.insert(lru_.end(), client_id);
  } else {
    lru_.splice(lru_.end(), lru_, session.use);
  }
}

// The one that was not used for longest goes, when there is one too many.
void KvStore::evict_sessions() {
  if (sessions_.size() <= limits_.sessions_max || lru_.empty()) return;
  sessions_.erase(lru_.front());
  lru_.pop_front();
}

void KvStore::note_stamp(const Command& command) {
  if (command.stamp == kNoStamp) return;
  // A client should never change its stamp. If it does, the highest one counts.
  Stamp& stamp = stamps_.of_client[command.client_id];
  stamp = std::max(stamp, command.stamp);
  stamps_.highest = std::max(stamps_.highest, stamp);
}

void KvStore::raise_floor(const std::string& evicted_id) {
  const auto evicted = stamps_.of_client.extract(evicted_id);
  const Stamp stamp = evicted ? evicted.mapped() : kLowestStamp;
  stamps_.floor = std::max(stamps_.floor, stamp);
}

// For data that was stored without stamps. Its sessions have begun before the
// first one that opens with a stamp, so they get a stamp just below that.
void KvStore::stamp_old_sessions(const Command& command) {
  if (stamps_.of_client.size() >= sessions_.size()) return;
  // Such data does not say whether a full table has evicted a session yet.
  if (sessions_.size() >= limits_.sessions_max) {
    stamps_.floor = std::max(stamps_.floor, kLowestStamp);
  }
  const bool opens_session = !sessions_.contains(command.client_id) &&
                             command.serial == 1 &&
                             command.stamp > stamps_.floor;
  if (!opens_session || command.stamp == kLowestStamp) return;
  for (const std::string& client_id : lru_) {
    stamps_.of_client.try_emplace(client_id, command.stamp - 1);
  }
}

Stamp KvStore::fresh_stamp() const {
  const std::lock_guard lock(mutex_);
  return std::max(stamps_.highest, kLowestStamp) + 1;
}

ApplyResult KvStore::execute(const Command& command) {
  const bool is_delete = command.operation == Operation::kDelete;
  if (command.operation == Operation::kCas || (is_delete && command.expected)) {
    const std::optional<std::string> present = value_of(command.key);
    if (present != command.expected) {
      return {.status = ApplyStatus::kConflict, .value = present};
    }
  }
  const bool is_change = is_delete ? values_.erase(command.key)
                                   : values_.put(command.key, command.value);
  if (is_delete && !is_change) return {.status = ApplyStatus::kNotFound};
  return {};
}

std::optional<std::string> KvStore::get(const std::string& key) const {
  const std::lock_guard lock(mutex_);
  return value_of(key);
}

std::size_t KvStore::value_bytes(const std::string& key) const {
  const std::lock_guard lock(mutex_);
  return values_.find(key).value_or("").size();
}

std::optional<std::string> KvStore::value_of(const std::string& key) const {
  const auto found = values_.find(key);
  if (!found) return std::nullopt;
  return std::string(*found);
}

Listing KvStore::list(const std::string& prefix,
                      const std::string& after,
                      std::size_t entries_max,
                      std::size_t bytes_max) const {
  const std::lock_guard lock(mutex_);
  Listing listing{.index = last_applied_};
  std::size_t bytes = 0;
  values_.visit_from(std::max(prefix, after), [&](const KeyValue& next) {
    if (next.key() == after) return true;
    if (!next.key().starts_with(prefix)) return false;
    bytes += next.key().size() + next.value().size();
    listing.has_more = listing.entries.size() == entries_max ||
                       bytes > bytes_max ||
                       (bytes > kListingBytesMax && !listing.entries.empty());
    if (listing.has_more) return false;
    listing.entries.emplace_back(next.key(), next.value());
    return true;
  });
  return listing;
}

KvSnapshot KvStore::snapshot() {
  const std::lock_guard lock(mutex_);
  KvSnapshot snapshot{.last_applied = last_applied_,
                      .values = values_.freeze()};
  for (const std::string& client_id : lru_) {
    const Session& session = sessions_.at(client_id);
    snapshot.sessions.push_back({.client_id = client_id,
                                 .serial = session.serial,
                                 .result = session.result,
                                 .value_omitted = session.value_omitted});
  }
  snapshot.stamps = stamps_;
  snapshot.former_clusters = former_clusters_;
  return snapshot;
}

KvSnapshot KvStore::restore(KvSnapshot snapshot) {
  KvSnapshot old = this->snapshot();
  const std::lock_guard lock(mutex_);
  last_applied_ = snapshot.last_applied;
  values_ = std::move(snapshot.values);
  former_clusters_ = std::move(snapshot.former_clusters);
  stamps_ = std::move(snapshot.stamps);
  sessions_.clear();
  lru_.clear();
  for (SessionState& state : snapshot.sessions) {
    Session& session = sessions_[state.client_id];
    mark_used(session, state.client_id);
    session.serial = state.serial;
    session.result = std::move(state.result);
    session.value_omitted = state.value_omitted;
  }
  return old;
}

Index KvStore::last_applied() const {
  const std::lock_guard lock(mutex_);
  return last_applied_;
}

std::size_t KvStore::size() const {
  const std::lock_guard lock(mutex_);
  return values_.size();
}

std::size_t KvStore::sessions() const {
  const std::lock_guard lock(mutex_);
  return sessions_.size();
}

}  // namespace raft
