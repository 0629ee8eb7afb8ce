// The pages of a list. All of them show the state of the first one, which the
// node keeps for that purpose (replica_kept_lists.h).
#include <algorithm>
#include <utility>

#include "api_front.h"
#include "common/api/api_request.h"
#include "common/api/api_response.h"
#include "common/api/list_page.h"
#include "server/server.h"

namespace raft {

void Front::send_list(const ListRange& range,
                      const Respond& respond,
                      std::size_t bytes_max) {
  KeptLists::State kept;
  if (range.index != 0) {
    const Index index = server_.store().offsets().log_index(range.index);
    kept = server_.operations().kept_lists().resume(
        range.prefix, index, Clock::now());
  }
  send_page(range, respond, bytes_max, kept);
}

// Reads from `kept`, or from the store itself if that is null.
void Front::send_page(const ListRange& range,
                      const Respond& respond,
                      std::size_t bytes_max,
                      KeptLists::State kept) {
  const KvStore& store = kept ? *kept : server_.store();
  // JSON adds some bytes to each entry.
  const std::size_t limit = std::min(range.limit, bytes_max / 32);
  const Listing listing =
      store.list(range.prefix, range.after, limit, bytes_max);
  const Index index = server_.store().client_index(listing.index);
  if (!range.accepts(index)) return respond(state_gone());
  const bool is_cut = listing.has_more && listing.entries.size() < range.limit;
  if (is_cut && bytes_max == kSmallBytesMax) {
    return list_worker_.post(when_there_is_room(respond, [=, this] {
      send_list(range, respond, listing_bytes_max());
    }));
  }
  ListPage page = page_of(listing.entries, listing.has_more, index);
  if (page.has_more && !kept) {
    kept = server_.operations().kept_lists().keep(range.prefix, Clock::now());
    // A write may have come in between.
    if (kept->last_applied() != listing.index) {
      return send_page(range, respond, bytes_max, kept);
    }
  }
  if (!page.has_more && kept) server_.operations().kept_lists().finish(kept);
  respond(std::move(page.response));
}

}  // namespace raft
