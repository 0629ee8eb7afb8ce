// Records all that happens in a run, so that its story can be told backwards:
// each input of each node, with the decisions that a server would log for it,
// and for each response the request that it answers.
//
// Not thread-safe.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "common/decisions/decision.h"
#include "tests/sim/run/sim.h"
#include "tests/sim/story/node_state.h"

namespace raft {

struct RunEvent;

struct SentMessage {
  std::shared_ptr<const Letter> letter = {};
  const RunEvent* after = nullptr;  // the sender's last event before it left
  const RunEvent* request = nullptr;  // of a response: its request's arrival
};

struct RunEvent {
  enum Kind {
    kStart,
    kCrash,
    kTimeFault,
    kInput,
    kApply,
    kRequest,
    kResponse,
    // In a stage with snapshots.
    kSnapshot,  // the node copies its store for a snapshot
    kRewrite,  // it hands its disk a new log that begins after its snapshot
    kStore,  // a run of the replica has ended, and its store has changed
  };

  std::size_t number = 0;  // its place in the run
  Kind kind = kInput;
  Microseconds at = 0;
  NodeId node = kNoNode;
  std::shared_ptr<const NodeState> before = {};
  std::shared_ptr<const NodeState> after = {};
  Decisions decisions = {};

  // For kInput, if the input is a message.
  const SentMessage* received = nullptr;
  Transit::Detour detour = Transit::Detour::kNone;
  std::optional<Message> reply = {};
  bool is_reply_sent = false;  // or it has waited for the disk in vain
  bool replies_before_disk = false;  // the reply promised what was not durable

  // For kInput, on a leader.
  std::optional<Entry> created = {};  // the entry that it has appended
  std::map<NodeId, Index> durable = {};  // at a commit: its log on each disk

  // For kApply, if the command has a session.
  std::optional<Serial> session_before = {};  // its serial, if the table had it
  std::set<std::string> evicted = {};  // clients

  // For kSnapshot and kRewrite.
  EntryId snapshot = {};
  MemberSets snapshots_members = {};
  std::optional<std::pair<Index, Index>> rewritten = {};  // [first, last]

  // For kStore and kSnapshot. If loads_snapshot(), what the file holds.
  StoreText store = {};

  ClientAnswer answer = {};  // for kResponse; kRequest has only its request
  std::string fault = {};  // for kTimeFault and kCrash

  // The received message if it has this type, and null otherwise.
  template <typename Type>
  const Type* message() const {
    return received ? std::get_if<Type>(&received->letter->message) : nullptr;
  }
  // The first decision of this type, or null.
  template <typename Type>
  const Type* decided() const {
    for (const Decision& decision : decisions) {
      if (const auto* found = std::get_if<Type>(&decision)) return found;
    }
    return nullptr;
  }
  bool loads_snapshot() const {
    return kind == kStart ? after->snapshot_index > 0
                          : decided<decision::InstallsSnapshot>() != nullptr;
  }
  NodeId sender() const { return received ? received->letter->from : kNoNode; }
};

class RunRecord final : public SimWitness {
 public:
  // A failed CHECK may end the process in any input. So this calls `checkpoint`
  // before and after each one. `sim` must outlive this.
  RunRecord(const Sim& sim, std::function<void(const RunRecord&)> checkpoint);
  ~RunRecord() override;

  void before_start(const SimServer& server) override;
  void on_start(const SimServer& server, Replica& replica) override;
  void on_output(const SimServer& server, const ReplicaOutput& output) override;
  void on_crash(const SimServer& server) override;
  void on_time_fault(const SimServer& server, const std::string& what) override;
  void on_send(const SimServer& server, const Transit& transit) override;
  void on_deliver(const Transit& transit) override;
  void on_request(const SimServer& server,
                  const ClientRequest& request) override;
  void on_response(const ClientAnswer& answer) override;

  const Sim& sim() const { return sim_; }
  // An input that is no message, and changes nothing, is left out.
  const std::deque<RunEvent>& events() const { return events_; }
  // The node that has had the last input, or has begun to start since.
  NodeId last_active() const { return last_active_; }
  // True if that node has not finished its start.
  bool is_starting() const { return is_starting_; }
  // Each node's state after the events before number `end`.
  std::map<NodeId, NodeState> states_at(std::size_t end) const;

 private:
  class Process;

  void note_rewrite(NodeId node, const DiskWrite& write);
  // Adds an event that leaves the node's state as it is.
  RunEvent& add(RunEvent::Kind kind, NodeId node);

  const Sim& sim_;
  const std::function<void(const RunRecord&)> checkpoint_;
  std::deque<RunEvent> events_;
  std::map<const Letter*, SentMessage> messages_;
  std::map<NodeId, const RunEvent*> last_events_;
  std::map<NodeId, std::unique_ptr<Process>> processes_;
  NodeId last_active_ = kNoNode;
  bool is_starting_ = false;
};

}  // namespace raft
