// A list of several pages is one state, or a failure without entries.
#include "common/api/whole_list.h"

#include <string>
#include <vector>

#include "common/api/api_response.h"
#include "common/api/list_page.h"
#include "tests/support/equal.h"
#include "tests/support/test.h"

namespace raft::whole_list_test {

HttpResponse page(const std::string& key, bool has_more, std::uint64_t index) {
  return page_of({{key, "v"}}, has_more, index).response;
}

HttpResponse empty_page(std::uint64_t index) {
  return page_of({}, /*has_more=*/false, index).response;
}

struct Fixture : Test {
  // Returns the keys of the list, which gets these responses.
  std::string keys_of(const std::vector<HttpResponse>& responses,
                      Deadline deadline = Deadline::max()) {
    std::size_t count = 0;
    const auto get_page = [&](const std::string& target, bool) {
      queries_ += "[" + target.substr(target.find("prefix=") + 7) + "]";
      return reply_to(responses.at(count++));
    };
    list_ = read_whole_list("", get_page, deadline, "&changed_after=1");
    std::string keys;
    for (const ListEntry& entry : list_.entries) keys += entry.key;
    return keys;
  }

  std::string queries_;
  Reply list_;
};

TEST(a_list_starts_over_when_its_state_is_gone) {
  ASSERT_EQUAL("bc",
               keys_of({page("a", true, 5),
                        state_gone(),
                        page("b", true, 6),
                        page("c", false, 6)}));

  ASSERT_EQUAL("[&changed_after=1][&after=a&index=5][][&after=b&index=6]",
               queries_);
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{6}, list_.index);
}

TEST(a_list_without_time_to_start_over_has_no_entries) {
  ASSERT_EQUAL("", keys_of({page("a", true, 5), state_gone()}, Deadline()));

  CPPUNIT_ASSERT(list_.outcome == Outcome::kNotExecuted);
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{0}, list_.index);
}

// It reads the index before the entries, so "b" may be of the state 6.
TEST(a_server_without_the_parameter_must_confirm_its_last_page) {
  const HttpResponse refusal = bad_request("unknown parameter");

  ASSERT_EQUAL("cd",
               keys_of({page("a", true, 5),
                        refusal,
                        page("b", false, 5),
                        empty_page(6),
                        page("c", true, 6),
                        refusal,
                        page("d", false, 6),
                        empty_page(6)}));
}

}  // namespace raft::whole_list_test
