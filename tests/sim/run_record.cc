#include "tests/sim/run_record.h"

#include <algorithm>
#include <utility>

#include "common/observer/decision_recorder.h"
#include "common/trace/message_fields.h"

namespace raft {
namespace {

std::shared_ptr<const NodeState> running_state(const RaftNode& node) {
  NodeState state{.is_running = true,
                  .role = node.role(),
                  .ballot = ballot_of(node),
                  .first_index = node.log().first_index(),
                  .last_index = node.log().last_index(),
                  .commit_index = node.commit_index(),
                  .last_applied = node.last_applied()};
  for (const auto& run : node.log().runs_) state.terms[run.first] = run.term;
  for (const auto& [id, progress] : node.progress_) {
    state.peers[id] = {progress.next_index, progress.match_index};
  }
#if RAFT_HAS_ELECTIONS
  state.votes = {node.votes_.begin(), node.votes_.end()};
  state.read_index_id = node.pending_read_index_;
#endif
#if RAFT_HAS_MEMBERS
  state.configuration_index = node.log().configuration().index;
#endif
  return std::make_shared<NodeState>(std::move(state));
}

std::shared_ptr<const NodeState> stored_state(const Durable& disk) {
  NodeState state{.ballot = disk.ballot,
                  .first_index = disk.base.index + 1,
                  .last_index = disk.entries.size()};
  for (const Entry& entry : disk.entries) {
    if (entry.term != state.term_at(entry.index))
      state.terms[entry.index] = entry.term;
  }
  return std::make_shared<NodeState>(std::move(state));
}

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

}  // namespace

Term NodeState::term_at(Index index) const {
  const auto next = terms.upper_bound(index);
  if (index > last_index || next == terms.begin()) return 0;
  return std::prev(next)->second;
}

Index NodeState::match_index(NodeId peer) const {
  return leads() && peers.contains(peer) ? peers.at(peer).match_index : 0;
}

// Observes one server from a start to the next one.
class RunRecord::Process final : public NodeObserver {
 public:
  Process(RunRecord& record, NodeId id) : record_(record), id_(id) {}

  void on_start(const ObservedNode& node) override {
    recorder_.on_start(node);
    recorder_.take_decisions();
    record_.add(RunEvent::kStart, id_).after = running_state(node);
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
    const bool has_applied = node.last_applied() !=
                             record_.last_events_.at(id_)->after->last_applied;
    if (arrival_ == nullptr && decisions.empty() && !has_applied) return;
    RunEvent& event = arrival_ ? *arrival_ : record_.add(RunEvent::kInput, id_);
    event.after = running_state(node);
    event.decisions = std::move(decisions);
    if (event.received && is_request(event.received->letter->message)) {
      event.reply = reply_to(event.received->letter->message, node);
      unanswered_.push_back(&event);
    }
    if (event.after->leads()) note_leaders_work(node, event);
    record_.checkpoint_(record_);
  }

  void on_apply(const Entry& entry, const ApplyResult& result) override {
    recorder_.on_apply(entry, result);
    record_.add(RunEvent::kApply, id_).decisions = recorder_.take_decisions();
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
#if RAFT_HAS_OPERATIONS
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
  const NodeId id_;
  DecisionRecorder recorder_{/*records_writes=*/true};
  std::deque<Transit> delivered_;  // that the node has not got yet
  RunEvent* arrival_ = nullptr;  // of the message that it is getting
  std::vector<RunEvent*> unanswered_;  // requests whose responses have not left
};

RunRecord::RunRecord(const Sim& sim,
                     std::function<void(const RunRecord&)> checkpoint)
    : sim_(sim), checkpoint_(std::move(checkpoint)) {}

RunRecord::~RunRecord() = default;

void RunRecord::on_start(const SimServer& server, Replica& replica) {
  auto& process = processes_[server.id()];
  process = std::make_unique<Process>(*this, server.id());
  replica.set_observer(*process);
}

void RunRecord::on_crash(const SimServer& server) {
  RunEvent& event = add(RunEvent::kCrash, server.id());
  event.fault = server.end().empty() ? "crashes" : "stops for good";
  event.after = stored_state(server.durable());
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
