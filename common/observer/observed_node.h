// A stage's node that tells an observer of each single input, before and after
// it gets it. The observer can then see what this input has changed, and which
// messages it has caused. So the core needs no code for the log output, and the
// log stays true if you change the core. Without an observer, this is the plain
// node.
//
// The RAFT_HAS_ macros come from tools/stages.bzl. Not thread-safe.
#pragma once

#include <utility>
#include <variant>
#include <vector>

#include "raft/raft_node.h"
#if RAFT_HAS_GUARD
#include "guard/guarded_node.h"
#endif

// An #if would take an unknown macro for false, but this fails to compile.
static_assert(RAFT_HAS_LOG || RAFT_HAS_SESSIONS || RAFT_HAS_ELECTIONS ||
              RAFT_HAS_SNAPSHOTS || RAFT_HAS_GUARD || RAFT_HAS_MEMBERS ||
              RAFT_HAS_PRE_VOTE);

namespace raft {

#if RAFT_HAS_GUARD
using StageNode = GuardedNode;
using StageEnvelope = Letter;
#else
using StageNode = RaftNode;
using StageEnvelope = Envelope;
#endif

class ObservedNode;
struct ApplyResult;

// An input of the node. At most one field is set, and none for a proposal, the
// end of a write, a compaction, or take_output().
struct NodeInput {
  bool is_tick = false;
  const StageEnvelope* envelope = nullptr;
  EntryId leaders_snapshot = {};  // its last entry

  // Returns the received message if it has this type, and null otherwise.
  template <typename Type>
  const Type* message() const {
    return envelope ? std::get_if<Type>(&envelope->message) : nullptr;
  }
};

class NodeObserver {
 public:
  virtual ~NodeObserver() = default;

  virtual void on_start(const ObservedNode& node) = 0;
  // The node consumes a message, so `input` is valid only during this call.
  virtual void before_input(const ObservedNode& node,
                            const NodeInput& input) = 0;
  virtual void after_input(const ObservedNode& node) = 0;
  virtual void on_apply(const Entry& entry, const ApplyResult& result) = 0;
};

class ObservedNode : public StageNode {
 public:
  using StageNode::StageNode;

  // REQUIRES: the node has had no input yet, and gets none after `observer` is
  // destroyed.
  void set_observer(NodeObserver& observer) {
    observer_ = &observer;
    observer.on_start(*this);
  }

  // The inputs in which the node decides something. They hide its functions of
  // the same names. The others, such as read(), leave work for take_output().
  void tick() {
    before({.is_tick = true});
    StageNode::tick();
    after();
  }

  std::optional<Index> propose(std::string command) {
    before({});
    const auto index = StageNode::propose(std::move(command));
    after();
    return index;
  }

  // One stage's node borrows the envelope, and another's takes it.
  template <typename AnyEnvelope>
  void receive(AnyEnvelope&& envelope) {
    before({.envelope = &envelope});
    StageNode::receive(std::forward<AnyEnvelope>(envelope));
    after();
  }

  void written() {
    before({});
    StageNode::written();
    after();
  }

#if RAFT_HAS_SNAPSHOTS
  void compact(Index index, std::size_t kept_bytes_max) {
    before({});
    StageNode::compact(index, kept_bytes_max);
    after();
  }

  // Only a stage whose members change passes a configuration.
  bool install(EntryId last, const auto&... configuration) {
    before({.leaders_snapshot = last});
    const bool is_installed = StageNode::install(last, configuration...);
    after();
    return is_installed;
  }
#endif

  // This counts as an input, because a leader commits and appends in it.
  auto take_output() {
    before({});
    auto output = StageNode::take_output();
    after();
    return output;
  }

  // The replica has given a committed entry to its store.
  void note_applied(const Entry& entry, const ApplyResult& result) {
    if (observer_ != nullptr) observer_->on_apply(entry, result);
  }

  // For the observer: parts of the node's private state.
  const RaftOptions& options() const {
    return options_;
  }
  const auto& progress() const {
    return progress_;
  }
#if RAFT_HAS_ELECTIONS
  const auto& votes() const {
    return votes_;
  }
#endif

  // Returns the first message of this type that the last input has made the
  // core send, or null.
  template <typename Type>
  const Type* sent() const {
    const Type* found = find<Type>(outbox_, outbox_before_);
#if RAFT_HAS_ELECTIONS
    if (!found) found = find<Type>(outbox_at_once_, outbox_at_once_before_);
#endif
    return found;
  }

#if RAFT_HAS_GUARD
  // The same for the guard's own messages.
  template <typename Type>
  const Type* sent_by_guard() const {
    return find<Type>(answers_, guards_answers_before_);
  }
  const Guard& guard() const {
    return guard_;
  }
#endif

 private:
  void before(const NodeInput& input) {
    if (observer_ == nullptr) return;
    outbox_before_ = outbox_.size();
#if RAFT_HAS_ELECTIONS
    outbox_at_once_before_ = outbox_at_once_.size();
#endif
#if RAFT_HAS_GUARD
    guards_answers_before_ = answers_.size();
#endif
    observer_->before_input(*this, input);
  }

  void after() {
    if (observer_ != nullptr) observer_->after_input(*this);
  }

  template <typename Type, typename Queue>
  static const Type* find(const Queue& queue, std::size_t first) {
    for (std::size_t i = first; i < queue.size(); ++i) {
      if (const auto* found = std::get_if<Type>(&queue[i].message))
        return found;
    }
    return nullptr;
  }

  NodeObserver* observer_ = nullptr;

  // The lengths of the node's queues of messages before the last input.
  std::size_t outbox_before_ = 0;
#if RAFT_HAS_ELECTIONS
  std::size_t outbox_at_once_before_ = 0;
#endif
#if RAFT_HAS_GUARD
  std::size_t guards_answers_before_ = 0;
#endif
};

}  // namespace raft
