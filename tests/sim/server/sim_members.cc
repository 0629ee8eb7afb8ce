// Adapts the simulator to a stage whose members change by joint consensus, or
// to one whose members are fixed.
#include "tests/sim/server/sim_members.h"

#include <utility>

#include "common/check.h"

namespace raft {

#if RAFT_HAS_MEMBERS

namespace {

using Told = std::function<void(std::string)>;

std::set<NodeId> set_of(const std::vector<NodeAddress>& members) {
  std::set<NodeId> ids;
  for (const NodeAddress& member : members) ids.insert(member.id);
  return ids;
}

Event change(const std::set<NodeId>& ids, const RaftNode& node, Told done) {
  std::vector<NodeAddress> members;
  for (NodeId id : ids) members.push_back({.id = id});
  return MembersRequest{
      .members = members,
      .config_index = node.log().configuration().index,
      .done = [=, &node](ChangeResult result) {
        const Configuration& latest = node.log().configuration();
        const bool is_so = latest.members == members && !latest.is_joint() &&
                           latest.index <= node.commit_index();
        const bool is_wrong = result == ChangeResult::kDone && !is_so;
        done(is_wrong ? "it has other members" : "");
      }};
}

Event transfer(NodeId successor, const RaftNode& node, Told done) {
  TransferRequest request{.done = [=, &node](bool is_done) {
    const bool is_so = successor == kNoNode ? node.role() != Role::kLeader &&
                                                  node.leader() != kNoNode
                                            : node.leader() == successor;
    done(is_done && !is_so ? "another node leads" : "");
  }};
  if (successor != kNoNode) request.to = successor;
  return request;
}

}  // namespace

MemberSets sets_of(const Configuration& configuration) {
  return {.members = set_of(configuration.members),
          .new_members = set_of(configuration.new_members)};
}

std::optional<MemberSets> members_in(const Entry& entry) {
  if (entry.type != EntryType::kConfiguration) return std::nullopt;
  const auto configuration = decode_configuration(entry.command);
  CHECK(configuration.has_value());
  return sets_of(*configuration);
}

std::optional<MemberSets> latest_members(const RaftNode& node) {
  return sets_of(node.log().configuration());
}

std::set<NodeId> non_voting_of(const RaftNode& leader) {
  return set_of(leader.non_voting());
}

bool is_settled(const RaftNode& leader) {
  return leader.non_voting().empty() && !leader.is_transferring();
}

void add_request(std::vector<Event>& events,
                 const OperatorRequest& request,
                 const RaftNode& node,
                 std::function<void(std::string)> done) {
  events.push_back(request.members.empty()
                       ? transfer(request.successor, node, std::move(done))
                       : change(request.members, node, std::move(done)));
}

#else

std::optional<MemberSets> members_in(const Entry&) {
  return std::nullopt;
}

std::optional<MemberSets> latest_members(const RaftNode&) {
  return std::nullopt;
}

std::set<NodeId> non_voting_of(const RaftNode&) {
  return {};
}

bool is_settled(const RaftNode&) {
  return true;
}

void add_request(std::vector<Event>&,
                 const OperatorRequest&,
                 const RaftNode&,
                 std::function<void(std::string)>) {
  CHECK(RAFT_HAS_MEMBERS);
}

#endif

}  // namespace raft
