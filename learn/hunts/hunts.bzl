"""The hunts of ./practice, in their order. ladder.py reads this file as Python.

In a hunt, the learner writes tests. They must pass on each correct "core", which is a version of
the code under test, and fail on each core with a bug. A hunt has these fields:

    name      the learner's file begins as tasks/NAME.cc, without its solution.
              Its first character, in upper case, is the hunt's label
    title     the heading that the learner sees
    stage     the stage whose code the hunt tests; STAGE by default
    subject   the verdict's word for that code; "core" by default
    library   a further library that the tests are linked with, see suites.bzl
    hints     hints for the whole hunt, offered until a bug is found. In each list of hints,
              the first can be understood alone, and the last says what to write
    right     the correct cores on which the tests must pass, besides the course's own
    settles   True if the tests use Cluster::settle(). They must then also pass if leaders
              announce their commits at once
    bugs      the faulty cores on which the tests must fail, each with its own hints
    added     the bugs that the task in a learner's stored file may not mention. Each maps to a
              phrase that only such a task has. For a file with that phrase, the bug is optional

The hints name functions and example tests of the hunt's file in tasks/, and of its header.
The cores are defined in //tests/sim/mutants:mutants.bzl, or in STAGE_CORES. Never change a hunt's name,
because it names a file in learners' repositories.

If you change a hunt:

- Its file in tasks/ has the solution between "// solution" and "// end".
- Learners' tests include store.h, *_cluster.h, hunt.h, steps.h and history.h. If you rename or
  remove anything in these headers, say in CHANGELOG.md what to write instead.
- Nightly, //learn/hunts:verdicts_test checks that each solution completes its hunt, also with other
  seeds, and that those of the last release do.
- The web site has a second judge, book/hunt/page/hunt_judge.js. //book:hunt_test checks in a
  browser that it gives the terminal's verdict on each file of verdicts_test.
"""

STAGE = "stage6_election"

# Stages whose unchanged core serves as a faulty core, each with the rule that it breaks.
STAGE_CORES = {
    "stage2_naive_repl": "an acknowledged write is never lost, even if nodes crash and restart " +
                         "(the promise in your task)",
}

HUNTS = [
    dict(
        name = "a_store",
        title = "A first test",
        stage = "stage0_kv",
        subject = "store",
        hints = [
            "Copy the example test, and give the copy another name. Pick one promise, make the " +
            "calls that it speaks of, and assert what it promises.",
            "The example tries only the simplest case. Bugs hide in the others: the key is there " +
            "already, or it is absent, or the command fails.",
        ],
        right = [],
        bugs = {
            "put_keeps_the_old_value": [
                "The example puts a key that is absent. What other case is there?",
                "Put the same key twice, with two different values. Assert that get returns the " +
                "second value.",
            ],
            "delete_of_an_absent_key_succeeds": [
                "Which status does a delete return if there is nothing to delete?",
                "Apply remove() to a new store. Assert that the result's status == " +
                "ApplyStatus::kNotFound.",
            ],
            "conflict_writes": [
                "A store may return the right status, and still do the wrong thing. What does " +
                "the key hold after a conflict?",
                "Put a value, then apply a cas that expects another one. Assert that get still " +
                "returns the value of the put.",
            ],
            "empty_value_is_absent": [
                "Which value is easily mistaken for no value at all?",
                "Put the value \"\". Assert that get returns \"\".",
            ],
            "cas_sees_a_deleted_value": [
                "This store keeps each promise while you test it alone. But two stores can look " +
                "the same to get, and still differ inside. In how many ways can a key come to be " +
                "absent?",
                "Many stores don't erase a deleted value, but only mark it as deleted. Then each " +
                "call that reads the key must look at that mark. Which call reads a key, besides " +
                "get and delete?",
                "Put a value, and remove its key. Then apply a cas that expects std::nullopt, " +
                "and assert that its status is kDone.",
            ],
        },
        added = {"cas_sees_a_deleted_value": "Four others have one bug each"},
    ),
    dict(
        name = "b_lost_write",
        title = "The lost write",
        stage = "stage3_log_repl",
        hints = [
            "Copy the example test, and give the copy another name. Keep its put, and change the " +
            "failure that follows.",
            "Assert what a correct cluster does, and not what stage 2 does. Your test is meant " +
            "to fail on stage 2.",
        ],
        right = ["put_needs_a_running_majority"],
        bugs = {
            "stage2_naive_repl": [
                "Where does a node of stage 2 keep its data? What is left of it when the node " +
                "starts again?",
                "After the put, call crash(1) and restart(1). Assert that get(1, \"color\") " +
                "still returns the value.",
            ],
            "restarted_leader_forgets_who_is_behind": [
                "This core has each put on disk, and its leader sends a follower the puts that " +
                "it has missed. What must the leader remember for that, and how could it lose " +
                "that knowledge?",
                "The core survives any crashes that come one after another. Let a second node " +
                "fail while the cluster has not yet recovered from the first.",
                "Call crash(3), and then put a value. Call restart(1), and only then restart(3). " +
                "Assert that node 3 returns the value.",
            ],
        },
        added = {
            "restarted_leader_forgets_who_is_behind":
                "Your test must fail on stage 2's real core",
        },
    ),
    dict(
        name = "1_vote",
        title = "One rule",
        hints = [
            "Start from a copy of the example test. Change the follower or the request so that " +
            "Figure 2 forbids the vote, and assert !is_granted.",
            "Give each request only one thing wrong with it. If there are two reasons to refuse " +
            "it, a core that forgets one reason still refuses it for the other.",
        ],
        right = ["other_timeouts", "leader_stickiness"],
        bugs = {
            "two_votes_in_a_term": [
                "Why does a node remember whom it has voted for?",
                "Have candidates 2 and 3 ask in the same term, both with an up-to-date log. The " +
                "second one must be refused.",
            ],
            "vote_for_a_candidate_of_an_older_term": [
                "Should a node vote for a candidate whose term is lower than its own?",
                "Create a follower in term 4 that has not voted yet. Ask for its vote in term 3, " +
                "with an up-to-date log. It must refuse.",
            ],
            "vote_for_a_shorter_log": [
                "If the candidate's log and the voter's log end in the same term, which of them " +
                "is more up-to-date?",
                "Ask in a new term. Use the follower's own last term as last_log_term, but a " +
                "last_log_index below its last index. It must refuse.",
            ],
            "vote_for_a_longer_log_of_an_older_term": [
                "Is a longer log always more up-to-date than a shorter one?",
                "Ask in a new term, with a higher last_log_index than the follower's, but a " +
                "lower last_log_term. It must refuse.",
            ],
        },
    ),
    dict(
        name = "2_boundaries",
        title = "Boundaries",
        hints = [
            "Figure 2 lists five steps for the receiver of AppendEntries. Go through them one at " +
            "a time, and for each, add a row whose result depends on that step.",
            "Work out the expected log from Figure 2, not from the core's output. Send only what " +
            "a real leader could send: the terms of its entries never decrease, and none is " +
            "higher than the request's term.",
        ],
        right = ["other_timeouts", "vote_stored_again"],
        bugs = {
            "stale_leader_obeyed": [
                "Step 1 rejects a request from an old leader. What is the highest term that the " +
                "follower must still reject?",
                "Send a request that matches the follower's log, but has term 3. The follower " +
                "must reject it, and keep its log.",
            ],
            "consistency_check_skipped": [
                "Suppose that the follower does have an entry at prevLogIndex. Is that enough to " +
                "accept the request?",
                "Send prevLogIndex 3 with prevLogTerm 3. The follower's entry 3 has term 2, so " +
                "it must reject the request.",
            ],
            "conflict_not_truncated": [
                "A new entry has the same index as an existing one, but a different term. What " +
                "happens to the existing entry, and to those after it?",
                "Send one entry of term 4, with prevLogIndex 1 and prevLogTerm 1. Afterwards the " +
                "log must be {1, 4}.",
            ],
            "truncation_without_conflict": [
                "A delayed request contains an entry that the follower already has. What should " +
                "happen to the entries after that one?",
                "Send one entry of term 1, with prevLogIndex 1 and prevLogTerm 1. The log must " +
                "still be {1, 1, 2}.",
            ],
            "leader_commit_not_clamped": [
                "The follower's log may be longer than the part that a request has checked. May " +
                "the follower commit the rest?",
                "Send no entries, with prevLogIndex 2, prevLogTerm 1 and leaderCommit 3. " +
                "commitIndex must become 2, because the follower's entry 3 may differ from the " +
                "leader's.",
            ],
        },
    ),
    dict(
        name = "c_sessions",
        title = "Exactly once",
        stage = "stage4_cluster_client",
        hints = [
            "The example's retry comes at the most convenient moment: the first attempt has " +
            "succeeded, and the same leader still runs. Make it less convenient, in one way at a " +
            "time.",
            "A put that takes effect twice in a row looks like one. Keep Bob's write between the " +
            "two copies, as the example does.",
        ],
        right = ["retry_answered_without_an_entry"],
        bugs = {
            "log_replayed_without_sessions": [
                "The session table is in memory. When does a node have to build it again?",
                "Copy the example, and call restart(1) just before the retry.",
            ],
            "refusal_remembered": [
                "A retry gets the response of the first attempt. Is that right for every response?",
                "Crash both followers, so that node 1 refuses a write. Restart a follower, and " +
                "retry the write at node 1. It must be kDone.",
            ],
            "duplicate_checked_before_the_log": [
                "A leader could look into its table when a write arrives, and keep duplicates " +
                "out of the log. Which duplicate would it miss?",
                "Copy the example, and use send() for Alice's first attempt and for Bob's write. " +
                "Then the retry arrives before either is applied.",
            ],
            "lookup_counts_as_use": [
                "Nodes that evict different sessions go on to skip different writes. What could " +
                "one node see that the others never hear of?",
                "A follower answers a retry from its own table. Suppose that it counts this as a " +
                "use of the session. Whom would it evict next, and whom would the leader?",
                "Let Alice and then Bob write, and retry Alice's write at node 2. Let Carol " +
                "write, and then Bob again, with serial number 2 and a new value. Nodes 1 and 2 " +
                "must have the same value.",
            ],
        },
    ),
    dict(
        name = "3_reordering",
        title = "Reordering",
        settles = True,
        hints = [
            "To delay a message, call take() and keep the Packet in a variable. You can " +
            "deliver() it whenever you like, and more than once.",
            "Decide what a late or repeated message must not change. Read that value from " +
            "state() before you deliver the message, and compare it afterwards.",
        ],
        right = ["other_timeouts", "one_entry_back"],
        bugs = {
            "vote_of_another_term_counted": [
                "What if a candidate starts a new election while a vote from its previous one is " +
                "still on its way?",
                "Copy the first test, and call time_out(1) again just before you deliver the " +
                "vote. Node 1 must not become leader.",
            ],
            "repeated_vote_counted": [
                "The network may deliver the same vote twice. How large must the cluster be for " +
                "that to change an election's result?",
                "In a Cluster(5), let node 1 time out, and deliver node 2's vote twice. Node 1 " +
                "must not become leader.",
            ],
            "match_index_falls": [
                "A follower's response arrives after a newer one. What should the leader now " +
                "believe about that follower's log?",
                "After elect(1, {2}), deliver take(1, 2), and keep the response, take(2, 1). " +
                "Replicate one more entry with propose(1) and replicate(1, 2, 3). Now deliver " +
                "the old response: node 1's match_index[2] must not decrease.",
            ],
            "commit_index_falls": [
                "A delayed AppendEntries carries an out-of-date leaderCommit. What should that " +
                "do to the follower's commitIndex?",
                "After elect(1, {2}), keep the request take(1, 2). Call heartbeat(1) and " +
                "settle(), and then both again, so that node 2 learns of a commit. Now deliver " +
                "the old request: node 2's commit_index must not decrease.",
            ],
        },
    ),
    dict(
        name = "4_crashes",
        title = "Crashes",
        hints = [
            "According to Figure 2, three things must survive a crash: currentTerm, votedFor and " +
            "the log. Change only one per test. Otherwise the write for one may save another " +
            "too, and hide the bug.",
            "After hold_disk(), a correct node may not respond at all, so don't assert that it " +
            "says yes. Assert that if it has said yes, it still remembers after restart().",
        ],
        right = ["vote_stored_again", "heartbeat_waits_for_the_disk"],
        bugs = {
            "vote_not_stored": [
                "A node might save its vote only when its term changes. Can it vote without " +
                "changing its term?",
                "Create a follower in term 4, and get its vote for term 4. Restart it, and have " +
                "another candidate ask in term 4. It must refuse.",
            ],
            "term_not_stored": [
                "Which request changes a node's term, but gives it no vote and no entry to save?",
                "Send a heartbeat (an Append without entries) of term 5 to a follower in term 4. " +
                "After a restart, its current_term must be 5.",
            ],
            "answers_leave_before_the_write": [
                "What goes wrong if a node responds first, and crashes before its write has " +
                "finished?",
                "Copy the first test, and call hold_disk() before you send the request.",
            ],
            "busy_follower_claims_what_it_stores": [
                "A heartbeat gives the follower nothing to write. But what does the follower " +
                "promise about its log when it accepts one?",
                "Call hold_disk(), and send an entry. Then send a heartbeat whose prevLogIndex " +
                "and prevLogTerm name that entry. If the follower accepts it, the entry must " +
                "survive a restart.",
            ],
        },
    ),
    dict(
        name = "5_figure_8",
        title = "Figure 8",
        settles = True,
        hints = [
            "Build the figure one panel at a time, and compare it with what cluster.show() " +
            "prints. For (b), call crash(1), elect(5, {3, 4}) and drop_all().",
            "For (c), call crash(5), restart(1) and elect(1, {2, 3}). A new leader does not know " +
            "what its followers have, so call both replicate(1, 2, 2) and replicate(1, 3, 2). " +
            "Then call drop_all().",
        ],
        right = ["one_entry_back", "commit_by_all"],
        bugs = {
            "commit_without_own_term": [
                "In (c), entry 2 is stored on a majority, and yet in (d) it is overwritten. So " +
                "what must S1 not do with it in (c)?",
                "Save state(1).applied after (c). Crash S1, restart S5, and have S2, S3 and S4 " +
                "elect it. S5's log must begin with the entries that you saved.",
            ],
            "vote_for_an_older_log": [
                "In (e), S1's entry 3 reaches a majority. What stops S5 from winning an election " +
                "after that?",
                "After (c), replicate entry 3 to S2 and S3. Crash S1, restart S5, and assert " +
                "that campaign(5, {2, 3, 4}) returns false.",
            ],
        },
    ),
    dict(
        name = "6_reads",
        title = "A deposed leader",
        settles = True,
        hints = [
            "A read is stale if the node answers without knowing of the latest commit. In what " +
            "situations does a node not know of it?",
            "Set up such a situation, and end each test like the example: save the newest " +
            "leader's commit_index, call read() on the uninformed node, and settle(). If there " +
            "is an answer, it must have at least that many entries.",
        ],
        right = ["other_timeouts", "round_for_each_read"],
        bugs = {
            "read_without_a_round": [
                "If a leader is cut off from the majority, how would it find out that another " +
                "leader has been elected?",
                "With five nodes and node 1 as leader, call partition({1, 2}), elect(3, {4, 5}) " +
                "and settle(). Then read at node 1.",
            ],
            "request_in_place_of_a_round_of_five": [
                "Before a follower answers a read, it asks its leader what is committed. What if " +
                "both are cut off from the majority?",
                "With five nodes and node 1 as leader, call partition({1, 2}), elect(3, {4, 5}) " +
                "and settle(). Then read at node 2.",
            ],
            "read_before_the_first_commit_of_the_term": [
                "A new leader has every committed entry in its log. But does it know yet which " +
                "entries are committed?",
                "Let node 1 commit an entry, and crash it before its next heartbeat. Elect node " +
                "2, and call drop_all() so that its no-op is lost. Then read at node 2.",
            ],
            "read_before_its_index_is_applied": [
                "A follower learns from its leader which index a read must see. What if the " +
                "follower does not have that entry yet?",
                "In a Cluster(3) led by node 1, commit an entry without node 3: propose(1), " +
                "call(1, 2), drop_all(). Then read at node 3.",
            ],
        },
    ),
    dict(
        name = "d_snapshots",
        title = "What a snapshot hides",
        stage = "stage7_compaction",
        hints = [
            "In the example, the snapshot holds the leader's whole log, and the follower's log " +
            "is short. Change one of these. Or let a follower take the snapshot.",
            "Who else looks at the end of a log? Each election does, and each restart. Call " +
            "show() just before, to see whether the logs are as you meant them.",
        ],
        right = [],
        bugs = {
            "snapshot_counts_for_the_whole_log": [
                "Clients go on writing after a snapshot. What does the follower need then?",
                "Copy the example, and write \"b\" after the snapshot, before heal(). Node 3 " +
                "must apply \"a b\".",
            ],
            "empty_log_votes_for_anyone": [
                "A voter compares the candidate's last entry with its own. What if it has just " +
                "discarded all of its entries?",
                "Commit a write without node 3, and call settle(), so that node 2 applies it. " +
                "Call snapshot(2) and heal(). Then elect(3) must return false.",
            ],
            "compaction_deletes_the_whole_stored_log": [
                "A node may have acknowledged an entry that its snapshot does not hold. When is " +
                "that so, and what would show that the entry has left its disk?",
                "Right after write(1, \"a\"), node 2 has the entry, but has not applied it. Call " +
                "snapshot(2), restart(2) and settle(). Node 2 must apply \"a\".",
            ],
            "longer_log_ignores_a_snapshot": [
                "A follower needs no snapshot of entries that it has. But can a node have a " +
                "longer log than the snapshot, and still need it?",
                "A leader that is cut off keeps appending entries, which are never committed.",
                "Call partition({1}), and write three commands there. Elect node 2, write \"a\" " +
                "there, and call snapshot(2). After heal() and settle(), node 1 must have " +
                "applied \"a\".",
            ],
        },
    ),
    dict(
        name = "7_invariants",
        title = "Invariants in the simulator",
        library = "hunt_simulator",
        hints = [
            "check() sees one node at a time, but the properties in Figure 3 compare different " +
            "nodes at different times. Keep what you have seen so far in static variables, such " +
            "as a std::map.",
            "If your invariant fails on a correct core, follow the steps in the verdict. " +
            "Remember that a restart resets commit_index and applied, and that a node can still " +
            "lead an old term, or even win it, after a newer leader has been elected.",
        ],
        right = ["commit_by_all", "applies_one_by_one"],
        bugs = {
            "minority_elects": [
                "Two nodes may both be leaders at the same moment. What does Election Safety " +
                "forbid, then?",
                "Keep a static map from each term to the id of its leader. Whenever you see a " +
                "leader, assert that its term has had no other.",
            ],
            "applied_before_it_is_committed": [
                "Two nodes have each applied an entry at the same index. What must be true of " +
                "these two entries?",
                "Keep the longest `applied` that you have seen. Assert that each node's " +
                "`applied` agrees with it at every index that both have.",
            ],
            "consistency_check_skipped": [
                "Two logs have an entry with the same index and the same term. What does Log " +
                "Matching say about the entries before it?",
                "Keep a static map from an entry's index and term to the term of the entry " +
                "before it. Assert that every log agrees with that map.",
            ],
            "vote_for_an_older_log": [
                "Once an entry is committed, which leaders must have it in their logs?",
                "For each term, keep the entries that its leader has committed. Assert that the " +
                "log of every leader of a higher term begins with them.",
            ],
        },
    ),
    dict(
        name = "8_shrinking",
        title = "Shrinking a failing seed",
        settles = True,
        library = "hunt_steps",
        hints = [
            "To find out whether a step is needed, make a copy of the steps without it. If the " +
            "copy still fails(), go on with the copy.",
            "Removing one step can make another unnecessary, even one that you have already " +
            "tried. Repeat the loop until a whole pass removes nothing.",
        ],
        right = ["other_timeouts", "commit_by_all"],
        bugs = {
            "vote_forgotten_at_step_down": [
                "Paste the scenario from the verdict into a TEST. The comment on its last line " +
                "says what went wrong. Assert that this does not happen.",
                "At the end of the scenario, two nodes lead the same term. Use state() to assert " +
                "that they are not both leaders.",
            ],
            "commit_without_own_term": [
                "Paste the scenario from the verdict into a TEST. A correct core elects the same " +
                "leaders in it, so look at what the nodes apply.",
                "Save the leader's `applied` right after replicate(). At the end, assert that " +
                "the last leader's log begins with those entries.",
            ],
        },
    ),
    dict(
        name = "e_members",
        title = "Half a change",
        stage = "stage8_membership",
        hints = [
            "Copy the example, and put a fault between two of its steps. Call show() to see " +
            "which configuration each node uses. Then count: who is needed for a majority now?",
            "A node can be wrong about the members in two ways: it has missed a change, or it " +
            "has one that will be undone. A snapshot can make either last.",
        ],
        right = ["removed_leader_names_no_successor"],
        bugs = {
            "leaving_leader_counts_as_a_member": [
                "In the example, node 1 commits C_new, but is not in it. How many other nodes " +
                "does it need for that?",
                "Copy the example, and call partition({1, 2}) before the last commit(). It must " +
                "return false.",
            ],
            "installed_snapshot_without_its_configuration": [
                "A node misses a whole change. How does it learn of it, if the leader has " +
                "discarded those entries?",
                "Cut node 3 off, change to {1, 2, 3, 4}, and call settle() and snapshot(1). " +
                "After heal() and settle(), members(3) must be \"1 2 3 4\".",
            ],
            "only_who_knows_to_be_a_member_votes": [
                "Can a node be a member without knowing it? When would the others need it?",
                "Three of four nodes can commit both entries of a change. And if one of those " +
                "three dies, an election needs the fourth.",
                "After change(1, {1, 2, 3, 4}), cut node 4 off, and call settle(). Crash node 1, " +
                "and call heal(). Then elect(2) must return true.",
            ],
            "snapshot_with_an_uncommitted_configuration": [
                "A snapshot holds a configuration, and can never be undone. Which configuration " +
                "must it not hold?",
                "Right after change(), only the leader has C_old,new, so the next leader will " +
                "delete it. And a node reads its own snapshot only when it starts.",
                "Call change(1, {1, 2, 4}), snapshot(1) and crash(1). Elect node 2, restart node " +
                "1, and call settle(). Then members(1) must be \"1 2 3\".",
            ],
        },
    ),
    dict(
        name = "9_checker",
        title = "A linearizability checker",
        library = "hunt_history",
        hints = [
            "Checking each get on its own is not enough: all operations must fit into one order. " +
            "Try to build that order from the start. Which operations could come first?",
            "An operation can come first if no other one returned before it was invoked. A get " +
            "must also have found the key's current value, which is empty at the start.",
            "Write a recursive function of the remaining operations and the current value. Try " +
            "each operation that can come first, and recurse on the others with the value after " +
            "it. If no operations remain, the history is linearizable.",
        ],
        right = [],
        bugs = {},
    ),
]

# The faulty cores of those levels (./play levels) that can print a win as a hunt's test. Each hunt
# also has other bugs, so a printed test does not complete it.
LEVEL_BUGS = [
    "answers_leave_before_the_write",
    "commit_without_own_term",
    "consistency_check_skipped",
    "read_without_a_round",
    "repeated_vote_counted",
    "two_votes_in_a_term",
    "vote_for_a_shorter_log",
    "vote_forgotten_at_restart",
    "vote_of_another_term_counted",
]

# For a faulty core: a real project that had the same bug, and the path of the bug report below
# https://github.com/.
SHIPPED = {
    "answers_leave_before_the_write": ("Zeebe", "camunda/camunda/issues/4160"),
    "busy_follower_claims_what_it_stores": ("YugabyteDB", "yugabyte/yugabyte-db/issues/32875"),
    "commit_index_falls": ("PySyncObj", "bakwc/PySyncObj/issues/166"),
    "commit_without_own_term": ("LogCabin, by an author of Raft", "logcabin/logcabin/issues/44"),
    "compaction_deletes_the_whole_stored_log": ("Openraft", "databendlabs/openraft/issues/437"),
    "empty_log_votes_for_anyone": ("NuRaft", "eBay/NuRaft/pull/668"),
    "installed_snapshot_without_its_configuration": (
        "async-raft",
        "async-raft/async-raft/issues/133",
    ),
    "leader_commit_not_clamped": ("Copycat", "atomix/copycat/issues/265"),
    "leaving_leader_counts_as_a_member": ("Zeebe", "camunda/camunda/pull/15232"),
    "log_replayed_without_sessions": ("Curvine", "CurvineIO/curvine/issues/676"),
    "longer_log_ignores_a_snapshot": ("RedisLabs/raft", "RedisLabs/raft/issues/49"),
    "match_index_falls": ("PySyncObj", "bakwc/PySyncObj/issues/167"),
    "only_who_knows_to_be_a_member_votes": ("raft-rs, of TiKV", "tikv/raft-rs/issues/57"),
    "read_before_the_first_commit_of_the_term": ("etcd", "etcd-io/etcd/issues/7331"),
    "read_without_a_round": ("Xline", "xline-kv/Xline/issues/870"),
    "refusal_remembered": ("Apache Ozone", "apache/ozone/pull/9711"),
    "repeated_vote_counted": ("akka-raft", "ktoso/akka-raft/issues/45"),
    "snapshot_with_an_uncommitted_configuration": ("Canonical's raft", "canonical/raft/issues/250"),
    "truncation_without_conflict": ("willemt/raft", "willemt/raft/issues/37"),
    "two_votes_in_a_term": ("NebulaGraph", "vesoft-inc/nebula/issues/2405"),
    "vote_forgotten_at_step_down": ("Zeebe", "camunda/camunda/pull/5368"),
    "vote_of_another_term_counted": ("akka-raft", "ktoso/akka-raft/issues/46"),
}
