// Records a trace of a test: the inputs and outputs of each RaftNode, one event
// per line, in the format of common/trace/trace.h, which //tools:timeline can
// show. traces.py compares the trace of a learner's code with the course's.
//
// The tests don't know of the recorder: the linker routes their calls to it
// (see tests/sim/run/node_calls.h). The environment variable PRACTICE_TRACE
// names the file, and PRACTICE_CALLS the number of calls after which the trace
// ends. The code detects fields with `requires`, so it compiles with each
// stage.
//
// It is compiled with -fno-access-control, to read private members such as
// RaftNode::options_. Only one thread may call the nodes.
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "common/json_writer.h"
#include "common/trace/node_events.h"
#include "tests/sim/run/node_calls.h"
#include "tests/support/message_fields.h"

namespace raft {
namespace {

// Without a limit, a node in an endless loop would fill the disk.
constexpr std::uint64_t kTraceEventsMax = 200'000;

std::uint64_t clock_now = 0;  // counts the events written
std::uint64_t ticks = 0;  // since the last event
NodeId current_node = kNoNode;  // the node that was called last

// Counts the calls of any node's tick(), receive() and take_output(), and holds
// the trace's file.
//
// A failed assertion ends a test early, and with it the trace. That early end
// is no difference between the learner's code and the course's. So the trace's
// last line has the number of calls, and the course's trace of the test stops
// at that number.
struct Calls {
  ~Calls() {
    if (file != nullptr) std::fprintf(file, "{\"calls\":%llu}\n", count);
  }
  std::FILE* file = nullptr;
  unsigned long long count = 0;
  const char* const max = std::getenv("PRACTICE_CALLS");
  bool is_over_limit() const {
    return max != nullptr && count > std::strtoull(max, nullptr, 10);
  }
} calls;

// Writes the events of one node to the trace.
struct NodeTrace {
  NodeId node = kNoNode;

  static bool is_on() { return std::getenv("PRACTICE_TRACE") != nullptr; }

  void write(const std::string& event, const JsonWriter& fields) const {
    if (!is_on()) return;
    if (calls.file == nullptr) {
      calls.file = std::fopen(std::getenv("PRACTICE_TRACE"), "w");
    }
    if (calls.file == nullptr || clock_now == kTraceEventsMax) return;
    if (calls.is_over_limit()) return;
    // These events would only repeat what the node's writes and messages show.
    for (const char* redundant :
         {"term", "vote", "snapshot", "configuration"}) {
      if (event == redundant) return;
    }
    JsonWriter line;
    line.add("event", event).add("node", node).add("clock", ++clock_now);
    line.add_fields(fields);
    if (ticks > 0) line.add("ticks", std::exchange(ticks, 0));
    std::fprintf(calls.file, "%s\n", line.text().c_str());
    std::fflush(calls.file);  // a CHECK may end the process
  }
};

// Records an "end" event when a node fails a CHECK. Some tests expect that.
const bool is_abort_traced = [] {
  std::signal(SIGABRT, [](int) { NodeTrace{current_node}.write("end", {}); });
  return true;
}();

// The recorder's memory of one node, with which it detects changes.
struct TracedNode {
  NodeEvents events = {};  // remembers the role, commit index and so on
  // The last entry that the node had handed to the disk before it received a
  // message. A later write may replace that entry.
  std::optional<std::uint64_t> taken_index = {};
};
std::map<NodeId, TracedNode> traced_nodes;

void write_sent(const NodeTrace& trace, const auto& messages) {
  for (const auto& sent : messages) {
    trace.write("send",
                JsonWriter()
                    .add("to", sent.to)
                    .add_fields(trace_fields_of(sent.message)));
  }
}

// Records how the log has changed since the last output: a compaction, and
// deleted or appended entries.
void write_log(const NodeTrace& trace, const auto& log, const auto& write) {
  const auto taken = std::exchange(traced_nodes[trace.node].taken_index, {});
  if constexpr (requires { write->compaction; }) {
    if (write && write->compaction) {
      trace.write("compact", JsonWriter().add("index", log.first_index()));
    }
  }
  if (!write || write->entries.empty()) {
    if (taken > log.last_index()) {
      trace.write("delete",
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
  trace.write("append", fields);
}

void write_output(const NodeTrace& trace, const auto& log, const auto& output) {
  // A message in `write` is sent only after that write is durable.
  if constexpr (requires { output.messages; })
    write_sent(trace, output.messages);
  write_log(trace, log, output.write);
  if (output.write) {
    if constexpr (requires { output.write->hard_state; }) {
      if (const auto& state = output.write->hard_state) {
        trace.write("store",
                    JsonWriter()
                        .add("term", state->current_term)
                        .add("voted_for", state->voted_for));
      }
    }
    write_sent(trace, output.write->messages);
  }
  for (const auto& entry : output.committed) {
    trace.write(
        "apply",
        JsonWriter().add("index", entry.index).add("command", entry.command));
  }
  if constexpr (requires { output.reads; }) {
    for (const auto& read : output.reads) {
      trace.write("answer_read",
                  JsonWriter().add("id", read.id).add("ok", read.ok));
    }
  }
  if constexpr (requires { output.received_snapshot; }) {
    if (const auto& last = output.received_snapshot) {
      trace.write("load", JsonWriter().add("index", last->index));
    }
  }
}

// Records changes of the node's state, such as its role and its commit index.
// write_output() records the writes to the disk.
void write_changes(const RaftNode& node) {
  const NodeTrace trace{current_node};
  traced_nodes[current_node].events.trace_changes(
      node, std::optional<Write>(), trace);
}

// For a vote request, returns the index and term of the voter's last entry,
// which the voter compares with the candidate's. Other messages get no fields.
JsonWriter log_end_of(const RaftNode& node, const Message& message) {
  return std::visit(
      [&]<typename T>(const T&) {
        JsonWriter fields;
        if constexpr (kIsOneOf<T, RequestVote>) {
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
    if (!NodeTrace::is_on()) return;
    if (call.is_tick) ++ticks;
    const RaftNode& node = call.node;
    current_node = node.options_.id;
    if (call.received == nullptr) return;
    const Envelope& envelope = *call.received;
    NodeTrace{current_node}.write(
        "receive",
        JsonWriter()
            .add("from", envelope.from)
            .add_fields(trace_fields_of(envelope.message))
            .add_fields(log_end_of(node, envelope.message)));
    TracedNode& state = traced_nodes[current_node];
    // The node's taken_index_ is the last entry that it has handed to the disk.
    if (!state.taken_index) state.taken_index = node.taken_index_;
  }

  void after(const NodeCall& call) override {
    if (!NodeTrace::is_on()) return;
    write_changes(call.node);
    if (call.output != nullptr) {
      write_output({current_node}, call.node.log_, *call.output);
    }
  }
} recorder;

// Installs the recorder before main() begins.
const bool is_recorded = (node_tracer = &recorder) != nullptr;

}  // namespace
}  // namespace raft
