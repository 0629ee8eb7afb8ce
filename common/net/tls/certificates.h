// Reads and checks certificates. Their PEM files may have been concatenated by
// hand, copied from elsewhere, or issued for another purpose, so the error
// messages point to the likely mistake.
//
// Inside common/ only. Any thread may call.
#pragma once

#include <ctime>
#include <memory>
#include <string>
#include <vector>

#include "common/result.h"

using EVP_PKEY = struct evp_pkey_st;
using SSL_CTX = struct ssl_ctx_st;
using X509 = struct x509_st;
using X509_STORE_CTX = struct x509_store_ctx_st;

namespace raft {

struct FreeCertificate {
  void operator()(X509* certificate) const;
  void operator()(EVP_PKEY* key) const;
};
using Certificate = std::unique_ptr<X509, FreeCertificate>;
using PrivateKey = std::unique_ptr<EVP_PKEY, FreeCertificate>;

// These two parse `pem`, the text of `file`, and fail if it has no certificate
// or key. One unreadable certificate is an error too, so that no certificate
// authority (CA) is dropped silently.
Result<std::vector<Certificate>> certificates_in(const std::string& pem,
                                                 const std::string& file);
Result<PrivateKey> private_key_in(const std::string& pem,
                                  const std::string& file);

bool has_key(const std::string& pem);

// True if `certificate` is for `name`, which may be an address.
bool has_name(X509* certificate, const std::string& name);

// True if a client that connects to `host` accepts the names of `certificate`:
// an address in its common name is not enough.
bool is_for_host(X509* certificate, const std::string& host);

// The names of `certificate`, for people: "shop, DNS:shop.example".
std::string names_of(X509* certificate);

// Returns the reason of OpenSSL's last error, and clears its error queue.
std::string last_reason();

// Says why `chain` is refused, as in "it has expired". "It" is the leaf
// certificate.
std::string describe_refusal(X509_STORE_CTX* chain);

// Returns why the names of `certificate` are refused: `reason`, or that it has
// no subjectAltName.
std::string describe_names(X509* certificate, const std::string& reason);

// The result of verifying this server's own certificate, as others would if
// they trust the same CAs.
struct Outlook {
  std::string refusal = {};  // as by describe_refusal(); empty: they accept it
  std::time_t expiry = 0;  // the earliest expiry in the certificate's chain
};
Outlook outlook_of(SSL_CTX* context);

}  // namespace raft
