#include "common/program/read_tls_options.h"

#include <cstdlib>
#include <string>

#include "tests/support/expect_part.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"
#include "tests/support/test_authority.h"

namespace raft::read_tls_options_test {

using namespace std::string_literals;

Options parsed(const std::vector<std::string>& arguments) {
  static const std::vector<OptionSpec> specs = {
      {"tls-ca FILE", "", "stage0_kv"},
      {"tls-cert FILE", "", "stage0_kv"},
      {"tls-client-auth", "", "stage0_kv"},
      {"tls-client-names NAME", "", "stage0_kv"},
      {"tls-key FILE", "", "stage0_kv"},
      {"tls-optional", "", "stage0_kv"},
      {"tls-reader-names NAME", "", "stage0_kv"},
      {"tls-user-names NAME", "", "stage0_kv"},
      {"tls-viewer-names NAME", "", "stage0_kv"},
  };
  return Options::parse(specs, "stage0_kv", arguments).value();
}

const std::string kLists[] = {"--tls-client-names",
                              "--tls-user-names",
                              "--tls-reader-names",
                              "--tls-viewer-names"};

struct Fixture : Test {
  const TestAuthority authority_;
  const TemporaryDirectory directory_;
};

TEST(client_command_can_be_copied_whatever_the_files_are_called) {
  const std::string authority =
      directory_.write("the authority", authority_.pem());
  const std::string node =
      directory_.write("node", authority_.certify("IP:127.0.0.1"));

  const auto options = server_tls_options(
      parsed({"--tls-ca", authority, "--tls-cert", node, "--tls-client-auth"}));

  CPPUNIT_ASSERT_EQUAL("--tls-ca '" + authority + "' --tls-cert " + node + " ",
                       tls_options_for_clients(options.value()));
}

TEST(client_command_has_certificate_and_key_only_if_they_are_demanded) {
  TlsOptions options{
      .certificate_file = "node", .key_file = "key", .authority_file = "ca"};
  CPPUNIT_ASSERT_EQUAL("--tls-ca ca "s, tls_options_for_clients(options));

  options.needs_client_certificates = true;

  CPPUNIT_ASSERT_EQUAL("--tls-ca ca --tls-cert node --tls-key key "s,
                       tls_options_for_clients(options));
}

// If certificates were optional, a read-only client could omit its certificate,
// and write.
TEST(each_list_turns_on_mutual_tls) {
  for (const std::string& list : kLists) {
    const auto options =
        server_tls_options(parsed({"--tls-ca=ca", "--tls-cert=n", list, "a"}));

    CPPUNIT_ASSERT_MESSAGE(list, options.value().is_mutual());
  }
}

// In each of these cases, an unlisted client would get all rights.
TEST(a_list_that_would_keep_nobody_out_is_refused) {
  for (const std::string& list : kLists) {
    const auto complaint_with = [&](const char* names, const char* flag) {
      return complaint_of(server_tls_options(
          parsed({"--tls-ca=ca", "--tls-cert=n", list, names, flag})));
    };

    expect_part(list + " needs --tls-cert",
                complaint_of(server_tls_options(parsed({list, "a"}))));
    expect_part(list + " has no name",
                complaint_with(" ,", "--tls-client-auth"));
    expect_part(list + " and --tls-optional exclude each other",
                complaint_with("a", "--tls-optional"));
  }
}

// People copy such names from the output of `openssl x509`, or from the
// server's logging.
TEST(a_name_with_its_label_is_refused_in_each_list) {
  for (const std::string& option : kLists) {
    const auto with = [&](const std::string& names) {
      return server_tls_options(parsed(
          {"--tls-ca=ca", "--tls-cert=n", "--tls-client-auth", option, names}));
    };
    for (const std::string name : {"CN=shop",
                                   "/CN=shop/O=Corp",
                                   "CN = shop",
                                   "DNS:shop.test",
                                   "IP Address:10.0.0.9",
                                   "email:ann@corp.test",
                                   "URI:spiffe://corp/shop"}) {
      expect_part(option + " has \"" + name + "\", which matches no",
                  complaint_of(with("backup," + name)));
    }
    CPPUNIT_ASSERT(with("dns.test, Ann Smith, fd00::9, spiffe://corp/?cn=a"));
  }
}

TEST(key_of_a_client_needs_its_certificate) {
  std::vector<std::string> arguments = {"--tls-ca=ca", "--tls-key=key"};
  CPPUNIT_ASSERT_EQUAL("--tls-key needs --tls-cert, whose key it is"s,
                       complaint_of(client_tls_options(parsed(arguments))));

  arguments.push_back("--tls-cert=client");

  CPPUNIT_ASSERT_EQUAL("key"s,
                       client_tls_options(parsed(arguments)).value().key_file);
}

// Listing client names also makes client certificates mandatory.
TEST(client_names_are_a_list) {
  const std::string ca = directory_.write("ca", authority_.pem());
  const std::string node =
      directory_.write("node", authority_.certify("IP:::1"));
  const auto with = [&](const std::string& names) {
    return server_tls_options(parsed(
        {"--tls-ca", ca, "--tls-cert", node, "--tls-client-names", names}));
  };

  CPPUNIT_ASSERT(!with(" ,"));
  const auto options = with("backup, web.test");

  CPPUNIT_ASSERT(options->needs_client_certificates);
  CPPUNIT_ASSERT((std::vector<std::string>{"backup", "web.test"}) ==
                 options->client_names);
}

// `bazel run` starts the client in another directory than the user's.
TEST(a_relative_ca_path_is_resolved_from_the_users_directory) {
  const std::string file = directory_.write("ca", authority_.pem());
  ::setenv("BUILD_WORKING_DIRECTORY", directory_.path().c_str(), 1);
  ::setenv("RAFT_TLS_CA", "ca", 1);

  const auto options = client_tls_options(parsed({}));

  CPPUNIT_ASSERT_EQUAL(file, options.value().authority_file);
}

TEST(an_empty_environment_variable_counts_as_unset) {
  ::setenv("RAFT_TLS_CA", "", 1);

  const auto options = client_tls_options(parsed({}));

  CPPUNIT_ASSERT_EQUAL(""s, options.value().authority_file);
}

}  // namespace raft::read_tls_options_test
