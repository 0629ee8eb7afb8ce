#include "tests/sim/log_judge/log_truth_calls.h"

#include <utility>

namespace raft {
namespace {

// The invariants and backups also call nodes and stores, but other ones.
struct CallFilter final : NodeWatcher {
  void before(const NodeCall& call) override {
    if (&call.node == node) truth->before(call);
  }
  void after(const NodeCall& call) override {
    if (&call.node == node) truth->after(call);
  }

  const RaftNode* node = nullptr;
  const KvStore* store = nullptr;
  LogTruth* truth = nullptr;
};

CallFilter filter;

}  // namespace

void tell_calls_of(const Replica& replica, LogTruth& truth) {
  filter.node = &replica.node();
  filter.store = &replica.store();
  filter.truth = &truth;
  node_tracer = &filter;
}

void stop_telling_calls() {
  filter = {};
  node_tracer = nullptr;
}

// The calls that node_calls.cc leaves out. suites.bzl names their symbols.
#define WRAPPER(result, name, symbol, ...)               \
  result real_##name(__VA_ARGS__) asm("__real_" symbol); \
  result wrap_##name(__VA_ARGS__) asm("__wrap_" symbol); \
  result wrap_##name(__VA_ARGS__)

WRAPPER(void, written, SYMBOL_WRITTEN, RaftNode* node) {
  filter.before({.node = *node});
  real_written(node);
  filter.after({.node = *node});
}

WRAPPER(std::optional<Index>,
        propose,
        SYMBOL_PROPOSE,
        RaftNode* node,
        std::string command) {
  filter.before({.node = *node});
  const auto index = real_propose(node, std::move(command));
  filter.after({.node = *node});
  return index;
}

#if RAFT_HAS_SESSIONS
WRAPPER(ApplyResult,
        apply,
        SYMBOL_APPLY,
        KvStore* store,
        const Command& command,
        Index index,
        Term term) {
  if (store == filter.store) filter.truth->before_apply(command);
  return real_apply(store, command, index, term);
}
#else
WRAPPER(
    ApplyResult, apply, SYMBOL_APPLY, KvStore* store, const Command& command) {
  if (store == filter.store) filter.truth->before_apply(command);
  return real_apply(store, command);
}
#endif

#if RAFT_HAS_SNAPSHOTS
WRAPPER(void,
        compact,
        SYMBOL_COMPACT,
        RaftNode* node,
        Index index,
        std::size_t kept) {
  filter.before({.node = *node});
  real_compact(node, index, kept);
  filter.after({.node = *node});
}
#endif

#if RAFT_HAS_MEMBERS
WRAPPER(bool,
        install,
        SYMBOL_INSTALL,
        RaftNode* node,
        EntryId last,
        Configuration members) {
  if (node == filter.node) filter.truth->before({.node = *node}, last);
  const bool is_installed = real_install(node, last, std::move(members));
  filter.after({.node = *node});
  return is_installed;
}
#elif RAFT_HAS_SNAPSHOTS
WRAPPER(bool, install, SYMBOL_INSTALL, RaftNode* node, EntryId last) {
  if (node == filter.node) filter.truth->before({.node = *node}, last);
  const bool is_installed = real_install(node, last);
  filter.after({.node = *node});
  return is_installed;
}
#endif

#if RAFT_HAS_GUARD
WRAPPER(void, guard, SYMBOL_GUARD, GuardedNode* node, Letter letter) {
  if (node != filter.node) return real_guard(node, std::move(letter));
  filter.truth->before_guard(*node);
  real_guard(node, letter);
  filter.truth->after_guard(*node, letter);
}
#endif

}  // namespace raft
