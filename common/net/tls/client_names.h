// The names by which an operator lists a client: see "Which names match" in
// docs/operating_reference.md.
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

// True if `name` is the certificate's common name or any of its
// subjectAltNames. Its contact address counts only if it has no subjectAltName.
bool has_client_name(X509* certificate, const std::string& name);

// True if `address` is the emailAddress in the certificate's subject. That is
// often the address of an administrator, and not of the certificate's holder.
bool has_contact_address(X509* certificate, const std::string& address);

}  // namespace raft
