// --trace FILE: one JSON object per protocol event, one event a line.
//
//   {"event":"send","node":1,"time_us":…,"clock":17,"to":2,"type":"…"}
//
// `time_us` is the wall clock in microseconds, or a simulator's virtual time.
// `clock` is a Lamport clock: an event that can have caused another one has the
// smaller number, also on another node. For that, each message carries the
// clock of its sender.
//
// //tools:timeline draws these events, with their own fields, and lists all
// others:
//
//   start          term, voted_for, last_index, snapshot_index: read from the
//                  disk when the node started; its first event
//   send           to, type, and the message's own fields
//   receive        from, sent, type, … ; `sent` is the clock of the send
//   drop           to, type, … : the sender gives up on a message; or from,
//                  sent, type, … : the receiver throws it away
//   role           role (follower, candidate, leader), term
//   term           term: a new current_term
//   vote           term, for: a vote given, to itself too
//   append         first_index, last_index: entries written to the log, in
//                  place of all from first_index on
//   commit         index: the new commit_index
//   apply          index, command
//   snapshot       index, first_log_index, is_installed: the log begins anew
//                  after a snapshot, the node's own or the leader's
//   configuration  index, members, new_members (while joint)
//
// A node whose launcher has a console also writes them to a pipe, with or
// without a file; see trace_pipe.h. With --log-level trace, each message is
// also logged as a sentence: see event_text.h.
//
// Any thread may call; the lines of one node are in the order of their clocks.
#pragma once

#include <cstdint>
#include <cstdio>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>
#include <type_traits>

#include "common/json.h"
#include "common/node_id.h"
#include "common/trace/trace_pipe.h"

namespace raft {

// The wall clock, in microseconds since 1970.
std::uint64_t wall_clock_us();

class Trace {
 public:
  // Appends to `file`; an empty name keeps the clock but writes nothing. Ends
  // the process with a clear line when the file can't be opened. When it can't
  // be written later, as on a full disk, the process goes on and says so once.
  // `now` tells the time in microseconds, instead of the wall clock.
  Trace(const std::string& file,
        NodeId node,
        std::function<std::uint64_t()> now = {});
  ~Trace();

  // Writes the event with its own `fields` and returns its clock.
  std::uint64_t write(const char* event, const JsonWriter& fields) {
    return write(event, [&]() -> const JsonWriter& { return fields; });
  }

  // The same with the result of `fields()`, which is called only if somebody
  // reads the line: a node without a trace has only the cost of its clock.
  // REQUIRES: `fields` uses no trace.
  template <typename Fields>
  requires std::is_invocable_r_v<JsonWriter, Fields> std::uint64_t write(
      const char* event, const Fields& fields) {
    const std::lock_guard lock(mutex_);
    ++clock_;
    const bool is_for_pipe = pipe_ && pipe_->wants(event, now_());
    if (file_ != nullptr || is_for_pipe) {
      write_line(event, fields(), is_for_pipe);
    }
    if (logs_messages_ && is_message(event)) log(event, fields());
    return clock_;
  }

  // Whether anybody reads the events.
  bool is_on() const { return file_ != nullptr || pipe_ != nullptr; }

  // A message with the clock `seen` has arrived: later events get a larger
  // clock.
  void observe(std::uint64_t seen);

 private:
  void write_line(const char* event,
                  const JsonWriter& fields,
                  bool is_for_pipe);
  static bool is_message(std::string_view event);
  void log(std::string_view event, const JsonWriter& fields) const;

  const std::string name_;
  const NodeId node_;
  const std::function<std::uint64_t()> now_;
  std::FILE* file_ = nullptr;
  const std::unique_ptr<TracePipe> pipe_;
  const bool logs_messages_;  // the log level is trace
  std::mutex mutex_;
  std::uint64_t clock_ = 0;
  bool has_lost_events_ = false;
};

}  // namespace raft
