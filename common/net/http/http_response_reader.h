// Parses HTTP/1.1 responses as their bytes arrive (RFC 9112), with limits.
//
//   reader.input() += data;
//   while (auto response = reader.next()) …
//
// Belongs to one thread at a time.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "../../result.h"
#include "http.h"

namespace raft {

// The error for a server that speaks the protocol of the first stages.
inline constexpr char kJsonLineError[] =
    "the server's response is not HTTP/1.1 but a JSON line (does it run "
    "another stage?)";

class HttpResponseReader {
 public:
  // Limits: status line and headers; the decoded body.
  static constexpr std::size_t kHeadBytesMax = 64 * 1024;
  static constexpr std::size_t kBodyBytesMax = 32 * 1024 * 1024;

  // Where received bytes are to be appended.
  std::string& input() { return input_; }

  // The server has ended the connection. REQUIRES: nothing is appended after
  // it.
  void end() { has_ended_ = true; }

  // The next response with a status of 200 or above; nothing if a part of it is
  // missing, or after an error. REQUIRES: it answers no HEAD and no CONNECT.
  std::optional<HttpResponse> next();

  // Why the bytes are no HTTP, or that the connection has ended too early. The
  // message is empty without an error.
  const Error& error() const { return error_; }

  // True if bytes have come that next() has not used.
  bool has_input() const { return !input_.empty(); }

  // True if the connection can be used again: no bytes are left over, and the
  // server has not announced that it closes the connection.
  bool is_reusable() const { return input_.empty() && is_kept_alive_; }

 private:
  enum class Part { kHead, kBody, kChunks, kToTheEnd };

  bool read_head();
  bool read_body();
  bool read_chunks();
  bool read_to_the_end();
  bool parse_head(std::string_view head);
  bool parse_status_line(std::string_view line);
  bool choose_framing();
  bool fail(const std::string& message, ErrorCause cause = ErrorCause::kOther);

  std::string input_;  // not used yet
  std::size_t searched_ = 0;  // the head does not end before this
  Part part_ = Part::kHead;
  HttpResponse response_;
  std::size_t body_bytes_ = 0;  // of kBody
  bool has_last_chunk_ = false;
  bool is_kept_alive_ = true;
  bool has_ended_ = false;
  Error error_;
};

}  // namespace raft
