// The playground's engine runs each command on this stage's replicas, tells
// only what has happened, and gives the same report every time.
#include "learn/playground/playground.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <optional>

#include "learn/playground/english.h"
#include "learn/playground/playground_fixture.h"
#include "learn/playground/session_story.h"
#include "tests/sim/parts/sim_random.h"
#include "tests/support/equal.h"
#include "tests/support/seeds.h"
#include "tests/support/test.h"

namespace raft::playground_test {

using namespace playground;

// The commands that start three nodes, of which node 1 leads.
const std::string kWithLeader =
    RAFT_HAS_ELECTIONS ? "cluster 3; nominate 1; " : "cluster 3; ";

// The index of the first put.
const std::string kFirstIndex = RAFT_HAS_ELECTIONS ? "2" : "1";

using Fixture = PlaygroundFixture;

TEST(a_put_is_stored_committed_and_acknowledged) {
  ASSERT_EQUAL(
      "All nodes store entry " + kFirstIndex + ". Node 1 commits it.\n-> ok",
      run(kWithLeader + "put color red"));
  ASSERT_EQUAL("-> red", run("get color at 3"));
  ASSERT_EQUAL("-> no such key", run("delete color; get color"));
}

TEST(a_client_waits_until_a_majority_is_back) {
  ASSERT_EQUAL("Node 1 stores entry " + kFirstIndex + ".\n-> no answer yet",
               run(kWithLeader + "kill 2 3; put color red"));
  CPPUNIT_ASSERT(!node(1).log.back().is_committed);

  ASSERT_EQUAL("Node 2 stores entry " + kFirstIndex +
                   ". Node 1 commits it.\nput color red -> ok",
               run("restart 2"));
}

TEST(a_client_whose_node_dies_does_not_know_the_outcome) {
  ASSERT_EQUAL("put color red -> unknown: node 1 has died",
               run(kWithLeader + "cut 1; put color red; kill 1"));
}

TEST(a_client_is_told_why_a_node_does_not_serve_it) {
  ASSERT_EQUAL("-> error: node 2 is not the leader",
               run(kWithLeader + "put a b at 2"));
  ASSERT_EQUAL("-> error: node 1 does not run", run("kill 1; put a b at 1"));
  ASSERT_EQUAL("-> error: no node leads", run("put a b"));
}

TEST(a_link_that_is_cut_one_way_carries_the_other_way) {
  ASSERT_EQUAL("All nodes store entry " + kFirstIndex + ".\n-> no answer yet",
               run(kWithLeader + "cut 2 to 1; cut 3 to 1; put color red"));
}

TEST(a_message_is_lost_when_its_link_breaks_under_it) {
  const auto arrives = [this](const std::string& fault) {
    run(kWithLeader + "delay 5s; put color red; " + fault + "; wait 5s");
    return std::ranges::count(node(2).log, "red", &EntryView::value) > 0;
  };

  CPPUNIT_ASSERT(arrives("kill 3"));
  CPPUNIT_ASSERT(!arrives("cut 2; heal"));
  CPPUNIT_ASSERT(!arrives("restart 2"));
  CPPUNIT_ASSERT(!arrives("kill 1"));
}

TEST(a_slow_link_delays_only_its_own_messages) {
  ASSERT_EQUAL("Nodes 1 and 2 store entry " + kFirstIndex +
                   ". Node 1 commits it.\n-> ok",
               run(kWithLeader + "delay 3s for 1 to 3; put color red"));
  ASSERT_EQUAL("Node 3 stores entry " + kFirstIndex + ".\n", run("wait 3s"));
  ASSERT_EQUAL(1U, report.cluster.delays.size());

  run("delay 1ms");
  CPPUNIT_ASSERT(report.cluster.delays.empty());
}

TEST(a_cas_succeeds_only_on_the_value_that_it_expects) {
  CPPUNIT_ASSERT(run(kWithLeader + "cas lock absent alice").ends_with("-> ok"));
  CPPUNIT_ASSERT(run("cas lock absent bob").ends_with("-> conflict"));
  CPPUNIT_ASSERT(run("cas lock alice bob").ends_with("-> ok"));
  ASSERT_EQUAL("-> {lock=bob}", run("show store at 2"));
}

TEST(a_node_that_is_down_shows_only_what_its_disk_has) {
  run(kWithLeader + "put color red; delete color; kill 2");

  ASSERT_EQUAL(
      RAFT_HAS_ELECTIONS ? "-> [1:no-op 1:red 1:delete]" : "-> [red delete]",
      run("show log at 2"));
  ASSERT_EQUAL("-> error: node 2 does not run", run("show store at 2"));
}

#if RAFT_HAS_SESSIONS
TEST(a_write_that_repeats_its_serial_number_has_its_first_result) {
  const std::string lock = "cas lock absent alice as alice 1";

  CPPUNIT_ASSERT(run(kWithLeader + lock + "; " + lock).ends_with("-> ok"));
  CPPUNIT_ASSERT(
      run("delete lock as alice 2; " + lock)
          .ends_with("-> unknown: the session has had a later write"));
  CPPUNIT_ASSERT(run("put a b as bob 2")
                     .ends_with("-> unknown: the store has no such session"));
}

TEST(a_skipped_retry_is_told_once) {
  run(kWithLeader + "put color red as alice 1; put color blue");
  const std::string first = "entry " + kFirstIndex;
  const std::string retry = "entry " + text_of(node(1).last_index() + 1);

  ASSERT_EQUAL("All nodes store " + retry + ". Node 1 commits it.\n" +
                   "The store skips " + retry + ", alice's retry of " + first +
                   ".\n-> ok",
               run("put color red as alice 1"));
  ASSERT_EQUAL("alice", node(3).log.back().client);
  ASSERT_EQUAL(1U, node(3).log.back().serial);
  ASSERT_EQUAL("", run("restart 2"));
}

TEST(a_node_has_the_sessions_of_the_entries_that_it_has_applied) {
  run(kWithLeader + "put a b as bob 1; cut 3; put a c as alice 1");
  run("cas a b d as alice 7");

  ASSERT_EQUAL("-> {alice 7: conflict, bob 1: ok}", run("show sessions"));
  ASSERT_EQUAL("-> {bob 1: ok}", run("show sessions at 3"));
}

// The playground's own stores have room for 10,000 sessions.
TEST(an_eviction_is_told_once) {
  SessionStory story;
  std::array stores = {KvStore({.sessions_max = 2}),
                       KvStore({.sessions_max = 2})};
  Index index = 0;

  for (const char* client : {"alice", "bob", "carol"}) {
    const Command put{.key = "a", .client_id = client, .serial = 1};
    const Entry entry{.term = 1, .index = ++index, .command = encode(put)};
    story.note_client(client);
    for (const NodeId id : {1U, 2U}) {
      stores[id - 1].apply(put, entry.index, entry.term);
      story.note_applied(id, stores[id - 1], {entry});
    }
  }

  ASSERT_EQUAL(Sentences{"The store evicts alice's session."}, story.take());
}
#endif

#if !RAFT_HAS_MEMBERS
TEST(a_note_explains_a_wiped_follower_for_as_long_as_it_stays_empty) {
  run(kWithLeader + "put a 1; cut 3; put b 2");
  ASSERT_EQUAL(Sentences(), report.cluster.notes);

  run("wipe 2; wait 60s; restart 2");
  CPPUNIT_ASSERT(node(2).log.empty());
  ASSERT_EQUAL(1U, report.cluster.notes.size());
  CPPUNIT_ASSERT(report.cluster.notes[0].starts_with(
      "Node 2 lacks entries that node 1 counts as stored there."));

  run(RAFT_HAS_ELECTIONS ? "restart 1; nominate 1" : "restart 1");
  ASSERT_EQUAL(node(1).log, node(2).log);
  ASSERT_EQUAL(Sentences(), report.cluster.notes);
}
#endif

TEST(a_command_that_is_impossible_now_changes_nothing) {
  ASSERT_EQUAL("There is no cluster yet. Try: cluster 3", run("kill 1"));
  ASSERT_EQUAL("There is nothing to undo.", run("cluster 3; undo"));
  ASSERT_EQUAL("There is no node 4.", run("kill 2 4"));
  ASSERT_EQUAL("Node 1 does not run. To start it: restart 1",
               run("kill 1; kill 2 1"));
  ASSERT_EQUAL("follower", node(2).role);
}

TEST(undo_returns_to_the_cluster_before) {
  run(kWithLeader + "put color red; cluster 5; show leaders");

  ASSERT_EQUAL("The cluster is as it was before \"cluster 5\".\n", run("undo"));
  ASSERT_EQUAL("-> red", run("get color"));
}

TEST(a_known_crash_takes_down_one_node_also_in_a_replay) {
  run(kWithLeader);

  report = playground.run("put color red", {{1, "crashes: a test."}});

  ASSERT_EQUAL(Sentences{"Node 1 crashes: a test."}, report.story);
  run("kill 2; undo");
  ASSERT_EQUAL("crashed", node(1).role);
  ASSERT_EQUAL("follower", node(2).role);
}

#if RAFT_HAS_ELECTIONS

// Returns the sentence that precedes an election in a stage with pre-votes.
std::string pre_vote_of(const std::string& id) {
  return RAFT_HAS_PRE_VOTE ? "Node " + id + " asks for pre-votes first.\n" : "";
}

TEST(a_nominee_starts_an_election) {
  ASSERT_EQUAL(pre_vote_of("2") +
                   "Node 2 starts term 1, and asks for votes.\n"
                   "Nodes 1 and 3 vote for it. With 3 votes, node 2 leads.\n"
                   "All nodes store entry 1, a no-op. Node 2 commits it.\n",
               run("cluster 3; nominate 2"));
  ASSERT_EQUAL("Node 2 leads, and a leader has no election timer.",
               run("nominate 2"));
}

// The test waits longer than the longest election timeout, ten minutes. A
// pending read must not start an election either.
TEST(no_election_begins_by_itself) {
  run("cluster 2");

  for (int minute = 0; minute < 11; ++minute) ASSERT_EQUAL("", run("wait 60s"));
  run("get color at 1");

  ASSERT_EQUAL("follower", node(1).role);
  run("nominate 1");
  ASSERT_EQUAL("leader", node(1).role);
}

TEST(a_refusal_has_its_reason) {
  const std::string said = run("cluster [1 1] [1 1 1] [1 2] [1]; nominate 1");

  for (const char* sentence :
       {"Node 2 refuses: same last term, longer log (3 > 2).\n",
        "Node 3 refuses: its log ends in a later term (2 > 1).\n"}) {
    CPPUNIT_ASSERT_MESSAGE(said, said.find(sentence) != said.npos);
  }
  ASSERT_EQUAL("-> nobody", run("show leaders"));
  ASSERT_EQUAL("-> term=2", run("cluster [1] [2]; show term at 1"));
}

TEST(a_new_leader_overwrites_an_entry_of_a_majority_fig_8) {
  run("cluster [1 2:blue 4] [1 2:blue] [1 2:blue] [1] [1 3:green]; kill 1");

  ASSERT_EQUAL(pre_vote_of("5") +
                   "Node 5 starts term 5, and asks for votes.\n"
                   "Nodes 2, 3 and 4 vote for it. With 4 votes, node 5 leads.\n"
                   "Node 5 stores entry 3, a no-op.\n"
                   "Nodes 2 and 3 delete entry 2, of term 2.\n"
                   "Nodes 2, 3 and 4 store entries 2 and 3.\n"
                   "Node 5 commits up to entry 3.\n",
               run("nominate 5"));
  ASSERT_EQUAL("-> commit=3", run("show commit at 2"));
}

TEST(given_logs_put_the_key_that_follows_them) {
  run("cluster [1:ann] [1:ann] [] for seat; nominate 1");

  ASSERT_EQUAL("-> {seat=ann}", run("show store at 3"));
}

TEST(a_leader_that_is_cut_off_leads_until_it_hears_of_a_later_term) {
  run(kWithLeader + "cut 1; put color blue; nominate 2");

  ASSERT_EQUAL("-> nodes 1 and 2", run("show leaders"));
  ASSERT_EQUAL("-> error: node 1 can't confirm that it is up to date",
               run("get color at 1"));
  ASSERT_EQUAL(
      "Node 1 hears of term 2, and steps down.\n"
      "put color blue -> unknown: node 1 no longer leads",
      run("heal 1 3"));
}

TEST(a_leader_commits_without_its_own_disk) {
  ASSERT_EQUAL("Nodes 2 and 3 store entry 2. Node 1 commits it.\n-> ok",
               run(kWithLeader + "hang disk 1; put color blue"));
  CPPUNIT_ASSERT(!node(1).log.back().is_stored);
}

TEST(with_timers_a_slow_network_prevents_each_election) {
  run("cluster 3 with timers; delay 400ms; wait 2s");

  CPPUNIT_ASSERT(run("wait 3s").ends_with(", and win none.\n"));
  ASSERT_EQUAL("-> nobody", run("show leaders"));
  run("delay 1ms; wait 2s; put color red");
  ASSERT_EQUAL("-> red", run("get color"));
}

#endif

#if RAFT_HAS_ELECTIONS && !RAFT_HAS_PRE_VOTE

TEST(a_vote_counts_only_when_it_arrives) {
  ASSERT_EQUAL(
      "Node 1 starts term 1, and asks for votes.\n"
      "Nodes 2 and 3 vote for it.\n"
      "Node 1 has not heard that from nodes 2 and 3.\n"
      "With only its own vote, node 1 is not elected.\n",
      run("cluster 3; cut 2 to 1; delay 700ms; nominate 1"));
  ASSERT_EQUAL("With 2 votes, node 1 leads.\nNode 1 stores entry 1, a no-op.\n",
               run("wait 500ms"));
}

TEST(a_leader_steps_down_before_it_votes) {
  ASSERT_EQUAL(
      "Node 2 starts term 2, and asks for votes.\n"
      "Node 1 hears of term 2, and steps down.\n"
      "Nodes 1 and 3 vote for node 2. With 3 votes, node 2 leads.\n"
      "All nodes store entry 2, a no-op. Node 2 commits it.\n",
      run(kWithLeader + "nominate 2"));
}

TEST(a_nominee_that_wins_before_its_timeout_does_not_time_out) {
  run("cluster 3; delay 600ms; nominate 1");

  ASSERT_EQUAL(
      "With 3 votes, node 1 leads.\n"
      "All nodes store entry 1, a no-op.\n",
      run("nominate 1"));
}

TEST(a_voter_remembers_its_vote) {
  run("cluster 3; cut 3; nominate 1; kill 1; heal");

  ASSERT_EQUAL(
      "Node 3 starts term 1, and asks for votes.\n"
      "Node 2 refuses: in this term, it has voted for node 1.\n"
      "With only its own vote, node 3 is not elected.\n",
      run("nominate 3"));
}

#endif

#if RAFT_HAS_SNAPSHOTS

TEST(a_follower_installs_what_its_leader_has_forgotten) {
  ASSERT_EQUAL("Nodes 1 and 2 take a snapshot, up to entry 2.\n",
               run(kWithLeader + "kill 3; put color red; snapshot 1 2"));

  run("restart 1 2; nominate 1");

  ASSERT_EQUAL(
      "Node 3 installs a snapshot, up to entry 2.\n"
      "Node 3 stores entry 3, a no-op.\n",
      run("restart 3"));
  ASSERT_EQUAL("red", node(3).store.at("color"));
}

TEST(a_snapshot_is_taken_before_it_is_installed) {
  run(kWithLeader + "cut 3 to 1");
  for (int i = 0; i < 9; ++i) run("put color red");

  ASSERT_EQUAL(
      "Node 1 takes a snapshot, up to entry 10.\n"
      "Node 3 installs a snapshot, up to entry 10.\n",
      run("snapshot 1"));
}

TEST(a_note_names_the_entries_that_a_leader_keeps_behind_its_snapshot) {
  run(kWithLeader + "put a 1; snapshot 1 2");
  ASSERT_EQUAL(Sentences(), report.cluster.notes);

  run("kill 3; put a 2; put a 3; snapshot 1 2");

  ASSERT_EQUAL(Sentences{"Node 1 has kept entries 3 and 4 in memory, for a "
                         "follower that was behind."},
               report.cluster.notes);
  ASSERT_EQUAL("Node 3 stores entries 3 and 4.\n", run("restart 3"));
  run("restart 1");
  ASSERT_EQUAL(Sentences(), report.cluster.notes);
}

#endif

#if RAFT_HAS_MEMBERS

TEST(a_node_that_has_lost_its_disk_stops_itself) {
  CPPUNIT_ASSERT(run(kWithLeader + "wipe 2")
                     .starts_with("Node 2 stops itself: node 2 has lost data"));
  ASSERT_EQUAL("stopped", node(2).role);
}

TEST(voters_that_hear_their_leader_refuse_a_pre_vote) {
  ASSERT_EQUAL(
      "Node 2 asks for pre-votes.\n"
      "Node 1 refuses: it still leads.\n"
      "Node 3 refuses: it still hears its leader.\n"
      "Node 2 starts no election.\n",
      run(kWithLeader + "nominate 2"));
}

TEST(a_change_without_a_majority_stays_joint) {
  ASSERT_EQUAL("Node 1 stores entry 2.\n-> no answer yet",
               run("cluster 2; nominate 1; kill 2; remove 2"));
  ASSERT_EQUAL("-> both [1 2] and [1]", run("show members"));
  ASSERT_EQUAL("-> error: another change is under way", run("add 3"));
}

TEST(a_handover_is_told_between_the_entries_of_the_two_leaders) {
  ASSERT_EQUAL(
      "Nodes 2 and 3 store entries 2 and 3.\n"
      "Node 1 commits up to entry 3.\n"
      "Node 1 takes a snapshot, up to entry 3, to record that it is no member "
      "there.\n"
      "Node 2 starts term 2, and asks for votes.\n"
      "Node 1 hears of term 2, and steps down.\n"
      "Node 3 votes for node 2. With 2 votes, node 2 leads.\n"
      "Nodes 2 and 3 store entry 4, a no-op.\n"
      "Node 2 commits up to entry 4.\n"
      "-> ok",
      run(kWithLeader + "remove 1"));
}

TEST(with_timers_all_machines_are_replaced_while_one_is_dead) {
  run("cluster 3 with timers; wait 2s; put color red; kill 3; wait 2s");

  run("add 4 5 6; remove 1 2 3; kill 1 2");

  ASSERT_EQUAL("-> red", run("get color"));
}

#endif

// --- Random scripts ---------------------------------------------------------

// Returns random commands. They have no "wipe", which erases a disk, because in
// some stages that makes a node fail a CHECK.
std::vector<std::string> random_script(std::uint64_t seed) {
  Random random({seed});
  const bool has_timers = RAFT_HAS_ELECTIONS && random.happens(/*of_1000=*/200);
  std::vector<std::string> script = {has_timers ? "cluster 3 with timers"
                                                : "cluster 3"};
  for (int i = 0; i < 16; ++i) {
    const std::string id = text_of(1 + random.below(3));
    const std::string other = text_of(1 + random.below(4));
    const std::string commands[] = {"nominate " + id,
                                    "nominate " + id,
                                    "nominate " + id,
                                    "put color c" + std::to_string(i),
                                    "put color c" + std::to_string(i),
                                    "put shape s at " + id,
                                    "get color at " + id,
                                    "kill " + id,
                                    "restart " + id,
                                    "restart " + other,
                                    "hang disk " + id,
                                    "cut " + id,
                                    "cut " + id + " to " + other,
                                    "heal",
                                    "delay " + id + "00ms",
                                    "delay 2s for " + id + " to " + other,
                                    "delay 1ms",
                                    "snapshot " + id,
                                    "add 4",
                                    "remove " + other};
    script.push_back(commands[random.below(std::size(commands))]);
  }
  return script;
}

bool says(const Report& report, const std::string& part) {
  return std::ranges::any_of(report.story, [&](const std::string& sentence) {
    return sentence.find(part) != sentence.npos;
  });
}

// A story's claim that a node has stored or deleted the entries [first, last].
struct Claim {
  NodeId node = kNoNode;
  std::uint64_t first = 0;
  std::uint64_t last = 0;
  std::ptrdiff_t place = 0;  // of its sentence in the story
};

// Parses the sentences with this verb, such as "Nodes 1 and 3 store entries 2
// to 4.", into a Claim for each node.
std::vector<Claim> claims_of(const Report& report, const std::string& verb) {
  std::vector<Claim> claims;
  for (const std::string& sentence : report.story) {
    const std::size_t at = sentence.find(" " + verb);
    if (at == sentence.npos || sentence.find(" stops ") < at) continue;
    unsigned first = 0;
    unsigned last = 0;
    std::sscanf(&sentence[at], " %*s entr%*s %u %*[a-z] %u", &first, &last);
    for (const NodeView& node : report.cluster.nodes) {
      if (sentence.starts_with("All") || sentence.find(text_of(node.id)) < at) {
        claims.push_back({node.id,
                          first,
                          std::max(first, last),
                          &sentence - report.story.data()});
      }
    }
  }
  return claims;
}

bool covers(const std::vector<Claim>& claims, NodeId id, std::uint64_t index) {
  return std::ranges::any_of(claims, [&](const Claim& claim) {
    return claim.node == id && claim.first <= index && index <= claim.last;
  });
}

// Returns the term of the entry at that index, if it is on the node's disk.
std::optional<std::uint64_t> term_at(const NodeView& node,
                                     std::uint64_t index) {
  const auto entry = std::ranges::find(node.log, index, &EntryView::index);
  if (entry == node.log.end() || !entry->is_stored) return std::nullopt;
  return entry->term;
}

// Checks that the report's story agrees with the change of one node's view.
void check_story(const NodeView& old_node,
                 const NodeView& new_node,
                 const Report& report) {
  const std::string id = text_of(new_node.id);
  if (RAFT_HAS_ELECTIONS && !says(report, "The nodes start")) {
    const bool has_won =
        new_node.role == "leader" &&
        (old_node.role != "leader" || old_node.term != new_node.term);
    const bool steps_down = says(report, "Node " + id + " hears of term") ||
                            says(report, "Node " + id + " steps down");
    const bool wins = says(report, "node " + id + " leads.");
    if (!steps_down) ASSERT_EQUAL(has_won, wins);
    if (steps_down) CPPUNIT_ASSERT(old_node.role == "leader" || wins);
  }
  // The view of a node with a hung disk hides a part of that disk.
  if (old_node.is_disk_hung) return;
  const auto stored = claims_of(report, "store");
  const auto deleted = claims_of(report, "delete");
  // A node can store at an index only after it has deleted the entry there.
  for (const Claim& deletion : deleted) {
    for (const Claim& storing : stored) {
      if (!covers({storing}, deletion.node, deletion.first)) continue;
      CPPUNIT_ASSERT(deletion.place < storing.place);
    }
  }
  // No random script makes a log of 40 entries.
  for (std::uint64_t index = new_node.snapshot_index + 1; index < 40; ++index) {
    const auto before = term_at(old_node, index);
    const auto after = term_at(new_node, index);
    ASSERT_EQUAL(after && after != before, covers(stored, new_node.id, index));
    ASSERT_EQUAL(before && after != before,
                 covers(deleted, new_node.id, index));
  }
}

TEST(the_story_of_a_random_script_agrees_with_its_tables) {
  for_each_seed(/*count=*/60, [](std::uint64_t seed) {
    Playground engine;
    ClusterView before;
    for (const std::string& command : random_script(seed)) {
      const Report latest = engine.run(command);

      // The engine says this of a node that never becomes idle.
      CPPUNIT_ASSERT(!says(latest, "is stopped"));
      for (std::size_t i = 0; i < before.nodes.size(); ++i) {
        check_story(before.nodes[i], latest.cluster.nodes[i], latest);
      }
      before = latest.cluster;
    }
  });
}

TEST(a_sentence_has_the_messages_that_have_caused_it) {
  run(kWithLeader + "cut 3; put color red");

  const std::string entry = "#" + kFirstIndex;
  ASSERT_EQUAL("1>2 " + entry + ", 1>3 " + entry + " lost\n2>1 yes\n",
               waves_of(0));
}

TEST(a_slow_message_is_under_way_and_arrives_in_a_later_command) {
  const std::string entry = "#" + kFirstIndex;
  run(kWithLeader + "cut 3; delay 1500ms for 1 to 2; put color red");
  ASSERT_EQUAL("1>2 " + entry + " under way, 1>3 " + entry + " lost\n",
               waves_of(0));

  run("wait 1s");
  ASSERT_EQUAL("1>2 " + entry + "\n2>1 yes\n", waves_of(0));
}

#if RAFT_HAS_ELECTIONS && !RAFT_HAS_PRE_VOTE
TEST(the_roles_change_between_the_messages_of_an_election) {
  run("cluster 3; cut 3; nominate 1");

  ASSERT_EQUAL("1 candidate, 1>2 vote?, 1>3 vote? lost\n", waves_of(0));
  ASSERT_EQUAL("2 follower, 2>1 yes\n1 leader\n", waves_of(1));
  CPPUNIT_ASSERT(waves_of(2).starts_with("1>2 #1, 1>3 #1 lost\n2>1 yes\n"));
}

TEST(the_answer_to_a_read_has_the_messages_that_confirm_the_leader) {
  run(kWithLeader + "cut 3; get color");

  CPPUNIT_ASSERT(report.story.empty());
  ASSERT_EQUAL("1>2 heartbeat, 1>3 heartbeat lost\n2>1 yes\n", waves_of(0));
}
#endif

TEST(no_message_of_a_random_script_arrives_over_a_cut_link) {
  std::size_t arrived = 0;
  for_each_seed(/*count=*/20, [&](std::uint64_t seed) {
    Playground engine;
    for (const std::string& command : random_script(seed)) {
      const Report latest = engine.run(command);

      for (const Wave& wave : latest.waves) {
        CPPUNIT_ASSERT(wave.sentence <= latest.story.size());
        for (const auto& [from, to, label, fate] : wave.messages) {
          if (fate != Fate::kArrived) continue;
          ++arrived;
          CPPUNIT_ASSERT(!latest.cluster.cuts.contains({from, to}));
        }
      }
    }
  });
  CPPUNIT_ASSERT(arrived > 0);
}

TEST(moves_count_from_the_judge_on_and_undo_takes_one_back) {
  run("cluster 3; kill 3; judge guarantees; cut 1; show leaders; cut 2; help");
  ASSERT_EQUAL(std::size_t{2}, report.moves);

  run("undo");
  ASSERT_EQUAL(std::size_t{1}, report.moves);
}

TEST(help_explains_a_single_command) {
  run("help cut");
  ASSERT_EQUAL(std::size_t{1}, report.help.size());
  CPPUNIT_ASSERT(report.help[0].verb == Verb::kCut);

  CPPUNIT_ASSERT(
      run("help cutt")
          .starts_with("There is no command \"cutt\". Did you mean cut?"));
}

TEST(a_command_that_is_undone_leaves_no_trace) {
  for_each_seed(/*count=*/6, [](std::uint64_t seed) {
    Playground plain;
    Playground with_undo;
    for (const std::string& command : random_script(seed)) {
      ASSERT_EQUAL(json_of(plain.run(command)),
                   json_of(with_undo.run(command)));

      with_undo.run("restart 1 2");
      with_undo.run("undo");
    }
  });
}

}  // namespace raft::playground_test
