#include "common/trace/event_text.h"

#include <cctype>
#include <span>
#include <vector>

#include "common/json.h"
#include "common/logging.h"
#include "common/netstrings.h"
#include "common/number.h"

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

// `arguments` are in the order in which the store encodes them.
std::string operation_text(const std::string& operation,
                           std::vector<std::string> arguments) {
  const bool is_for_program =
      operation == "put" && arguments.size() == 2 && arguments[0].empty();
  for (std::string& argument : arguments) argument = quoted_for_log(argument);
  if (is_for_program) return arguments[1] + " for the replicated program";
  if (operation == "second")
    return "a second has passed for the keys with a ttl";
  if (operation == "delete" && arguments.size() == 2) {
    return "delete " + arguments[0] + " if it is " + arguments[1];
  }
  // The store puts the expected value last, because it is optional.
  if (operation == "cas" && arguments.size() == 3) {
    return "cas " + arguments[0] + " " + arguments[2] + " " + arguments[1];
  }
  if (operation == "cas" && arguments.size() == 2) {
    return "cas --expect-absent " + arguments[0] + " " + arguments[1];
  }
  const bool is_known = operation == "put" || operation == "delete";
  std::string text = is_known ? operation : quoted_for_log(operation);
  for (const std::string& argument : arguments) text += " " + argument;
  return text;
}

}  // namespace

// A command's words are:
//   [as CLIENT SERIAL [since STAMP]] [for SECONDS] OPERATION ARGUMENT...
std::string command_text(const std::string& command) {
  const auto words = split_netstrings(command);
  if (!words || words->empty()) return quoted_for_log(command);
  std::span<const std::string> rest = *words;
  if (rest.size() > 3 && rest[0] == "as") rest = rest.subspan(3);
  if (rest.size() > 2 && rest[0] == "since") rest = rest.subspan(2);
  std::string ttl;
  if (rest.size() > 2 && rest[0] == "for" && number_in(rest[1], 1)) {
    ttl = " --ttl-s " + rest[1];
    rest = rest.subspan(2);
  }
  return operation_text(rest[0], {rest.begin() + 1, rest.end()}) + ttl;
}

std::string sentence_of(NodeId node,
                        std::string_view event,
                        const JsonWriter& fields) {
  const auto object = JsonObject::parse(fields.text(), kBatchValuesMax);
  if (!object) return "";
  const auto number = [&](const char* name) {
    return object->number(name).value_or(0);
  };
  const std::string self = node_name(node);
  const std::string direction = object->has("to")
                                    ? " to " + node_name(number("to"))
                                    : " from " + node_name(number("from"));
  // After a timeout, the sender can't know whether its message has arrived.
  if (event == "drop" && object->has("to")) {
    return self + " gives up on " + message_text(*object) + direction;
  }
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
