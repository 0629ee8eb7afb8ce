// Tests HttpRequestReader with random requests, in all the ways that a body may
// be framed. The generator knows what its bytes mean, so the test needs no
// second parser.
//
// Belongs to one thread at a time.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <random>
#include <set>
#include <sstream>
#include <string>

#include "common/net/http/http_request_reader.h"
#include "tests/support/test.h"

namespace raft {

enum class LastRequest { kValid, kFaulty };

class DrawnRequests {
 public:
  DrawnRequests(unsigned seed, LastRequest last) : random_(seed) {
    while (below(2) == 0) add_request(LastRequest::kValid);
    add_request(last);
  }

  // Feeds `bytes` to a reader in random pieces. Returns what the reader finds,
  // in the format of `meaning`.
  std::string read() {
    HttpRequestReader reader(kHeadBytesMax, kBodyBytesMax);
    std::string found;
    const auto piece_max = one_of<std::size_t>({1, 7, 1000});
    for (std::size_t at = 0, size = 0; at < bytes.size(); at += size) {
      size = 1 + below(piece_max);
      reader.append(bytes.substr(at, size));
      while (const auto one = reader.next()) found += "[" + one->body + "]";
      if (const auto& error = reader.error()) {
        return found + "status " + std::to_string(error->status);
      }
    }
    return found;
  }

  std::string bytes;
  std::string meaning;  // each body in brackets, and then the status of a fault
  std::string rule = "Each body must arrive unchanged.";
  std::set<std::string> remarks;  // on what is special about the bytes

 private:
  static constexpr std::size_t kHeadBytesMax = 100;
  static constexpr std::size_t kBodyBytesMax = 40;

  std::size_t below(std::size_t count) { return random_() % count; }

  template <typename T>
  T one_of(std::initializer_list<T> all) {
    return all.begin()[below(all.size())];
  }

  // Returns a random body, made of bytes that a reader could mistake for
  // framing.
  std::string data(std::size_t size) {
    std::string all;
    while (all.size() < size)
      all += one_of<std::string>({"a", "\r\n", "0", ";", {'\0'}});
    return all.substr(0, size);
  }

  // Returns `text` one time in six, and otherwise "". `remark` explains the
  // text in the report of a failure.
  std::string seldom(const char* text, const char* remark) {
    if (below(6) != 0) return "";
    remarks.insert(remark);
    return text;
  }

  std::string size_line(std::uint64_t size) {
    std::ostringstream digits;
    if (below(2) == 0) digits << std::uppercase;
    digits << seldom(one_of({"0", "00000000000000000"}),
                     "A size may have leading zeros: only its value counts.")
           << std::hex << size;
    if (size > 9 && size <= kBodyBytesMax + 1)
      remarks.insert("A size is hexadecimal, in either case.");
    std::string extra =
        seldom(one_of({" ", "\t"}), "Blanks may follow a size.");
    extra += seldom(one_of({";", ";x"}),
                    "A ';' begins an extension, which is ignored.");
    extra += seldom(one_of({";x=1;y=2", ";x=\";\""}),
                    "A line may have several ';': its size ends at the first.");
    extra_bytes_ += extra.size();
    return digits.str() + extra;
  }

  // Pads the current size line, until the request's size lines have `total`
  // bytes besides their digits.
  void add_extra(std::size_t total) {
    remarks.insert("Besides digits, the size lines have " +
                   std::to_string(total) + " bytes; the limit is " +
                   std::to_string(kHeadBytesMax) + ".");
    std::string extra(total - extra_bytes_, one_of({' ', '\t', 'x', ';'}));
    if (extra[0] == 'x') extra[0] = ';';
    if (below(2) == 0) extra.back() = ';';
    bytes += extra;
  }

  void add_request(LastRequest kind) {
    extra_bytes_ = 0;
    bytes += "PUT / HTTP/1.1\r\nHost: a\r\n";
    const std::string body =
        data(one_of<std::size_t>({0, 1, 3, 11, 17, kBodyBytesMax}));
    if (body.size() == kBodyBytesMax) {
      remarks.insert("A body of exactly body_bytes_max_ is allowed.");
    }
    if (kind == LastRequest::kValid && below(3) == 0) {
      bytes += "Content-Length: " + std::to_string(body.size()) + "\r\n\r\n";
      bytes += body;
    } else {
      add_chunks(body);
      if (kind == LastRequest::kFaulty) return add_fault(body.size());
      bytes += size_line(0);
      const bool is_full = below(8) == 0;
      if (is_full) add_extra(kHeadBytesMax);
      bytes += is_full ? "" : seldom("\r\nA: b", "Trailers follow size 0.");
      bytes += "\r\n\r\n";
    }
    meaning += "[" + body + "]";
  }

  void add_chunks(const std::string& body) {
    bytes += "Transfer-Encoding: chunked\r\n\r\n";
    std::size_t sent = 0;
    for (int left = 3; sent < body.size(); --left) {
      const std::size_t rest = body.size() - sent;
      const std::size_t size = left == 1 ? rest : 1 + below(rest);
      bytes += size_line(size) + "\r\n" + body.substr(sent, size) + "\r\n";
      sent += size;
    }
  }

  void add_fault(std::size_t body_bytes) {
    const std::size_t room = kBodyBytesMax - body_bytes;
    const std::size_t kind = below(3);
    if (kind == 0) {
      rule =
          "A chunk's size must be a hexadecimal number of 64 bits, and nothing "
          "else.";
      bytes += one_of(
          {"", "g", "1g", "-1", "+1", "0x1", " 1", "1 2", "10000000000000000"});
      bytes += one_of({"", ";x"});
      meaning += "status 400";
    } else if (kind == 1) {
      const auto size = one_of<std::uint64_t>(
          {room + 1, 1ULL << 31, 1ULL << 32, 1ULL << 63, UINT64_MAX});
      rule = "The last chunk announces " + std::to_string(size) +
             " bytes, and the body has room for " + std::to_string(room) + "." +
             (size > room + 1
                  ? " Does so large a number survive each conversion and sum?"
                  : "");
      bytes += size_line(size);
      meaning += "status 413";
    } else {
      rule = "Extensions and blanks count in each size line, also the last.";
      bytes += size_line(below(2) == 0 ? 0 : room);
      add_extra(kHeadBytesMax + 1);
      meaning += "status 431";
    }
    bytes += "\r\n";
  }

  std::mt19937 random_;
  std::size_t extra_bytes_ = 0;  // of this request
};

inline std::string escaped(const std::string& bytes) {
  std::string text;
  for (const char byte : bytes) {
    if (byte >= ' ') text += byte;
    if (byte == '\0') text += "\\0";
    if (byte == '\t') text += "\\t";
    if (byte == '\n') text += "\\n";
    if (byte == '\r') text += "\\r";
  }
  return text;
}

// Formats `bytes` as one string literal for each line, so that a terminal can
// wrap between them.
inline std::string literals_of(const std::string& bytes) {
  std::istringstream lines(bytes);
  std::string text;
  for (std::string line; std::getline(lines, line);) {
    text += " \"" + escaped(lines.eof() ? line : line + '\n') + '"';
  }
  return text;
}

// Tries a thousand draws, and fails with the shortest one that is misread.
inline void check_drawn_requests(LastRequest last) {
  std::optional<DrawnRequests> shortest;
  for (unsigned seed = 0; seed < 1000; ++seed) {
    const DrawnRequests one(seed, last);
    if (shortest && shortest->bytes.size() <= one.bytes.size()) continue;
    if (DrawnRequests(one).read() != one.meaning) shortest = one;
  }
  if (!shortest) return;
  std::string message = shortest->rule;
  if (!shortest->remarks.empty()) message += "\nAlso true of this input:";
  for (const std::string& remark : shortest->remarks) message += " " + remark;
  const std::string found = escaped(shortest->read());
  CPPUNIT_ASSERT_EQUAL_MESSAGE(
      message + "\nThe input:" + literals_of(shortest->bytes),
      escaped(shortest->meaning),
      found.empty() ? "no request, and no error" : found);
}

}  // namespace raft
