#include "common/decisions/decision_text.h"

#include "common/trace/event_text.h"

namespace raft {
namespace decision {
namespace {

std::string term_name(Term term) {
  return "term " + std::to_string(term);
}

std::string entry_name(Index index) {
  return entries_name(index, index);
}

// As "node 1", or "nodes 1, 2 and 4".
std::string nodes_name(const std::vector<NodeId>& ids) {
  std::string list;
  for (const NodeId id : ids) {
    if (!list.empty()) list += id == ids.back() ? " and " : ", ";
    list += std::to_string(id);
  }
  return (ids.size() == 1 ? "node " : "nodes ") + list;
}

std::string log_name(const LogEnd& end) {
  if (end.index == 0) return "(empty)";
  return "(last " + entry_name(end.index) + ", of " + term_name(end.term) + ")";
}

// `reason` is empty if it is unknown.
std::string sentence(NodeId self,
                     const std::string& action,
                     const std::string& reason = "") {
  return node_name(self) + " " + action + (reason.empty() ? "" : ": " + reason);
}

std::string words(NodeId self, const Starts& start) {
  std::string state = start.last_index == start.snapshot_index
                          ? "an empty log"
                          : "a log up to " + entry_name(start.last_index);
  if (start.snapshot_index > 0) {
    state = "a snapshot up to " + entry_name(start.snapshot_index) + ", and " +
            state;
  }
  if (start.term > 0) state += ", in " + term_name(start.term);
  return sentence(self, "starts with " + state);
}

std::string words(NodeId, const LearnsOfTerm&) {
  return "";
}

// Another node may have won without this one knowing.
std::string election_timed_out(Term term) {
  return "its election of " + term_name(term) +
         " has timed out, and it has heard of no winner";
}

std::string reason_for(const Campaigns& campaign) {
  switch (campaign.reason) {
    case Campaigns::kUnknown:
      break;
    case Campaigns::kNoLeader:
      return "it has heard from no current leader for an election timeout";
    case Campaigns::kSilentLeader:
      return "it has not heard from the leader, " + node_name(campaign.leader) +
             ", for an election timeout";
    case Campaigns::kElectionTimedOut:
      return election_timed_out(campaign.term - 1);
    case Campaigns::kPreVoteTimedOut:
      return "its last request has got too few pre-votes within an election "
             "timeout";
    case Campaigns::kPreVoteWon:
      return "a majority would vote for it";
    case Campaigns::kAskedToTakeOver:
      return node_name(campaign.leader) + " has asked it to take over";
  }
  return "";
}

std::string words(NodeId self, const Campaigns& campaign) {
  const std::string term = term_name(campaign.term);
  const std::string action =
      campaign.is_pre_vote
          ? "asks for pre-votes for " + term
          : "becomes a candidate in " + term + " and votes for itself";
  return sentence(self, action, reason_for(campaign));
}

// The words come from the numbers, so the two can't disagree.
std::string comparison_of_logs(const Votes& vote) {
  const std::string relation = vote.candidates_log < vote.own_log
                                   ? " is less up-to-date than"
                                   : " is at least as up-to-date as";
  return "the candidate's log " + log_name(vote.candidates_log) + relation +
         " its own " + log_name(vote.own_log);
}

std::string obstacle_to(NodeId self, const Votes& vote) {
  const std::string candidate = node_name(vote.candidate);
  switch (vote.obstacle) {
    case Votes::kNone:
      break;
    case Votes::kDamagedRequest:
      return "the request names another sender, or an impossible term";
    case Votes::kOtherOrigin:
      return "the candidate's log has another origin than its own";
    case Votes::kOwnDataLost:
      return "it lacks an entry that it had stored, according to " + candidate;
    case Votes::kUncheckedAddress:
      return "its guard, which is no part of Raft, first checks " + candidate +
             "'s address";
    case Votes::kOtherProcess:
      return "another process has responded at " + candidate + "'s address";
    case Votes::kCandidatesDataLost:
      return "the log in the request " + log_name(vote.candidates_log) +
             " lacks an entry that " + candidate + " has stored";
    case Votes::kOlderTerm:
      return "it is in " + term_name(vote.own_term) + " already";
    case Votes::kEarlierVote:
      return "it has already voted for " + (vote.earlier_vote == self
                                                ? "itself"
                                                : node_name(vote.earlier_vote));
    case Votes::kOlderLog:
      return comparison_of_logs(vote);
    case Votes::kNotJoined:
      return "it still waits to join the cluster";
    case Votes::kLeads:
      return "it still leads";
    case Votes::kHearsLeader:
      return "it still hears the leader, " + node_name(vote.leader);
    case Votes::kFollowsLeader:
      return "it still follows the leader, " + node_name(vote.leader);
  }
  return "";
}

std::string reason_for(NodeId self, const Votes& vote) {
  if (!vote.is_granted) return obstacle_to(self, vote);
  // Only a core that you have changed grants such a vote.
  if (vote.obstacle != Votes::kNone) {
    return "this breaks Figure 2, because " + obstacle_to(self, vote);
  }
  if (vote.is_pre_vote) return comparison_of_logs(vote);
  const std::string freedom = vote.earlier_vote == kNoNode
                                  ? "its vote was still free"
                                  : "it repeats its vote";
  return freedom + ", and " + comparison_of_logs(vote);
}

std::string words(NodeId self, const Votes& vote) {
  // This names no term, because a changed core may ask for pre-votes with its
  // current term or with the next one.
  if (vote.is_pre_vote) {
    const std::string verb = vote.is_granted ? "would vote" : "would not vote";
    return sentence(self,
                    verb + " for " + node_name(vote.candidate),
                    reason_for(self, vote));
  }
  const std::string whom =
      node_name(vote.candidate) + " in " + term_name(vote.term);
  // A changed core may forget its vote, or have a pre-vote of its own making.
  if (vote.is_granted && !vote.is_recorded) {
    return sentence(
        self, "grants the RequestVote of " + whom + ", but records no vote");
  }
  const std::string verb = vote.is_granted ? "votes" : "refuses to vote";
  return sentence(self, verb + " for " + whom, reason_for(self, vote));
}

std::string words(NodeId self, const Wins& win) {
  const std::string action = "wins the election of " + term_name(win.term);
  if (win.voters.empty()) return sentence(self, action);
  const std::string votes = win.voters.size() == 1 ? "vote" : "votes";
  return sentence(
      self,
      action,
      "it has counted the " + votes + " of " + nodes_name(win.voters));
}

std::string reason_for(const StepsDown& step) {
  switch (step.reason) {
    case StepsDown::kUnknown:
      break;
    case StepsDown::kLaterTerm:
      return "a message of " + node_name(step.sender) + " has the later " +
             term_name(step.new_term);
    case StepsDown::kOtherWinner:
      return node_name(step.sender) + " has won";
    case StepsDown::kElectionTimedOut:
      return election_timed_out(step.term);
    case StepsDown::kNoQuorum:
      return "it has heard from no majority for an election timeout";
    case StepsDown::kRemoved:
      return "it is no longer a member";
  }
  return "";
}

std::string words(NodeId self, const StepsDown& step) {
  const std::string action = step.was_leader ? "steps down as the leader of "
                                             : "gives up its candidacy in ";
  return sentence(self, action + term_name(step.term), reason_for(step));
}

std::string words(NodeId self, const Deletes& deletion) {
  const std::string action = "deletes " +
                             entries_name(deletion.first, deletion.last) +
                             " from its log";
  if (!deletion.has_conflict) return sentence(self, action);
  return sentence(
      self,
      action,
      "the leader's " + entry_name(deletion.first) + " is of another term");
}

std::string words(NodeId self, const Appends& append) {
  return sentence(
      self,
      "appends " + entries_name(append.first, append.last) + " to its log");
}

std::string words(NodeId self, const Commits& commit) {
  return sentence(
      self,
      "knows that the log is committed up to " + entry_name(commit.index));
}

std::string words(NodeId self, const Applies& apply) {
  const std::string command = command_text(apply.command);
  const auto applies = [&](const std::string& content) {
    return sentence(self, "applies " + entry_name(apply.index), content);
  };
  const auto skips = [&](const std::string& reason) {
    return sentence(self, "skips " + entry_name(apply.index), command + reason);
  };
  switch (apply.outcome) {
    case Applies::kNoOp:
      return applies("a no-op");
    case Applies::kConfiguration:
      return applies("a configuration");
    case Applies::kDone:
      break;
    case Applies::kNotFound:
      return applies(command + ", which finds no such key");
    case Applies::kConflict:
      return applies(command + ", whose condition fails, so nothing changes");
    case Applies::kRetry:
      return skips(" is a retry, with the client id and the serial of " +
                   entry_name(apply.original));
    case Applies::kStaleSerial:
      return skips(" has an older serial than its client's latest command");
    case Applies::kSessionExpired:
      return skips(" belongs to a session that the store may have evicted");
  }
  return applies(command);
}

std::string words(NodeId self, const WaitsForEntry& wait) {
  return sentence(self,
                  "waits for " + entry_name(wait.index),
                  "for a second, each AppendEntries from the leader, " +
                      node_name(wait.leader) +
                      ", has begun after that entry. If this lasts, see the "
                      "leader's log output");
}

std::string remedy_for(const FindsLoss& loss) {
  switch (loss.remedy) {
    case FindsLoss::kRestartLeader:
      break;
    case FindsLoss::kElectOtherLeader:
      return "restart the leader: the next one sends the entries. That is not "
             "safe, because the node may also have forgotten its vote";
    case FindsLoss::kReplaceMember:
      return "replace the node: remove-member, then add-member with a new id";
  }
  return "restart the leader, which then sends the entries";
}

std::string words(NodeId, const FindsLoss& loss) {
  const std::string follower = node_name(loss.follower);
  const std::string fact = follower + " has lost " +
                           entries_name(loss.first, loss.last) +
                           ", which it had acknowledged";
  if (loss.gets_snapshot) {
    return fact +
           ". The leader's snapshot replaces the lost entries, but the node "
           "may also have forgotten its vote, which is not safe";
  }
  return fact + ", and a leader does not send such entries again. Start " +
         follower + " with its former --data-dir. If that is gone, " +
         remedy_for(loss);
}

std::string words(NodeId self, const Compacts& snapshot) {
  std::string effect;
  if (snapshot.first_before < snapshot.first_after) {
    effect = "it discards " +
             entries_name(snapshot.first_before, snapshot.first_after - 1);
  }
  if (snapshot.first_after <= snapshot.index) {
    if (!effect.empty()) effect += ", but ";
    effect += "it keeps " + entries_name(snapshot.first_after, snapshot.index) +
              " in memory, so that a follower that is behind needs no snapshot";
  }
  return sentence(
      self, "has taken a snapshot up to " + entry_name(snapshot.index), effect);
}

std::string words(NodeId self, const SendsSnapshot& snapshot) {
  return sentence(self,
                  "sends " + node_name(snapshot.follower) +
                      " its snapshot up to " + entry_name(snapshot.index),
                  "it would send " + entry_name(snapshot.next_index) +
                      " next, but has discarded it");
}

std::string reason_for(const InstallsSnapshot& snapshot) {
  if (snapshot.had_entry) {
    return "it had that entry, but did not know that it is committed";
  }
  if (snapshot.last_before >= snapshot.index) {
    return "its own " + entry_name(snapshot.index) + " was of another term";
  }
  if (snapshot.last_before == 0) return "its own log was empty";
  return "its own log ended at " + entry_name(snapshot.last_before);
}

std::string words(NodeId self, const InstallsSnapshot& snapshot) {
  return sentence(
      self,
      "has installed the leader's snapshot up to " + entry_name(snapshot.index),
      reason_for(snapshot));
}

std::string words(NodeId self, const UsesConfiguration& latest) {
  if (latest.members.empty()) {
    return sentence(
        self, "waits to join again", "no configuration is left in its log");
  }
  std::string name = "the configuration of " + entry_name(latest.index);
  if (latest.index == 0) name = "the cluster's first configuration";
  std::string quorum = "a majority of " + nodes_name(latest.members);
  if (!latest.new_members.empty()) {
    name = "the joint configuration of " + entry_name(latest.index);
    quorum += ", and also one of " + nodes_name(latest.new_members);
  }
  const std::string action =
      latest.is_rollback
          ? "returns to " + name + ", because the later one has left its log"
          : "now uses " + name + ", the latest that it has";
  return sentence(self, action, "a decision needs " + quorum);
}

}  // namespace
}  // namespace decision

std::string sentence_of(NodeId self, const Decision& decision) {
  return std::visit(
      [self](const auto& one) { return decision::words(self, one); }, decision);
}

}  // namespace raft
