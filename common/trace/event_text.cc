#include "common/trace/event_text.h"

#include <cctype>
#include <vector>

#include "common/json.h"
#include "common/logging.h"
#include "common/netstrings.h"

namespace raft {
namespace {

// The fields of messages, in the order of the paper's figures.
constexpr const char* kMessageFields[] = {"term",
                                          "index",
                                          "prev_log_index",
                                          "prev_log_term",
                                          "leader_commit",
                                          "success",
                                          "match_index",
                                          "last_log_index",
                                          "last_log_term",
                                          "pre_vote",
                                          "vote_granted",
                                          "read_index",
                                          "last_included_index",
                                          "offset",
                                          "bytes",
                                          "done"};

// "append_entries" is AppendEntries.
std::string type_name(const std::string& type) {
  std::string name;
  bool begins_word = true;
  for (const char letter : type) {
    if (letter != '_') {
      name += begins_word ? static_cast<char>(std::toupper(letter)) : letter;
    }
    begins_word = letter == '_';
  }
  return name;
}

// As "AppendEntries (term 2, prev_log_index 4, ..., entry 5)".
std::string message_text(const JsonObject& message) {
  std::string fields;
  const auto add = [&](const std::string& field) {
    fields += (fields.empty() ? "" : ", ") + field;
  };
  for (const std::string name : kMessageFields) {
    if (const auto number = message.number(name)) {
      add(name + " " + std::to_string(*number));
    } else if (const auto flag = message.boolean(name)) {
      add(name + (*flag ? " true" : " false"));
    }
  }
  if (const auto entries = message.objects("entries")) {
    add(entries->empty()
            ? "no entries"
            : entries_name(entries->front().number("index").value_or(0),
                           entries->back().number("index").value_or(0)));
  }
  return type_name(message.string("type").value_or("")) + " (" + fields + ")";
}

// A command is a list of words. Those before its operation, such as a session,
// are left out.
std::string command_text(const std::string& command) {
  if (command.empty()) return "no command";
  const auto words = split_netstrings(command);
  if (!words || words->empty()) return quoted_for_log(command);
  std::size_t at = 0;
  const auto skip = [&](std::string_view word, std::size_t count) {
    if (at + count < words->size() && (*words)[at] == word) at += count;
  };
  skip("as", 3);  // a client's id, and a serial number
  skip("for", 2);  // a time to live
  const std::string& operation = (*words)[at];
  const bool is_known =
      operation == "put" || operation == "delete" || operation == "cas";
  std::string text = is_known ? operation : quoted_for_log(operation);
  while (++at < words->size()) text += " " + quoted_for_log((*words)[at]);
  return text;
}

}  // namespace

std::string sentence_of(NodeId node,
                        std::string_view event,
                        const JsonWriter& fields) {
  const auto object = JsonObject::parse(fields.text());
  if (!object) return "";
  const auto number = [&](const char* name) {
    return object->number(name).value_or(0);
  };
  const std::string self = node_name(node);
  if (event == "append") {
    return self + " appends " +
           entries_name(number("first_index"), number("last_index")) +
           " to its log";
  }
  if (event == "commit") {
    return self + " knows that the log is committed up to entry " +
           std::to_string(number("index"));
  }
  if (event == "apply") {
    return self + " applies entry " + std::to_string(number("index")) + ": " +
           command_text(object->string("command").value_or(""));
  }
  const std::string direction = object->has("to")
                                    ? " to " + node_name(number("to"))
                                    : " from " + node_name(number("from"));
  if (event == "send" || event == "receive" || event == "drop") {
    return self + " " + std::string(event) + "s " + message_text(*object) +
           direction;
  }
  return "";
}

std::string node_name(NodeId id) {
  return "node " + std::to_string(id);
}

std::string entries_name(std::uint64_t first, std::uint64_t last) {
  if (first == last) return "entry " + std::to_string(first);
  return "entries " + std::to_string(first) + " to " + std::to_string(last);
}

}  // namespace raft
