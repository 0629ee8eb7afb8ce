// What each role may send.
#include "common/api/client_role.h"

#include <string>

#include "tests/support/test.h"

namespace raft::client_role_test {

using namespace std::string_literals;

// Returns the roles that may send this request, besides the operator.
std::string who_may(const std::string& method, const std::string& target) {
  const HttpRequest request{.method = method, .target = target};
  CPPUNIT_ASSERT(!refusal_of_role(ClientRole::kOperator, request));
  std::string roles;
  if (!refusal_of_role(ClientRole::kUser, request)) roles += "user ";
  if (!refusal_of_role(ClientRole::kReader, request)) roles += "reader ";
  if (!refusal_of_role(ClientRole::kViewer, request)) roles += "viewer ";
  return roles;
}

TEST(a_viewer_sees_the_nodes_and_no_key) {
  for (const char* target :
       {"/metrics", "/healthz", "/leaderz", "/readyz?x", "/v1/members"}) {
    CPPUNIT_ASSERT_EQUAL("user reader viewer "s, who_may("GET", target));
    CPPUNIT_ASSERT_EQUAL("user reader viewer "s, who_may("HEAD", target));
  }
}

TEST(a_user_has_the_keys_and_nothing_that_changes_the_cluster) {
  for (const char* target : {"/v1/kv/metrics", "/v1/kv?prefix="}) {
    CPPUNIT_ASSERT_EQUAL("user reader "s, who_may("GET", target));
    for (const char* method : {"PUT", "POST", "DELETE"}) {
      CPPUNIT_ASSERT_EQUAL("user "s, who_may(method, target));
    }
  }
  for (const char* target : {"/v1/members",
                             "/v1/members/1",
                             "/v1/leadership",
                             "/v1/snapshot",
                             "/v1/faults",
                             "/v1/kvs",
                             "/v1/status"}) {
    CPPUNIT_ASSERT_EQUAL(""s, who_may("POST", target));
  }
  CPPUNIT_ASSERT_EQUAL(""s, who_may("GET", "/v1/snapshot"));
}

TEST(a_reader_may_ask_the_program_and_not_run_a_command) {
  CPPUNIT_ASSERT_EQUAL("user reader "s, who_may("GET", "/v1/ask?query=q"));
  CPPUNIT_ASSERT_EQUAL("user "s, who_may("POST", "/v1/run"));
}

}  // namespace raft::client_role_test
