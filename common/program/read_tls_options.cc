#include "common/program/read_tls_options.h"

#include <cstdlib>
#include <vector>

#include <Poco/String.h>
#include <Poco/StringTokenizer.h>

#include "common/program/user_directory.h"
#include "common/shell_words.h"

namespace raft {
namespace {

constexpr const char* kLists[] = {"tls-client-names",
                                  "tls-user-names",
                                  "tls-reader-names",
                                  "tls-viewer-names"};

// Splits the option's comma-separated value into names.
std::vector<std::string> names_in(const Options& options,
                                  const std::string& option) {
  const Poco::StringTokenizer names(
      options.text(option, ""),
      ",",
      Poco::StringTokenizer::TOK_TRIM |
          Poco::StringTokenizer::TOK_IGNORE_EMPTY);
  return {names.begin(), names.end()};
}

// Fails if `name` begins with a label such as "CN=". OpenSSL prints a label
// before a name, and people copy both, but the result matches no certificate.
Result<void> check_for_label(const std::string& option,
                             const std::string& name) {
  static const std::string kLabels[] = {
      "cn=",           "/cn=",     "o=",         "/o=",  "ou=",
      "/ou=",          "c=",       "/c=",        "dc=",  "/dc=",
      "emailaddress=", "subject=", "dns:",       "ip:",  "ipaddress:",
      "email:",        "uri:",     "othername:", "upn:", "rid:",
      "registeredid:", "dirname:"};
  const std::string compact = Poco::replace(Poco::toLower(name), " ", "");
  for (const std::string& label : kLabels) {
    if (!compact.starts_with(label)) continue;
    return failure("--" + option + " has \"" + name +
                   "\", which matches no certificate: list only the value of "
                   "a common name or of a subjectAltName, without a label "
                   "such as CN= or DNS:");
  }
  return {};
}

// Fails if the list `option`, which was given, would not admit exactly the
// clients that it names.
Result<void> check_list(const Options& options,
                        const std::string& option,
                        const TlsOptions& tls) {
  if (!tls.has_names()) {
    return failure("--" + option + " has no name, so no client could connect");
  }
  if (tls.is_optional) {
    return failure("--" + option +
                   " and --tls-optional exclude each other, because a client "
                   "without TLS may do everything: add the list when all nodes "
                   "require TLS");
  }
  for (const std::string& name : names_in(options, option)) {
    auto checked = check_for_label(option, name);
    if (!checked) return checked;
  }
  return {};
}

std::string file_in(const Options& options, const std::string& name) {
  return options.has(name) ? in_user_directory(options.text(name, "")) : "";
}

}  // namespace

Result<TlsOptions> server_tls_options(const Options& options) {
  for (const char* name : {"tls-ca",
                           "tls-client-auth",
                           "tls-client-names",
                           "tls-key",
                           "tls-optional",
                           "tls-reader-names",
                           "tls-user-names",
                           "tls-viewer-names"}) {
    if (!options.has(name) || options.has("tls-cert")) continue;
    return failure("--" + std::string(name) +
                   " needs --tls-cert, the certificate of this node");
  }
  if (options.has("tls-cert") && !options.has("tls-ca")) {
    return failure(
        "--tls-cert needs --tls-ca, the other end's certificate authority");
  }
  if (options.has("tls-cert") && options.has("console")) {
    return failure("--console shows clusters without TLS only");
  }
  TlsOptions tls{.certificate_file = file_in(options, "tls-cert"),
                 .key_file = file_in(options, "tls-key"),
                 .authority_file = file_in(options, "tls-ca"),
                 .client_names = names_in(options, "tls-client-names"),
                 .user_names = names_in(options, "tls-user-names"),
                 .reader_names = names_in(options, "tls-reader-names"),
                 .viewer_names = names_in(options, "tls-viewer-names"),
                 .is_optional = options.has("tls-optional"),
                 .is_server = options.has("tls-cert")};
  tls.needs_client_certificates =
      options.has("tls-client-auth") || tls.has_names();
  for (const char* list : kLists) {
    if (!options.has(list)) continue;
    const auto checked = check_list(options, list, tls);
    if (!checked) return std::unexpected(checked.error());
  }
  return tls;
}

Result<TlsOptions> client_tls_options(const Options& options) {
  const auto file = [&](const std::string& name, const char* variable) {
    const char* const usual = std::getenv(variable);
    const bool has_usual = usual != nullptr && *usual != '\0';
    if (options.has(name) || !has_usual) return file_in(options, name);
    return in_user_directory(usual);
  };
  const TlsOptions tls{.certificate_file = file("tls-cert", "RAFT_TLS_CERT"),
                       .key_file = file("tls-key", "RAFT_TLS_KEY"),
                       .authority_file = file("tls-ca", "RAFT_TLS_CA")};
  if (!tls.key_file.empty() && tls.certificate_file.empty()) {
    return failure("--tls-key needs --tls-cert, whose key it is");
  }
  if (!tls.certificate_file.empty() && tls.authority_file.empty()) {
    return failure(
        "--tls-cert needs --tls-ca, the other end's certificate authority");
  }
  return tls;
}

std::string tls_options_for_clients(const TlsOptions& options) {
  if (options.authority_file.empty()) return "";
  std::string text = "--tls-ca " + quoted(options.authority_file) + " ";
  if (!options.needs_client_certificates) return text;
  // Suggest the node's certificate, which also works for a client, although
  // operators have their own.
  text += "--tls-cert " + quoted(options.certificate_file) + " ";
  if (options.key_file.empty()) return text;
  text += "--tls-key " + quoted(options.key_file) + " ";
  return text;
}

}  // namespace raft
