// The rights that the lists of names give to a certificate, as in "Which names
// match" in docs/operating_reference.md.
#include <map>
#include <openssl/x509v3.h>
#include <optional>
#include <string>
#include <vector>

#include "common/net/tls/certificates.h"
#include "common/net/tls/tls.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"
#include "tests/support/test_authority.h"

namespace raft::client_names_test {

// The fields of a distinguished name, such as "CN", with their values.
using Fields = std::map<std::string, std::string>;

constexpr char kAnn[] = "ann@corp.example";

const std::map<ClientRole, std::vector<std::string> TlsOptions::*> kLists = {
    {ClientRole::kOperator, &TlsOptions::client_names},
    {ClientRole::kUser, &TlsOptions::user_names},
    {ClientRole::kReader, &TlsOptions::reader_names},
    {ClientRole::kViewer, &TlsOptions::viewer_names}};

// The caller owns the result.
X509_NAME* new_name(const Fields& fields) {
  X509_NAME* const name = X509_NAME_new();
  for (const auto& [field, value] : fields) {
    const auto* bytes = reinterpret_cast<const unsigned char*>(value.c_str());
    CPPUNIT_ASSERT(X509_NAME_add_entry_by_txt(
        name, field.c_str(), MBSTRING_UTF8, bytes, -1, -1, 0));
  }
  return name;
}

// It has no signature, because only its names decide its role.
Certificate certificate_with(const Fields& subject,
                             const std::string& alternative_names = "") {
  Certificate certificate(X509_new());
  X509_NAME* const name = new_name(subject);
  CPPUNIT_ASSERT(X509_set_subject_name(certificate.get(), name));
  X509_NAME_free(name);
  if (alternative_names.empty()) return certificate;
  X509_EXTENSION* const extension = X509V3_EXT_conf_nid(
      nullptr, nullptr, NID_subject_alt_name, alternative_names.c_str());
  CPPUNIT_ASSERT(X509_add_ext(certificate.get(), extension, -1));
  X509_EXTENSION_free(extension);
  return certificate;
}

Certificate certificate_with_directory_name(const Fields& fields) {
  Certificate certificate(X509_new());
  GENERAL_NAME* const name = GENERAL_NAME_new();
  GENERAL_NAME_set0_value(name, GEN_DIRNAME, new_name(fields));
  GENERAL_NAMES* const names = GENERAL_NAMES_new();
  sk_GENERAL_NAME_push(names, name);
  CPPUNIT_ASSERT_EQUAL(
      1,
      X509_add1_ext_i2d(certificate.get(), NID_subject_alt_name, names, 0, 0));
  GENERAL_NAMES_free(names);
  return certificate;
}

struct Row {
  std::string matching = {};
  std::string other = {};
};

struct Fixture : Test {
  // Nothing if the client is refused.
  std::optional<ClientRole> role_with(const Certificate& certificate,
                                      TlsOptions options) const {
    options.authority_file = authority_file_;
    CPPUNIT_ASSERT(init_tls(options));
    return role_of(certificate.get());
  }

  // Tries both names in each of the four lists.
  void expect_row(const Certificate& certificate, const Row& row) const {
    for (const auto& [role, list] : kLists) {
      TlsOptions options{.client_names = {"admin"}};
      options.*list = {row.matching};
      CPPUNIT_ASSERT_MESSAGE(row.matching,
                             role_with(certificate, options) == role);
      options.*list = {row.other};
      CPPUNIT_ASSERT_MESSAGE(row.other, !role_with(certificate, options));
    }
  }

  const TemporaryDirectory directory_;
  const std::string authority_file_ =
      directory_.write("ca", TestAuthority().pem());
  const Certificate wiki_ = certificate_with(
      {{"CN", "wiki"}, {"emailAddress", kAnn}}, "DNS:wiki.corp.example");
};

TEST(a_common_name_matches_as_a_whole) {
  expect_row(certificate_with({{"CN", "shop"}}),
             {.matching = "Shop", .other = "sho"});
}

TEST(a_star_is_no_wildcard) {
  expect_row(certificate_with({}, "DNS:shop.corp.example"),
             {.matching = "shop.corp.example", .other = "*.corp.example"});
  expect_row(certificate_with({}, "DNS:*.corp.example"),
             {.matching = "*.corp.example", .other = "shop.corp.example"});
}

TEST(a_leading_dot_matches_each_host_of_a_domain) {
  const Row row{.matching = ".corp.example", .other = "corp.example"};

  expect_row(certificate_with({}, "DNS:a.lab.corp.example"), row);
  expect_row(certificate_with({{"CN", "a.lab.corp.example"}}), row);
  expect_row(certificate_with({}, "DNS:corp.example,DNS:notcorp.example"),
             {.matching = "corp.example", .other = ".corp.example"});
}

TEST(an_alternative_name_matches_by_its_value) {
  const std::map<std::string, Row> rows = {
      {"IP:fd00::9", {"fd00:0::9", "fd00::"}},
      {"email:ann@corp.example", {kAnn, ".example"}},
      {"URI:spiffe://corp/shop", {"spiffe://Corp/shop", "spiffe://corp/Shop"}},
      {"otherName:msUPN;UTF8:ann@corp", {"ann@corp", "ann"}},
      {"RID:1.2.3.4", {"1.2.3.4", "1.2.3"}}};

  for (const auto& [name, row] : rows) {
    expect_row(certificate_with({}, name), row);
  }
}

TEST(a_directory_name_matches_by_its_common_name_and_its_address) {
  const Certificate certificate = certificate_with_directory_name(
      {{"CN", "ann"}, {"emailAddress", kAnn}, {"O", "corp"}, {"OU", "lab"}});

  expect_row(certificate, {.matching = "ann", .other = "corp"});
  expect_row(certificate, {.matching = kAnn, .other = "lab"});
}

TEST(a_contact_address_matches_without_an_alternative_name) {
  expect_row(certificate_with({{"CN", "Ann"}, {"emailAddress", kAnn}}),
             {.matching = kAnn, .other = "corp.example"});
}

// Ann runs the wiki, but the wiki is not Ann.
TEST(a_contact_address_beside_an_alternative_name_gives_no_rights) {
  expect_row(wiki_, {.matching = "wiki", .other = kAnn});
  expect_row(wiki_, {.matching = "wiki.corp.example", .other = kAnn});
  expect_row(
      certificate_with({{"emailAddress", kAnn}}, "email:bob@corp.example"),
      {.matching = "bob@corp.example", .other = kAnn});
}

TEST(a_contact_address_restricts_a_client_that_is_accepted_anyway) {
  const std::vector<TlsOptions> accepting = {
      {.client_names = {"wiki"}},
      {.client_names = {"admin"}, .user_names = {"wiki"}}};

  for (const ClientRole role :
       {ClientRole::kUser, ClientRole::kReader, ClientRole::kViewer}) {
    for (TlsOptions options : accepting) {
      (options.*kLists.at(role)).emplace_back(kAnn);
      CPPUNIT_ASSERT(role_with(wiki_, options) == role);
    }
  }
}

TEST(a_second_name_restricts_a_node_only_as_a_client) {
  add_node_certificate("10.0.0.1:7101");
  const Certificate node = certificate_with({}, "IP:10.0.0.1,DNS:db.example");

  const auto role = role_with(node, {.reader_names = {"db.example"}});

  CPPUNIT_ASSERT(role == ClientRole::kReader);
  CPPUNIT_ASSERT(is_node_certificate(node.get()));
}

}  // namespace raft::client_names_test
