#include "common/net/tls/client_names.h"

#include <algorithm>
#include <memory>
#include <openssl/x509v3.h>

#include <Poco/String.h>

namespace raft {
namespace {

// Empty if `string` is no valid text.
std::string utf8_of(const ASN1_STRING* string) {
  unsigned char* bytes = nullptr;
  const int size = ASN1_STRING_to_UTF8(&bytes, string);
  if (size < 0) return "";
  std::string text(bytes, bytes + size);
  OPENSSL_free(bytes);
  return text;
}

// The values of one field of a distinguished name, such as NID_commonName.
std::vector<std::string> values_of(const X509_NAME* name, int field) {
  std::vector<std::string> values;
  for (int at = X509_NAME_get_index_by_NID(name, field, -1); at >= 0;
       at = X509_NAME_get_index_by_NID(name, field, at)) {
    values.push_back(
        utf8_of(X509_NAME_ENTRY_get_data(X509_NAME_get_entry(name, at))));
  }
  return values;
}

bool is_same_name(const std::string& left, const std::string& right) {
  return Poco::icompare(left, right) == 0;
}

bool has_value(const X509_NAME* name, int field, const std::string& wanted) {
  return std::ranges::any_of(values_of(name, field), [&](const auto& value) {
    return is_same_name(value, wanted);
  });
}

// Lowers the case of the scheme and of the host (RFC 3986 §6.2.2.1).
std::string normalized_uri(const std::string& uri) {
  const std::size_t authority = uri.find("://");
  const std::size_t end = authority == std::string::npos
                              ? uri.find(':')
                              : uri.find_first_of("/?#", authority + 3);
  if (end == std::string::npos) return Poco::toLower(uri);
  return Poco::toLower(uri.substr(0, end)) + uri.substr(end);
}

// The text of an otherName, such as a Windows user's principal name. Empty if
// its value is a structure.
std::string text_of(const OTHERNAME* name) {
  const int type = ASN1_TYPE_get(name->value);
  const bool is_text = type == V_ASN1_UTF8STRING || type == V_ASN1_IA5STRING ||
                       type == V_ASN1_PRINTABLESTRING ||
                       type == V_ASN1_BMPSTRING;
  return is_text ? utf8_of(name->value->value.asn1_string) : "";
}

// Returns an object identifier in dotted form, such as "1.2.3.4".
std::string text_of(const ASN1_OBJECT* identifier) {
  char text[256] = "";
  OBJ_obj2txt(text, sizeof text, identifier, /*no_name=*/1);
  return text;
}

// True if this subjectAltName equals `name`. Handles only the kinds that name
// no host.
bool is_written_as(const GENERAL_NAME* alternative, const std::string& name) {
  switch (alternative->type) {
    case GEN_EMAIL:
      return is_same_name(utf8_of(alternative->d.rfc822Name), name);
    case GEN_URI:
      return normalized_uri(
                 utf8_of(alternative->d.uniformResourceIdentifier)) ==
             normalized_uri(name);
    case GEN_OTHERNAME:
      return is_same_name(text_of(alternative->d.otherName), name);
    case GEN_RID:
      return text_of(alternative->d.registeredID) == name;
    case GEN_DIRNAME:
      return has_value(alternative->d.directoryName, NID_commonName, name) ||
             has_value(
                 alternative->d.directoryName, NID_pkcs9_emailAddress, name);
    default:
      return false;
  }
}

// A `name` that begins with a dot matches each host in that domain.
bool has_host_name(X509* certificate, const std::string& name) {
  // Operators go by the common name, so check it even if there is a DNS name.
  constexpr unsigned kFlags =
      X509_CHECK_FLAG_NO_WILDCARDS | X509_CHECK_FLAG_ALWAYS_CHECK_SUBJECT;
  return X509_check_ip_asc(certificate, name.c_str(), 0) == 1 ||
         X509_check_host(
             certificate, name.data(), name.size(), kFlags, nullptr) == 1;
}

}  // namespace

std::vector<std::string> common_names_of(X509* certificate) {
  return values_of(X509_get_subject_name(certificate), NID_commonName);
}

bool has_client_name(X509* certificate, const std::string& name) {
  if (has_host_name(certificate, name)) return true;
  if (has_value(X509_get_subject_name(certificate), NID_commonName, name)) {
    return true;
  }
  if (X509_get_ext_by_NID(certificate, NID_subject_alt_name, -1) < 0) {
    return has_contact_address(certificate, name);
  }
  const std::unique_ptr<GENERAL_NAMES, decltype(&GENERAL_NAMES_free)> others(
      static_cast<GENERAL_NAMES*>(X509_get_ext_d2i(
          certificate, NID_subject_alt_name, nullptr, nullptr)),
      &GENERAL_NAMES_free);
  for (int i = 0; i < sk_GENERAL_NAME_num(others.get()); ++i) {
    if (is_written_as(sk_GENERAL_NAME_value(others.get(), i), name)) {
      return true;
    }
  }
  return false;
}

bool has_contact_address(X509* certificate, const std::string& address) {
  return has_value(
      X509_get_subject_name(certificate), NID_pkcs9_emailAddress, address);
}

}  // namespace raft
