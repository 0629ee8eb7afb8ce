// Looks up nodes in the playground's reports, and writes reports as JSON: see
// report.h.
#include "learn/playground/report.h"

#include <algorithm>

#include "common/json_writer.h"

namespace raft::playground {
namespace {

// In the order of Outcome.
constexpr const char* kOutcomes[] = {"done", "waiting", "failed", "unknown"};

// In the order of Standing.
constexpr const char* kStandings[] = {"none", "open", "won", "lost"};

// In the order of Fate.
constexpr const char* kFates[] = {"under way", "arrived", "lost"};

// Converts each of `values` to a JSON object, with the function `object_of`.
std::vector<JsonWriter> objects_of(const auto& values, const auto& object_of) {
  std::vector<JsonWriter> objects;
  for (const auto& value : values) objects.push_back(object_of(value));
  return objects;
}

JsonWriter entry_object(const EntryView& entry) {
  return JsonWriter()
      .add("index", entry.index)
      .add("term", entry.term)
      .add("kind", entry.kind)
      .add("key", entry.key)
      .add("value", entry.value)
      .add("client", entry.client)
      .add("serial", entry.serial)
      .add("is_stored", entry.is_stored)
      .add("is_committed", entry.is_committed);
}

JsonWriter session_object(const SessionView& session) {
  return JsonWriter()
      .add("client", session.client)
      .add("serial", session.serial)
      .add("index", session.index)
      .add("result", session.result);
}

JsonWriter values_object(const std::map<std::string, std::string>& values) {
  JsonWriter object;
  for (const auto& [key, value] : values) object.add(key, value);
  return object;
}

JsonWriter node_object(const NodeView& node) {
  return JsonWriter()
      .add("id", node.id)
      .add("is_running", node.is_running)
      .add("role", node.role)
      .add("term", node.term)
      .add("vote", node.vote)
      .add("commit_index", node.commit_index)
      .add("snapshot_index", node.snapshot_index)
      .add_json("snapshot", values_object(node.snapshot).text())
      .add_objects("log", objects_of(node.log, entry_object))
      .add_json("store", values_object(node.store).text())
      .add_objects("sessions", objects_of(node.sessions, session_object))
      .add_numbers("members", {node.members.begin(), node.members.end()})
      .add_numbers("new_members",
                   {node.new_members.begin(), node.new_members.end()})
      .add("is_disk_hung", node.is_disk_hung);
}

JsonWriter link_object(const Link& link) {
  return JsonWriter().add("from", link.first).add("to", link.second);
}

JsonWriter delay_object(const std::pair<const Link, std::uint64_t>& delay) {
  return link_object(delay.first).add("ms", delay.second);
}

JsonWriter sentence_object(const std::string& sentence) {
  return JsonWriter().add("text", sentence);
}

JsonWriter cluster_object(const ClusterView& cluster) {
  return JsonWriter()
      .add_objects("nodes", objects_of(cluster.nodes, node_object))
      .add_objects("cuts", objects_of(cluster.cuts, link_object))
      .add("delay_ms", cluster.delay_ms)
      .add_objects("delays", objects_of(cluster.delays, delay_object))
      .add_objects("notes", objects_of(cluster.notes, sentence_object))
      .add("has_logs", cluster.has_logs)
      .add("has_elections", cluster.has_elections);
}

JsonWriter answer_object(const Answer& answer) {
  return JsonWriter()
      .add("command", answer.command)
      .add("is_late", answer.age > 0)
      .add("outcome", kOutcomes[static_cast<int>(answer.outcome)])
      .add("text", answer.text);
}

JsonWriter role_object(const RoleView& role) {
  return JsonWriter()
      .add("id", role.id)
      .add("role", role.role)
      .add("term", role.term);
}

JsonWriter message_object(const MessageView& message) {
  return link_object({message.from, message.to})
      .add("label", message.label)
      .add("fate", kFates[static_cast<int>(message.fate)]);
}

JsonWriter wave_object(const Wave& wave) {
  return JsonWriter()
      .add("sentence", wave.sentence)
      .add_objects("roles", objects_of(wave.roles, role_object))
      .add_objects("messages", objects_of(wave.messages, message_object));
}

JsonWriter usage_object(const Usage& usage) {
  return JsonWriter().add("form", usage.form).add("meaning", usage.meaning);
}

JsonWriter verdict_object(const Verdict& verdict) {
  return JsonWriter()
      .add("state", kStandings[static_cast<int>(verdict.state)])
      .add("text", verdict.text);
}

}  // namespace

std::string NodeView::value_of(const std::string& key) const {
  const auto found = store.find(key);
  return found == store.end() ? "" : found->second;
}

const NodeView* ClusterView::find(NodeId id) const {
  const auto found = std::ranges::find(nodes, id, &NodeView::id);
  return found == nodes.end() ? nullptr : &*found;
}

const NodeView* ClusterView::leader() const {
  const NodeView* latest = nullptr;
  for (const NodeView& node : nodes) {
    if (node.role != "leader") continue;
    if (latest == nullptr || node.term > latest->term) latest = &node;
  }
  return latest;
}

const NodeView* ClusterView::addressee_of(const Action& action) const {
  return action.nodes.empty() ? leader() : find(action.nodes[0]);
}

std::string json_of(const Report& report) {
  return JsonWriter()
      .add("command", report.command)
      .add("mistake", report.mistake)
      .add_objects("story", objects_of(report.story, sentence_object))
      .add_objects("waves", objects_of(report.waves, wave_object))
      .add_objects("answers", objects_of(report.answers, answer_object))
      .add_objects("help", objects_of(report.help, usage_object))
      .add("details", report.details)
      .add_json("cluster", cluster_object(report.cluster).text())
      .add_json("verdict", verdict_object(report.verdict).text())
      .add("is_forced", report.is_forced)
      .add("moves", report.moves)
      .text();
}

}  // namespace raft::playground
