// The names by which an operator lists a client: see docs/operating.md.
//
// Inside common/ only. Any thread may call.
#pragma once

#include <string>
#include <vector>

using X509 = struct x509_st;

namespace raft {

// The common names (CN) of the certificate's subject, in UTF-8. Usually it has
// one.
std::vector<std::string> common_names_of(X509* certificate);

// True if `name` is a name of the certificate's subject, or any of its
// subjectAltNames. Letter case counts only in the path of a URI, and "*" is no
// wildcard.
bool has_client_name(X509* certificate, const std::string& name);

}  // namespace raft
