// Forges the RPCs that give a node a log and a vote: see preset_log.h.
#include "learn/console/preset_log.h"

#include <cstdint>
#include <string>

namespace raft {
namespace {

constexpr char kService[] = "/raft.v1.RaftService/";

// Returns the fields that both RPCs have.
JsonWriter request_of(NodeId from, NodeId to, std::uint64_t term) {
  return JsonWriter()
      .add("clusterId", kBuiltInClusterId)
      .add("from", from)
      .add("to", to)
      .add("term", term);
}

}  // namespace

Result<std::vector<NodeRequest>> preset_log_requests(const NodeAddress& node,
                                                     const JsonObject& history,
                                                     bool is_transfer) {
  constexpr std::size_t kEntriesMax = 50;
  constexpr std::int64_t kTimeoutMs = 5000;  // a busy disk syncs the entries
  JsonFields fields(history);
  const NodeId leader = fields.number("leader");
  const auto terms = history.numbers("terms");
  if (!terms) return std::unexpected(terms.error());
  if (terms->empty() || terms->size() > kEntriesMax) {
    return failure("a dictated log has 1 to 50 entries");
  }
  const std::uint64_t commit =
      history.has("commit") ? fields.number("commit") : 0;
  std::vector<JsonWriter> entries;
  for (const std::uint64_t term : *terms) {
    entries.push_back(JsonWriter()
                          .add("term", term)
                          .add("index", std::uint64_t{entries.size() + 1})
                          .add("type", "ENTRY_TYPE_NO_OP"));
  }
  std::vector<NodeRequest> requests = {
      {.address = node.peer,
       .target = std::string(kService) + "AppendEntries",
       .json = request_of(leader, node.id, terms->back())
                   .add("leaderId", leader)
                   .add("prevLogIndex", std::uint64_t{0})
                   .add("prevLogTerm", std::uint64_t{0})
                   .add("leaderCommit", commit)
                   .add_objects("entries", entries)
                   .text(),
       .timeout_ms = kTimeoutMs}};
  if (history.has("vote")) {
    constexpr std::uint64_t kNewest = 99;  // no log is more up-to-date
    const NodeId candidate = fields.number("vote");
    JsonWriter vote = request_of(candidate, node.id, fields.number("term"));
    vote.add("candidateId", candidate)
        .add("lastLogIndex", kNewest)
        .add("lastLogTerm", kNewest);
    if (is_transfer) vote.add("leadershipTransfer", true);
    requests.push_back({.address = node.peer,
                        .target = std::string(kService) + "RequestVote",
                        .json = vote.text(),
                        .timeout_ms = kTimeoutMs});
  }
  if (fields.error()) return std::unexpected(*fields.error());
  return requests;
}

}  // namespace raft
