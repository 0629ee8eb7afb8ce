// One end of a TLS connection, without its socket: the bytes that arrive go in,
// and the bytes to be sent come out. So there is one way to wait for a socket,
// with TLS and without, and nothing that TLS still holds back.
//
// Inside common/ only. Belongs to one thread at a time. After a failure, send
// what has come out (it tells the other end why), and close the connection.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "common/net/tls/role.h"
#include "common/result.h"

using SSL = struct ssl_st;
using X509 = struct x509_st;
using X509_STORE_CTX = struct x509_store_ctx_st;

namespace raft {

class TlsSession {
 public:
  // With `only_nodes`, the client needs a node's certificate.
  // REQUIRES: tls_mode() != kOff, also for to_server()
  static std::unique_ptr<TlsSession> to_client(bool only_nodes);

  // The server must have a certificate for `host`. Call receive() without any
  // bytes first: the client speaks first. That call fails if OpenSSL does not
  // accept `host` as a name.
  static std::unique_ptr<TlsSession> to_server(const std::string& host);

  ~TlsSession();

  // Takes bytes that have arrived. Appends the decrypted data to `data`, and
  // any bytes to send back to `output`. Fails when one end refuses the other,
  // or when the bytes are not TLS.
  Result<void> receive(std::string_view bytes,
                       std::string& data,
                       std::string& output);

  // Appends `data`, encrypted, to `output`. REQUIRES: is_open()
  void send(std::string_view data, std::string& output);

  // Appends a close_notify alert to `output`: nothing more will be sent.
  void end(std::string& output);

  // True once this end has finished the handshake.
  bool is_open() const;

  // True if this client has shown a certificate, and the server has not yet
  // confirmed it. Our servers confirm; others may accept it silently.
  bool awaits_approval() const;

  // The role that the client's certificate gives it. If the server demands no
  // certificates, each client is an operator.
  ClientRole client_role() const { return client_role_; }

  // The names in the client's certificate, for messages; empty without one.
  const std::string& client_names() const { return client_names_; }

  // The other end will send nothing more.
  bool has_ended() const { return has_ended_; }

 private:
  struct Free {
    void operator()(SSL* ssl) const;
  };

  TlsSession();

  static int verify(int is_valid, X509_STORE_CTX* chain);
  std::string judge_client(X509* certificate);
  Result<void> read_all(std::string& data);
  void take_output(std::string& output);
  Error describe_error() const;

  const std::unique_ptr<SSL, Free> ssl_;
  bool only_nodes_ = false;
  ClientRole client_role_ = ClientRole::kOperator;
  std::string client_names_;
  std::string refusal_;  // why this end refuses the other one's certificate
  std::optional<std::string> rejected_host_;  // see to_server()
  bool has_shown_certificate_ = false;
  bool has_ended_ = false;
};

}  // namespace raft
