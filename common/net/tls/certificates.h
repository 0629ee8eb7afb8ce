// Certificates as people have them: in PEM files that were joined by hand, or
// copied from elsewhere, and for another use than this one. What is wrong with
// one is told so that it leads to the mistake.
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

// What `pem`, the text of `file`, has of them. Fails when it has none, or one
// that can't be read: an authority must not get lost without a word.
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

// Why the library has just refused something.
std::string last_reason();

// Why `chain` is refused, said of the certificate at its end: "it has expired".
std::string describe_refusal(X509_STORE_CTX* chain);

// Why the names of `certificate` are refused: `reason`, unless it has none.
std::string describe_names(X509* certificate, const std::string& reason);

// What others think of this server's own certificate, if they trust the same
// authorities.
struct Outlook {
  std::string refusal = {};  // as by describe_refusal(); empty: they accept it
  std::time_t expiry = 0;  // of it, or of an authority that ends before it
};
Outlook outlook_of(SSL_CTX* context);

}  // namespace raft
