// The tape: what goes into each RaftNode of a test, and what comes out, one
// line an event, in the format of common/trace/trace.h. So //tools:timeline can
// show it.
//
// No test knows of it, see tests/sim/node_calls.h. PRACTICE_TAPE names the
// file, and PRACTICE_CALLS the number of calls after which the tape ends. The
// code asks for fields, not for stages: it compiles with each of them.
//
// Compiled with -fno-access-control, for RaftNode::options_ and the like.
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "common/json_writer.h"
#include "common/trace/message_fields.h"
#include "common/trace/node_events.h"
#include "tests/sim/node_calls.h"

namespace raft {
namespace {

// A node that never comes to rest would fill the disk.
constexpr std::uint64_t kTapeEventsMax = 200'000;

std::uint64_t clock_now = 0;
std::uint64_t ticks = 0;  // since the last event
NodeId present = kNoNode;  // the node that was called last

// An assertion ends a test, and so its tape: the node need not be wrong there.
// The last line tells how many calls there were, and the course's tape of the
// same test ends after as many.
struct Calls {
  ~Calls() {
    if (tape != nullptr) std::fprintf(tape, "{\"calls\":%llu}\n", count);
  }
  std::FILE* tape = nullptr;
  unsigned long long count = 0;
  const char* const max = std::getenv("PRACTICE_CALLS");
  bool are_enough() const {
    return max != nullptr && count > std::strtoull(max, nullptr, 10);
  }
} calls;

// What one node does.
struct Tape {
  NodeId node = kNoNode;

  static bool is_on() { return std::getenv("PRACTICE_TAPE") != nullptr; }

  void write(const std::string& event, const JsonWriter& fields) const {
    if (!is_on()) return;
    if (calls.tape == nullptr) {
      calls.tape = std::fopen(std::getenv("PRACTICE_TAPE"), "w");
    }
    if (calls.tape == nullptr || clock_now == kTapeEventsMax) return;
    if (calls.are_enough()) return;
    for (const char* told : {"term", "vote", "snapshot", "configuration"}) {
      if (event == told) return;  // by what the node writes and sends
    }
    JsonWriter line;
    line.add("event", event).add("node", node).add("clock", ++clock_now);
    line.add_fields(fields);
    if (ticks > 0) line.add("ticks", std::exchange(ticks, 0));
    std::fprintf(calls.tape, "%s\n", line.text().c_str());
    std::fflush(calls.tape);  // a CHECK may end the process
  }
};

// A node fails a CHECK: for some tests, that is right.
const bool says_end = [] {
  std::signal(SIGABRT, [](int) { Tape{present}.write("end", {}); });
  return true;
}();

// What the tape has said of a node.
struct Known {
  NodeEvents events = {};
  // The last entry that was handed to the disk, before the node has received
  // something. What is written since may replace it.
  std::optional<std::uint64_t> taken_index = {};
};
std::map<NodeId, Known> known;

void write_sent(const Tape& tape, const auto& messages) {
  for (const auto& sent : messages) {
    tape.write("send",
               JsonWriter()
                   .add("to", sent.to)
                   .add_fields(trace_fields_of(sent.message)));
  }
}

// What has happened to the log since the last output.
void write_log(const Tape& tape, const auto& log, const auto& write) {
  const auto taken = std::exchange(known[tape.node].taken_index, {});
  if constexpr (requires { write->compaction; }) {
    if (write && write->compaction) {
      tape.write("compact", JsonWriter().add("index", log.first_index()));
    }
  }
  if (!write || write->entries.empty()) {
    if (taken > log.last_index()) {
      tape.write("delete",
                 JsonWriter()
                     .add("first_index", log.last_index() + 1)
                     .add("last_index", *taken));
    }
    return;
  }
  const auto& entries = write->entries;
  const std::uint64_t first = entries.front().index;
  JsonWriter fields;
  fields.add("first_index", first).add("last_index", entries.back().index);
  if (taken >= first) fields.add("deleted_to", *taken);
  if (entries.size() == 1) fields.add("command", entries.front().command);
  tape.write("append", fields);
}

void write_output(const Tape& tape, const auto& log, const auto& output) {
  if constexpr (requires { output.messages; })
    write_sent(tape, output.messages);
  write_log(tape, log, output.write);
  if (output.write) {
    if constexpr (requires { output.write->hard_state; }) {
      if (const auto& state = output.write->hard_state) {
        tape.write("store",
                   JsonWriter()
                       .add("term", state->current_term)
                       .add("voted_for", state->voted_for));
      }
    }
    write_sent(tape, output.write->messages);
  }
  for (const auto& entry : output.committed) {
    tape.write(
        "apply",
        JsonWriter().add("index", entry.index).add("command", entry.command));
  }
  if constexpr (requires { output.reads; }) {
    for (const auto& read : output.reads) {
      tape.write("answer_read",
                 JsonWriter().add("id", read.id).add("ok", read.ok));
    }
  }
  if constexpr (requires { output.received_snapshot; }) {
    if (const auto& last = output.received_snapshot) {
      tape.write("load", JsonWriter().add("index", last->index));
    }
  }
}

// What a reader wants to know of a node, whenever it has changed. What it
// writes has events of its own.
void write_changes(const RaftNode& node) {
  const Tape tape{present};
  known[present].events.trace_changes(node, std::optional<Write>(), tape);
}

// The end of a voter's log: it decides beside the candidate's.
JsonWriter log_end_of(const RaftNode& node, const Message& message) {
  return std::visit(
      [&](const auto& one) {
        JsonWriter fields;
        if constexpr (requires { one.last_log_index; }) {
          fields.add("own_last_index", node.log_.last_index())
              .add("own_last_term", node.log_.last_term());
        }
        return fields;
      },
      message);
}

struct Recorder : NodeWatcher {
  void before(const NodeCall& call) override {
    ++calls.count;
    if (!Tape::is_on()) return;
    if (call.is_tick) ++ticks;
    const RaftNode& node = call.node;
    present = node.options_.id;
    if (call.received == nullptr) return;
    const Envelope& envelope = *call.received;
    Tape{present}.write("receive",
                        JsonWriter()
                            .add("from", envelope.from)
                            .add_fields(trace_fields_of(envelope.message))
                            .add_fields(log_end_of(node, envelope.message)));
    Known& state = known[present];
    if (!state.taken_index) state.taken_index = node.taken_index_;
  }

  void after(const NodeCall& call) override {
    if (!Tape::is_on()) return;
    write_changes(call.node);
    if (call.output != nullptr) {
      write_output({present}, call.node.log_, *call.output);
    }
  }
} recorder;

const bool is_recorded = (node_tape = &recorder) != nullptr;

}  // namespace
}  // namespace raft
