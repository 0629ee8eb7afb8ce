#include "common/api/whole_list.h"

#include "common/backoff.h"
#include "common/net/http/http.h"

namespace raft {
namespace {

constexpr char kStateGone[] = "state_gone";

Reply list_has_changed() {
  return {.outcome = Outcome::kNotExecuted,
          .error = kStateGone,
          .message =
              "the store kept changing while the list's pages were read; "
              "try again, with a longer prefix or timeout"};
}

// Makes one attempt. `target` asks for the first page.
Reply read_pages(const std::string& target,
                 const std::string& long_poll,
                 const GetPage& get_page) {
  Reply page = get_page(target + long_poll, /*is_later=*/false);
  Reply all{.outcome = Outcome::kDone, .index = page.index};
  std::string state = all.index ? "&index=" + std::to_string(all.index) : "";
  bool is_server_old = false;
  while (true) {
    if (page.error == kStateGone) return list_has_changed();
    if (page.outcome != Outcome::kDone) return page;
    if (page.index != all.index) return list_has_changed();
    const std::size_t size_before = all.entries.size();
    const auto has_more = take_page(page.json, all.entries);
    if (!has_more) {
      return {.outcome = Outcome::kNotExecuted,
              .message =
                  "invalid list from the server: " + has_more.error().message};
    }
    // An old server's entries may be newer than their index. Only the index of
    // a further, empty page proves that they are not.
    const bool is_unproven = is_server_old && all.entries.size() > size_before;
    if (!*has_more && !is_unproven) break;
    const std::string next =
        target + "&after=" + percent_encode(all.entries.back().key);
    page = get_page(next + state, /*is_later=*/true);
    // During a rolling upgrade, a server may not know the parameter `index`.
    if (page.outcome == Outcome::kBadRequest && !state.empty()) {
      is_server_old = true;
      state.clear();
      page = get_page(next, /*is_later=*/true);
    }
  }
  all.json = json_of(all.entries);
  return all;
}

}  // namespace

Reply read_whole_list(const std::string& prefix,
                      const GetPage& get_page,
                      Deadline deadline,
                      const std::string& long_poll) {
  const std::string target =
      "/v1/kv?limit=1000&prefix=" + percent_encode(prefix);
  Backoff backoff(/*first_ms=*/10, /*longest_ms=*/500);
  Reply list = read_pages(target, long_poll, get_page);
  while (list.error == kStateGone && backoff.wait(deadline)) {
    list = read_pages(target, "", get_page);
  }
  return list;
}

}  // namespace raft
