#include "tests/support/test_authority.h"

#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include "common/check.h"

namespace raft {
namespace {

constexpr long kAgeS = 24 * 3600;

void add_extension(X509* certificate, int type, const std::string& value) {
  X509_EXTENSION* const extension =
      X509V3_EXT_conf_nid(nullptr, nullptr, type, value.c_str());
  CHECK(extension != nullptr);
  CHECK(X509_add_ext(certificate, extension, -1) == 1);
  X509_EXTENSION_free(extension);
}

// Returns a certificate that is not signed yet, and has no alternative names.
X509* new_certificate(EVP_PKEY* key, const std::string& subject, long valid_s) {
  static long serial = 0;
  X509* const certificate = X509_new();
  CHECK(certificate != nullptr);
  CHECK(X509_set_version(certificate, X509_VERSION_3) == 1);
  ASN1_INTEGER_set(X509_get_serialNumber(certificate), ++serial);
  X509_gmtime_adj(X509_getm_notBefore(certificate), -kAgeS);
  X509_gmtime_adj(X509_getm_notAfter(certificate), valid_s);
  CHECK(X509_set_pubkey(certificate, key) == 1);
  X509_NAME* const name = X509_NAME_new();
  CHECK(X509_NAME_add_entry_by_txt(
            name,
            "CN",
            MBSTRING_UTF8,
            reinterpret_cast<const unsigned char*>(subject.c_str()),
            -1,
            -1,
            0) == 1);
  CHECK(X509_set_subject_name(certificate, name) == 1);
  X509_NAME_free(name);
  return certificate;
}

template <typename Write>
std::string written(const Write& write) {
  BIO* const out = BIO_new(BIO_s_mem());
  CHECK(write(out) == 1);
  char* data = nullptr;
  const long size = BIO_get_mem_data(out, &data);
  std::string text(data, static_cast<std::size_t>(size));
  BIO_free(out);
  return text;
}

std::string pem_of(X509* certificate) {
  return written(
      [&](BIO* out) { return PEM_write_bio_X509(out, certificate); });
}

}  // namespace

TestAuthority::TestAuthority(const std::string& name, long valid_s)
    : key_(EVP_EC_gen("P-256")),
      certificate_(new_certificate(key_, name, valid_s)) {
  CHECK(X509_set_issuer_name(certificate_,
                             X509_get_subject_name(certificate_)) == 1);
  add_extension(certificate_, NID_basic_constraints, "critical,CA:TRUE");
  CHECK(X509_sign(certificate_, key_, EVP_sha256()) > 0);
}

TestAuthority::~TestAuthority() {
  X509_free(certificate_);
  EVP_PKEY_free(key_);
}

std::string TestAuthority::pem() const {
  return pem_of(certificate_);
}

std::string TestAuthority::certify(const std::string& names,
                                   long valid_s,
                                   const std::string& use,
                                   const char* digest,
                                   const std::string& common_name) const {
  EVP_PKEY* const key = EVP_EC_gen("P-256");
  X509* const certificate = new_certificate(key, common_name, valid_s);
  CHECK(X509_set_issuer_name(certificate,
                             X509_get_subject_name(certificate_)) == 1);
  if (!names.empty()) add_extension(certificate, NID_subject_alt_name, names);
  if (!use.empty()) add_extension(certificate, NID_ext_key_usage, use);
  CHECK(X509_sign(certificate, key_, EVP_get_digestbyname(digest)) > 0);
  const std::string text =
      pem_of(certificate) + written([&](BIO* out) {
        return PEM_write_bio_PrivateKey(
            out, key, nullptr, nullptr, 0, nullptr, nullptr);
      });
  X509_free(certificate);
  EVP_PKEY_free(key);
  return text;
}

}  // namespace raft
