#include "tests/sim/run/store_model.h"

#include <iterator>

#include "tests/sim/run/message_words.h"

#if RAFT_HAS_SESSIONS

namespace raft {
namespace {

// After a refusal the outcome is unknown, so it promises nothing.
bool is_refusal(ApplyStatus status) {
  return status == ApplyStatus::kStaleSerial ||
         status == ApplyStatus::kSessionExpired;
}

bool says_the_same(const ApplyResult& one, const ApplyResult& other) {
  return one.status == other.status && one.value == other.value &&
         one.index == other.index;
}

std::string result_text(const ApplyResult& result) {
  return "(" +
         outcome_name({.index = result.index,
                       .result = result.status,
                       .value = result.value}) +
         ")";
}

}  // namespace

void StoreModel::apply(NodeId node,
                       const Entry& entry,
                       const ApplyResult& result) {
  const Command command = decode(entry.command).value();
  ViolationSubject subject{.node = node,
                           .index = entry.index,
                           .command = entry.command,
                           .is_about_applying = true};
  const auto fail = [&](const std::string& but) {
    violate(guarantees::kStoreFollowsLog,
            write_name(entry.command) + " in " + entry_name(entry.index) +
                " has the result " + result_text(result) + ", but " + but,
            subject);
  };
  const bool is_executed =
      !is_refusal(result.status) && result.index == entry.index;
  if (!is_executed) {
    if (may_skip(command, result)) return;
    fail("its client's earlier writes give no reason for that");
  }
  check_turn(command, subject);
  const ApplyResult wanted = execute(command, entry);
  subject.key = command.key;
  if (!says_the_same(wanted, result))
    fail("the log leads to " + result_text(wanted));
  sessions_[command.client_id][command.serial] = result;
  executions_[entry.command] = result;
}

void StoreModel::check_values(NodeId node,
                              const KvStore& store,
                              Index index) const {
  for (const auto& [key, changes] : changes_) {
    const Value wanted = value_after(key, index);
    if (store.get(key) == wanted) continue;
    violate(guarantees::kStoreFollowsLog,
            "after " + entry_name(index) + ", " + node_name(node) + " has " +
                value_name(store.get(key)) + " in key " + key +
                ", but the log leads to " + value_name(wanted),
            {.node = node, .index = index, .key = key});
  }
}

void StoreModel::check_response(const ClientAnswer& answer) const {
  if (is_refusal(answer.result)) return;
  const std::string& command = answer.request.command;
  const ApplyResult told{
      .status = answer.result, .value = answer.value, .index = answer.index};
  const auto found = executions_.find(command);
  const bool is_executed = found != executions_.end();
  if (is_executed && says_the_same(found->second, told)) return;
  violate(
      guarantees::kStoreFollowsLog,
      write_name(command) + " gets the response " + result_text(told) +
          ", but the log leads to " +
          (is_executed ? result_text(found->second) : "no execution of it"),
      {.node = answer.responder, .index = answer.index, .command = command});
}

// Checks that the store was allowed to execute the command.
void StoreModel::check_turn(const Command& command,
                            const ViolationSubject& subject) {
  const Session& session = sessions_[command.client_id];
  const auto earlier = session.lower_bound(command.serial);
  if (earlier == session.end()) return;
  const auto& [serial, result] = *earlier;
  violate(
      guarantees::kExactlyOnce,
      write_name(subject.command) + " is executed as " +
          entry_name(subject.index) + ", but " +
          (serial == command.serial ? "it"
                                    : "its write " + std::to_string(serial)) +
          " was already executed as " + entry_name(result.index),
      subject);
}

ApplyResult StoreModel::execute(const Command& command, const Entry& entry) {
  std::map<Index, Value>& changes = changes_[command.key];
  const Value present = value_after(command.key, entry.index);
  const bool has_condition =
      command.operation == Operation::kCas || command.expected;
  ApplyResult result{.index = entry.index, .term = entry.term};
  if (has_condition && present != command.expected) {
    result.status = ApplyStatus::kConflict;
    result.value = present;
  } else if (command.operation != Operation::kDelete) {
    changes[entry.index] = command.value;
  } else if (present) {
    changes[entry.index] = std::nullopt;
  } else {
    result.status = ApplyStatus::kNotFound;
  }
  return result;
}

// Whether the store may give this result without executing the command.
bool StoreModel::may_skip(const Command& command,
                          const ApplyResult& result) const {
  if (result.status == ApplyStatus::kSessionExpired) return may_evict_;
  const auto found = sessions_.find(command.client_id);
  if (found == sessions_.end()) return false;
  const Session& session = found->second;
  if (result.status == ApplyStatus::kStaleSerial)
    return session.upper_bound(command.serial) != session.end();
  return session.contains(command.serial) &&
         says_the_same(session.at(command.serial), result);
}

StoreModel::Value StoreModel::value_after(const std::string& key,
                                          Index index) const {
  const std::map<Index, Value>& changes = changes_.at(key);
  const auto next = changes.upper_bound(index);
  return next == changes.begin() ? std::nullopt : std::prev(next)->second;
}

}  // namespace raft

#endif
