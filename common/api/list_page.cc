#include "common/api/list_page.h"

#include <algorithm>

#include "common/api/api_json.h"
#include "common/api/api_response.h"
#include "common/json_writer.h"
#include "common/net/socket/memory_budget.h"

namespace raft {
namespace {

constexpr std::size_t kPageBytesMax = std::size_t{4} * 1024 * 1024;

// What a page has beside its entries: names, brackets, "more" and an index.
constexpr std::size_t kFrameBytes = 64;

// While a page is made and sent, the node has several copies of it.
std::size_t page_bytes_max() {
  return std::min(kPageBytesMax,
                  usual_memory_limits.bytes[MemoryBudget::kResponses] / 8);
}

}  // namespace

std::size_t listing_bytes_max() {
  return std::max(page_bytes_max(), kKeyBytesMax + kValueBytesMax);
}

ListPage page_of(
    const std::vector<std::pair<std::string, std::string>>& entries,
    bool has_more,
    std::uint64_t index) {
  std::string array = "[";
  std::size_t taken = 0;
  for (const auto& [key, value] : entries) {
    const std::string entry =
        JsonWriter().add("key", key).add("value", value).text();
    if (taken > 0) {
      if (kFrameBytes + array.size() + entry.size() > page_bytes_max()) break;
      array += ',';
    }
    array += entry;
    ++taken;
  }
  array += ']';
  has_more |= taken < entries.size();
  JsonWriter body;
  body.add_json("entries", array).add("more", has_more).add("index", index);
  return {.response = json(200, body), .has_more = has_more};
}

}  // namespace raft
