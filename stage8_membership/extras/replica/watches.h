// Long polling: tracks the clients that wait for a change of a key, or of any
// key with some prefix.
//
// A client names the last log index that it has seen. Watches remembers the
// latest changes, so a client misses none between two requests. If that history
// does not reach back far enough, as after a restart of the node, the client is
// notified at once, and may find nothing new. From then on, the node notes the
// changes of that client's prefix apart from all others. Otherwise a client
// whose list takes longer than the history lasts would list without end.
//
// Not thread-safe: it belongs to its Replica.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "common/deadline.h"
#include "common/node_id.h"

namespace raft {

using Index = std::uint64_t;  // the index of a log entry

struct KeyRange {
  std::string key = {};
  bool is_prefix = false;  // if true, the range is all keys with this prefix
};

enum class WatchEnd {
  kChanged,  // or the range may have changed before the watch began
  kNoChangeSeen,  // the time ran out, or the node can't watch any longer
  kRefused,  // too many clients already wait
};

using WatchDone = std::function<void(WatchEnd)>;

struct EndedWatch {
  WatchDone done = {};
  WatchEnd end = WatchEnd::kChanged;
};

// A client's request to be notified of a change in `range`.
struct Watch {
  KeyRange range = {};
  Index changed_after = 0;  // the client has seen all changes up to this entry
  std::int64_t wait_s = 0;  // the timeout, which may fire a second late
  WatchDone done = {};
};

class Watches {
 public:
  std::size_t waiting() const { return waiting_; }

  // Registers a watch. take_due() returns its `done` after a change in the
  // range or after the timeout, and at once if the range may have changed
  // already. Returns false if the watch would have to wait, but too many
  // already do.
  bool add(const Watch& watch, Index last_applied, TimePoint now);

  // Records that the entry at `index` has changed or removed `key`, which makes
  // the key's watches due.
  void note_change(const std::string& key, Index index);

  // Forgets the history, and makes all watches due, because any key may have
  // changed up to the entry at `index`.
  void restart(Index index);

  // Removes and returns the callbacks of the watches that have fired or timed
  // out.
  std::vector<EndedWatch> take_due(TimePoint now);

 private:
  struct Change {
    Index index = 0;
    std::string key = {};
  };

  struct NotedPrefix {
    Index unchanged_after = 0;  // no later entry has changed any of its keys
    TimePoint last_watch = {};
  };

  struct Client {
    Deadline deadline = {};
    WatchDone done = {};
  };

  struct TextHash {
    using is_transparent = void;
    std::size_t operator()(std::string_view text) const {
      return std::hash<std::string_view>()(text);
    }
  };
  using Clients = std::unordered_map<std::string,
                                     std::vector<Client>,
                                     TextHash,
                                     std::equal_to<>>;

  bool may_have_missed(const Watch& watch, Index last_applied, TimePoint now);
  bool has_changed(const KeyRange& range, Index after) const;
  void tell_all(Clients& clients, std::string_view key);
  void tell_late(Clients& clients, TimePoint now);
  void tell(Client& client, WatchEnd end);

  std::deque<Change> changes_;  // all changes after the entry known_after_
  Index known_after_ = 0;
  std::map<std::string, NotedPrefix, std::less<>> noted_;  // by prefix
  Clients of_keys_;
  Clients of_prefixes_;
  std::size_t waiting_ = 0;  // the number of clients in both maps
  std::vector<EndedWatch> due_;
  TimePoint next_sweep_ = {};
};

}  // namespace raft
