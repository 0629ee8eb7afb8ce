// Which certificates a process uses, and whom it trusts: see
// common/net/tls/tls.h.
#pragma once

#include <string>
#include <vector>

namespace raft {

// The files are PEM.
struct TlsOptions {
  std::string certificate_file = {};  // includes any intermediate CAs
  std::string key_file = {};  // empty: it is in certificate_file
  std::string authority_file = {};  // signs all nodes, and all clients
  bool needs_client_certificates = false;  // nodes always need one
  // The allowed clients, by their rights: see common/api/client_role.h. If all
  // lists are empty, each certificate of the authority may do everything.
  std::vector<std::string> client_names = {};
  std::vector<std::string> user_names = {};
  std::vector<std::string> reader_names = {};
  std::vector<std::string> viewer_names = {};
  bool is_optional = false;
  // A server checks that others will accept its certificate. It warns of
  // problems early, and does not replace a certificate that they accept with
  // one that they would refuse.
  bool is_server = false;
  // The hosts by which clients and the other nodes know a server; without other
  // nodes, the second one is empty.
  std::string host_for_clients = {};
  std::string host_for_nodes = {};

  bool has_names() const {
    return !client_names.empty() || !user_names.empty() ||
           !reader_names.empty() || !viewer_names.empty();
  }

  // Whether a server accepts no connection without a certificate.
  bool is_mutual() const { return needs_client_certificates && !is_optional; }
};

}  // namespace raft
