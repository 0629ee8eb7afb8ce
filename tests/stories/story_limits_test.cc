// A node at one of its limits refuses the request, says why, and serves on.
#include <string>
#include <vector>

#include "tests/support/http_cluster.h"
#include "tests/support/test.h"
#include "tests/support/test_cluster.h"

namespace raft::story_limits_test {

using namespace std::string_literals;

TEST(a_full_store_takes_writes_again_after_a_delete) {
  TestCluster cluster(RAFT_STAGE,
                      {.server_options = {"--max-data-bytes", "100000"}});
  const HttpCluster http(cluster);
  http.start();
  const std::string large(60'000, 'v');
  http.expect("200 ok", put_request("first", large));

  http.expect("507 data_full not_executed", put_request("second", large));

  CPPUNIT_ASSERT(!http.value_at(1, "second"));
  http.expect("200 ok", delete_request("first"));
  http.expect("200 ok", put_request("second", large));
}

// A download keeps its snapshot's file open, and so uses disk space even after
// a newer snapshot has replaced that file.
TEST(the_fifth_unfinished_download_ends_the_oldest) {
  TestCluster cluster(RAFT_STAGE);
  const HttpCluster http(cluster);
  http.start();
  const auto first_part_of = [&](const std::string& index) {
    return http.ask(1, get_request("/v1/snapshot?offset=0&index=" + index));
  };
  for (const char* key : {"k1", "k2"}) {
    http.expect("200 ok", put_request(key, std::string(600'000, 'v')));
  }

  std::vector<std::string> indexes;
  for (int i = 0; i < 5; ++i) {
    http.expect("200 ok", put_request("k3", "v"));
    const HttpResponse taken =
        http.ask(1, {.method = "POST", .target = "/v1/snapshot"});
    indexes.push_back(
        std::to_string(json_of(taken).number("snapshot_index").value()));
    CPPUNIT_ASSERT_EQUAL(200, first_part_of(indexes.back()).status);
  }

  CPPUNIT_ASSERT_EQUAL("404 not_found"s,
                       summary_of(first_part_of(indexes.front())));
  CPPUNIT_ASSERT_EQUAL(200, first_part_of(indexes.back()).status);
}

}  // namespace raft::story_limits_test
