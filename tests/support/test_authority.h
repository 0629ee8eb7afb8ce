// An authority that signs certificates for tests of TLS.
//
//   const TestAuthority authority;
//   directory.write("ca.pem", authority.pem());
//   directory.write("node.pem", authority.certify("IP:127.0.0.1"));
#pragma once

#include <memory>
#include <string>

using EVP_PKEY = struct evp_pkey_st;
using X509 = struct x509_st;

namespace raft {

class TestAuthority {
 public:
  explicit TestAuthority(const std::string& name = "authority",
                         long valid_s = 24 * 3600);
  ~TestAuthority();

  TestAuthority(const TestAuthority&) = delete;
  TestAuthority& operator=(const TestAuthority&) = delete;

  // Returns the authority's own certificate.
  std::string pem() const;

  // Returns a new certificate and its key, as PEM. `names` are its alternative
  // names in OpenSSL's notation, such as "DNS:a.test,IP:::1", or empty for
  // none. It expires in `valid_s` seconds, which may be negative. `use` is its
  // extendedKeyUsage, and `digest` the signature's hash function.
  std::string certify(const std::string& names,
                      long valid_s = 3600,
                      const std::string& use = "",
                      const char* digest = "SHA256",
                      const std::string& common_name = "certified") const;

 private:
  EVP_PKEY* key_;
  X509* certificate_;
};

}  // namespace raft
