// Replaces some of RaftNode's functions, so that a learner's program, in any
// language, makes the node's decisions. docs/own_node.md defines the protocol.
// The linker prefers these definitions to the stage's own, and the file is
// compiled with -fno-access-control (own_server.bzl). Each process has one
// node, which only the event loop uses.
//
// The RaftNode's fields mirror the program's term, vote, role and log, as far
// as its responses reveal them. So the rest of the server works as usual: the
// store applies committed entries, clients read, and the live console shows the
// node.
//
// A name such as "(RequestVote 2)" in a message is a rule of the paper's Figure
// 2: see docs/paper.md. own_server_main.cc sets $RAFT_OWN_DIRECTORY, for the
// program's files, and $RAFT_OWN_RESTART if the node has run there before.
#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <map>
#include <string>
#include <utility>

#include "common/check.h"
#include "common/json.h"
#include "common/program/child_process.h"
#include "peers/rpc_message.h"
#include "raft/raft_node.h"
#include "tests/support/message_types.h"

namespace raft {
namespace {

// The limit on the file of events. A node takes hours to reach it.
constexpr std::streamoff kEventsBytesMax = 100'000'000;

// The file that records every event that the program has been told since its
// first start.
std::filesystem::path events_file() {
  return std::filesystem::path(std::getenv("RAFT_OWN_DIRECTORY")) / "told";
}

// Ends the server for a mistake of the program, before other nodes can rely on
// its response. It saves the events, so that the learner can replay them.
[[noreturn]] void stop(const std::string& mistake) {
  const auto node = events_file().parent_path().filename().string();
  const std::string copy = "failures/" + node + ".jsonl";
  std::error_code error;
  std::filesystem::create_directory("failures", error);
  std::filesystem::copy_file(events_file(),
                             copy,
                             std::filesystem::copy_options::overwrite_existing,
                             error);
  fatal("your program " + mistake + "; ./practice --node --again examines " +
        (error ? "what failed before" : copy));
}

void require(bool is_kept, const std::string& mistake) {
  if (!is_kept) stop(mistake);
}

// The text of learn/processes.py, which starts the program, and kills it when
// this server ends.
constexpr const char* kWatchdog =
#include "learn/processes.inc"
    ;

// The text of learn/own_node/raft/response.py, the examiner's parser.
constexpr const char* kParser =
#include "learn/own_node/response.inc"
    ;

// Appends the output of `process` to `text`, up to the end of a line. False if
// the process exits or `deadline` passes first.
bool read_line(ChildProcess& process, std::string& text, Deadline deadline) {
  while (!text.ends_with('\n')) {
    if (!process.read_output(text, deadline)) return false;
  }
  return true;
}

// Returns the normal form of a line that the program has printed. The
// examiner's own parser decides, so that a real cluster accepts the same forms,
// such as 2.0 for 2.
Result<JsonObject> parse_response(const std::string& line) {
  // Never destroyed: it exits at the end of its input.
  static ChildProcess& parser =
      *new ChildProcess({.command = {"/usr/bin/env", "python3", "-Ic", kParser},
                         .captures_stdout = true,
                         .has_input = true,
                         .leads_session = true});
  parser.write_input(line);
  std::string normal_form;
  if (!read_line(parser, normal_form, deadline_in_ms(60'000))) {
    fatal("python3, which parses your program's responses, does not respond");
  }
  auto object = JsonObject::parse(normal_form, kBatchValuesMax);
  if (object && object->has("error")) return failure(*object->string("error"));
  return object;
}

// Sends the program an event, and returns its response. The first call starts
// the program.
JsonObject ask_program(const JsonWriter& event) {
  // Never destroyed: processes.py kills the program when this process ends.
  static ChildProcess& program = *new ChildProcess(
      {.command = {"/usr/bin/env", "python3", "-Ic", kWatchdog},
       .captures_stdout = true,
       .has_input = true});
  static std::int64_t timeout_ms = 60'000;  // `go run` compiles first
  static std::ofstream events(
      events_file(),
      std::getenv("RAFT_OWN_RESTART") ? std::ios::app : std::ios::out);
  if (events.tellp() < kEventsBytesMax) events << event.text() << std::endl;
  program.write_input(event.text() + "\n");
  std::string answer;
  if (!read_line(program, answer, deadline_in_ms(timeout_ms))) {
    stop(answer.empty() ? "has exited, or does not respond to " + event.text()
                        : "does not end its response with a newline");
  }
  timeout_ms = 10'000;
  answer.pop_back();
  require(!answer.contains('\n'), "prints several lines for " + event.text());
  auto object = parse_response(answer + "\n");
  if (!object) {
    stop("responds to " + event.text() + " with " + answer.substr(0, 300) +
         ": " + object.error().message);
  }
  return std::move(*object);
}

std::vector<Entry> entries_of(const std::vector<JsonObject>& objects,
                              Index prev_log_index) {
  std::vector<Entry> entries;
  for (const JsonObject& object : objects) {
    JsonFields fields(object);
    entries.push_back({.term = fields.number("term"),
                       .index = ++prev_log_index,
                       .command = fields.string("command")});
    if (entries.back().command.empty()) entries.back().type = EntryType::kNoOp;
  }
  return entries;
}

int ticks_in_term = 0;  // since the current term began

// The learn_ functions update the node from what the program has revealed.
void learn_term(RaftNode& node, Term term) {
  if (term <= node.current_term()) return;
  node.become_follower(term, kNoNode);
  ticks_in_term = 0;
}

// The server stores the vote, so it detects a second vote even after a restart.
void learn_vote(RaftNode& node, NodeId candidate) {
  const NodeId vote = std::exchange(node.hard_state_.voted_for, candidate);
  require(vote == kNoNode || vote == candidate,
          "votes for two nodes in one term (RequestVote 2)");
}

// Like become_leader(), but the program appends the first entry.
void learn_leadership(RaftNode& node) {
  if (node.is_leader()) return;
  node.votes_.insert(node.options_.id);
  require(
      node.role_ == Role::kCandidate && node.quorum_.is_majority(node.votes_),
      "leads without the votes of a majority (Candidates 2)");
  node.role_ = Role::kLeader;
  node.set_leader(node.options_.id);
  node.first_own_index_ = node.log_.last_index() + 1;
  for (const NodeId member : node.options_.members) {
    if (member != node.options_.id) node.progress_[member] = {};
  }
}

bool is_alone(const RaftNode& node) {
  return node.options_.members.size() == 1;
}

// The only node of a cluster sends no request that would reveal its election.
// But it wins its first one, so a later term or a commit shows that it leads.
void learn_lone_election(RaftNode& node, Term term, Index commit_index) {
  if (node.is_leader()) return;
  if (term <= node.current_term() && commit_index == 0) return;
  learn_term(node, node.current_term() + 1);
  learn_vote(node, node.options_.id);
  node.role_ = Role::kCandidate;
  learn_leadership(node);
}

// Nor does it send its entries. So if its log reaches `index`, an entry there
// that no client has asked for is a no-op.
void learn_lone_no_op(RaftNode& node, Index index) {
  if (!node.is_leader() || index != node.log_.last_index() + 1) return;
  node.append(
      {.term = node.current_term(), .index = index, .type = EntryType::kNoOp});
}

// Stores entries in the mirrored log. They may not replace a committed entry,
// which other nodes may have applied (State Machine Safety, Fig. 3).
void store(RaftNode& node, const std::vector<Entry>& entries) {
  for (const Entry& entry : entries) {
    require(node.log_.matches(entry.index, entry.term)
                ? node.log_.at(entry.index) == entry
                : entry.index > node.commit_index(),
            "replaces an entry that is committed (State Machine Safety)");
  }
  node.store(entries);
}

// The highest commit index that other leaders have sent.
Index heard_commit_index = 0;

void learn_commit_index(RaftNode& node, Index index) {
  if (index <= node.commit_index()) return;
  // Beyond what other leaders have committed, a leader must count replicas.
  const bool counts_replicas = node.is_leader() && index > heard_commit_index;
  std::map<NodeId, Index> match_index = {
      {node.options_.id, node.log_.last_index()}};
  for (const auto& [peer, progress] : node.progress_) {
    match_index[peer] = progress.match_index;
  }
  const Index index_max = counts_replicas
                              ? node.quorum_.reached_by_majority(match_index)
                              : node.log_.last_index();
  require(index <= index_max, "commits what no majority has (Leaders 4)");
  require(
      !counts_replicas || node.log_.term_at(index_max) == node.current_term(),
      "commits by counting an entry of an older term (§5.4.2, Fig. 8)");
  node.commit_to(index);
}

// Checks and sends an RPC of the program. A leader's RPC also reveals its new
// entries. Peers rely on a candidate's last entry and on a leader's commit
// index, so those come from the mirrored state.
void send(RaftNode& node, const JsonObject& request) {
  JsonFields fields(request);
  const NodeId to = fields.number("to");
  const auto& members = node.options_.members;
  require(to != node.options_.id && std::ranges::count(members, to) == 1,
          "sends to node " + std::to_string(to));
  const Term term = fields.number("term");
  learn_term(node, term);
  // The program may have queued this request before its term ended.
  if (term < node.current_term() && ticks_in_term <= 1) return;
  require(term == node.current_term(),
          "sends requests of a term that is over (All servers 2)");
  if (fields.string("type") == "request_vote") {
    // A candidate that has already voted for itself is only repeating its
    // request.
    if (node.hard_state_.voted_for != node.options_.id) {
      learn_vote(node, node.options_.id);
      node.votes_.clear();
      node.role_ = Role::kCandidate;
      node.set_leader(kNoNode);
    }
    return node.send(to,
                     RequestVote{.term = term,
                                 .candidate_id = node.options_.id,
                                 .last_log_index = node.log_.last_index(),
                                 .last_log_term = node.log_.last_term()});
  }
  learn_leadership(node);
  AppendEntries args{.term = term,
                     .leader_id = node.options_.id,
                     .prev_log_index = fields.number("prev_log_index"),
                     .prev_log_term = fields.number("prev_log_term"),
                     .leader_commit = node.commit_index(),
                     .read_round = fields.number("read_round")};
  args.entries = entries_of(fields.objects("entries"), args.prev_log_index);
  if (node.log_.matches(args.prev_log_index, args.prev_log_term)) {
    store(node, args.entries);
  }
  node.send(to, std::move(args));
}

// The id of the latest read that the program has confirmed as the leader.
std::uint64_t confirmed_read = 0;

// Applies the term, commit index, RPCs and reads of the program's response.
void apply_response(RaftNode& node, const JsonObject& answer) {
  const Term term = answer.number("term").value_or(0);
  const Index commit_index = answer.number("commit_index").value_or(0);
  if (is_alone(node)) {
    learn_lone_election(node, term, commit_index);
    learn_lone_no_op(node, commit_index);
  }
  learn_term(node, term);
  learn_commit_index(node, commit_index);
  for (const JsonObject& request : JsonFields(answer).objects("send")) {
    send(node, request);
  }
  if (const auto reads = answer.numbers("reads"); reads && !reads->empty()) {
    confirmed_read = std::max(confirmed_read, std::ranges::max(*reads));
  }
}

JsonWriter event_of(NodeId from, const Message& message) {
  return JsonWriter()
      .add("from", from)
      .add_fields(fields_of({.message = message}));
}

// Returns the yes or no of the program's result of an RPC, from its `field`.
bool says_yes(const JsonObject& answer, const std::string& field) {
  require(answer.has("term") && answer.has(field),
          "responds to an RPC without \"term\" or \"" + field + "\"");
  return *answer.boolean(field);
}

// Each overload passes one type of message to the program, and responds to it.
void pass_on(RaftNode& node, NodeId from, const RequestVote& args) {
  const JsonObject answer = ask_program(event_of(from, args));
  apply_response(node, answer);
  const bool vote_granted = says_yes(answer, "vote_granted");
  if (vote_granted) {
    require(args.term == node.current_term(),
            "votes in a term that is over (RequestVote 1)");
    require(node.log_.is_up_to_date(args.last_log_index, args.last_log_term),
            "votes for a node whose log lacks entries (§5.4.1)");
    learn_vote(node, args.candidate_id);
  }
  node.send(from,
            RequestVoteResult{.term = node.current_term(),
                              .vote_granted = vote_granted});
}

void pass_on(RaftNode& node, NodeId from, const AppendEntries& args) {
  const JsonObject answer = ask_program(event_of(from, args));
  const bool is_current = args.term == node.current_term();
  if (is_current) {
    node.follow(args.leader_id);
    heard_commit_index = std::max(heard_commit_index, args.leader_commit);
  }
  const bool success =
      says_yes(answer, "success") && is_current &&
      node.log_.matches(args.prev_log_index, args.prev_log_term);
  if (success) store(node, args.entries);
  apply_response(node, answer);
  if (!success) return node.reject(from, args);
  const Index last_new = args.prev_log_index + args.entries.size();
  node.answer(from,
              args,
              {.term = node.current_term(),
               .success = true,
               .match_index = last_new,
               .match_term = node.log_.term_at(last_new),
               .read_round = args.read_round});
}

void pass_on(RaftNode& node, NodeId from, const RequestVoteResult& result) {
  if (result.vote_granted && result.term == node.current_term()) {
    node.votes_.insert(from);
  }
  apply_response(node, ask_program(event_of(from, result)));
}

void pass_on(RaftNode& node, NodeId from, const AppendEntriesResult& result) {
  const auto found = node.progress_.find(from);
  if (found != node.progress_.end() && result.term == node.current_term()) {
    Progress& progress = found->second;
    progress.ticks_since_response = 0;
    if (result.success) {
      progress.match_index = std::max(progress.match_index, result.match_index);
      progress.next_index = progress.match_index + 1;
    }
  }
  // The protocol has no match_term. So after a rejection, the program gets the
  // last index of its own log that can match (§5.3).
  AppendEntriesResult adapted = result;
  if (!result.success) {
    adapted.match_index = node.log_.find_conflict_by_term(
        std::min(result.match_index, node.log_.last_index()),
        result.match_term);
  }
  apply_response(node, ask_program(event_of(from, adapted)));
}

// The program never sees the messages with which a follower asks its leader for
// a read index. The stage's own code handles them.
void pass_on(RaftNode& node, NodeId from, const auto& message) {
  node.handle(from, message);
}

}  // namespace

// `state` is the server's mirror of the program's persistent state. The program
// must recover the same.
RaftNode::RaftNode(RaftOptions options, PersistentState state)
    : options_(std::move(options)),
      quorum_(options_.members),
      hard_state_(state.hard_state),
      log_(std::move(state.log)),
      taken_hard_state_(hard_state_),
      durable_hard_state_(hard_state_),
      taken_index_(log_.last_index()),
      durable_index_(log_.last_index()) {
  const auto number = [](int ticks) { return std::uint64_t(ticks); };
  // The term and the log that the program has recovered.
  const JsonObject memory = ask_program(
      JsonWriter()
          .add("type", "start")
          .add("id", options_.id)
          .add_numbers("nodes", options_.members)
          .add("directory", std::getenv("RAFT_OWN_DIRECTORY"))
          .add("restart", std::getenv("RAFT_OWN_RESTART") != nullptr)
          .add_numbers("election_ticks",
                       {number(options_.election_ticks_min),
                        number(options_.election_ticks_max)})
          .add("heartbeat_ticks", number(options_.heartbeat_ticks))
          .add("seed", options_.seed));
  const Term term = memory.number("term").value_or(current_term());
  const auto log = entries_of(JsonFields(memory).objects("log"), 0);
  raft::store(*this, log);
  // A leader may send its own entries before it has written them, and lose them
  // (diss. §10.2.1).
  const Index next = log.size() + 1;
  if (next <= log_.last_index() && log_.term_at(next) == current_term() &&
      hard_state_.voted_for == options_.id) {
    log_.truncate_from(next);
    taken_index_ = durable_index_ = log.size();
  }
  require(term >= current_term() && log.size() == log_.last_index(),
          "has forgotten its term or its log (State, persistent)");
  learn_term(*this, term);
}

void RaftNode::tick() {
  // As in the stage: reads that have waited too long fail, and a follower
  // repeats its request for a read index.
  reads_.tick();
  fail(reads_.take_late());
  if (pending_read_index_ != 0 && --read_index_ticks_left_ <= 0) {
    send_read_index();
  }
  for (auto& [peer, progress] : progress_) ++progress.ticks_since_response;
  ++ticks_in_term;
  apply_response(*this, ask_program(JsonWriter().add("type", "tick")));
}

std::optional<Index> RaftNode::propose(std::string command) {
  if (!is_leader()) return std::nullopt;
  const JsonObject answer =
      ask_program(JsonWriter().add("type", "command").add("command", command));
  const auto index = answer.number("index");
  if (index && is_alone(*this)) learn_lone_no_op(*this, *index - 1);
  if (index && *index == log_.last_index() + 1) {
    append({current_term(), *index, std::move(command)});
  }
  apply_response(*this, answer);
  return index ? std::optional(*index) : std::nullopt;
}

void RaftNode::receive(const Envelope& envelope) {
  std::visit(
      [&]<typename T>(const T& message) {
        // The program never sees the messages about reads, so the mirror must
        // not adopt their terms. Otherwise the program might campaign in a term
        // that the mirror considers over.
        constexpr bool is_read = kIsOneOf<T, ReadIndex, ReadIndexResult>;
        if constexpr (!is_read) learn_term(*this, message.term);
        pass_on(*this, envelope.from, message);
      },
      envelope.message);
}

// Asks the program to confirm that it still leads, once for all waiting reads.
// Their read index is not known yet: confirm_reads() sets it.
void RaftNode::start_read_round() {
  if (!reads_.has_waiting()) return;
  reads_.start(++read_round_, /*read_index=*/0);
  apply_response(
      *this,
      ask_program(JsonWriter().add("type", "read").add("id", read_round_)));
}

// The program may confirm a read before it reports that its first entry is
// committed. So the read must also wait for that entry, which follows
// everything that earlier leaders have committed.
void RaftNode::confirm_reads() {
  reads_.confirm(confirmed_read, std::max(commit_index_, first_own_index_));
}

// The program needs every tick. It also replicates, commits and counts votes.
int RaftNode::idle_ticks() const {
  return 0;
}
void RaftNode::replicate() {}
void RaftNode::advance_commit_index() {}
void RaftNode::count_votes() {}

}  // namespace raft
