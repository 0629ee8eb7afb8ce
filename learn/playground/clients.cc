// The playground's simulated clients: see clients.h.
#include "learn/playground/clients.h"

#include <utility>

#include "learn/playground/english.h"

namespace raft::playground {
namespace {

Ending ending_of(const ClientAnswer& answer, const SimServer& server) {
  const std::string node = named({server.id()});
  const bool leads = answer.leader == server.id();
  const bool is_done = answer.status == AnswerStatus::kDone;
  if (answer.request.is_read) {
    if (!is_done) {
      return {Outcome::kFailed, node + " can't confirm that it is up to date"};
    }
    // In the server's request for a read, `command` is the key instead.
    const auto value = server.kv_store().get(answer.request.command);
    return {Outcome::kDone, value.value_or(kNoSuchKey)};
  }
  if (is_done) return playground::ending_of(answer.result);
  if (answer.status == AnswerStatus::kRefused) {
    return {Outcome::kFailed,
            node + (leads ? " hears from no majority" : " is not the leader")};
  }
  return {Outcome::kUnknown,
          node + (leads ? " has given up" : " no longer leads")};
}

#if RAFT_HAS_MEMBERS
Ending ending_of(ChangeResult result, NodeId id) {
  const std::string node = named({id});
  switch (result) {
    case ChangeResult::kDone:
      return {Outcome::kDone, "ok"};
    case ChangeResult::kNotLeader:
      return {Outcome::kFailed, node + " is not the leader"};
    case ChangeResult::kInProgress:
    case ChangeResult::kConfigChanged:
      return {Outcome::kFailed, kChangeUnderWay};
    case ChangeResult::kCatchUpTimeout:
      return {Outcome::kFailed, "a new member has not caught up"};
    case ChangeResult::kNoMajority:
      return {Outcome::kFailed, "too few of the new members answer"};
    case ChangeResult::kLeadershipLost:
      break;
  }
  return {Outcome::kUnknown, node + " no longer leads"};
}
#endif

}  // namespace

void Clients::read(const std::string& command,
                   SimServer& server,
                   const std::string& key) {
  const ClientRequest request{
      .client = add({.command = command, .node = server.id(), .is_read = true}),
      .is_read = true,
      .command = key};
  // In the stages without elections, a server answers from its store at once.
  if (kHasReads) {
    server.push(request);
  } else {
    note_answer(server, {.request = request});
  }
}

void Clients::write(const std::string& command,
                    SimServer& server,
                    const Command& change) {
  server.push(
      ClientRequest{.client = add({.command = command, .node = server.id()}),
                    .command = encode(change)});
}

#if RAFT_HAS_MEMBERS
void Clients::change_members(const std::string& command,
                             SimServer& server,
                             const std::set<NodeId>& members) {
  const NodeId node = server.id();
  const ClientId client = add({.command = command, .node = node});
  MembersRequest request{
      .config_index = server.node().log().configuration().index,
      .done = [this, client, node](ChangeResult result) {
        end(client, ending_of(result, node));
      }};
  for (const NodeId id : members) request.members.push_back({.id = id});
  server.push_event(std::move(request));
}
#endif

void Clients::fail(const std::string& command, const std::string& why) {
  end(add({.command = command}), {Outcome::kFailed, why});
}

void Clients::note_answer(const SimServer& server, const ClientAnswer& answer) {
  end(answer.request.client, ending_of(answer, server));
}

void Clients::note_death(NodeId id) {
  // Iterate over a copy, because end() erases from waiting_.
  for (const auto& [client_id, client] : std::map(waiting_)) {
    if (client.node != id) continue;
    end(client_id,
        {client.is_read ? Outcome::kFailed : Outcome::kUnknown,
         named({id}) + kHasDied});
  }
}

std::vector<Answer> Clients::take_answers() {
  for (auto& [id, client] : waiting_) {
    // This runs once after each typed command, so `age` counts commands. Only a
    // new request gets a "no answer yet".
    if (client.age++ > 0) continue;
    answers_.push_back({.command = client.command,
                        .outcome = Outcome::kWaiting,
                        .text = "no answer yet"});
  }
  return std::exchange(answers_, {});
}

ClientId Clients::add(Client client) {
  waiting_[++last_id_] = std::move(client);
  return last_id_;
}

void Clients::end(ClientId id, const Ending& ending) {
  const auto client = waiting_.extract(id);
  // A learner's faulty function has answered twice.
  if (client.empty()) return;
  answers_.push_back(answer_to(client.mapped().command, ending));
  answers_.back().age = client.mapped().age;
}

}  // namespace raft::playground
