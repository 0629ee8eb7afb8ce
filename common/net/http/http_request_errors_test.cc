// What is no request, or too large for one, or could be read in two ways.
#include <vector>

#include "common/net/http/http_request_reader.h"
#include "tests/support/test.h"

namespace raft::http_request_errors_test {

using namespace std::string_literals;

constexpr std::size_t kHeadBytesMax = 2000;
constexpr std::size_t kBodyBytesMax = 10;

// The error in `bytes` that arrive in pieces of `piece` bytes, as status and
// code; how many requests came before it, if any did.
std::string error_of(const std::string& bytes, std::size_t piece) {
  HttpRequestReader reader(kHeadBytesMax, kBodyBytesMax);
  int requests = 0;
  for (std::size_t at = 0; at < bytes.size(); at += piece) {
    reader.append(std::string_view(bytes).substr(at, piece));
    while (reader.next()) ++requests;
  }
  std::string text = requests == 0 ? "" : std::to_string(requests) + ", ";
  if (!reader.error()) return text + "none";
  CPPUNIT_ASSERT(!reader.error()->message.empty());
  return text + std::to_string(reader.error()->status) + " " +
         reader.error()->code;
}

void expect(const std::string& expected,
            const std::vector<std::string>& requests) {
  for (const std::string& bytes : requests) {
    for (const std::size_t piece :
         {std::size_t{1}, std::size_t{7}, bytes.size()}) {
      CPPUNIT_ASSERT_EQUAL_MESSAGE(
          bytes.substr(0, 200), expected, error_of(bytes, piece));
    }
  }
}

// The requests that begin with each of `lines`.
std::vector<std::string> with_lines(const std::vector<std::string>& lines) {
  std::vector<std::string> requests;
  for (const auto& line : lines)
    requests.push_back(line + "\r\nHost: h\r\n\r\n");
  return requests;
}

// Those that have each of `headers`.
std::vector<std::string> with_headers(const std::vector<std::string>& headers) {
  std::vector<std::string> requests;
  for (const std::string& header : headers) {
    requests.push_back("PUT /k HTTP/1.1\r\nHost: h\r\n" + header + "\r\n\r\n");
  }
  return requests;
}

// Those with each of `bodies`, which are to be chunks.
std::vector<std::string> in_chunks(const std::vector<std::string>& bodies) {
  std::vector<std::string> requests;
  for (const std::string& body : bodies) {
    requests.push_back(with_headers({"Transfer-Encoding: chunked"})[0] + body);
  }
  return requests;
}

TEST(a_malformed_request_line) {
  expect("400 bad_request",
         with_lines({"GET",
                     "GET /",
                     " GET / HTTP/1.1",
                     "GET  HTTP/1.1",
                     "GET / HTTP/1.1 ",
                     "GET / HTTP/1.1 more",
                     "GET\t/\tHTTP/1.1",
                     "GET\r/\rHTTP/1.1",
                     "G(T / HTTP/1.1",
                     "G\xC3\x89T / HTTP/1.1",
                     "\0GET / HTTP/1.1"s,
                     "GET / HTTP/1.",
                     "GET / HTTP/11",
                     "GET / HTTP/1.10",
                     "GET / HTTP/x.1",
                     "GET / HTTP/1,1",
                     "GET / HTTP/1.-",
                     "GET / http/1.1",
                     "GET / HTTPS/1.1",
                     "hello",
                     "\0\1\2\3"s,
                     "SSH-2.0-OpenSSH_9.2",
                     "{\"op\":\"get\",\"key\":\"k\"}"}));
  // A handshake of TLS.
  expect("400 bad_request", {"\x16\x03\x01\x02\n\x01\x01\n\n"});
}

// The second is how HTTP/2 begins.
TEST(another_version) {
  expect("505 bad_request",
         with_lines({"GET / HTTP/2.0",
                     "PRI * HTTP/2.0",
                     "GET / HTTP/0.9",
                     "GET / HTTP/1.2",
                     "GET / HTTP/3.1"}));
}

TEST(a_target_that_is_no_path) {
  expect("400 bad_request",
         with_lines({"GET  / HTTP/1.1",
                     "GET /  HTTP/1.1",
                     "GET /a b HTTP/1.1",
                     "GET /a\tb HTTP/1.1",
                     "GET /a\rb HTTP/1.1",
                     "GET /a\0b HTTP/1.1"s,
                     "GET /a\x7F HTTP/1.1",
                     "GET a HTTP/1.1",
                     "GET ?a HTTP/1.1",
                     "GET ftp://h/ HTTP/1.1",
                     "GET * HTTP/1.1",
                     "OPTIONS * HTTP/1.1",
                     "CONNECT h:80 HTTP/1.1"}));
}

// White space before the colon, a line that goes on in the next one, and a
// bare \r have all been used for smuggling (RFC 9112 §5.1, §5.2, §2.2).
TEST(a_malformed_header_line) {
  expect("400 bad_request",
         with_headers({"a",
                       ": b",
                       "a : b",
                       "a\t: b",
                       " a: b",
                       "a: b\r\n c",
                       "a: b\r\n\tc: d",
                       "a\xC3\xA9: b",
                       "a[]: b",
                       "a: b\rc: d",
                       "a: b\r\r\nc: d",
                       "a\0b: c"s,
                       "a: \0"s,
                       "a: \a",
                       "a: \x1B",
                       "a: \x7F",
                       "Transfer-Encoding : chunked",
                       "Content-Length: 1\r\n 0",
                       "Content-Length\r: 10"}));
}

// RFC 9112 §3.2. HTTP/1.0 needs none.
TEST(a_request_without_a_host_or_with_two) {
  expect("400 bad_request",
         {"GET / HTTP/1.1\r\n\r\n",
          "GET / HTTP/1.1\r\nHost: a\r\nhost: a\r\n\r\n",
          "GET / HTTP/1.0\r\nHost: a\r\nHost: b\r\n\r\n"});
}

// RFC 9112 §3.2.
TEST(a_host_that_is_none) {
  std::vector<std::string> requests;
  for (const std::string host : {"a b",
                                 "a/b",
                                 "a?b",
                                 "a#b",
                                 "me@a",
                                 "a:b",
                                 "a:1:2",
                                 "[::1",
                                 "[::1]1",
                                 "[::1]:x",
                                 "::1",
                                 "a, b",
                                 "\"a\"",
                                 "\xC3\xA9"}) {
    requests.push_back("GET / HTTP/1.1\r\nHost: " + host + "\r\n\r\n");
  }
  expect("400 bad_request", requests);
  expect("400 bad_request", with_lines({"GET http://me@a/ HTTP/1.1"}));
}

// Whoever sends one relies on it (RFC 9110 §13, §14.5), and no server here can
// judge it.
TEST(a_condition_in_a_header) {
  std::vector<std::string> requests;
  for (const std::string header : {"If: ([\"1\"])",
                                   "If-Match: *",
                                   "If-Match: \"1\"",
                                   "if-none-match: *",
                                   "If-None-Match: \"1\"",
                                   "If-Modified-Since: x",
                                   "If-Unmodified-Since: x",
                                   "If-Range: \"1\"",
                                   "If-New: x",
                                   "Content-Range: bytes 0-1/2"}) {
    for (const std::string method : {"PUT", "POST", "DELETE", "PATCH"}) {
      requests.push_back(method + " /k HTTP/1.1\r\nHost: h\r\n" + header +
                         "\r\n\r\n");
    }
  }
  for (const std::string header :
       {"If-Match: \"1\"", "If-None-Match: *", "If-Unmodified-Since: x"}) {
    for (const std::string method : {"GET", "HEAD"}) {
      requests.push_back(method + " /k HTTP/1.1\r\nHost: h\r\n" + header +
                         "\r\n\r\n");
    }
  }
  expect("400 bad_request", requests);
}

// RFC 9110 §10.1.1.
TEST(an_unknown_expectation) {
  expect("417 bad_request",
         with_headers({"Expect: 200-ok", "Expect: 100-continue, more"}));
}

// Node.js does so with that of a DELETE. Without it, the request would have no
// condition.
TEST(a_body_without_a_length) {
  HttpRequestReader reader(kHeadBytesMax, kBodyBytesMax);
  reader.append("DELETE /k HTTP/1.1\r\nHost: h\r\n\r\n{\"expected\":\"me\"}");
  CPPUNIT_ASSERT(!reader.next());
  CPPUNIT_ASSERT_EQUAL(411, reader.error()->status);
}

// Two programs might each believe another one (RFC 9112 §6.1, §6.3).
TEST(two_lengths) {
  expect(
      "400 bad_request",
      with_headers({"Content-Length: 2\r\nContent-Length: 2",
                    "Content-Length: 2\r\ncontent-length: 3",
                    "Content-Length: 2, 2",
                    "Content-Length: 2,2",
                    "Content-Length: 2\r\nTransfer-Encoding: chunked",
                    "Transfer-Encoding: chunked\r\nContent-Length: 2",
                    "Transfer-Encoding: chunked\r\nTransfer-Encoding: chunked",
                    "Transfer-Encoding: identity\r\nContent-Length: 2"}));
}

TEST(a_length_that_is_no_number) {
  expect("400 bad_request",
         with_headers({"Content-Length:",
                       "Content-Length: +2",
                       "Content-Length: -1",
                       "Content-Length: 0x2",
                       "Content-Length: 2.0",
                       "Content-Length: 1e1",
                       "Content-Length: 1 0",
                       "Content-Length: \xC2\xB2",
                       "Content-Length: two"}));
}

// RFC 9112 §6.1: the server may not be up to it, but the request is valid.
TEST(an_unknown_coding) {
  expect("501 bad_request",
         with_headers({"Transfer-Encoding: gzip, chunked",
                       "Transfer-Encoding: br,gzip,CHUNKED"}));
}

// RFC 9112 §6.3: nobody can tell where such a body ends.
TEST(a_last_coding_other_than_chunked) {
  expect("400 bad_request",
         with_headers({"Transfer-Encoding: gzip",
                       "Transfer-Encoding: identity",
                       "Transfer-Encoding: xchunked",
                       "Transfer-Encoding: br,gzip"}));
}

// HTTP/1.0 knows no coding at all (RFC 9112 §6.1).
TEST(malformed_codings) {
  expect("400 bad_request",
         with_headers({"Transfer-Encoding:",
                       "Transfer-Encoding: gzip,",
                       "Transfer-Encoding: chunked, chunked",
                       "Transfer-Encoding: chunked, identity",
                       "Transfer-Encoding: \"chunked\"",
                       "Transfer-Encoding: chunked;q=1",
                       "Transfer-Encoding: \vchunked"}));
  expect("400 bad_request",
         {"PUT / HTTP/1.0\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n"});
}

// By one byte, with its end and without.
TEST(a_head_that_is_too_large) {
  const std::string begin = "GET / HTTP/1.1\r\nHost: h\r\nx: ";
  const std::string value(kHeadBytesMax - begin.size() - 4 + 1, 'x');

  expect("431 bad_request",
         {begin + value + "\r\n\r\n",
          begin + std::string(kHeadBytesMax - begin.size() + 1, 'x')});
  expect("414 bad_request",
         {"GET /" + std::string(kHeadBytesMax, 'x') + " HTTP/1.1\r\n\r\n",
          "GET /" + std::string(kHeadBytesMax, 'x'),
          std::string(kHeadBytesMax + 1, 'x')});
  expect("none", {std::string(kHeadBytesMax, 'x')});
}

// They are few bytes, but much memory.
TEST(too_many_headers) {
  std::string headers = "a:";
  for (int i = 2; i < 100; ++i) headers += "\r\na:";

  expect("1, none", with_headers({headers}));
  expect("431 bad_request", with_headers({headers + "\r\na:"}));
}

// Before any of it is read.
TEST(a_body_that_is_too_large) {
  expect("413 too_large",
         with_headers({"Content-Length: 11",
                       "Content-Length: 18446744073709551615",
                       "Content-Length: 99999999999999999999999",
                       "Content-Length: 11\r\nExpect: 100-continue"}));
  expect("413 too_large",
         in_chunks({"b\r\n",
                    "a\r\n0123456789\r\n1\r\n",
                    "ffffffffffffffff\r\n",
                    "1\r\na\r\nffffffffffffffff\r\n"}));
}

// There a bare newline ends no line, and nothing is guessed (RFC 9112 §7.1).
TEST(malformed_chunks) {
  expect("400 bad_request",
         in_chunks({"\r\n",
                    "x\r\n",
                    "-1\r\n",
                    "+1\r\n",
                    "0x1\r\n",
                    " 1\r\n",
                    ";a\r\n",
                    "1 2\r\n",
                    "fffffffffffffffff\r\n",
                    "1\n",
                    "1;a\n\r\n",
                    "1\r\r\n",
                    "1;\0\r\n"s,
                    "1\r\nab\r\n",
                    "1\r\nabc",
                    "1\r\na\n\n",
                    "1\r\naX\n",
                    "1\r\na\r\r\n",
                    "2\r\na\r\n0\r\n\r\n",
                    "0\n\n",
                    "0\r\n\n",
                    "0\r\nX: y\n\r\n",
                    "1;" + std::string(1024, 'x')}));
}

// A small body may not go on for ever.
TEST(too_much_beside_the_chunks) {
  std::string extensions;
  std::string trailers = "0\r\n";
  for (int i = 0; i < 3; ++i) {
    extensions += "1;" + std::string(999, 'x') + "\r\na\r\n";
    trailers += "x:" + std::string(999, 'x') + "\r\n";
  }

  expect("431 bad_request", in_chunks({extensions, trailers}));
}

// It might be the rest of a body.
TEST(bytes_after_an_error_are_ignored) {
  const std::string get = "GET / HTTP/1.1\r\nHost: h\r\n\r\n";

  expect("1, 400 bad_request", {get + "nonsense\r\n\r\n" + get + get});
  expect("413 too_large", {with_headers({"Content-Length: 99"})[0] + get});
}

TEST(a_json_line_is_refused_although_no_empty_line_follows) {
  expect("400 bad_request", {"{\"op\":\"status\"}\n"});
}

}  // namespace raft::http_request_errors_test
