#include "tests/sim/run/message_words.h"

#include <cctype>

#include "tests/sim/parts/sim_words.h"
#include "tests/sim/server/sim_core.h"
#include "tests/support/message_fields.h"

namespace raft {
namespace {

std::string field(const std::string& name, std::uint64_t value) {
  return ", " + name + " " + std::to_string(value);
}

// Unlike entry_id(), this shows a term of 0, because a message really says so.
std::string sent_id(Index index, Term term) {
  if (index == 0 && term == 0) return "0";
  return std::to_string(index) + "@" + std::to_string(term);
}

// Each of these returns the fields after the term, with a comma before each.
std::string further_fields(const AppendEntries& args) {
  std::string entries = "no entries";
  if (!args.entries.empty()) {
    const Entry& last = args.entries.back();
    entries = (args.entries.size() == 1 ? "entry " : "entries up to ") +
              sent_id(last.index, last.term);
  }
  return ", prev " + sent_id(args.prev_log_index, args.prev_log_term) + ", " +
         entries + field("commit", args.leader_commit);
}

std::string further_fields(const AppendEntriesResult& result) {
  std::string text = result.success ? ", success" : ", rejected";
  text += ", match " + sent_id(result.match_index, result.match_term);
#if RAFT_HAS_ELECTIONS
  if (result.is_storing) text += ", is storing";
#endif
  return text;
}

#if RAFT_HAS_ELECTIONS
std::string further_fields(const RequestVote& args) {
  std::string text = claims_in(args, kNoNode).is_pre_vote ? ", pre-vote" : "";
#if RAFT_HAS_MEMBERS
  if (args.leadership_transfer) text += ", leadership transfer";
#endif
  return text + ", last " + sent_id(args.last_log_index, args.last_log_term);
}

std::string further_fields(const RequestVoteResult& result) {
  return result.vote_granted ? ", granted" : ", refused";
}

std::string further_fields(const ReadIndex& args) {
  return ", " + read_id_name(args.request_id);
}

std::string further_fields(const ReadIndexResult& result) {
  return ", " + read_id_name(result.request_id) +
         (result.success ? field("read index", result.read_index)
                         : ", refused");
}
#endif

#if RAFT_HAS_SNAPSHOTS
std::string further_fields(const InstallSnapshot& args) {
  return ", up to " +
         sent_id(args.last_included_index, args.last_included_term) +
         field("offset", args.offset) + field("bytes", args.data.size()) +
         (args.done ? ", done" : "");
}

std::string further_fields(const InstallSnapshotResult& result) {
  return field("up to", result.last_included_index) +
         field("next offset", result.offset);
}
#endif

// For TimeoutNow, and for a kind of message that you have added.
std::string further_fields(const auto&) {
  return "";
}

std::string read_round_field([[maybe_unused]] const Message& message) {
#if RAFT_HAS_ELECTIONS
  if (const auto* args = std::get_if<AppendEntries>(&message)) {
    return field("read round", args->read_round);
  }
  if (const auto* result = std::get_if<AppendEntriesResult>(&message)) {
    return field("read round", result->read_round);
  }
#endif
  return "";
}

}  // namespace

std::string entry_id(Index index, Term term) {
  return std::to_string(index) + (term == 0 ? "" : "@" + std::to_string(term));
}

std::string read_id_name(std::uint64_t id) {
  const std::string digits = std::to_string(id);
  if (digits.size() <= 4) return "id " + digits;
  return "id .." + digits.substr(digits.size() - 4);
}

std::string kind_name(const Message& message) {
  const std::string type =  // such as "append_entries"
      std::visit([](const auto& one) { return trace_type_of(one); }, message);
  std::string name;
  for (std::size_t i = 0; i < type.size(); ++i) {
    if (type[i] == '_') continue;
    const bool begins_word = i == 0 || type[i - 1] == '_';
    name += begins_word ? static_cast<char>(std::toupper(type[i])) : type[i];
  }
  return name;
}

std::string fields_text(const Message& message, bool shows_read_round) {
  const std::string fields = std::visit(
      [](const auto& one) { return term_name(one.term) + further_fields(one); },
      message);
  return "(" + fields + (shows_read_round ? read_round_field(message) : "") +
         ")";
}

std::string members_text(const MemberSets& sets) {
  const auto braced = [](const std::set<NodeId>& ids) {
    std::string text;
    for (const NodeId id : ids)
      text += (text.empty() ? "" : " ") + std::to_string(id);
    return "{" + text + "}";
  };
  if (!sets.is_joint()) return braced(sets.members);
  return "old " + braced(sets.members) + " new " + braced(sets.new_members);
}

std::string content_of(const Entry& entry) {
  const auto sets = members_in(entry);
  if (!sets)
    return entry.command.empty() ? "a no-op" : write_name(entry.command);
  return "the configuration " + members_text(*sets);
}

std::string write_name(const std::string& command) {
  const auto write = decode(command);
  if (!write || write->key.empty()) return "a command";
#if RAFT_HAS_SESSIONS
  if (!write->client_id.empty()) {
    return "write " + std::to_string(write->serial) + " of " + write->client_id;
  }
#endif
  return "the put of " + write->key;
}

std::string request_name(const ClientRequest& request) {
  if (!request.is_read) return write_name(request.command);
  return request.key.empty() ? "a get" : "a get of " + request.key;
}

std::string value_name(const std::optional<std::string>& value) {
  return value ? "\"" + without_padding(*value) + "\"" : "no value";
}

std::string result_name(ApplyStatus status,
                        const std::optional<std::string>& value) {
  if (status == ApplyStatus::kNotFound) return "not found";
  if (status == ApplyStatus::kConflict)
    return "conflict with " + value_name(value);
#if RAFT_HAS_SESSIONS
  if (status == ApplyStatus::kStaleSerial) return "stale serial";
  if (status == ApplyStatus::kSessionExpired) return "session expired";
#endif
  return "done";
}

std::string outcome_name(const ClientAnswer& answer) {
  if (answer.is_not_executed) return "not executed";
  if (answer.status == AnswerStatus::kUnknown) return "outcome unknown";
  if (answer.status == AnswerStatus::kRefused) return "unavailable";
  if (answer.request.is_read) return "done";
  const std::string result = result_name(answer.result, answer.value);
  return answer.index == 0 ? result
                           : result + ", as " + entry_name(answer.index);
}

}  // namespace raft
