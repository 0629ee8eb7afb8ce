// One page of a list of keys. It ends by its size as JSON, which can be six
// times that of its keys and values: a control character becomes \u0001.
//
// Any thread may call.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "common/net/http/http.h"

namespace raft {

// How many bytes of keys and values are worth taking from the store for a page.
// The largest entry always fits.
std::size_t listing_bytes_max();

struct ListPage {
  HttpResponse response = {};
  bool has_more = false;  // further pages follow
};

// The page has the first of `entries`, and as many further ones as fit into
// 4 MiB, or less if the memory budget is small. `has_more` says whether keys
// follow the last of `entries`, and `index` which state they are from.
ListPage page_of(
    const std::vector<std::pair<std::string, std::string>>& entries,
    bool has_more,
    std::uint64_t index);

}  // namespace raft
