#include "tests/sim/run/sim_trace_file.h"

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstring>

#include "common/check.h"
#include "tests/support/message_fields.h"

namespace raft {
namespace {

void empty_file(const std::string& file) {
  std::FILE* opened = std::fopen(file.c_str(), "we");
  if (opened == nullptr) {
    fatal("cannot write the trace " + file + ": " + std::strerror(errno));
  }
  std::fclose(opened);
}

}  // namespace

SimTraceFile::SimTraceFile(const std::string& file,
                           NodeId nodes,
                           const std::function<std::uint64_t()>& now)
    : nodes_(nodes) {
  if (!file.empty()) empty_file(file);
  for (NodeId id = 1; id <= nodes; ++id) {
    node(id).trace = std::make_unique<Trace>(file, id, now);
  }
}

void SimTraceFile::start(const SimServer& server) {
  Node& its = node(server.id());
  const Ballot& ballot = server.durable().ballot;
  JsonWriter fields;
  fields.add("term", ballot.current_term);
  if (RAFT_HAS_ELECTIONS) fields.add("voted_for", ballot.voted_for);
  fields.add("last_index", server.durable().entries.size());
  if (RAFT_HAS_SNAPSHOTS) {
    fields.add("snapshot_index", snapshot_index_of(server.node()));
  }
  its.trace->write("start", fields);
  its.applied = server.applied().size();
  its.events.begin(server.node(), *its.trace);
}

// Under a fixed leader the messages tell it all, and servers write no more.
void SimTraceFile::change(NodeId id,
                          const RaftNode& core,
                          const ReplicaOutput& output) {
  if (!RAFT_HAS_ELECTIONS) return;
  Node& its = node(id);
  its.events.trace_changes(core, output.write, *its.trace);
}

SimTraceFile::Sent SimTraceFile::send(const SimServer& server,
                                      const Letter& envelope,
                                      std::size_t copies) {
  Sent sent{.crashes = server.crashes(), .copies = copies};
  sent.clock =
      node(envelope.from)
          .trace->write("send",
                        JsonWriter()
                            .add("to", envelope.to)
                            .add_fields(trace_fields_of(envelope.message)));
  if (copies == 0) drop(envelope, sent);
  return sent;
}

void SimTraceFile::receive(const Letter& envelope, const Sent& sent) {
  Trace& trace = *node(envelope.to).trace;
  trace.observe(sent.clock);
  trace.write("receive",
              JsonWriter()
                  .add("from", envelope.from)
                  .add("sent", sent.clock)
                  .add_fields(trace_fields_of(envelope.message)));
}

void SimTraceFile::apply(const SimServer& server) {
  if (!server.is_running()) return;
  Node& its = node(server.id());
  its.applied = std::max<std::size_t>(its.applied, server.restored());
  for (; its.applied < server.applied().size(); ++its.applied) {
    const Entry& entry = server.applied()[its.applied];
    its.trace->write(
        "apply",
        JsonWriter().add("index", entry.index).add("command", entry.command));
  }
}

void SimTraceFile::lose(const SimServer& sender,
                        const Letter& envelope,
                        const Sent& sent) {
  if (!sender.is_running() || sender.crashes() != sent.crashes) return;
  if (sent.copies == 1) drop(envelope, sent);
}

void SimTraceFile::drop(const Letter& envelope, const Sent& sent) {
  node(envelope.from)
      .trace->write("drop",
                    JsonWriter()
                        .add("to", envelope.to)
                        .add("sent", sent.clock)
                        .add_fields(trace_fields_of(envelope.message)));
}

}  // namespace raft
