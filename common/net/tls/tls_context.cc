#include "common/net/tls/tls_context.h"

#include <algorithm>
#include <cstdint>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <vector>

#include "common/files/text_file.h"
#include "common/net/tls/certificates.h"

namespace raft {
namespace {

// True if `key` belongs to `certificate`. Without this check, OpenSSL would
// assume that a key of another type belongs to a second certificate.
bool is_key_of(const Certificate& certificate, const PrivateKey& key) {
  const bool fits = X509_check_private_key(certificate.get(), key.get()) == 1;
  ERR_clear_error();
  return fits;
}

// Loads this end's own certificate, its chain and its key into `context`.
Result<void> use_certificate(SSL_CTX* context,
                             const TlsOptions& options,
                             const TlsTexts& texts) {
  const std::string& file = options.certificate_file;
  auto chain = certificates_in(texts[0], file);
  if (!chain) return std::unexpected(chain.error());
  const std::string& key_file =
      options.key_file.empty() ? file : options.key_file;
  const auto key = private_key_in(texts[1], key_file);
  if (!key) return std::unexpected(key.error());
  const auto own = std::ranges::find_if(
      *chain, [&](const auto& one) { return is_key_of(one, *key); });
  if (own == chain->end()) {
    return failure("the key in " + key_file +
                   " is not that of the certificate in " + file);
  }
  const auto cannot_use = [&](auto one) {
    return failure("cannot use certificate " +
                   std::to_string(one - chain->begin() + 1) + " in " + file +
                   ": " + last_reason());
  };
  // `own` need not be the file's first certificate: some people put the CA
  // first.
  if (SSL_CTX_use_certificate(context, own->get()) != 1) return cannot_use(own);
  for (auto one = chain->begin(); one != chain->end(); ++one) {
    if (one == own) continue;
    if (SSL_CTX_add1_chain_cert(context, one->get()) != 1) {
      return cannot_use(one);
    }
  }
  if (SSL_CTX_use_PrivateKey(context, key->get()) == 1) return {};
  return failure("cannot use the key in " + key_file + ": " + last_reason());
}

}  // namespace

Result<TlsTexts> read_tls_files(const TlsOptions& options) {
  const std::string& certificate = options.certificate_file;
  const std::string& key =
      options.key_file.empty() ? certificate : options.key_file;
  const std::array<std::string, 3> files = {
      certificate, key, options.authority_file};
  TlsTexts texts;
  for (std::size_t i = 0; i < files.size(); ++i) {
    if (files[i].empty()) continue;
    // The text between the blocks of a PEM file may have any encoding.
    const auto text = read_file(files[i], SIZE_MAX);
    if (!text) return failure("cannot read " + text.error().message);
    texts[i] = *text;
  }
  return texts;
}

Result<std::shared_ptr<SSL_CTX>> make_tls_context(const TlsOptions& options,
                                                  const TlsTexts& texts) {
  const std::shared_ptr<SSL_CTX> context(SSL_CTX_new(TLS_method()),
                                         SSL_CTX_free);
  // This fails with an invalid openssl.cnf, for example.
  if (context == nullptr) return failure("cannot use TLS: " + last_reason());
  SSL_CTX* const raw = context.get();
  SSL_CTX_set_min_proto_version(raw, TLS1_2_VERSION);
  SSL_CTX_set_mode(raw, SSL_MODE_RELEASE_BUFFERS);
  // No session resumption, so that each connection shows its certificates.
  SSL_CTX_set_options(raw, SSL_OP_NO_RENEGOTIATION | SSL_OP_NO_TICKET);
  // This cache stores nothing. With SSL_SESS_CACHE_OFF, newer libraries would
  // not send the ticket by which TlsSession approves of a client.
  SSL_CTX_set_session_cache_mode(
      raw, SSL_SESS_CACHE_SERVER | SSL_SESS_CACHE_NO_INTERNAL);
  SSL_CTX_set_num_tickets(raw, 0);
  if (!options.certificate_file.empty()) {
    const auto used = use_certificate(raw, options, texts);
    if (!used) return std::unexpected(used.error());
  }
  const std::string& file = options.authority_file;
  const auto authorities = certificates_in(texts[2], file);
  if (!authorities) return std::unexpected(authorities.error());
  X509_STORE* const store = SSL_CTX_get_cert_store(raw);
  for (const auto& authority : *authorities) {
    if (X509_STORE_add_cert(store, authority.get()) == 1) continue;
    return failure("cannot use " + file + ": " + last_reason());
  }
  // Trust an intermediate CA like a root CA.
  X509_STORE_set_flags(store, X509_V_FLAG_PARTIAL_CHAIN);
  return context;
}

}  // namespace raft
