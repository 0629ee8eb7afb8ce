// Describes in sentences which nodes have stood for election, stepped down or
// died, in the order of these events.
//
// The story follows from the nodes' states and from their messages, and not
// from the rules of Raft. So it is also true if a learner's function is faulty.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "learn/playground/election.h"
#include "tests/sim/parts/sim_network.h"
#include "tests/sim/server/sim_core.h"

namespace raft::playground {

// The shortest election timeout of a real server, in ticks.
inline constexpr int kTimeoutTicksMin = 15;

class RoleStory {
 public:
  // `take_others` returns the sentences for all other kinds of events since its
  // last call. They get their places between the elections and the deaths.
  RoleStory(const Traffic& traffic, std::function<Story()> take_others)
      : traffic_(traffic), take_others_(std::move(take_others)) {}

  // Call these when a node has started, and each time that it has processed its
  // inputs.
  void note_start(NodeId id, const RaftNode& node);
  void note_run(NodeId id, const RaftNode& node);

  // Call note_sent() when a node sends a message. It returns the election that
  // the message belongs to, or null. Pass that to note_read() just before the
  // receiver reads the message.
  Election* note_sent(const Letter& letter, const RaftNode& sender);
  void note_read(const Letter& letter,
                 Election* election,
                 const RaftNode& receiver,
                 Microseconds now);

  // Adds a sentence that is kept even if the story is shortened to a summary.
  void add(std::string sentence);

  // Returns whether the node has begun or won an election since the last
  // take().
  bool has_tried(NodeId id) const;

  // If the node's last attempt is a pre-vote, and a voter has reacted by
  // checking the node's identity (see votes.h), removes the attempt from the
  // story and returns true.
  bool forget_attempt_with_identity_check(NodeId id);

  // Returns the sentences for all events since the last call.
  Story take();

 private:
  // The last known state of a node.
  struct Observed {
    bool is_leader = false;
    Term term = 0;
    // The time of its last valid AppendEntries, plus the shortest timeout.
    Microseconds hears_leader_until = 0;
    Election* own = nullptr;  // its latest attempt to be elected
    Election* answered = nullptr;  // the election whose request it read last
    std::string objection = {};  // a reason to refuse that request, if any
  };

  // A part of the story: an election with new events or, if that is null, a
  // sentence. An essential sentence is also kept in a summary.
  struct Episode {
    Election* election = nullptr;
    Sentence sentence = {};
    bool is_essential = false;
  };

  // Adds the other events so far, and then the episode.
  void add_episode(Episode episode);
  void add_others();
  void begin(Election election, const RaftNode& candidate);
  void note_win(NodeId id, Term term);
  void note_deposed(NodeId id, Term term);
  // Returns the election's news: its events that no story has described yet.
  // Adds the election to episodes_ if needed.
  Election::News& news_of(Election& election);
  Story summary() const;

  const Traffic& traffic_;  // knows the current turn
  const std::function<Story()> take_others_;
  std::map<NodeId, Observed> nodes_;
  std::deque<Election> elections_;  // it only grows, so pointers stay valid
  std::set<const Election*> identity_checked_;
  std::vector<Episode> episodes_;
};

}  // namespace raft::playground
