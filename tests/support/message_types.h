// Tells the messages between nodes apart, for code that several stages compile.
// A message's type decides, so a new field never changes what the message is.
#pragma once

#include <string>
#include <type_traits>
#include <variant>

namespace raft {

// A stage's raft_message.h defines those that the stage has.
struct AppendEntries;
struct AppendEntriesResult;
struct RequestVote;
struct RequestVoteResult;
struct ReadIndex;
struct ReadIndexResult;
struct InstallSnapshot;
struct InstallSnapshotResult;
struct TimeoutNow;
struct TimeoutNowResult;

template <typename T, typename... Types>
inline constexpr bool kIsOneOf = (std::is_same_v<T, Types> || ...);

// True for an RPC's request, and false for its result. In the stages with
// several RPCs, each result names the type of its request.
template <typename T>
concept RequestMessage = !kIsOneOf<T, AppendEntriesResult> && !requires {
  typename T::Request;
};

template <typename... Types>
bool is_request(const std::variant<Types...>& any) {
  return std::visit([]<typename T>(const T&) { return RequestMessage<T>; },
                    any);
}

// The name of the message's type in a trace.
template <typename T>
std::string trace_type_of(const T& /*message*/) {
  std::string rpc = "other";  // one that an experiment has added
  if (kIsOneOf<T, AppendEntries, AppendEntriesResult>) rpc = "append_entries";
  if (kIsOneOf<T, RequestVote, RequestVoteResult>) rpc = "request_vote";
  if (kIsOneOf<T, ReadIndex, ReadIndexResult>) rpc = "read_index";
  if (kIsOneOf<T, InstallSnapshot, InstallSnapshotResult>) {
    rpc = "install_snapshot";
  }
  if (kIsOneOf<T, TimeoutNow, TimeoutNowResult>) rpc = "timeout_now";
  return RequestMessage<T> ? rpc : rpc + "_result";
}

}  // namespace raft
