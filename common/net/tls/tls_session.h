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

  // Takes bytes that have arrived, appends what the other end says to `data`,
  // and what it has to get to `output`. Fails when one end refuses the other,
  // or when the bytes are no TLS.
  Result<void> receive(std::string_view bytes,
                       std::string& data,
                       std::string& output);

  // Appends `data`, encrypted, to `output`. REQUIRES: is_open()
  void send(std::string_view data, std::string& output);

  // Appends to `output` that nothing more will be sent.
  void end(std::string& output);

  // Both ends have accepted each other.
  bool is_open() const;

  // This client has shown a certificate, and the server has not said yet that
  // it accepts it. Ours do; one that does not may have accepted it, too.
  bool awaits_approval() const;

  // What the client may do, by its certificate. Everything without one, which
  // then no client needs.
  ClientRole client_role() const { return client_role_; }

  // Of its certificate, for people; empty if it has shown none.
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
  std::string describe_error() const;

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
