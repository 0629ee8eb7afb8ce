#include "common/net/http/web_page.h"

#include <algorithm>
#include <fstream>
#include <sstream>

#include <Poco/Environment.h>

#include "common/net/http/http_syntax.h"

namespace raft {
namespace {

// Strips the port, if any, from an address such as "name", "name:80" or
// "[::1]:80".
std::string_view host_of(std::string_view address) {
  const std::size_t colon = address.rfind(':');
  const bool has_port =
      address.find_first_not_of("0123456789", colon + 1) == address.npos;
  return colon != address.npos && has_port ? address.substr(0, colon) : address;
}

// Whether a site on the Internet can have this host name. Names without a dot
// are local, such as localhost or the name of a machine or a container.
bool is_name_of_site(std::string_view host) {
  const std::size_t last = std::min(host.rfind('.'), host.size());
  return !host.starts_with('[') &&
         !is_same_word(host.substr(last), ".localhost") &&
         host.find('.') != host.npos &&
         host.find_first_not_of("0123456789.") != host.npos;
}

// Whether /etc/hosts lists `name`. If so, no web site can rebind it through
// DNS.
bool is_in_hosts_file(std::string_view name) {
  std::ifstream file("/etc/hosts");
  for (std::string line; std::getline(file, line);) {
    std::istringstream words(line.substr(0, line.find('#')));
    std::string word;
    for (words >> word; words >> word;) {
      if (is_same_word(word, name)) return true;
    }
  }
  return false;
}

std::string& allowed_hosts() {
  static std::string names;
  return names;
}

}  // namespace

Result<void> allow_hosts(const std::string& names) {
  if (names.find_first_of("*:/") != names.npos) {
    return failure("--allowed-hosts takes names without ports, not \"" + names +
                   "\"");
  }
  allowed_hosts() = names;
  return {};
}

std::optional<std::string> refusal_of_page(const HttpRequest& request,
                                           const std::string& address,
                                           bool is_local) {
  const auto site = header_in(request.headers, "Sec-Fetch-Site");
  const bool is_link =  // a person has followed a link
      request.method == "GET" &&
      header_in(request.headers, "Sec-Fetch-Mode") == "navigate";
  if (header_in(request.headers, "Origin") ||
      (!is_link && (site == "cross-site" || site == "same-site"))) {
    return "the Origin or Sec-Fetch-Site header says that this request comes "
           "from a web page, so it is rejected";
  }
  if (!is_local) return std::nullopt;
  const std::string host = header_in(request.headers, "Host").value_or("");
  std::string_view name = host_of(host);
  if (!is_name_of_site(name)) return std::nullopt;
  if (name.ends_with('.')) name.remove_suffix(1);  // "localhost." is the same
  if (is_same_word(name, host_of(address)) || has_word(allowed_hosts(), name) ||
      is_same_word(name, Poco::Environment::nodeName()) ||
      is_in_hosts_file(name)) {
    return std::nullopt;
  }
  return "the name in the Host header is not allowed. If it names a proxy or "
         "this machine, start the server with --allowed-hosts NAME";
}

}  // namespace raft
