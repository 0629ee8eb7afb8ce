#include "common/net/tls/tls_session.h"

#include <algorithm>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>

#include "common/check.h"
#include "common/logging.h"
#include "common/net/tls/certificates.h"
#include "common/net/tls/tls.h"

namespace raft {
namespace {

// The most data in one TLS record. Larger pieces would grow the buffers, and an
// idle session would keep that memory.
constexpr std::size_t kPieceBytes = 16 * 1024;

// Explains a TLS alert by which the other end refuses this one. Returns nullptr
// for any other error.
const char* describe_alert(int reason) {
  switch (reason - SSL_AD_REASON_OFFSET) {
    case SSL_AD_BAD_CERTIFICATE:
    case SSL_AD_CERTIFICATE_UNKNOWN:
    case SSL_AD_UNSUPPORTED_CERTIFICATE:
    case SSL_AD_ACCESS_DENIED:
      return "the other end refuses this certificate, for its name or its use";
    case SSL_AD_CERTIFICATE_EXPIRED:
      return "the other end refuses this certificate: it or its CA has expired";
    case SSL_AD_DECRYPT_ERROR:
    case SSL_AD_UNKNOWN_CA:
      return "the other end refuses this certificate: another CA has signed it";
    case TLS13_AD_CERTIFICATE_REQUIRED:
      return "the other end demands a certificate, see --tls-cert";
    default:
      return nullptr;
  }
}

// SSL_R_RECORD_LAYER_FAILURE, which follows each error in a record from OpenSSL
// 3.2 on. A program may run with that library although its headers were older.
constexpr int kRecordLayerFailure = 313;

// Empties OpenSSL's error queue, and returns its last error, preferring any to
// the generic kRecordLayerFailure.
unsigned long take_specific_error() {
  unsigned long specific = 0;
  while (const unsigned long error = ERR_get_error()) {
    const bool is_general = ERR_GET_LIB(error) == ERR_LIB_SSL &&
                            ERR_GET_REASON(error) == kRecordLayerFailure;
    if (is_general && specific != 0) continue;
    specific = error;
  }
  return specific;
}

}  // namespace

void TlsSession::Free::operator()(SSL* ssl) const {
  SSL_free(ssl);
}

TlsSession::TlsSession() : ssl_(SSL_new(tls_context().get())) {
  CHECK(ssl_ != nullptr);
  BIO* const input = BIO_new(BIO_s_mem());
  BIO* const output = BIO_new(BIO_s_mem());
  CHECK(input != nullptr);
  CHECK(output != nullptr);
  SSL_set_bio(ssl_.get(), input, output);
  SSL_set_app_data(ssl_.get(), this);
}

TlsSession::~TlsSession() = default;

std::unique_ptr<TlsSession> TlsSession::to_client(bool only_nodes) {
  std::unique_ptr<TlsSession> session(new TlsSession);
  SSL* const ssl = session->ssl_.get();
  SSL_set_accept_state(ssl);
  session->only_nodes_ = only_nodes;
  // A calling node shows its server certificate, because public CAs issue no
  // other kind.
  if (only_nodes) SSL_set_purpose(ssl, X509_PURPOSE_SSL_SERVER);
  if (only_nodes || tls_options().needs_client_certificates) {
    SSL_set_verify(
        ssl, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, verify);
    // Send a session ticket as the approval: in TLS 1.3, a client learns that
    // its certificate is accepted only if something follows the handshake.
    SSL_set_num_tickets(ssl, 1);
  }
  return session;
}

std::unique_ptr<TlsSession> TlsSession::to_server(const std::string& host) {
  std::unique_ptr<TlsSession> session(new TlsSession);
  SSL* const ssl = session->ssl_.get();
  SSL_set_connect_state(ssl);
  SSL_set_verify(ssl, SSL_VERIFY_PEER, verify);
  X509_VERIFY_PARAM* const expected = SSL_get0_param(ssl);
  if (X509_VERIFY_PARAM_set1_ip_asc(expected, host.c_str()) != 1) {
    // OpenSSL 4 rejects some names that resolve, such as "db.example.".
    if (X509_VERIFY_PARAM_set1_host(expected, host.data(), host.size()) != 1) {
      session->rejected_host_ = host;
    }
    SSL_set_tlsext_host_name(ssl, host.c_str());
  }
  // Called when the server demands a certificate.
  SSL_set_cert_cb(
      ssl,
      [](SSL*, void* self) {
        static_cast<TlsSession*>(self)->has_shown_certificate_ = true;
        return 1;
      },
      session.get());
  return session;
}

// The library calls this with each error, and then with each certificate that
// is valid: an authority first, and the other end's own one last.
int TlsSession::verify(int is_valid, X509_STORE_CTX* chain) {
  const auto* const ssl = static_cast<SSL*>(
      X509_STORE_CTX_get_ex_data(chain, SSL_get_ex_data_X509_STORE_CTX_idx()));
  TlsSession& self = *static_cast<TlsSession*>(SSL_get_app_data(ssl));
  if (is_valid != 1) {
    self.refusal_ = describe_refusal(chain);
    return is_valid;
  }
  if (SSL_is_server(ssl) != 1 || X509_STORE_CTX_get_error_depth(chain) != 0) {
    return 1;
  }
  self.refusal_ = self.judge_client(X509_STORE_CTX_get0_cert(chain));
  if (self.refusal_.empty()) return 1;
  X509_STORE_CTX_set_error(chain, X509_V_ERR_HOSTNAME_MISMATCH);
  return 0;
}

// Records the client's names and role. Returns why it is refused, or "".
std::string TlsSession::judge_client(X509* certificate) {
  client_names_ = names_of(certificate);
  if (only_nodes_) {
    return is_node_certificate(certificate)
               ? ""
               : describe_names(certificate,
                                "it names no node, but " + client_names_);
  }
  const auto role = role_of(certificate);
  if (!role) {
    return "it has none of the names in --tls-client-names or another list, "
           "but " +
           client_names_;
  }
  client_role_ = *role;
  return "";
}

Result<void> TlsSession::receive(std::string_view bytes,
                                 std::string& data,
                                 std::string& output) {
  // With no expected host set, a handshake would accept any host's certificate.
  if (rejected_host_) {
    return failure("OpenSSL rejects the host name " +
                       quoted_for_log(*rejected_host_) +
                       "; use another name or an IP address that the server's "
                       "certificate has",
                   ErrorCause::kCertificate);
  }
  if (is_open() && !bytes.empty()) has_shown_certificate_ = false;
  if (only_nodes_ && is_open() &&
      !is_node_certificate(SSL_get0_peer_certificate(ssl_.get()))) {
    return failure("it is no longer a member");
  }
  Result<void> result;
  do {
    const std::string_view piece = bytes.substr(0, kPieceBytes);
    bytes.remove_prefix(piece.size());
    const int size = static_cast<int>(piece.size());
    if (size > 0) {
      CHECK(BIO_write(SSL_get_rbio(ssl_.get()), piece.data(), size) == size);
    }
    result = read_all(data);
  } while (result && !bytes.empty());
  take_output(output);
  return result;
}

// Advances the handshake, and decrypts into `data`, until the input runs out.
Result<void> TlsSession::read_all(std::string& data) {
  char piece[kPieceBytes];
  while (true) {
    ERR_clear_error();
    const int size = SSL_read(ssl_.get(), piece, sizeof piece);
    if (size > 0) {
      data.append(piece, static_cast<std::size_t>(size));
      continue;
    }
    switch (SSL_get_error(ssl_.get(), size)) {
      case SSL_ERROR_WANT_READ:
        return {};
      case SSL_ERROR_ZERO_RETURN:
        has_ended_ = true;
        return {};
      default:
        return std::unexpected(describe_error());
    }
  }
}

void TlsSession::send(std::string_view data, std::string& output) {
  while (!data.empty()) {
    const std::string_view piece = data.substr(0, kPieceBytes);
    const int size = static_cast<int>(piece.size());
    ERR_clear_error();
    // Fails after an error only, which receive() has reported.
    if (SSL_write(ssl_.get(), piece.data(), size) != size) return;
    take_output(output);
    data.remove_prefix(piece.size());
  }
}

void TlsSession::end(std::string& output) {
  ERR_clear_error();
  SSL_shutdown(ssl_.get());
  take_output(output);
}

bool TlsSession::is_open() const {
  return SSL_is_init_finished(ssl_.get()) == 1;
}

// Up to TLS 1.2, the server's last handshake message is already the approval.
bool TlsSession::awaits_approval() const {
  return has_shown_certificate_ && SSL_version(ssl_.get()) > TLS1_2_VERSION;
}

void TlsSession::take_output(std::string& output) {
  BIO* const from = SSL_get_wbio(ssl_.get());
  const std::size_t size = BIO_ctrl_pending(from);
  if (size == 0) return;
  const std::size_t start = output.size();
  output.resize(start + size);
  const int taken =
      BIO_read(from, output.data() + start, static_cast<int>(size));
  CHECK(taken == static_cast<int>(size));
}

Error TlsSession::describe_error() const {
  const unsigned long error = take_specific_error();
  const int reason = ERR_GET_REASON(error);
  if (reason == SSL_R_CERTIFICATE_VERIFY_FAILED) {
    return {"its certificate is refused: " + refusal_,
            ErrorCause::kCertificate};
  }
  if (reason == SSL_R_PEER_DID_NOT_RETURN_A_CERTIFICATE) {
    return {"it shows no certificate", ErrorCause::kCertificate};
  }
  // Read as a record's header, "HTTP/" has a wrong version and is too long.
  // Which of the two the library notices depends on its version.
  const bool is_too_long = reason == SSL_R_PACKET_LENGTH_TOO_LONG;
  const bool is_at_start = SSL_get_current_cipher(ssl_.get()) == nullptr;
  if (reason == SSL_R_WRONG_VERSION_NUMBER || (is_too_long && is_at_start)) {
    return {"it does not use TLS"};
  }
  if (const char* const alert = describe_alert(reason)) {
    return {alert, ErrorCause::kCertificate};
  }
  const char* const text = ERR_reason_error_string(error);
  const bool is_revoked =
      reason == SSL_AD_REASON_OFFSET + SSL_AD_CERTIFICATE_REVOKED;
  return {text == nullptr ? "the TLS connection broke" : text,
          is_revoked ? ErrorCause::kCertificate : ErrorCause::kOther};
}

}  // namespace raft
