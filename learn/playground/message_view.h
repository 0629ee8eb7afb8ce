// Describes a message between nodes in a word or two, for the web site's
// picture.
#pragma once

#include <string>
#include <variant>

#include "learn/playground/english.h"
#include "learn/playground/report.h"
#include "tests/support/message_types.h"

namespace raft::playground {

inline MessageView response_view(bool is_yes) {
  return {.label = is_yes ? "yes" : "no"};
}

std::string label_of_entries([[maybe_unused]] const auto& request) {
#if RAFT_HAS_LOG
  const auto& entries = request.entries;
  if (entries.empty()) return "heartbeat";
  std::string first = "#" + text_of(entries.front().index);
  if (entries.size() == 1) return first;
  return first + "-" + text_of(entries.back().index);
#else
  return "write";
#endif
}

template <typename T>
MessageView view_of_content(const T& message) {
  if constexpr (kIsOneOf<T, AppendEntries>) {
    return {.label = label_of_entries(message)};
  } else if constexpr (kIsOneOf<T, RequestVote>) {
    if constexpr (requires { message.pre_vote; }) {
      if (message.pre_vote) return {.label = "pre-vote?"};
    }
    return {.label = "vote?"};
  } else if constexpr (kIsOneOf<T, RequestVoteResult>) {
    return response_view(message.vote_granted);
  } else if constexpr (kIsOneOf<T, AppendEntriesResult, ReadIndexResult>) {
    return response_view(message.success);
  } else if constexpr (kIsOneOf<T, ReadIndex>) {
    return {.label = "read index?"};
  } else if constexpr (kIsOneOf<T, InstallSnapshot>) {
    return {.label = "snapshot"};
  } else if constexpr (kIsOneOf<T, TimeoutNow>) {
    return {.label = "take over"};
  } else if constexpr (kIsOneOf<T, InstallSnapshotResult, TimeoutNowResult>) {
    return response_view(/*is_yes=*/true);
  } else {
    return {.label = RequestMessage<T> ? "request" : "result"};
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
