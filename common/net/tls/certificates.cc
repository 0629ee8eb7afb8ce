#include "common/net/tls/certificates.h"

#include <algorithm>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>
#include <string_view>

#include "common/check.h"
#include "common/files/text_file.h"
#include "common/net/tls/client_names.h"

namespace raft {
namespace {

struct Block {
  std::string text = {};
  std::ptrdiff_t line = 0;  // where the block begins in the file
};

// The blocks of `pem` whose names end with `kind`. After `cat a b >c`, a block
// may begin on the line where another one ends: OpenSSL sees none there.
std::vector<Block> blocks_in(std::string_view pem, std::string_view kind) {
  constexpr std::string_view kBegin = "-----BEGIN ";
  std::vector<Block> blocks;
  for (std::size_t start = pem.find(kBegin); start < pem.size();) {
    const std::size_t end =
        std::min(pem.find(kBegin, start + kBegin.size()), pem.size());
    const std::string_view text = pem.substr(start, end - start);
    if (text.substr(0, text.find("-----", kBegin.size())).ends_with(kind)) {
      const auto lines = std::ranges::count(pem.substr(0, start), '\n');
      blocks.push_back({.text = std::string(text), .line = lines + 1});
    }
    start = end;
  }
  return blocks;
}

// Parses `pem` with an OpenSSL PEM_read_bio function. Returns null on failure.
template <typename T>
std::unique_ptr<T, FreeCertificate> read_pem(
    const std::string& pem,
    T* (*function)(BIO*, T**, pem_password_cb*, void*)) {
  // Otherwise the library would ask for a pass phrase at the terminal.
  const auto no_phrase = [](char*, int, int, void*) { return -1; };
  BIO* const in = BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size()));
  T* const result = function(in, nullptr, no_phrase, nullptr);
  BIO_free(in);
  return std::unique_ptr<T, FreeCertificate>(result);
}

// Returns a hint for an error message if `text` looks like DER or PKCS #12, or
// is not UTF-8.
std::string if_binary(const std::string& text) {
  if (text.starts_with("0\x82")) {
    return "; it is binary, and openssl converts it";
  }
  const auto checked = check_utf8(text);
  return checked ? "" : "; it is " + checked.error().message;
}

}  // namespace

void FreeCertificate::operator()(X509* certificate) const {
  X509_free(certificate);
}

void FreeCertificate::operator()(EVP_PKEY* key) const {
  EVP_PKEY_free(key);
}

Result<std::vector<Certificate>> certificates_in(const std::string& pem,
                                                 const std::string& file) {
  std::vector<Certificate> certificates;
  for (const Block& block : blocks_in(pem, "CERTIFICATE")) {
    certificates.push_back(read_pem(block.text, &PEM_read_bio_X509));
    if (certificates.back() != nullptr) continue;
    return failure(file + ", line " + std::to_string(block.line) +
                   ": cannot read this certificate: " + last_reason());
  }
  if (!certificates.empty()) return certificates;
  return failure(file + " has no certificate in PEM" + if_binary(pem));
}

Result<PrivateKey> private_key_in(const std::string& pem,
                                  const std::string& file) {
  for (const Block& block : blocks_in(pem, "PRIVATE KEY")) {
    auto key = read_pem(block.text, &PEM_read_bio_PrivateKey);
    if (key != nullptr) return key;
  }
  ERR_clear_error();
  return failure(file + " has no private key in PEM without a pass phrase" +
                 if_binary(pem));
}

bool has_key(const std::string& pem) {
  return !blocks_in(pem, "PRIVATE KEY").empty();
}

bool has_name(X509* certificate, const std::string& name) {
  return X509_check_ip_asc(certificate, name.c_str(), 0) == 1 ||
         X509_check_host(certificate, name.data(), name.size(), 0, nullptr) ==
             1;
}

bool is_for_host(X509* certificate, const std::string& host) {
  constexpr int kNoAddress = -2;  // X509_check_ip(3)
  const int has_address = X509_check_ip_asc(certificate, host.c_str(), 0);
  return has_address == kNoAddress ? has_name(certificate, host)
                                   : has_address == 1;
}

std::string names_of(X509* certificate) {
  const std::vector<std::string> common_names = common_names_of(certificate);
  std::string common_name = common_names.empty() ? "" : common_names[0];
  const int others = X509_get_ext_by_NID(certificate, NID_subject_alt_name, -1);
  if (others < 0) return common_name;
  BIO* const out = BIO_new(BIO_s_mem());
  X509V3_EXT_print(out, X509_get_ext(certificate, others), 0, 0);
  char* text = nullptr;
  const auto size = static_cast<std::size_t>(BIO_get_mem_data(out, &text));
  const std::string names(text, size);
  BIO_free(out);
  const bool has_both = !common_name.empty() && !names.empty();
  return common_name + std::string(has_both ? ", " : "") + names;
}

std::string last_reason() {
  const char* const reason = ERR_reason_error_string(ERR_peek_last_error());
  ERR_clear_error();
  return reason == nullptr ? "no reason is known" : reason;
}

std::string describe_names(X509* certificate, const std::string& reason) {
  return X509_get_ext_by_NID(certificate, NID_subject_alt_name, -1) < 0
             ? "it has no subjectAltName, where its host must be"
             : reason;
}

std::string describe_refusal(X509_STORE_CTX* chain) {
  const int error = X509_STORE_CTX_get_error(chain);
  const std::string who =
      X509_STORE_CTX_get_error_depth(chain) == 0 ? "it" : "its CA";
  switch (error) {
    case X509_V_ERR_HOSTNAME_MISMATCH:
    case X509_V_ERR_IP_ADDRESS_MISMATCH:
      return describe_names(X509_STORE_CTX_get0_cert(chain),
                            "it is for another host");
    case X509_V_ERR_CERT_HAS_EXPIRED:
      return who + " has expired";
    case X509_V_ERR_CERT_NOT_YET_VALID:
      return who + " is not valid yet, by this machine's clock";
    case X509_V_ERR_INVALID_PURPOSE:
      return who + " is for another use, see its extendedKeyUsage";
    case X509_V_ERR_CERT_SIGNATURE_FAILURE:  // by another CA with the same name
    case X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT:
    case X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN:
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY:
    case X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE:
      return "it is not signed by the certificate authority in --tls-ca";
    default:
      return X509_verify_cert_error_string(error);
  }
}

Outlook outlook_of(SSL_CTX* context) {
  const std::unique_ptr<X509_STORE_CTX, decltype(&X509_STORE_CTX_free)> check(
      X509_STORE_CTX_new(), &X509_STORE_CTX_free);
  STACK_OF(X509)* between = nullptr;
  SSL_CTX_get0_chain_certs(context, &between);
  CHECK(X509_STORE_CTX_init(check.get(),
                            SSL_CTX_get_cert_store(context),
                            SSL_CTX_get0_certificate(context),
                            between) == 1);
  X509_STORE_CTX_set_default(check.get(), "ssl_server");
  X509_VERIFY_PARAM_set_auth_level(X509_STORE_CTX_get0_param(check.get()),
                                   SSL_CTX_get_security_level(context));
  Outlook outlook;
  if (X509_verify_cert(check.get()) != 1) {
    outlook.refusal = describe_refusal(check.get());
  }
  ERR_clear_error();
  const STACK_OF(X509)* const chain = X509_STORE_CTX_get0_chain(check.get());
  for (int i = 0; i < sk_X509_num(chain); ++i) {
    std::tm end = {};
    ASN1_TIME_to_tm(X509_get0_notAfter(sk_X509_value(chain, i)), &end);
    const std::time_t expiry = ::timegm(&end);
    if (i == 0 || expiry < outlook.expiry) outlook.expiry = expiry;
  }
  return outlook;
}

}  // namespace raft
