#include "tests/sim/parts/history_judge.h"

#include <algorithm>
#include <map>

#include "tests/chaos/register_search.h"

namespace raft {
namespace {

using Outcome = ClientOperation::Outcome;

Operation for_checker(const ClientOperation& ours) {
  Operation operation{
      .kind = ours.is_get ? Operation::Kind::kGet : Operation::Kind::kPut,
      .invoked_ns = ours.invoked * 1000,
      .returned_ns = ours.returned * 1000};
  if (ours.is_get) {
    operation.result = ours.value;
  } else {
    operation.value = ours.value.value();
  }
  if (ours.outcome == Outcome::kDone) {
    operation.outcome = Operation::Outcome::kOk;
  } else if (ours.outcome == Outcome::kNotExecuted) {
    operation.outcome = Operation::Outcome::kNotExecuted;
  }
  return operation;
}

// Among the operations that finished before `get` began, finds the last value
// that differs from the get's. Returns the operation that settled it, or null.
const ClientOperation* settled_before(const ClientOperation& get,
                                      const ClientHistory& operations) {
  std::vector<const ClientOperation*> before;
  for (const ClientOperation& other : operations) {
    if (other.outcome == Outcome::kDone && other.returned < get.invoked &&
        other.value != get.value) {
      before.push_back(&other);
    }
  }
  if (before.empty()) return nullptr;
  std::ranges::stable_sort(before, {}, &ClientOperation::returned);
  // Of several operations with the last value, the first one has settled it.
  return *std::ranges::find(
      before, before.back()->value, &ClientOperation::value);
}

// True if the get has found a value that no put can have stored.
bool finds_unwritten(const ClientOperation& get,
                     const ClientHistory& operations) {
  return get.value &&
         std::ranges::none_of(operations, [&](const ClientOperation& put) {
           return !put.is_get && put.value == get.value &&
                  put.invoked <= get.returned &&
                  put.outcome != Outcome::kNotExecuted;
         });
}

// See HistoryVerdict::evidence. `operations` are those of the get's key.
ClientHistory evidence_against(const ClientOperation& get,
                               const ClientHistory& operations) {
  ClientHistory evidence;
  for (const ClientOperation& put : operations) {
    const bool has_begun = put.invoked <= get.returned;
    if (!put.is_get && put.value == get.value && has_begun) {
      evidence.push_back(put);
    }
  }
  const ClientOperation* settled = settled_before(get, operations);
  if (settled != nullptr && !finds_unwritten(get, operations)) {
    evidence.push_back(*settled);
  }
  evidence.push_back(get);
  return evidence;
}

}  // namespace

HistoryVerdict judge_history(const ClientHistory& history,
                             std::uint64_t configurations_max) {
  std::map<std::string, ClientHistory> by_key;
  for (const ClientOperation& operation : history) {
    by_key[operation.key].push_back(operation);
  }
  HistoryVerdict verdict;
  for (const auto& [key, ours] : by_key) {
    std::vector<Operation> operations;
    for (const ClientOperation& one : ours) {
      operations.push_back(for_checker(one));
    }
    const RegisterSearch search =
        search_register(operations, configurations_max);
    if (search.end == RegisterSearch::End::kStuck) {
      // A put fits any state, so it is a get that is stuck.
      return {.kind = HistoryVerdict::Kind::kNotLinearizable,
              .evidence = evidence_against(ours[search.stuck], ours)};
    }
    // Another key may still show a contradiction.
    if (search.end == RegisterSearch::End::kUndecided) {
      verdict.kind = HistoryVerdict::Kind::kUndecided;
    }
  }
  return verdict;
}

std::string key_and_value_of(const ClientOperation& operation) {
  if (!operation.value) return operation.key + " absent";
  return operation.key + " = \"" + *operation.value + "\"";
}

std::string contradiction_in(const ClientHistory& evidence) {
  const ClientOperation& get = evidence.back();
  const std::string found = "a get at node " + std::to_string(get.responder) +
                            " finds " + key_and_value_of(get) + ", but ";
  if (finds_unwritten(get, evidence)) {
    const bool was_put = evidence.size() > 1;
    return found + (was_put ? "that put was refused as \"not executed\""
                            : "no client has put that");
  }
  const ClientOperation* settled = settled_before(get, evidence);
  if (settled == nullptr) return found + "no order of the requests explains it";
  const std::string newer = key_and_value_of(*settled);
  return found + "before it began, " +
         (settled->is_get ? "another get had found " + newer
                          : "the put of " + newer + " was acknowledged");
}

}  // namespace raft
