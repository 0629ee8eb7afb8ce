// HTTP/1.1 requests and responses as plain values, for http_server.h and
// http_connection.h.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace raft {

// Names and values in the order in which they stand in a message. HttpServer
// and HttpConnection add the framing themselves (Content-Length, Connection).
using HttpHeaders = std::vector<std::pair<std::string, std::string>>;

// The value of the first header called `name`, in upper or lower case; nothing
// if there is none.
std::optional<std::string> header_in(const HttpHeaders& headers,
                                     std::string_view name);

struct HttpRequest {
  std::string method = "GET";
  std::string target = "/";  // path and query as they travel, percent-encoded
  HttpHeaders headers = {};
  std::string body = {};
  bool was_head = false;  // a HEAD, whose `method` was changed to GET
  bool may_write = true;  // false if the client's certificate forbids writes

  // The target up to the first '?', and what follows it ("" if there is none).
  std::string_view path() const;
  std::string_view query() const;

  bool is_read() const { return method == "GET" || method == "HEAD"; }
};

struct HttpResponse {
  using Take = std::function<void(std::string)>;

  int status = 200;
  HttpHeaders headers = {};
  std::string body = {};

  // For a server that sends more than it wants to have in memory: so many bytes
  // follow `body`. Each time when the client has taken what was sent,
  // `read_rest` gets the number of bytes that are left. It passes the next of
  // them to `take`, at once or from another thread. With none the connection
  // ends. It must not block.
  std::uint64_t rest_bytes = 0;
  std::function<void(std::uint64_t bytes_left, const Take& take)> read_rest =
      {};

  // With status 307: where the same request belongs, as HOST:PORT/TARGET. The
  // server makes it a Location, with "https:" for a client that uses TLS.
  std::string redirect = {};

  // The server begins no further request of this connection, and closes it.
  bool is_last = false;
};

// The server to which a redirection (307) leads: HOST:PORT in its Location of
// "http://HOST:PORT/…", or "https:". Empty for any other response or Location.
std::string redirected_to(const HttpResponse& response);

// `text` with all bytes but letters, digits and "-._~" as %XX: one segment of a
// path, or a name or value of a query.
std::string percent_encode(std::string_view text);

// The inverse; nothing if a '%' is not followed by two hexadecimal digits. A
// '+' stays a '+'.
std::optional<std::string> percent_decode(std::string_view text);

// The names and values of a query "a=1&b=2", decoded; nothing if one of them
// can't be decoded. A '+' is a space. A name without '=' has the value "".
std::optional<HttpHeaders> split_query(std::string_view query);

}  // namespace raft
