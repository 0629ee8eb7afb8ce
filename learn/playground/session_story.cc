// Describes the changes to the session tables in sentences: see
// session_story.h.
#include "learn/playground/session_story.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "learn/playground/view.h"
#include "learn/playground/writes.h"

namespace raft::playground {
namespace {

// Returns std::nullopt if the client has no session. The store knows a result
// for each serial number up to that of the session's latest write.
std::optional<SessionView> session_of(
    [[maybe_unused]] const std::string& client,
    [[maybe_unused]] const KvStore& store) {
  std::optional<SessionView> session;
#if RAFT_HAS_SESSIONS
  for (std::uint64_t serial = 1; serial <= kSerialMax; ++serial) {
    const auto known =
        store.known_result({.client_id = client, .serial = serial});
    if (!known) break;
    session = {.client = client,
               .serial = serial,
               .index = known->index,
               .result = playground::ending_of(known->status).text};
  }
#endif
  return session;
}

const SessionView* find_session(const std::vector<SessionView>& sessions,
                                const std::string& client) {
  const auto found = std::ranges::find(sessions, client, &SessionView::client);
  return found == sessions.end() ? nullptr : &*found;
}

// Whether the session has the entry's write, with the result of an earlier
// entry.
bool is_skipped(const EntryView& entry, const SessionView& session) {
  return session.serial == entry.serial && session.index > 0 &&
         session.index < entry.index;
}

}  // namespace

void SessionStory::note_start(NodeId id, const KvStore& store) {
  sessions_[id] = sessions_in(store);
}

void SessionStory::note_applied(NodeId id,
                                const KvStore& store,
                                const std::vector<Entry>& entries) {
  if (entries.empty()) return;
  const std::vector<SessionView> now = sessions_in(store);
  const std::vector<SessionView> before = std::exchange(sessions_[id], now);
  bool has_new_write = false;
  for (const Entry& entry : entries) {
    if (std::exchange(told_[entry.index], entry) == entry) continue;
    const EntryView write = view_of(entry);
    const SessionView* session = find_session(now, write.client);
    if (session == nullptr) continue;
    has_new_write = true;
    if (!is_skipped(write, *session)) continue;
    story_.push_back("The store skips entry " + text_of(write.index) + ", " +
                     write.client + "'s retry of entry " +
                     text_of(session->index) + ".");
  }
  if (!has_new_write) return;
  for (const SessionView& session : before) {
    if (find_session(now, session.client) != nullptr) continue;
    story_.push_back("The store evicts " + session.client + "'s session.");
  }
}

std::vector<SessionView> SessionStory::sessions_in(const KvStore& store) const {
  std::vector<SessionView> sessions;
  for (const auto& [client, stamp] : stamps_) {
    if (auto session = session_of(client, store)) sessions.push_back(*session);
  }
  return sessions;
}

Sentences SessionStory::take() {
  return std::exchange(story_, {});
}

}  // namespace raft::playground
