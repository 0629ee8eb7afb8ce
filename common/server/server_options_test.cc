// What a server makes of each option is in server_options.transcript.
#include "common/server/server_options.h"

#include "common/logging.h"
#include "common/net/tls/tls.h"
#include "common/server/set_up_tls.h"
#include "tests/support/captured_stderr.h"
#include "tests/support/expect_part.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"
#include "tests/support/test_authority.h"

namespace raft::server_options_test {

constexpr long kYearS = 365L * 86400;

struct Fixture : Test {
  // Returns the warnings of node 1, whose certificate has a second name.
  std::string warnings_with(TlsOptions tls) const {
    tls.is_server = true;
    tls.authority_file = directory_.write("ca", authority_.pem());
    tls.certificate_file = directory_.write(
        "node", authority_.certify("IP:127.0.0.1,DNS:db.test", kYearS));
    char* arguments[] = {const_cast<char*>("server"),
                         const_cast<char*>("--id=1")};
    auto options = parse_server_options("stage8_membership", 2, arguments);
    options.tls = tls;
    CPPUNIT_ASSERT(init_logging("warning"));
    const CapturedStderr log;
    set_up_tls(options);
    return log.text();
  }

  const TestAuthority authority_{"authority", kYearS};
  const TemporaryDirectory directory_;
};

// So a program can read options and start two servers that differ.
TEST(options_are_values_until_the_process_is_set_up) {
  std::string ca = "--tls-ca=" + directory_.write("ca", authority_.pem());
  std::string node =
      "--tls-cert=" +
      directory_.write("node", authority_.certify("IP:127.0.0.1"));
  char* arguments[] = {const_cast<char*>("server"),
                       const_cast<char*>("--id=1"),
                       ca.data(),
                       node.data()};

  auto options = parse_server_options("stage8_membership", 4, arguments);

  CPPUNIT_ASSERT(tls_mode() == TlsMode::kOff);
  set_up_tls(options);
  CPPUNIT_ASSERT(tls_mode() == TlsMode::kRequired);
}

TEST(whole_names_of_clients_cause_no_warning) {
  CPPUNIT_ASSERT_EQUAL(std::string(),
                       warnings_with({.client_names = {"db.test"},
                                      .user_names = {"shop.test"}}));
}

TEST(a_name_that_matches_a_whole_domain_causes_a_warning) {
  const std::string warnings =
      warnings_with({.client_names = {".client.test"},
                     .user_names = {".user.test"},
                     .reader_names = {".reader.test"},
                     .viewer_names = {".viewer.test"}});

  for (const char* list : {"--tls-client-names has .client.test",
                           "--tls-user-names has .user.test",
                           "--tls-reader-names has .reader.test",
                           "--tls-viewer-names has .viewer.test"}) {
    expect_part(list + std::string(", which begins with a dot"), warnings);
  }
}

TEST(a_list_that_restricts_the_nodes_own_certificate_causes_a_warning) {
  for (const char* name : {"db.test", ".test", "certified"}) {
    expect_part(
        "matches this node's own certificate",
        warnings_with({.client_names = {"admin"}, .reader_names = {name}}));
  }
}

}  // namespace raft::server_options_test
