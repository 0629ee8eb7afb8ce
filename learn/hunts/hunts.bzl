"""The hunts of ./practice, in their order. ladder.py reads this file as Python.

    name      the learner's file begins as tasks/NAME.cc, without its solution
    title
    library   what it is linked with besides hunt.h's, see suites.bzl
    hints     for the whole hunt
    right     cores that its tests must pass, besides the course's
    bugs      cores that they must fail, each with its own hints

The cores are in //tests/sim:mutants.bzl. Names and numbers are in learners'
repositories, so they never change.
"""

HUNTS = [
    dict(
        name = "1_vote",
        title = "One rule",
        hints = [
            "Copy the test. Change the follower or the request so that Figure 2 denies the vote, and assert !is_granted.",
            "Give each request one fault only. With two reasons to reject it, a core that forgets one still rejects it.",
        ],
        right = ["other_timeouts", "leader_stickiness"],
        bugs = {
            "two_votes_in_a_term": [
                "What does votedFor prevent?",
                "Let candidates 2 and 3 ask in the same term, both with a good log.",
            ],
            "vote_for_a_candidate_of_an_older_term": [
                "What is the first thing that a receiver of any request compares?",
                "Send a good log in term 3 to a follower of term 4 that has not voted.",
            ],
            "vote_for_a_shorter_log": [
                "Two logs end in the same term. Which is more up-to-date?",
                "Ask in a new term, with the follower's last_log_term and a smaller last_log_index.",
            ],
            "vote_for_a_longer_log_of_an_older_term": [
                "Is a longer log always more up-to-date?",
                "Ask in a new term, with a greater last_log_index and a smaller last_log_term.",
            ],
        },
    ),
    dict(
        name = "2_boundaries",
        title = "Boundaries",
        hints = [
            "Take the five steps of the receiver one by one. For each, write a row that only this step decides.",
            "Work out the expected log from Figure 2, not from the core. Send only what a leader could: terms that never fall, and none above its own.",
        ],
        right = ["other_timeouts", "vote_stored_again"],
        bugs = {
            "stale_leader_obeyed": [
                "Which is the greatest term that step 1 rejects?",
                "Send a request that fits the log, but in term 3.",
            ],
            "consistency_check_skipped": [
                "The follower has an entry at prevLogIndex. Is that enough?",
                "Send prevLogIndex 3 with prevLogTerm 3.",
            ],
            "conflict_not_truncated": [
                "A new entry has the index of an old one, and another term. What stays?",
                "Send an entry of term 4 after entry 1. The log must be 1 4 then.",
            ],
            "truncation_without_conflict": [
                "A request repeats an entry that the follower has. What becomes of the entries after it?",
                "Send the entry of term 1 after entry 1 again. The log must stay 1 1 2.",
            ],
            "leader_commit_not_clamped": [
                "Step 5 takes a minimum. When is the last new entry not the last one of the log?",
                "Send a heartbeat with prevLogIndex 2 and leaderCommit 3. Entry 3 may differ from the leader's.",
            ],
        },
    ),
    dict(
        name = "3_reordering",
        title = "Reordering",
        hints = [
            "take() returns a Packet. Keep it in a variable: you can deliver it at any time, and as often as you like.",
            "Ask what the message must not change. Read that from state() before you deliver it, and compare afterwards.",
        ],
        right = ["other_timeouts", "one_entry_back"],
        bugs = {
            "vote_of_another_term_counted": [
                "What if the candidate times out again while a vote is on its way?",
                "In the first test, call time_out(1) before you deliver the vote. S1 must not lead.",
            ],
            "repeated_vote_counted": [
                "In which cluster does it matter whether one vote counts once or twice?",
                "In a Cluster(5), deliver the vote of S2 twice. S1 must not lead.",
            ],
            "match_index_falls": [
                "What does an old response tell the leader about the follower's log?",
                "After elect(), deliver take(1, 2), and keep take(2, 1). Replicate a further entry: propose(1), replicate(1, 2, 3). Then deliver the response, and look at match_index[2].",
            ],
            "commit_index_falls": [
                "An old AppendEntries has an old leaderCommit. What may the follower do with it?",
                "After elect(), keep take(1, 2). Call heartbeat(1) and settle() twice, so that S2 learns of a commit. Then deliver the request, and look at its commit_index.",
            ],
        },
    ),
    dict(
        name = "4_crashes",
        title = "Crashes",
        hints = [
            "Figure 2 names three things that are persistent. Change only one at a time: saving another may save this one too, and hide the bug.",
            "While the disk is held, a correct node may say nothing. So assert: if it has said yes, then it remembers.",
        ],
        right = ["vote_stored_again", "heartbeat_waits_for_the_disk"],
        bugs = {
            "vote_not_stored": [
                "Can votedFor change while currentTerm stays?",
                "Ask a follower of term 4 for its vote in term 4. Restart it, and let another candidate ask.",
            ],
            "term_not_stored": [
                "Can currentTerm change while votedFor and the log stay?",
                "Send a heartbeat of term 5 to a follower of term 4. Restart it, and look at current_term.",
            ],
            "answers_leave_before_the_write": [
                "Which comes first, the write or the response?",
                "Copy the first test, and call hold_disk() before the request.",
            ],
            "busy_follower_claims_what_it_stores": [
                "A heartbeat needs no write. But what does a yes to it say about the log?",
                "Hold the disk, and send an entry. Then send a heartbeat whose prevLogIndex is that entry.",
            ],
        },
    ),
    dict(
        name = "5_figure_8",
        title = "Figure 8",
        hints = [
            "For (b): crash(1), elect(5, {3, 4}), drop_all(). Compare what show() prints with the figure.",
            "For (c): crash(5), restart(1), elect(1, {2, 3}). A new leader knows nothing of its followers, so replicate entry 2 to both S2 and S3, and no further. Then drop_all().",
        ],
        right = ["one_entry_back", "commit_by_all"],
        bugs = {
            "commit_without_own_term": [
                "In (c) a majority has entry 2, and in (d) it is replaced. What must S1 not do in (c)?",
                "Keep state(1).applied after (c). Crash S1, restart S5, and elect it by S2, S3 and S4. Its log must begin with what S1 had applied.",
            ],
            "vote_for_an_older_log": [
                "In (e), entry 3 of S1 reaches a majority. Why can S5 not win then?",
                "After (c), replicate entry 3 to S2 and S3. Crash S1, restart S5, and assert that campaign(5, {2, 3, 4}) fails.",
            ],
        },
    ),
    dict(
        name = "6_reads",
        title = "A deposed leader",
        hints = [
            "Each test has the same end: note what is committed, read, settle, and compare. The work is to find a node that does not know of the commit.",
        ],
        right = ["other_timeouts", "round_for_each_read"],
        bugs = {
            "read_without_a_round": [
                "Does a leader know when another one has been elected?",
                "Call partition({1, 2}), elect S3 by S4 and S5, and settle. Then read at S1.",
            ],
            "request_in_place_of_a_round_of_five": [
                "A follower asks its leader how far it must have applied. What if both are in the minority?",
                "With five nodes, partition({1, 2}), and let the others commit. Then read at S2.",
            ],
            "read_before_the_first_commit_of_the_term": [
                "A new leader has all committed entries. Does it know which ones they are?",
                "Let S1 commit, and crash before its next heartbeat. Elect S2, and lose its no-op by drop_all(). Then read at S2.",
            ],
            "read_before_its_index_is_applied": [
                "The leader tells a follower what is committed. Does the follower have it?",
                "In a Cluster(3), commit a command with S2 alone: propose(1), call(1, 2), drop_all(). Then read at S3.",
            ],
        },
    ),
    dict(
        name = "7_invariants",
        title = "Invariants in the simulator",
        library = "hunt_simulator",
        hints = [
            "The properties of Figure 3 are about several nodes, and about the past. Remember what you have seen in a static std::map.",
            "A node that restarts forgets its commitIndex. A deposed leader may continue in its old term for a long time.",
        ],
        right = ["commit_by_all"],
        bugs = {
            "minority_elects": [
                "At most one leader per what?",
                "Keep a map from each term to its leader.",
            ],
            "applied_before_it_is_committed": [
                "What may two nodes apply at the same index?",
                "Keep the longest `applied` that you have seen. Every other one must be a prefix of it.",
            ],
            "consistency_check_skipped": [
                "Two logs have the same term at an index. What does that say about the entries before it?",
                "Keep a map from index and term of an entry to the term of the entry before it.",
            ],
            "vote_for_an_older_log": [
                "What must a leader's log contain?",
                "Keep what the leader of each term has committed. Each leader of a later term must have that.",
            ],
        },
    ),
    dict(
        name = "8_shrinking",
        title = "Shrinking a failing seed",
        library = "hunt_steps",
        hints = [
            "Copy the steps, erase one, and keep the copy if it still fails.",
            "Removing a step can make an earlier one unnecessary. Repeat until a whole pass changes nothing.",
        ],
        right = ["other_timeouts", "commit_by_all"],
        bugs = {
            "vote_forgotten_at_step_down": [
                "Paste the scenario into a TEST. Its last line says what has gone wrong: assert the opposite.",
                "The two nodes are in the same term. Assert that they do not both lead.",
            ],
            "commit_without_own_term": [
                "A correct core plays the same steps, and elects the same leaders. What does it do differently?",
                "Keep the leader's `applied` after replicate(). The last leader's log must begin with it.",
            ],
        },
    ),
    dict(
        name = "9_checker",
        title = "A linearizability checker",
        library = "hunt_history",
        hints = [
            "It is not enough to judge each get alone. Search for an order: which operation can come first?",
            "An operation can come first if no other one returned before it was invoked, and, for a get, if the key has its value.",
            "Try each such operation, and recurse on the rest with the key's new value. If no operations remain, the history is linearizable.",
        ],
        right = [],
        bugs = {},
    ),
]

# The bugs of the levels that print a test for a hunt. Each hunt also has others.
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

# Where others have found the same bug in a real project: its name, and the report.
SHIPPED = {
    "answers_leave_before_the_write": ("Zeebe", "camunda/camunda/issues/4160"),
    "busy_follower_claims_what_it_stores": ("YugabyteDB", "yugabyte/yugabyte-db/issues/32875"),
    "commit_index_falls": ("PySyncObj", "bakwc/PySyncObj/issues/166"),
    "commit_without_own_term": ("LogCabin, by an author of Raft", "logcabin/logcabin/issues/44"),
    "leader_commit_not_clamped": ("Copycat", "atomix/copycat/issues/265"),
    "match_index_falls": ("PySyncObj", "bakwc/PySyncObj/issues/167"),
    "read_before_the_first_commit_of_the_term": ("etcd", "etcd-io/etcd/issues/7331"),
    "read_without_a_round": ("Xline", "xline-kv/Xline/issues/870"),
    "repeated_vote_counted": ("akka-raft", "ktoso/akka-raft/issues/45"),
    "truncation_without_conflict": ("willemt/raft", "willemt/raft/issues/37"),
    "two_votes_in_a_term": ("NebulaGraph", "vesoft-inc/nebula/issues/2405"),
    "vote_forgotten_at_step_down": ("Zeebe", "camunda/camunda/pull/5368"),
    "vote_of_another_term_counted": ("akka-raft", "ktoso/akka-raft/issues/46"),
}
