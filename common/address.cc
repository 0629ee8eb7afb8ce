#include "common/address.h"

#include <algorithm>
#include <arpa/inet.h>
#include <string_view>

#include "common/number.h"

namespace raft {
namespace {

constexpr std::size_t kHostBytesMax = 253;  // the longest name that DNS allows

// Whether `host` may be a host name or an IPv4 address: it is not empty, and
// has no space, control character or URL delimiter. Only a DNS lookup can tell
// whether the name exists.
bool is_name(const std::string& host) {
  constexpr std::string_view kSyntaxOfUrls = ":/?#[]@%,";
  return !host.empty() && std::ranges::none_of(host, [&](unsigned char c) {
    return c <= ' ' || c == 0x7F ||
           kSyntaxOfUrls.contains(static_cast<char>(c));
  });
}

// Whether `host` is an IPv6 address in brackets, such as "[::1]" or
// "[fe80::1%eth0]".
bool is_ipv6(const std::string& host) {
  if (!host.starts_with('[') || !host.ends_with(']')) return false;
  const std::string address = host.substr(1, host.find_first_of("%]") - 1);
  in6_addr bytes = {};
  return inet_pton(AF_INET6, address.c_str(), &bytes) == 1;
}

}  // namespace

bool is_address(const std::string& address) {
  const std::size_t colon = address.rfind(':');
  if (colon == std::string::npos) return false;
  const std::string host = address.substr(0, colon);
  if (host.size() > kHostBytesMax) return false;
  if (!is_name(host) && !is_ipv6(host)) return false;
  const std::string port = address.substr(colon + 1);
  return port.size() <= 5 && number_in(port, 1, 65535);
}

bool is_numeric(const std::string& address) {
  in_addr ignored = {};
  const std::string host = address.substr(0, address.rfind(':'));
  return address.starts_with('[') ||
         inet_pton(AF_INET, host.c_str(), &ignored) == 1;
}

}  // namespace raft
