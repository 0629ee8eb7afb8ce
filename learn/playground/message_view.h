// Describes a message between nodes in a word or two, for the web site's
// picture. The stages have different types of messages, so this recognizes each
// type by a field that only it has.
#pragma once

#include <string>
#include <variant>

#include "learn/playground/english.h"
#include "learn/playground/report.h"

namespace raft::playground {

inline MessageView response_view(bool is_yes) {
  return {.label = is_yes ? "yes" : "no"};
}

template <typename Content>
MessageView view_of_content(const Content& message) {
  if constexpr (requires { message.entry; }) {  // the naive AppendEntries
    return {.label = "write"};
  } else if constexpr (requires { message.entries; }) {
    const auto& entries = message.entries;
    if (entries.empty()) return {.label = "heartbeat"};
    const std::string first = "#" + text_of(entries.front().index);
    if (entries.size() == 1) return {.label = first};
    return {.label = first + "-" + text_of(entries.back().index)};
  } else if constexpr (requires { message.pre_vote; }) {
    return {.label = message.pre_vote ? "pre-vote?" : "vote?"};
  } else if constexpr (requires { message.candidate_id; }) {
    return {.label = "vote?"};
  } else if constexpr (requires { message.vote_granted; }) {
    return response_view(message.vote_granted);
  } else if constexpr (requires { message.success; }) {
    return response_view(message.success);
  } else if constexpr (requires { message.request_id; }) {
    return {.label = "read index?"};
  } else if constexpr (requires { message.data; }) {
    return {.label = "snapshot"};
  } else if constexpr (requires {
                         typename Content::Request;
                       }) {  // another result
    return response_view(/*is_yes=*/true);
  } else {
    return {.label = "take over"};  // TimeoutNow
  }
}

MessageView message_view_of(const auto& envelope) {
  MessageView view =
      std::visit([](const auto& message) { return view_of_content(message); },
                 envelope.message);
  view.from = envelope.from;
  view.to = envelope.to;
  return view;
}

}  // namespace raft::playground
