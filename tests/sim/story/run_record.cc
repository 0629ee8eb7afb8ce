#include "tests/sim/story/run_record.h"

#include <algorithm>
#include <utility>

#include "common/observer/decision_recorder.h"
#include "tests/support/message_fields.h"

#if RAFT_HAS_SNAPSHOTS
#include "disk/snapshot_file.h"
#endif

namespace raft {
namespace {

// The last index up to which the disk holds the leader's log.
Index durable_part(const NodeState& leader, const Durable& disk) {
  Index index = std::min<Index>(leader.last_index, disk.entries.size());
  while (index >= leader.first_index &&
         disk.entries[index - 1].term != leader.term_at(index)) {
    --index;
  }
  return index;
}

// True if the reply tells of a vote or an entry that the node has in its
// memory, but not on its disk.
bool is_ahead_of_disk(const RunEvent& request, const Durable& disk) {
  const Claims claims = claims_in(*request.reply, request.sender());
  if (claims.term < disk.ballot.current_term) return false;
  const Ballot vote{claims.term, claims.vote};
  if (claims.vote != kNoNode)
    return vote == request.after->ballot && vote != disk.ballot;
  return claims.acknowledged <= request.after->last_index &&
         claims.acknowledged > durable_part(*request.after, disk);
}

bool answers(const Letter& response, const RunEvent& request) {
  if (response.to != request.sender()) return false;
  if (request.reply) return *request.reply == response.message;
#if RAFT_HAS_ELECTIONS
  // Only this kind of request may get its response in a later input.
  const auto* args = request.message<ReadIndex>();
  const auto* result = std::get_if<ReadIndexResult>(&response.message);
  if (args && result) return args->request_id == result->request_id;
#endif
  return false;
}

// What the file of the server's latest snapshot holds. Empty if it is damaged.
StoreText snapshot_file_of([[maybe_unused]] const SimServer& server) {
#if RAFT_HAS_SNAPSHOTS
  Storage& storage = *server.storage_;
  const auto snapshot = read_snapshot(
      storage.directory(), storage.owner(), server.node().snapshot_);
  if (snapshot) return state_of(*snapshot);
#endif
  return "";
}

// The serial of each client that has a session.
std::map<std::string, Serial> sessions_in(
    [[maybe_unused]] const KvStore& store) {
  std::map<std::string, Serial> serials;
#if RAFT_HAS_SESSIONS
  for (const auto& [client, session] : store.sessions_)
    serials[client] = session.serial;
#endif
  return serials;
}

}  // namespace

// Observes one server from a start to the next one.
class RunRecord::Process final : public NodeObserver {
 public:
  Process(RunRecord& record, const SimServer& server)
      : record_(record), server_(server) {}

  void on_start(const ObservedNode& node) override {
    recorder_.on_start(node);
    recorder_.take_decisions();
    note_state(node, record_.add(RunEvent::kStart, id_));
    note_store();
  }

  void before_input(const ObservedNode& node, const NodeInput& input) override {
    recorder_.before_input(node, input);
    arrival_ = input.envelope ? &add_arrival(*input.envelope) : nullptr;
    record_.last_active_ = id_;
    record_.checkpoint_(record_);
  }

  void after_input(const ObservedNode& node) override {
    recorder_.after_input(node);
    Decisions decisions = recorder_.take_decisions();
    const NodeState& before = *record_.last_events_.at(id_)->after;
    const bool has_applied = node.last_applied() != before.last_applied;
    if (has_applied) sessions_ = sessions_in(server_.kv_store());
    const bool has_changed = has_applied || ballot_of(node) != before.ballot ||
                             node.log().last_index() != before.last_index;
    if (arrival_ == nullptr && decisions.empty() && !has_changed) return;
    RunEvent& event = arrival_ ? *arrival_ : record_.add(RunEvent::kInput, id_);
    event.decisions = std::move(decisions);
    note_state(node, event);
    if (event.received && is_request(event.received->letter->message)) {
      event.reply = reply_to(event.received->letter->message, node);
      unanswered_.push_back(&event);
    }
    if (event.after->leads()) note_leaders_work(node, event);
    record_.checkpoint_(record_);
  }

  void on_apply(const Entry& entry, const ApplyResult& result) override {
    recorder_.on_apply(entry, result);
    RunEvent& event = record_.add(RunEvent::kApply, id_);
    event.decisions = recorder_.take_decisions();
    const std::string writer = client_of(entry.command);
    for (const auto& [client, serial] :
         std::exchange(sessions_, sessions_in(server_.kv_store()))) {
      if (client == writer) event.session_before = serial;
      if (!sessions_.contains(client)) event.evicted.insert(client);
    }
  }

  void note_store() {
    StoreText store = server_.state();
    if (store == store_ && !has_loaded_) return;
    has_loaded_ = false;
    store_ = std::move(store);
    record_.add(RunEvent::kStore, id_).store = store_;
  }

  void on_deliver(const Transit& transit) { delivered_.push_back(transit); }

  // Returns the arrival of the request that this answers, or null. Equal
  // responses leave in the order of their requests.
  RunEvent* take_request_of(const Letter& response) {
    const auto found = std::ranges::find_if(
        unanswered_,
        [&](const RunEvent* one) { return answers(response, *one); });
    if (found == unanswered_.end()) return nullptr;
    RunEvent* request = *found;
    unanswered_.erase(found);
    return request;
  }

 private:
  void note_state(const RaftNode& node, RunEvent& event) {
    event.after = std::make_shared<NodeState>(
        running_state(node, record_.sim_.committed(), *event.before));
    if (!event.loads_snapshot()) return;
    event.store = snapshot_file_of(server_);
    has_loaded_ = true;
  }

  // The replica may keep a message from the node, but it reorders none.
  RunEvent& add_arrival(const Letter& letter) {
    RunEvent& event = record_.add(RunEvent::kInput, id_);
    const auto found = std::ranges::find_if(
        delivered_, [&](const Transit& one) { return *one.letter == letter; });
    if (found == delivered_.end()) return event;
    event.received = &record_.messages_.at(found->letter.get());
    event.detour = found->detour;
    delivered_.erase(delivered_.begin(), std::next(found));
    return event;
  }

  // In a Message, each kind of request is followed by its kind of result.
  static std::optional<Message> reply_to(const Message& request,
                                         const ObservedNode& node) {
    std::optional<Message> reply;
    const auto search = [&](const auto& queue, std::size_t first) {
      for (std::size_t i = first; i < queue.size(); ++i) {
        if (queue[i].message.index() == request.index() + 1)
          reply = queue[i].message;
      }
    };
    search(node.outbox_, node.outbox_before_);
#if RAFT_HAS_ELECTIONS
    search(node.outbox_at_once_, node.outbox_at_once_before_);
#endif
#if RAFT_HAS_GUARD
    search(node.answers_, node.guards_answers_before_);
#endif
    return reply;
  }

  void note_leaders_work(const RaftNode& leader, RunEvent& event) const {
    if (const auto* append = event.decided<decision::Appends>()) {
      event.created = leader.log().at(append->last);
    }
    if (!event.decided<decision::Commits>()) return;
    for (const SimServer& server : record_.sim_.servers()) {
      event.durable[server.id()] = durable_part(*event.after, server.durable());
    }
  }

  RunRecord& record_;
  const SimServer& server_;
  const NodeId id_ = server_.id();
  StoreText store_;  // as of the last kStore event
  std::map<std::string, Serial> sessions_;  // before the next entry is applied
  bool has_loaded_ = false;  // a snapshot, since the last kStore event
  DecisionRecorder recorder_{/*records_writes=*/true};
  std::deque<Transit> delivered_;  // that the node has not got yet
  RunEvent* arrival_ = nullptr;  // of the message that it is getting
  std::vector<RunEvent*> unanswered_;  // requests whose responses have not left
};

RunRecord::RunRecord(const Sim& sim,
                     std::function<void(const RunRecord&)> checkpoint)
    : sim_(sim), checkpoint_(std::move(checkpoint)) {}

RunRecord::~RunRecord() = default;

void RunRecord::before_start(const SimServer& server) {
  last_active_ = server.id();
  is_starting_ = true;
  checkpoint_(*this);
}

void RunRecord::on_start(const SimServer& server, Replica& replica) {
  auto& process = processes_[server.id()];
  process = std::make_unique<Process>(*this, server);
  replica.set_observer(*process);
  is_starting_ = false;
  checkpoint_(*this);
}

void RunRecord::on_output(const SimServer& server,
                          const ReplicaOutput& output) {
  processes_.at(server.id())->note_store();
  if (output.write) note_rewrite(server.id(), *output.write);
#if RAFT_HAS_SNAPSHOTS
  if (!output.new_snapshot) return;
  RunEvent& event = add(RunEvent::kSnapshot, server.id());
  event.snapshot = output.new_snapshot->last;
  event.store = state_of(*output.new_snapshot->store);
#endif
#if RAFT_HAS_MEMBERS
  event.snapshots_members = sets_of(output.new_snapshot->configuration);
#endif
}

void RunRecord::on_crash(const SimServer& server) {
  is_starting_ = false;
  RunEvent& event = add(RunEvent::kCrash, server.id());
  event.fault = server.end().empty() ? "crashes" : "stops for good";
  event.after = std::make_shared<NodeState>(stored_state(server.durable()));
}

void RunRecord::on_time_fault(const SimServer& server,
                              const std::string& what) {
  if (server.is_running()) add(RunEvent::kTimeFault, server.id()).fault = what;
}

void RunRecord::on_send(const SimServer& server, const Transit& transit) {
  RunEvent* request =
      processes_.at(server.id())->take_request_of(*transit.letter);
  if (request != nullptr && request->reply) {
    request->is_reply_sent = true;
    request->replies_before_disk = is_ahead_of_disk(*request, server.durable());
  }
  messages_[transit.letter.get()] = {.letter = transit.letter,
                                     .after = last_events_.at(server.id()),
                                     .request = request};
}

void RunRecord::on_deliver(const Transit& transit) {
  processes_.at(transit.letter->to)->on_deliver(transit);
}

void RunRecord::on_request(const SimServer& server,
                           const ClientRequest& request) {
  add(RunEvent::kRequest, server.id()).answer.request = request;
}

void RunRecord::on_response(const ClientAnswer& answer) {
  add(RunEvent::kResponse, answer.responder).answer = answer;
}

std::map<NodeId, NodeState> RunRecord::states_at(std::size_t end) const {
  std::map<NodeId, NodeState> states;
  for (std::size_t i = end; i > 0; --i) {
    states.try_emplace(events_[i - 1].node, *events_[i - 1].after);
  }
  return states;
}

void RunRecord::note_rewrite(NodeId node, const DiskWrite& write) {
  if (base_in(write).index == 0) return;
  RunEvent& event = add(RunEvent::kRewrite, node);
  event.snapshot = base_in(write);
  if (!write.entries.empty())
    event.rewritten.emplace(write.entries.front().index,
                            write.entries.back().index);
#if RAFT_HAS_MEMBERS
  event.snapshots_members = sets_of(write.compaction->configuration);
#endif
}

RunEvent& RunRecord::add(RunEvent::Kind kind, NodeId node) {
  const RunEvent*& last = last_events_[node];
  const auto state = last ? last->after : std::make_shared<NodeState>();
  events_.push_back({.number = events_.size(),
                     .kind = kind,
                     .at = sim_.now(),
                     .node = node,
                     .before = state,
                     .after = state});
  last = &events_.back();
  return events_.back();
}

}  // namespace raft
