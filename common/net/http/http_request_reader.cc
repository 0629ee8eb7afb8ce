#include "common/net/http/http_request_reader.h"

#include <algorithm>
#include <utility>

#include "common/net/http/http_syntax.h"
#include "common/number.h"

namespace raft {
namespace {

constexpr std::size_t kHeadersMax = 100;
constexpr std::size_t kHeadersUsual = 8;  // or fewer

// An idle connection returns the memory of a larger request.
constexpr std::size_t kKeptInputBytes = 16 * 1024;

bool is_version(std::string_view text) {
  const auto is_digit = [](char c) { return '0' <= c && c <= '9'; };
  return text.size() == 8 && text.starts_with("HTTP/") && is_digit(text[5]) &&
         text[6] == '.' && is_digit(text[7]);
}

// Takes the host off "http://host/path", or "https:", which is the form that
// proxies receive. One of them may have ended the client's TLS.
std::string take_host(std::string& target) {
  if (target.starts_with('/')) return "";  // as usual
  for (const std::string_view scheme : {"http://", "https://"}) {
    if (!is_same_word(target.substr(0, scheme.size()), scheme)) continue;
    const std::size_t end =
        std::min(target.find_first_of("/?", scheme.size()), target.size());
    const std::string host = target.substr(scheme.size(), end - scheme.size());
    target.replace(0, end, target.substr(end, 1) == "/" ? "" : "/");
    return host;
  }
  return "";
}

// Whether a header is a condition (RFC 9110 §13, §14.5) that no server here can
// judge: none has an ETag or a date, or changes a part of a value. With a GET,
// a cache may ask whether its old response is still right. It never is.
bool is_condition(std::string_view name, std::string_view value, bool is_read) {
  if (is_same_word(name, "Content-Range")) return true;
  const std::string_view begin = name.substr(0, 3);
  if (!is_same_word(begin, "If-") && !is_same_word(begin, "If")) return false;
  if (!is_read) return true;
  return is_same_word(name, "If-Match") ||
         is_same_word(name, "If-Unmodified-Since") || value == "*";
}

// Whether `codings` names some, and chunked as the last one only: otherwise the
// body has no known end (RFC 9112 §6.3).
bool is_list_of_codings(std::string_view codings) {
  bool has_end = false;
  while (true) {
    const std::size_t comma = std::min(codings.find(','), codings.size());
    const std::string_view name = trimmed(codings.substr(0, comma));
    if (has_end || !is_token(name)) return false;
    has_end = is_same_word(name, "chunked");
    if (comma == codings.size()) return has_end;
    codings.remove_prefix(comma + 1);
  }
}

}  // namespace

void HttpRequestReader::append(std::string_view data) {
  input_.erase(0, taken_);
  taken_ = 0;
  input_ += data;
}

std::optional<HttpRequest> HttpRequestReader::next() {
  while (part_ != Part::kWhole && !error_ && read_part()) {
  }
  if (waiting_bytes() == 0) {
    input_.clear();
    taken_ = 0;
    if (input_.capacity() > kKeptInputBytes) input_.shrink_to_fit();
  }
  if (part_ != Part::kWhole) return std::nullopt;
  if (taken_ > kKeptInputBytes) {
    input_.erase(0, std::exchange(taken_, 0));
    input_.shrink_to_fit();
  }
  part_ = Part::kHead;
  is_expectant_ = false;
  head_bytes_ = 0;
  return std::exchange(request_, {});
}

std::size_t HttpRequestReader::missing_bytes() const {
  if (part_ != Part::kData) return 0;
  return data_bytes_ - std::min(data_bytes_, waiting_bytes());
}

std::size_t HttpRequestReader::request_bytes_max() const {
  const bool has_length = part_ == Part::kData && !is_chunked_;
  return has_length ? held_bytes() + missing_bytes()
                    : head_bytes_max_ + body_bytes_max_;
}

void HttpRequestReader::discard() {
  std::exchange(input_, {});
  std::exchange(request_, {});
  taken_ = 0;
}

bool HttpRequestReader::take_expectation() {
  return std::exchange(is_expectant_, false);
}

bool HttpRequestReader::read_part() {
  switch (part_) {
    case Part::kHead:
      return read_head();
    case Part::kData:
      return read_data();
    case Part::kDataEnd:
      return read_data_end();
    case Part::kChunkSize:
      return read_chunk_size();
    case Part::kTrailers:
      return read_trailers();
    case Part::kWhole:
      break;
  }
  return false;
}

bool HttpRequestReader::read_head() {
  // Empty lines before a request are ignored (RFC 9112 §2.2).
  while (rest().starts_with('\n') || rest().starts_with("\r\n")) {
    taken_ += rest()[0] == '\n' ? 1 : 2;
  }
  is_head_ = rest().starts_with("HEAD ");
  // A client that has sent a JSON line waits, and will never complete a head.
  if (rest().starts_with('{')) return fail(400, "not an HTTP/1.1 request");
  const auto size = head_size(rest(), searched_);
  if (size.value_or(waiting_bytes()) > head_bytes_max_) return fail_long_head();
  if (!size) {
    // The end may begin with the last bytes that are here.
    searched_ = waiting_bytes() - std::min<std::size_t>(waiting_bytes(), 2);
    return false;
  }
  const std::string_view head = rest().substr(0, *size);
  taken_ += *size;
  head_bytes_ = *size;
  searched_ = 0;
  return parse_head(head) && apply_headers() && choose_framing();
}

// Not by Poco's HTTPRequest, which accepts header lines without a colon, lines
// that continue in the next one, and encoded words.
bool HttpRequestReader::parse_head(std::string_view head) {
  if (!parse_request_line(take_line(head))) return false;
  request_.headers.reserve(kHeadersUsual);
  for (std::string_view line = take_line(head); !line.empty();
       line = take_line(head)) {
    const std::size_t colon = std::min(line.find(':'), line.size());
    const std::string_view name = line.substr(0, colon);
    if (colon == line.size() || !is_token(name) ||
        has_control_character(line)) {
      return fail(400, "malformed header line");
    }
    if (request_.headers.size() == kHeadersMax) {
      return fail(
          431,
          "a request may have " + std::to_string(kHeadersMax) + " headers");
    }
    request_.headers.emplace_back(name, trimmed(line.substr(colon + 1)));
  }
  return true;
}

// "GET /path HTTP/1.1", with one space between the words.
bool HttpRequestReader::parse_request_line(std::string_view line) {
  const std::size_t first = std::min(line.find(' '), line.size());
  const std::size_t last = std::min(line.rfind(' '), line.size());
  const std::string_view method = line.substr(0, first);
  const std::string_view version = line.substr(std::min(last + 1, line.size()));
  if (!is_token(method) || first == last || !is_version(version)) {
    return fail(400, "not an HTTP/1.1 request");
  }
  if (version != "HTTP/1.1" && version != "HTTP/1.0") {
    return fail(505, "only HTTP/1.1 is supported");
  }
  is_http_1_0_ = version == "HTTP/1.0";
  const std::string_view target = line.substr(first + 1, last - first - 1);
  request_.method = method;
  request_.target = target;
  host_ = take_host(request_.target);
  if (!request_.target.starts_with('/') || has_control_character(target) ||
      target.find_first_of(" \t") != std::string_view::npos) {
    return fail(400, "the request target is not a path");
  }
  return true;
}

// Connection, Expect, Host and conditions.
bool HttpRequestReader::apply_headers() {
  int hosts = 0;
  is_kept_alive_ = !is_http_1_0_;
  for (auto& [name, value] : request_.headers) {
    if (is_same_word(name, "Connection")) {
      if (has_word(value, "close")) is_kept_alive_ = false;
    } else if (is_same_word(name, "Expect")) {
      is_expectant_ = !is_http_1_0_ && is_same_word(value, "100-continue");
      if (!value.empty() && !is_same_word(value, "100-continue")) {
        return fail(417, "the only supported Expect is 100-continue");
      }
    } else if (is_same_word(name, "Host")) {
      if (!host_.empty()) value = host_;  // it counts (RFC 9112 §3.2.2)
      if (!is_host(value)) return fail(400, "the header Host names no host");
      ++hosts;
    } else if (is_condition(name, value, is_read())) {
      return fail(400,
                  "no condition in the header " + name +
                      " is supported; for a conditional write, put "
                      "\"expected\" in the body");
    }
  }
  if (hosts == 1 || (hosts == 0 && is_http_1_0_)) return true;
  return fail(400, "a request needs one Host header");
}

// How long is the body? Two lengths are an attempt to hide a request: request
// smuggling (RFC 9112 §6.3).
bool HttpRequestReader::choose_framing() {
  std::optional<std::string_view> length;
  std::optional<std::string_view> coding;
  for (const auto& [name, value] : request_.headers) {
    const bool is_length = is_same_word(name, "Content-Length");
    if (!is_length && !is_same_word(name, "Transfer-Encoding")) continue;
    if (length || coding) {
      return fail(400, "more than one of Content-Length and Transfer-Encoding");
    }
    (is_length ? length : coding) = value;
  }
  is_chunked_ = coding.has_value();
  data_bytes_ = 0;
  extra_bytes_ = 0;
  part_ = is_chunked_ ? Part::kChunkSize : Part::kData;
  if (coding) return check_coding(*coding);
  if (length) return choose_length(*length);
  // Some programs send the body of a DELETE without its length. The rest of the
  // request would be another one.
  if (is_read() || !rest().starts_with('{')) return true;
  return fail(411, "a body needs a Content-Length");
}

bool HttpRequestReader::check_coding(std::string_view coding) {
  if (!is_http_1_0_ && is_same_word(coding, "chunked")) return true;
  // One that this server lacks is not the client's mistake (RFC 9112 §6.1).
  const bool is_valid = !is_http_1_0_ && is_list_of_codings(coding);
  return fail(is_valid ? 501 : 400,
              "the only supported Transfer-Encoding is chunked");
}

bool HttpRequestReader::choose_length(std::string_view length) {
  if (length.empty() ||
      length.find_first_not_of("0123456789") != std::string_view::npos) {
    return fail(400, "Content-Length is not a valid number");
  }
  const auto bytes = number_in(length);
  if (!bytes || *bytes > body_bytes_max_) return fail_too_large();
  data_bytes_ = *bytes;
  return true;
}

bool HttpRequestReader::read_data() {
  const std::size_t bytes = std::min(data_bytes_, waiting_bytes());
  request_.body += rest().substr(0, bytes);
  taken_ += bytes;
  data_bytes_ -= bytes;
  if (data_bytes_ > 0) return false;
  part_ = is_chunked_ ? Part::kDataEnd : Part::kWhole;
  return true;
}

bool HttpRequestReader::read_data_end() {
  if (waiting_bytes() < 2) return false;
  if (!rest().starts_with("\r\n")) {
    return fail(400, "a chunk is longer than its size");
  }
  taken_ += 2;
  part_ = Part::kChunkSize;
  return true;
}

// The size of a chunk in hexadecimal, before its data. After the chunk of size
// 0 come trailers, which are ignored, and an empty line (RFC 9112 §7.1).
bool HttpRequestReader::read_chunk_size() {
  const auto line = take_chunk_line();
  if (!line) return false;
  const std::string_view digits = trimmed(line->substr(0, line->find(';')));
  const auto size = number_in(digits, 0, SIZE_MAX, 16);
  if (!size || !line->starts_with(digits)) {
    return fail(400, "a chunk's size is not a valid number");
  }
  if (*size > body_bytes_max_ - request_.body.size()) return fail_too_large();
  data_bytes_ = *size;
  part_ = *size == 0 ? Part::kTrailers : Part::kData;
  return count_extra(line->size() - digits.size());
}

bool HttpRequestReader::read_trailers() {
  const auto line = take_chunk_line();
  if (!line) return false;
  if (line->empty()) part_ = Part::kWhole;
  return count_extra(line->size());
}

// Between chunks only CR LF ends a line: every program must see the same end of
// the body.
std::optional<std::string_view> HttpRequestReader::take_chunk_line() {
  const std::size_t end = std::min(rest().find('\n'), waiting_bytes());
  if (end > kChunkLineBytesMax) {
    fail(400, "a line between the chunks is too long");
    return std::nullopt;
  }
  if (end == waiting_bytes()) return std::nullopt;
  std::string_view line = rest().substr(0, end);
  taken_ += end + 1;
  if (!line.ends_with('\r') ||
      has_control_character(line.substr(0, line.size() - 1))) {
    fail(400, "a line between the chunks does not end");
    return std::nullopt;
  }
  line.remove_suffix(1);
  return line;
}

// Otherwise the bytes around a small body could go on for ever.
bool HttpRequestReader::count_extra(std::size_t bytes) {
  extra_bytes_ += bytes;
  if (extra_bytes_ <= head_bytes_max_) return true;
  return fail(431, "too many bytes of chunk framing");
}

bool HttpRequestReader::fail(int status, const std::string& message) {
  error_ = HttpError{.status = status, .message = message};
  return false;
}

bool HttpRequestReader::fail_too_large() {
  fail(413, "a body may have " + std::to_string(body_bytes_max_) + " bytes");
  error_->code = "too_large";
  return false;
}

// A request line that is too long has a status of its own (RFC 9112 §3).
bool HttpRequestReader::fail_long_head() {
  const bool has_line = rest().find('\n') < head_bytes_max_;
  return fail(has_line ? 431 : 414,
              "request line and headers may have " +
                  std::to_string(head_bytes_max_) + " bytes");
}

std::string_view HttpRequestReader::rest() const {
  return std::string_view(input_).substr(taken_);
}

}  // namespace raft
