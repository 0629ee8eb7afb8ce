"""The mutants: the core, or the replica around it, without one of its rules.

    @ NAME, stage FIRST-LAST, FILE: the rule (LAST may be missing)
    - what stands once in FILE
    + what takes its place, if anything does; there may be more such pairs
    also in PROGRAMS that a story, or the laboratory, runs as mutant_NAME_server
    killed by SUITE.TEST, sim (200 seeds)

FILE is the bare name of a file in the stage.

"sim" is the simulator. A mutant that a killer does not notice fails
mutants_test. This file is also Python: learn/bzl_tables.py reads it.
"""

def _mutants_in(text):
    mutants = []
    for line in text.strip().split("\n"):
        mark, _, rest = line.partition(" ")
        if mark == "@":
            head, _, rule = rest.partition(": ")
            name, stages, file = head.split(", ")
            since, _, until = stages[len("stage "):].partition("-")
            mutants.append(dict(
                name = name,
                since = int(since),
                until = int(until or 99),
                file = file,
                rule = rule,
                lines = [],
                programs = [],
                killed_by = [],
                seeds = 200,
            ))
        elif mark in ("-", "+"):
            mutants[-1]["lines"].append((mark, rest))
        elif mark == "also":
            mutants[-1]["programs"] = rest[len("in "):].split(", ")
        elif mark == "killed":
            killers, _, seeds = rest[len("by "):].partition(" (")
            mutants[-1]["killed_by"] = killers.split(", ")
            if seeds:
                mutants[-1]["seeds"] = int(seeds.partition(" ")[0])
    for mutant in mutants:
        mutant["changes"] = _changes_in(mutant.pop("lines"))
    return mutants

def _changes_in(lines):
    """Returns pairs of what goes and what comes."""
    changes = []
    last = "+"
    for mark, text in lines:
        if mark == "-" and last == "+":
            changes.append([[], []])
        changes[-1][1 if mark == "+" else 0].append(text)
        last = mark
    return [("\n".join(find), "\n".join(replace)) for find, replace in changes]

# Stages whose core is that of the stage before are left out.
MUTATED_STAGES = [3, 6, 7, 8]

def is_judged_in(stage, mutant):
    """The last stage that has the rule: all later suites are its tests, too."""
    having = [s for s in MUTATED_STAGES if mutant["since"] <= s and s <= mutant["until"]]
    return having[-1:] == [stage]

MUTANTS = _mutants_in(r"""
# Replication, of every core with a log.
@ commit_without_own_term, stage 3-5, raft_replication.cc: only entries of the leader's own term are committed by counting replicas (§5.4.2, Fig. 8)
- if (log_.term_at(n) == options_.term) commit_to(n);
+ commit_to(n);
killed by raft_paper_commit_test.an_older_terms_entry_is_not_committed_by_counting_5_4_2, sim
@ commit_without_own_term, stage 6-, raft_replication.cc: only entries of the leader's own term are committed by counting replicas (§5.4.2, Fig. 8)
- if (log_.matches(n, hard_state_.current_term)) commit_to(n);
+ commit_to(n);
also in ask
killed by commit_scenarios_test.L_01_figure_8_c_a_majority_of_an_old_entry_is_no_commit, sim
@ leader_commit_not_clamped, stage 3-, raft_replication.cc: min(leaderCommit, index of last new entry) (Fig. 2, AppendEntries 5)
- commit_to(std::min(args.leader_commit, last_new));
+ commit_to(std::min(args.leader_commit, log_.last_index()));
killed by raft_paper_test.commit_stops_at_the_last_new_entry_fig_2_append_entries_5, sim
@ consistency_check_skipped, stage 3-, raft_replication.cc: reject entries unless the one before them matches (Fig. 2, AppendEntries 2)
- !log_.matches(args.prev_log_index, args.prev_log_term)) {
+ args.prev_log_index > log_.last_index()) {
killed by raft_paper_test.another_term_at_prev_log_index_refuses_fig_2_append_entries_2, sim
@ conflict_not_truncated, stage 3-, raft_replication.cc: a conflicting entry is deleted, with all that follow (Fig. 2, AppendEntries 3)
- if (log_.matches(entry.index, entry.term)) {
+ if (entry.index <= log_.last_index()) continue;
+     if (false) {
killed by raft_paper_test.a_conflict_goes_with_all_that_follows_fig_2_append_entries_3, log_repair_test.L_14_figure_7_all_at_once, sim
@ truncation_without_conflict, stage 3-, raft_replication.cc: entries that do not conflict stay (Fig. 2, AppendEntries 3 and 4)
-     if (log_.matches(entry.index, entry.term)) {
-       // Log Matching (Fig. 3): same index and term, same entry.
-       CHECK(log_.at(entry.index) == entry);
-       continue;
-     }
killed by raft_paper_test.a_longer_log_without_a_conflict_stays_fig_2_append_entries_3, raft_paper_test.only_entries_not_in_the_log_are_stored_fig_2_append_entries_4, raft_paper_test.the_same_call_twice_is_harmless_5_5, sim
@ own_copy_counted_before_it_is_durable, stage 3-, raft_replication.cc: a leader's copy counts once it is durable (§5.3, diss. §10.2.1)
- {{options_.id, durable_index_}}
+ {{options_.id, log_.last_index()}}
killed by raft_paper_commit_test.the_leaders_copy_counts_when_it_is_durable_and_not_before_5_3, sim
@ own_copy_counted_while_it_is_written, stage 6-, raft_replication.cc: a leader's copy counts once it is durable (§5.3, diss. §10.2.1)
- {{options_.id, durable_index_}}
+ {{options_.id, taken_index_}}
killed by leader_write_test.L_24_the_leaders_copy_counts_once_it_is_durable, sim
@ minority_commits, stage 3-, raft_replication.cc: a majority holds what is committed (§5.3)
- match_index[peer] = progress.match_index;
+ match_index[peer] = match_index[options_.id];
also in ask
killed by raft_paper_commit_test.a_command_commits_at_a_majority_and_not_before_5_3, sim
@ refusal_counts_as_match, stage 3-, raft_replication.cc: matchIndex is known to be replicated (Fig. 2)
- if (result.success
+ if (result.success || result.match_index > 0
killed by raft_paper_leader_test.a_refusal_lowers_next_index_and_is_retried_at_once_fig_2, sim
@ acknowledged_before_it_is_stored, stage 3-5, raft_node.cc: stable storage before responding to RPCs (Fig. 2)
-   Write write{.entries = log_.from(taken_index_ + 1, SIZE_MAX),
-               .messages = std::exchange(outbox_, {})};
+   Write write{.messages = std::exchange(outbox_, {})};
+   if (!write.messages.empty()) return write;
+   write.entries = log_.from(taken_index_ + 1, SIZE_MAX);
killed by raft_paper_test.entries_are_stored_before_the_answer_leaves_fig_2, sim
@ write_without_sync, stage 3-, storage.cc: stable storage outlives the machine (Fig. 2)
-   file_->sync();
-   synced_ = end_;
+   synced_ = end_;
killed by storage_test.a_batch_costs_one_write_and_one_sync, sim
@ commit_index_falls, stage 3-, raft_replication.cc: commitIndex increases monotonically (Fig. 2, Volatile state)
- commit_index_ = std::max(commit_index_, index);
+ commit_index_ = index;
killed by raft_paper_test.commit_never_falls_fig_2_append_entries_5, sim
@ match_index_falls, stage 3-, raft_replication.cc: matchIndex increases monotonically (Fig. 2, Volatile state)
- if (result.match_index < progress.match_index) return;
killed by replication_scenarios_test.L_09_match_index_does_not_fall_when_results_change_places, sim
@ applied_before_it_is_committed, stage 3-, raft_node.cc: only what is committed is applied (§5.3)
- while (last_applied_ < commit_index_ &&
+ while (last_applied_ < log_.last_index() &&
killed by raft_paper_test.an_entry_is_applied_when_it_is_committed_and_not_before_5_3, raft_paper_test.committed_entries_are_applied_once_in_log_order_5_3, raft_paper_commit_test.a_leader_applies_each_committed_entry_once_in_order_5_3
# Elections.
@ two_votes_in_a_term, stage 6-, raft_election.cc: one vote per term, first come, first served (§5.2)
- (voted_for == kNoNode || voted_for == args.candidate_id) &&
+ (voted_for != options_.id) &&
killed by election_paper_test.one_vote_a_term_first_come_first_served_5_2, sim
@ vote_forgotten_at_step_down, stage 6-, raft_election.cc: a vote holds for the whole term (§5.2)
- if (term > hard_state_.current_term) hard_state_.voted_for = kNoNode;
+ hard_state_.voted_for = kNoNode;
killed by election_paper_candidate_test.E_08_a_vote_outlives_a_step_down_in_the_same_term_5_2, sim
@ vote_for_an_older_log, stage 6-, raft_election.cc: the candidate's log is at least as up-to-date (§5.4.1)
- voted_for == args.candidate_id) &&
-       log_.is_up_to_date(args.last_log_index, args.last_log_term);
+ voted_for == args.candidate_id);
also in ask
killed by election_paper_test.E_07_the_later_last_term_wins_then_the_longer_log_5_4_1, election_terms_test.the_candidate_with_the_better_log_wins_5_4_1, sim
@ vote_for_a_longer_log_of_an_older_term, stage 6-, raft_election.cc: the last term counts before the length (§5.4.1)
- voted_for == args.candidate_id) &&
-       log_.is_up_to_date(args.last_log_index, args.last_log_term);
+ voted_for == args.candidate_id) &&
+       args.last_log_index >= log_.last_index();
also in ask
killed by election_paper_test.E_07_the_later_last_term_wins_then_the_longer_log_5_4_1, sim
@ vote_not_stored, stage 6-, raft_node.cc: votedFor is durable before the response (Fig. 2, Persistent state)
- if (hard_state_ != durable_hard_state_) write.hard_state = hard_state_;
+ if (hard_state_.current_term != durable_hard_state_.current_term) {
+     write.hard_state = hard_state_;
+   }
killed by election_paper_test.a_vote_is_stored_before_it_is_sent_fig_2, sim
@ vote_forgotten_at_restart, stage 6-, raft_node.cc: votedFor outlives a crash (Fig. 2, Persistent state)
- hard_state_(state.hard_state),
+ hard_state_{.current_term = state.hard_state.current_term},
killed by election_scenarios_test.E_01_a_vote_survives_a_crash
@ answers_leave_before_the_write, stage 6-, raft_node.cc: a response waits until the write is durable (Fig. 2, Persistent state)
-   if (is_writing_) return std::nullopt;
+   for (Envelope& sent : std::exchange(outbox_, {})) {
+     outbox_at_once_.push_back(std::move(sent));
+   }
+   if (is_writing_) return std::nullopt;
killed by election_scenarios_test.E_01_no_vote_leaves_before_it_is_durable, sim
@ own_vote_counted_before_it_is_durable, stage 6-, raft_election.cc: a candidate's vote counts once it is durable (Fig. 2)
- hard_state_ != durable_hard_state_) return;
+ false) return;
killed by write_under_way_test.granted_votes_count_when_the_own_one_is_durable
@ no_step_down_on_a_later_term, stage 6-7, raft_node.cc: whoever sees a later term follows (§5.1)
- if (message.term > current_term
+ if (!is_leader() && message.term > current_term
killed by election_paper_test.a_later_term_makes_anyone_a_follower_5_1, sim
@ no_step_down_on_a_later_term, stage 8-, raft_node.cc: whoever sees a later term follows (§5.1)
- if (message.term > hard_state_.current_term
+ if (!is_leader() && message.term > hard_state_.current_term
killed by election_paper_test.a_later_term_makes_anyone_a_follower_5_1, sim
@ stale_leader_obeyed, stage 6-, raft_replication.cc: reject a leader of an older term (Fig. 2, AppendEntries 1)
- if (args.term < hard_state_.current_term) return reject(from, args);
+ if (args.term + 1 < hard_state_.current_term) return reject(from, args);
killed by election_paper_test.an_older_term_changes_nothing_5_1, election_paper_test.a_request_of_an_older_term_is_refused_with_the_present_5_1, sim
@ vote_of_another_term_counted, stage 6-, raft_election.cc: a vote counts only in the term in which it was granted (§5.2)
- if (result.term != hard_state_.current_term || !result.vote_granted) return;
+ if (!result.vote_granted) return;
killed by election_paper_candidate_test.E_06_a_vote_of_an_earlier_term_means_nothing_5_2, sim
@ refused_vote_counted, stage 6-, raft_election.cc: a majority of votes makes a leader (§5.2)
- if (result.term != hard_state_.current_term || !result.vote_granted) return;
+ if (result.term != hard_state_.current_term) return;
killed by election_paper_candidate_test.refusals_do_not_make_a_leader_5_2, sim
@ votes_kept_for_the_next_candidacy, stage 6-, raft_election.cc: votes are for one term (§5.2)
-   votes_.clear();
killed by election_terms_test.every_node_can_lead_in_turn_5_2, sim
@ result_of_another_term_accepted, stage 6-, raft_replication.cc: what was said to a leader of an older term may no longer be true (§5.1)
- result.term == hard_state_.current_term &&
killed by raft_paper_leader_test.a_result_of_another_term_means_nothing_5_1, sim (1000 seeds)
@ match_index_kept_at_election, stage 6-, raft_election.cc: matchIndex is reinitialised after election (Fig. 2)
-   progress_.clear();
+
-   CHECK(progress_.empty());
killed by commit_scenarios_test.L_10_a_new_leader_knows_of_no_match, sim
@ vote_for_a_candidate_of_an_older_term, stage 6-, raft_election.cc: reject a candidate of an older term (Fig. 2, RequestVote 1)
- args.term >= hard_state_.current_term &&
killed by election_paper_test.a_request_of_an_older_term_is_refused_with_the_present_5_1, election_paper_test.an_older_term_changes_nothing_5_1, sim (1500 seeds)
@ term_not_stored, stage 6-, raft_node.cc: currentTerm is durable before the response (Fig. 2, Persistent state)
- if (hard_state_ != durable_hard_state_) write.hard_state = hard_state_;
+ if (hard_state_.voted_for != durable_hard_state_.voted_for) {
+     write.hard_state = hard_state_;
+   }
killed by election_paper_test.a_new_term_is_stored_before_anything_is_sent_fig_2
@ candidacy_in_the_same_term, stage 6-, raft_election.cc: a candidate increments its term (Fig. 2, Candidates)
-   ++hard_state_.current_term;
killed by election_paper_test.a_follower_that_hears_nothing_stands_for_election_5_2, election_paper_test.a_candidacy_is_stored_before_it_is_announced_fig_2, sim
@ candidate_without_a_vote_for_itself, stage 6-, raft_election.cc: a candidate votes for itself (Fig. 2, Candidates)
- hard_state_.voted_for = options_.id;
+ hard_state_.voted_for = kNoNode;
-   CHECK(hard_state_.voted_for == options_.id);
killed by election_paper_candidate_test.E_08_a_vote_outlives_a_step_down_in_the_same_term_5_2, election_paper_test.a_candidacy_is_stored_before_it_is_announced_fig_2, sim
@ minority_elects, stage 6-7, raft_election.cc: a majority of votes makes a leader (§5.2)
- if (quorum_.is_majority(votes_)) become_leader();
+ if (votes_.size() + 1 > options_.members.size() / 2) become_leader();
-   CHECK(quorum_.is_majority(votes_));
also in ask
killed by election_paper_candidate_test.a_majority_of_votes_makes_a_leader_and_no_fewer_5_2, sim
@ minority_elects, stage 8-, raft_election.cc: a majority of votes makes a leader (§5.2)
- if (!log_.configuration().quorum().is_majority(votes_)) return;
+ if (votes_.size() + 1 <= log_.configuration().all().size() / 2) return;
-   CHECK(log_.configuration().quorum().is_majority(votes_));
killed by election_paper_candidate_test.a_majority_of_votes_makes_a_leader_and_no_fewer_5_2, sim
@ candidate_ignores_the_leader_of_its_term, stage 6-, raft_election.cc: a candidate yields to the leader of its term (Fig. 2, Candidates)
- become_follower(current_term(), leader);
+ if (role_ != Role::kCandidate) {
+     become_follower(current_term(), leader);
+   }
killed by election_paper_candidate_test.a_candidate_yields_to_the_leader_of_its_term_5_2, sim
@ second_leader_of_a_term_obeyed, stage 6-, raft_election.cc: one leader a term (Fig. 3, Election Safety)
- if (is_leader() || is_led) {
+ if (false) {
killed by election_terms_test.L_17_a_second_leader_of_a_term_ends_a_leader
@ new_leader_deletes_entries, stage 6-, raft_election.cc: a leader never deletes entries of its log (Fig. 3, Leader Append-Only)
-   first_own_index_ = log_.last_index() + 1;
+   log_.truncate_from(commit_index_ + 1);
+   taken_index_ = log_.last_index();
+   durable_index_ = log_.last_index();
+   first_own_index_ = log_.last_index() + 1;
killed by election_paper_candidate_test.a_new_leader_keeps_its_log_fig_3_append_only, sim
@ term_without_an_opening, stage 6-, raft_election.cc: an entry of its own opens a leader's term (§8)
- append({.term = hard_state_.current_term,
-           .index = first_own_index_,
-           .type = EntryType::kNoOp});
killed by election_paper_candidate_test.a_leader_opens_its_term_with_an_entry_for_all_8
# A follower whose disk is busy.
@ busy_follower_claims_what_it_stores, stage 6-, raft_replication.cc: a yes to a heartbeat also promises that the entries before it are durable (Fig. 2, AppendEntries 2 and Persistent state)
- (!result.success || result.match_index <= durable_index_);
+ true;
killed by busy_disk_test.result_of_heartbeat_claims_no_entry_that_is_being_stored_fig_2, sim
@ busy_follower_names_a_term_that_it_stores, stage 6-, raft_replication.cc: currentTerm is on stable storage before the answer (Fig. 2)
-       is_vote_durable() &&
-       (!result.success
+       (!result.success
-   send_at_once(to, result);
+   outbox_at_once_.push_back({options_.id, to, result});
killed by busy_disk_test.result_of_heartbeat_waits_for_its_term_fig_2, sim
@ busy_follower_is_silent, stage 6-, raft_replication.cc: a follower that answers is alive, whatever its disk does (diss. §6.2)
- if (!args.entries.empty() || !is_durable) return send(to, result);
+ if (!args.entries.empty() || true) return send(to, result);
killed by busy_disk_test.leader_leads_on_while_its_followers_store_entries_5_2
@ entries_repeated_while_they_are_stored, stage 6-, raft_replication.cc: only a message without a result is sent again (§5.3)
-   if (result.is_storing) return;
killed by busy_disk_test.leader_does_not_repeat_entries_that_are_being_stored_5_3
@ busy_follower_confirms_any_read, stage 6-, raft_replication.cc: only what was said after the read came confirms it (diss. §6.4)
- std::max(progress.acked_read_round, result.read_round);
+ result.is_storing
+           ? read_round_
+           : std::max(progress.acked_read_round, result.read_round);
killed by busy_disk_test.result_for_an_earlier_round_confirms_no_later_read_8
@ installed_snapshot_claimed_too_early, stage 7-, raft_snapshot.cc: stable storage before responding to RPCs (Fig. 2)
- taken_index_ = durable_index_ = 0;
+ taken_index_ = durable_index_ = last.index;
killed by snapshot_scenarios_test.C_08_follower_claims_a_snapshot_once_its_log_begins_anew
@ new_member_need_not_store_the_log, stage 8-, raft_replication.cc: a new member that makes no progress is given up (diss. §4.2.1)
- if (!result.is_storing || !contains(non_voting_, from)) {
+ {
killed by membership_scenarios_test.M_10_new_member_whose_disk_hangs_is_given_up
# What clients are told.
@ waiter_of_another_term_answered, stage 6-, replica.cc: another leader may have put another entry there (§5.3)
- write->term == entry.term
+ true
killed by replica_leadership_test.K_11_a_put_gets_no_answer_to_another_one_at_its_index
@ deposed_leader_forgets_its_clients, stage 6-, replica.cc: the next leader decides, and the client is told so (§5.4.2)
- for (PendingWrite& write : pending_writes_.take_all()) {
+ for (PendingWrite& write : std::vector<PendingWrite>()) {
killed by sim
@ deposed_leader_says_not_executed, stage 6-, replica.cc: the next leader may still commit the write, so its outcome is unknown (§5.4.2)
-       answer(std::move(write.done),
-              WriteResult{.status = WriteStatus::kLeadershipLost});
+       answer(std::move(write.done),
+              WriteResult{.status = WriteStatus::kNotLeader});
killed by sim
@ unconfirmed_read_answered, stage 6-, replica.cc: a read that no leader has confirmed is refused (§8)
- result.ok
+ true
killed by sim
@ replica_oversleeps, stage 8-, replica.cc: a server sleeps only through idle ticks
- next_tick_ + idle_ticks_ * kTick
+ next_tick_ + 1000 * kTick
killed by sim
@ installed_snapshot_not_in_the_store, stage 7-, replica_snapshot.cc: the leader's snapshot replaces the state machine (Fig. 13, 8)
- store_.restore(std::move(*loaded.store))
+ KvSnapshot()
killed by sim
@ held_proposals_forgotten, stage 8-, replica_members.cc: a write that waits for the next leader is answered (diss. §3.10)
- if (held_proposals_.empty() || is_handing_over()) return;
+ return;
killed by sim
# Reads.
@ read_without_a_round, stage 6-7, raft_reads.cc: a leader hears from a majority before a read (§8)
- reads_.confirm(quorum_.reached_by_majority(rounds));
+ reads_.confirm(read_round_);
also in server
killed by read_scenarios_test.K_01_a_deposed_leader_answers_nothing
@ read_without_a_round, stage 8-, raft_reads.cc: a leader hears from a majority before a read (§8)
- reads_.confirm(log_.configuration().quorum().reached_by_majority(rounds));
+ reads_.confirm(read_round_);
also in server
killed by read_scenarios_test.K_01_a_deposed_leader_answers_nothing
@ read_confirmed_by_an_old_round, stage 6-, raft_reads.cc: only what was said after the read came confirms it (diss. §6.4)
- reached_by_majority(rounds)
+ reached_by_majority(rounds) + 1
killed by read_scenarios_test.K_03_what_was_acknowledged_before_does_not_count
@ read_before_the_first_commit_of_the_term, stage 6-, raft_reads.cc: a new leader does not know what is committed (§8)
- if (log_.term_at(commit_index_) != hard_state_.current_term) return;
-   reads_.start
+ reads_.start
killed by read_scenarios_test.K_02_a_new_leader_waits_for_its_first_commit, sim
@ read_before_its_index_is_applied, stage 6-, read_queue.cc: a read waits until its index is applied (diss. §6.4)
- return read.is_confirmed && is_applied;
+ return read.is_confirmed && (is_applied || true);
killed by read_scenarios_test.K_04_a_follower_waits_until_it_has_applied_the_index, sim
@ refusal_to_an_older_term_confirms_a_round, stage 6-, raft_replication.cc: only a round of the present term confirms a read (diss. §6.4)
- is_current ? args.read_round : 0
+ args.read_round
killed by read_scenarios_test.K_03_a_refusal_to_an_old_term_of_mine_confirms_nothing
@ round_to_come_acknowledged, stage 6-, raft_replication.cc: only a round that has begun is acknowledged (diss. §6.4)
- result.read_round <= read_round_;
+ true;
killed by read_scenarios_test.K_03_what_acknowledges_a_round_to_come_does_not_count
@ rounds_go_on_in_the_next_term, stage 6-, raft_election.cc: reads fail with the leader that they had (§8)
- fail(reads_.take_unconfirmed());
killed by read_failures_test.reads_fail_when_their_leader_steps_down
@ read_index_request_of_another_term_answered, stage 6-, raft_reads.cc: a request of an older term is refused (§5.1)
- !is_leader() || args.term != hard_state_.current_term
+ !is_leader()
killed by election_paper_test.a_request_of_an_older_term_is_refused_with_the_present_5_1
@ request_in_place_of_a_round_of_five, stage 6-, raft_reads.cc: a follower's read also needs the leader to hear from a majority (§8, diss. §6.4)
- {options_.id, from}
+ {1, 2, 3}
killed by read_scenarios_test.K_01_a_follower_of_a_deposed_leader_answers_nothing
@ read_index_before_the_first_commit, stage 6-, raft_reads.cc: a new leader gives no read index before its first commit (§8)
- log_.term_at(commit_index_) == args.term
+ true
killed by read_scenarios_test.K_02_a_new_leader_gives_no_read_index_before_its_first_commit
@ read_index_of_another_term_accepted, stage 6-, raft_reads.cc: what is said of an older term is ignored (§5.1)
- if (!result.success || result.term != hard_state_.current_term) return;
+ if (!result.success) return;
killed by read_scenarios_test.K_03_an_answer_of_an_older_term_confirms_nothing
@ late_read_index_accepted, stage 6-, raft_reads.cc: a read index answers the question it was asked for (diss. §6.4)
-   if (result.request_id != pending_read_index_) return;
killed by read_scenarios_test.K_03_a_result_for_an_earlier_life_confirms_nothing, sim (1000 seeds)
# Log compaction: snapshots, and a log that forgets.
@ snapshot_without_sessions, stage 7-, kv_snapshot.cc: a snapshot holds the sessions, too (§7, §8)
-     if (!encode_session(session, sessions)) return false;
killed by kv_snapshot_test.sessions_keep_their_results_and_the_order_of_their_use_C_20, sim
@ restore_keeps_deleted_keys, stage 7-7, kv_store.cc: a snapshot replaces all that the store holds (Fig. 13, 8)
-   values_ = std::move(snapshot.values);
+   snapshot.values.visit_from("", [&](const KeyValue& entry) {
+     values_.put(std::string(entry.key()), std::string(entry.value()));
+     return true;
+   });
killed by kv_snapshot_test.restore_returns_what_was_there
@ expired_session_starts_anew, stage 7-7, kv_store.cc: the write of a forgotten client may have been executed already
- !is_known && command.serial != 1
+ false
killed by kv_store_session_test.an_unknown_session_begins_with_its_first_serial
@ first_write_ignores_the_floor, stage 4-, kv_store.cc: a late copy of a first write must not open its evicted session again
- may_be_evicted && command.stamp != kNoStamp
+ may_be_evicted && false
killed by kv_store_stamp_test.a_late_copy_of_a_first_write_is_refused_k_09
@ snapshot_without_the_floor, stage 7-7, kv_store.cc: a node that starts from a snapshot refuses the same late writes as the others
-   snapshot.stamps = stamps_;
killed by kv_snapshot_test.a_restored_store_has_the_stamps_and_the_floor
@ entries_deleted_before_the_log_begins_anew, stage 7-, storage.cc: entries go when the log behind their snapshot is durable (§7)
-   start_file(number, marker_bytes(), entries);
+   for (const std::string& name : directory_->list()) {
+     if (is_obsolete(name, file_name(number), compaction)) directory_->remove(name);
+   }
+   start_file(number, marker_bytes(), entries);
killed by storage_compaction_test.a_crash_at_any_change_leaves_the_old_pair_or_the_new_C_08_C_14, sim
@ entries_deleted_before_the_new_log_is_recovered, stage 7-, recovery.cc: entries go when the log behind their snapshot is durable (§7)
-   recovery.truncate_torn_tail();
+   remove_obsolete_files(directory, *find_log_files(directory));
+   recovery.truncate_torn_tail();
killed by storage_compaction_test.a_second_crash_while_recovering_changes_nothing_C_14
@ stored_log_begins_behind_its_last_write, stage 7-, raft_node.cc: the log that begins anew has all entries behind the snapshot (§7)
- is_compacted ? durable_index_ : snapshot_.index
+ std::max(durable_index_, snapshot_.index)
killed by sim
@ entries_forgotten_that_no_snapshot_replaces, stage 7-, raft_snapshot.cc: a log forgets what a snapshot replaces (§7)
- log_.forget_before(std::min(first, index + 1));
+ log_.forget_before(std::max(first, index + 1));
killed by sim
@ snapshot_result_of_another_term_accepted, stage 7-, raft_snapshot.cc: what was said to a leader of an older term may no longer be true (§5.1)
-   if (result.term != hard_state_.current_term) return;
killed by snapshot_scenarios_test.result_of_an_older_term_does_not_move_the_transfer_5_1
@ installed_snapshot_takes_the_state_back, stage 7-, raft_snapshot.cc: a snapshot of less than was applied is of no use (§7)
-   if (last.index <= commit_index_) return false;
killed by snapshot_paper_test.state_machine_that_has_applied_more_is_not_reset, sim (1000 seeds)
@ leader_installs_a_snapshot, stage 7-, raft_snapshot.cc: a leader has what is committed, and its followers need it (§5.4, §7)
-   if (is_leader()) return false;
killed by snapshot_paper_test.leader_keeps_the_entries_that_its_followers_need
@ entries_behind_an_installed_snapshot_discarded, stage 7-, raft_snapshot.cc: entries behind the snapshot's last one stay (Fig. 13, 6)
-   if (log_.matches(last.index, last.term)) {
-     // InstallSnapshot 6: the entries after the snapshot belong to the same
-     // history. They stay, for this node may have acknowledged them.
-     log_.forget_before(last.index + 1);
-   } else {
-     // InstallSnapshot 7: this log ends before the snapshot, or has another
-     // history.
-     log_ = RaftLog(last
+   log_ = RaftLog(last
-     taken_index_ = durable_index_ = 0;  // the stored log is still another one
-   }
+   taken_index_ = durable_index_ = 0;
killed by snapshot_paper_test.entries_behind_the_last_included_one_are_retained_fig_13_6
@ log_of_another_history_kept, stage 7-, raft_snapshot.cc: a log that differs from the snapshot is discarded (Fig. 13, 7)
- if (log_.matches(last.index, last.term)) {
+ if (last.index <= log_.last_index()) {
killed by snapshot_paper_test.log_with_another_last_included_entry_is_discarded_fig_13_7, sim (1000 seeds)
@ snapshot_deleted_while_it_is_sent, stage 7-, raft_snapshot.cc: a follower gets the whole snapshot that it has begun (§7)
-       in_use.insert(progress.transfer.last.index);
killed by snapshot_scenarios_test.C_05_transfer_stays_with_its_snapshot, sim
@ snapshot_of_an_older_term_taken, stage 7-, raft_snapshot.cc: refuse a leader of an older term (Fig. 13, 1)
- if (args.term < hard_state_.current_term) return reject(from, args);
killed by snapshot_paper_test.request_of_an_older_term_is_rejected_fig_13_1
@ snapshots_of_two_leaders_mixed, stage 7-, raft_snapshot.cc: a snapshot begins with its first chunk (Fig. 13, 2)
- if (!is_same_leader || last != incoming_.last) {
+ if (last != incoming_.last) {
killed by snapshot_paper_test.first_chunk_of_another_leader_begins_a_new_file_fig_13_2
@ snapshot_with_a_gap, stage 7-, raft_snapshot.cc: data is written at its offset (Fig. 13, 3)
- args.offset == incoming_.offset && !chunk_;
+ !chunk_;
killed by snapshot_paper_test.data_behind_a_gap_is_not_written_fig_13_3, snapshot_paper_test.data_is_written_at_its_offset_fig_13_3
@ chunk_replaced_before_it_is_stored, stage 7-, raft_snapshot.cc: each chunk is written (Fig. 13, 3)
- args.offset == incoming_.offset && !chunk_;
+ args.offset == incoming_.offset;
killed by snapshot_scenarios_test.C_02_chunk_that_waits_for_the_disk_is_not_replaced
@ snapshot_loaded_before_it_is_complete, stage 7-, raft_snapshot.cc: wait for more chunks until done (Fig. 13, 4)
- incoming_.is_complete = args.done;
+ incoming_.is_complete = true;
killed by snapshot_paper_test.follower_waits_for_more_chunks_until_done_fig_13_4
@ snapshot_loaded_before_it_is_durable, stage 7-, raft_snapshot.cc: save the snapshot's file first (Fig. 13, 5)
- incoming_.is_complete && !chunk_ && !is_writing_;
+ incoming_.is_complete;
killed by snapshot_paper_test.snapshot_is_loaded_when_all_of_it_is_durable_fig_13_5
@ newer_snapshot_discarded_for_an_older_one, stage 7-, raft_snapshot.cc: the snapshot with the smaller index goes (Fig. 13, 5)
-   if (is_same_leader && last.index < incoming_.last.index) return;
killed by snapshot_paper_test.partial_snapshot_with_a_smaller_index_is_discarded_fig_13_5
@ entries_of_an_installed_snapshot_applied, stage 7-, raft_snapshot.cc: the snapshot holds what they did (Fig. 13, 8)
- commit_index_ = last_applied_ = last.index;
+ commit_index_ = last.index;
killed by snapshot_paper_test.state_machine_is_reset_to_the_snapshot_fig_13_8
@ snapshot_contradicts_a_committed_entry, stage 7-7, raft_snapshot.cc: no two nodes commit other entries at one index (Fig. 3)
-     CHECK(log_.matches(last.index, last.term));
killed by snapshot_scenarios_test.C_09_other_committed_entry_ends_the_process
@ snapshot_of_what_is_not_applied, stage 7-, raft_node.cc: a snapshot replaces applied entries only (§7)
-     CHECK(snapshot_.index <= last_applied_);
killed by snapshot_scenarios_test.C_29_snapshot_of_what_is_not_applied_ends_the_process
@ second_stream_of_chunks, stage 7-, raft_snapshot.cc: a leader sends the next chunk at once after progress only (§7)
- transfer.waits_for_heartbeat = result.offset <= transfer.offset;
+ transfer.waits_for_heartbeat = result.offset == transfer.offset;
killed by snapshot_scenarios_test.C_24_late_result_starts_no_second_stream_of_chunks
@ old_snapshot_sent_for_ever, stage 7-, raft_replication.cc: a follower whose snapshot is too old gets a newer one (§7)
-   progress.transfer = {};
killed by snapshot_scenarios_test.C_13_snapshot_that_is_too_old_when_it_comes_is_followed_by_one
@ forgotten_entry_does_not_match, stage 7-, raft_replication.cc: what the log has forgotten is committed (§7)
-   const bool is_forgotten = args.prev_log_index < log_.base().index;
-   if (!is_forgotten && !log_.matches(
+   if (!log_.matches(
killed by snapshot_scenarios_test.C_10_entries_that_begin_before_the_base_are_appended
@ forgotten_entries_stored_again, stage 7-, raft_replication.cc: what the log has forgotten is in a snapshot (§7)
-     if (entry.index < log_.first_index()) continue;  // committed and forgotten
killed by snapshot_scenarios_test.C_10_entries_that_begin_before_the_base_are_appended
# Changes of the members (§6). `lab` is the program of //learn/lab.
@ direct_switch, stage 8-, raft_membership.cc: C_old,new comes before C_new (§6, Fig. 10)
- append({.members = latest.members, .new_members = change_->members});
+ append({.members = change_->members});
also in lab
killed by membership_paper_test.M_14_c_new_is_appended_when_c_old_new_is_committed_6, sim
@ direct_switch_in_a_new_term, stage 8-, raft_membership.cc: a leader commits an entry of its own term before it changes the members
- append({.members = latest.members, .new_members = change_->members});
+ append({.members = change_->members});
- std::max(latest.index, first_own_index_)
+ latest.index
also in lab
killed by membership_paper_test.M_12_leader_first_commits_an_entry_of_its_term
@ newcomer_counts_at_once, stage 8-, raft_membership.cc: a new server catches up before it counts (§6, diss. §4.2.1)
-  || !continue_catch_up()
also in lab
killed by membership_scenarios_test.M_09_writes_go_on_while_a_new_member_catches_up, membership_paper_test.M_29_new_member_has_no_vote_before_it_caught_up_6
@ vote_while_a_leader_is_heard, stage 8-, raft_election.cc: a server that hears a leader ignores candidates (§6)
-   if (args.leadership_transfer) return false;
-   if (is_leader()) return has_active_quorum();
-   return leader_ != kNoNode &&
-          ticks_since_leader_ < options_.election_ticks_min;
+   return false;
also in lab
killed by disturbance_scenarios_test.M_07_removed_server_with_a_good_log_does_not_depose_the_leader_6, disturbance_scenarios_test.E_22_node_that_hears_its_leader_ignores_candidates_6
@ removed_leader_counts_itself, stage 8-, raft_replication.cc: a leader that is not in C_new does not count itself (§6)
-   const Index n =
-       log_.configuration().quorum()
+   if (!log_.configuration().contains(options_.id)) {
+     std::ranges::min_element(match_index, {}, [](const auto& of) { return of.second; })->second = durable_index_;
+   }
+   const Index n =
+       log_.configuration().quorum()
also in lab
killed by membership_paper_test.M_05_leader_outside_c_new_does_not_count_itself_6, sim
@ leader_without_a_majority_stays, stage 8-, raft_node.cc: a leader that hears from no majority steps down (diss. §6.2)
-   if (!has_active_quorum()) {
+   if (false) {
also in lab
killed by disturbance_scenarios_test.E_17_leader_that_hears_one_other_makes_room
@ joint_phase_with_one_majority, stage 8-, configuration.cc: each decision needs a majority of both sets (§6)
- return Quorum(ids_of(members), ids_of(new_members));
+ return Quorum(ids_of(is_joint() ? new_members : members));
killed by joint_quorum_test.M_01_leader_needs_votes_of_both_majorities_6, joint_quorum_test.M_01_entry_is_committed_by_both_majorities_6
@ joint_majority_of_the_union, stage 8-, configuration.cc: each decision needs a majority of both sets (§6)
- return Quorum(ids_of(members), ids_of(new_members));
+ return Quorum(ids_of(all()));
killed by joint_quorum_test.M_01_entry_is_committed_by_both_majorities_6
@ c_new_before_c_old_new_is_committed, stage 8-, raft_membership.cc: C_old,new is committed before C_new is appended (§6)
- std::max(latest.index, first_own_index_)
+ first_own_index_
killed by membership_paper_test.M_14_c_new_is_appended_when_c_old_new_is_committed_6
@ change_before_an_own_entry_is_committed, stage 8-, raft_membership.cc: a leader first commits an entry of its term
- std::max(latest.index, first_own_index_)
+ latest.index
killed by membership_paper_test.M_12_leader_first_commits_an_entry_of_its_term
@ configuration_counts_when_it_is_committed, stage 8-, raft_election.cc: a configuration counts when it is appended (§6)
- log_.configuration().all()
+ log_.configuration_at(commit_index_).all()
killed by membership_paper_test.M_02_configuration_counts_when_it_is_appended_6
@ configuration_not_rolled_back, stage 8-, raft_log.cc: the configuration before a truncated one counts again (§6)
-   while (configurations_.back().index >= first) configurations_.pop_back();
killed by membership_paper_test.M_03_configuration_before_it_counts_again_after_truncation_6
@ snapshot_with_the_latest_configuration, stage 8-, raft_node.cc: a snapshot has the configuration as of its last entry (§7)
- log_.configuration_at(snapshot_.index)
+ log_.configuration()
killed by membership_paper_test.C_18_snapshot_has_the_configuration_of_its_last_entry_7
@ two_changes_at_once, stage 8-, raft_membership.cc: one change at a time (§6)
-   if (is_changing) return false;
killed by membership_paper_test.M_13_leader_makes_one_change_at_a_time
@ old_result_of_a_server_that_joins_again, stage 8-, raft_replication.cc: a server that joins again may have lost its disk
-   if (result.read_round < progress.first_read_round) return;
killed by membership_scenarios_test.M_26_result_from_before_the_disk_was_lost_does_not_count
@ leaving_server_not_informed, stage 8-, raft_membership.cc: a server that leaves gets C_new (§6)
-   set_non_voting(std::move(leaving));
+   set_non_voting({});
killed by membership_scenarios_test.M_08_leaving_server_learns_that_it_has_left
@ removed_leader_stays, stage 8-, raft_membership.cc: a leader that is not in C_new steps down (§6)
- if (!latest.contains(options_.id) && !is_transferring()) {
+ if (false) {
killed by transfer_scenarios_test.M_05_leader_that_was_removed_hands_over
@ removed_server_campaigns, stage 8-, raft_election.cc: a server that knows of its removal is quiet (§6)
-   if (is_outside()) return;
killed by membership_paper_test.M_27_server_outside_a_committed_configuration_is_quiet_6
@ leaving_server_gives_up_early, stage 8-, raft_membership.cc: a server may have to lead until C_new is committed (§6)
-  && latest.index <= commit_index_;
+ ;
killed by membership_paper_test.M_06_server_outside_an_uncommitted_configuration_campaigns
@ no_pre_vote, stage 8-, raft_node.cc: a node that can't win changes no term (diss. §9.6)
- return become_pre_candidate();
+ return become_candidate();
killed by disturbance_scenarios_test.E_15_node_that_was_cut_off_does_not_depose_the_leader
@ pre_vote_without_a_log_check, stage 8-, raft_election.cc: a pre-vote needs a log that is up-to-date (diss. §9.6)
- log_.is_up_to_date(args.last_log_index, args.last_log_term);
+ (args.pre_vote ||
+        log_.is_up_to_date(args.last_log_index, args.last_log_term));
killed by disturbance_scenarios_test.E_19_node_that_is_behind_gets_no_pre_vote
@ pre_vote_changes_the_term, stage 8-, raft_node.cc: a pre-vote changes nothing (diss. §9.6)
-  && !is_pre_vote) {
+ ) {
killed by disturbance_scenarios_test.E_20_pre_vote_changes_nothing
@ leader_heeds_candidates, stage 8-, raft_election.cc: a leader with a majority ignores candidates (§6)
- if (is_leader()) return has_active_quorum();
+ if (is_leader()) return false;
killed by disturbance_scenarios_test.M_07_removed_server_with_a_good_log_does_not_depose_the_leader_6
@ timeout_now_of_an_older_term, stage 8-, raft_transfer.cc: only the present leader may call an election (diss. §3.10)
- args.term == hard_state_.current_term && from == leader_;
+ from == leader_;
killed by transfer_scenarios_test.E_24_timeout_now_of_an_older_term_means_nothing
@ successor_without_the_last_entries, stage 8-, raft_transfer.cc: the successor first has the whole log (diss. §3.10)
-   if (match_index(successor_) < log_.last_index()) return;
killed by transfer_scenarios_test.E_24_successor_first_gets_what_it_lacks_3_10
@ commands_while_the_leadership_moves, stage 8-, raft_node.cc: a leader that hands over takes no commands (diss. §3.10)
- !is_leader() || is_transferring() || is_overloaded()
+ !is_leader() || is_overloaded()
killed by transfer_scenarios_test.E_24_leader_takes_no_commands_meanwhile_3_10
@ successor_that_is_about_to_leave, stage 8-, raft_transfer.cc: the successor is in C_new (§6)
- latest.is_joint() ? latest.new_members : latest.members
+ latest.members
killed by transfer_scenarios_test.M_24_successor_has_a_vote_in_c_new
@ transfer_without_end, stage 8-, raft_transfer.cc: a leader gives up one timeout after the transfer began (diss. §3.10)
- if (!is_transferring()) transfer_ticks_left_
+ transfer_ticks_left_
killed by transfer_scenarios_test.leader_gives_up_one_timeout_after_the_transfer_began_3_10
# Nodes of another cluster, and members that have lost data.
@ node_of_another_cluster, stage 8-, raft_guard.cc: a cluster keeps the number of its first leader
- other.number == origin_.number;
+ true;
killed by origin_test.node_of_the_first_restoration_is_no_member_of_the_second
@ node_of_another_backup, stage 8-, raft_guard.cc: a cluster begins with one backup
- other.backup == origin_.backup && has_same_number
+ has_same_number
killed by origin_test.two_backups_that_end_at_the_same_entry_are_two_clusters
@ number_counts_at_once, stage 8-, raft_guard.cc: a node that has nothing to protect votes as in the paper (§5.2)
- !origin_.is_final || other.number == 0
+ origin_.number == 0 || other.number == 0
killed by origin_test.first_leaders_that_have_failed_elect_one_of_them_5_2, sim
@ stopped_by_a_failed_first_leader, stage 8-, raft_guard.cc: a number is for ever once something is committed
- other.is_final &&
killed by origin_test.late_message_of_a_failed_first_leader_does_no_harm
@ term_of_a_failed_first_leader_ignored, stage 8-, raft_guard.cc: a node takes the term of those whose votes it may need (§5.1)
- return RequestVoteResult{.term = args->term};
+ return std::nullopt;
killed by origin_test.term_of_a_candidate_counts_if_it_may_vote_for_this_node_5_1
@ member_that_has_lost_data, stage 8-, raft_lost_data.cc: a member that has lost data stops (diss. §3.8)
- if (acked_index <= log.last_index() && !has_other) return false;
+ return false;
killed by lost_data_test.next_leader_stops_a_member_that_has_lost_its_disk
@ only_the_leader_remembers, stage 8-, raft_guard.cc: all remember how far each member has stored the log
-     take_stored(fields.stored);
killed by lost_data_test.next_leader_stops_a_member_that_has_lost_its_disk
@ uncommitted_entries_count_as_stored, stage 8-, raft_guard.cc: what a member has stored counts once it is committed
- std::min(index, leader.commit_index())
+ index
killed by lost_data_test.only_what_is_committed_counts_as_stored
@ vote_for_a_member_that_has_lost_data, stage 8-, raft_lost_data.cc: no vote for a candidate that has less than it had
- return args != nullptr && args->last_log_index < stored_by(request.from);
+ return args == nullptr && args != nullptr;
killed by lost_data_test.member_that_has_lost_data_gets_no_vote
@ follows_a_leader_that_has_lost_data, stage 8-, raft_lost_data.cc: a leader has all committed entries (§5.4)
- log.term_at(index) != term
+ term > leader_term
killed by lost_data_test.node_does_not_follow_a_leader_without_a_committed_entry_5_4
@ leads_with_lost_data, stage 8-, raft_guard.cc: a leader has all that its followers have committed (§5.4)
-   if (leads_with_lost_data(letter, node)) return false;
killed by lost_data_test.leader_stops_if_a_member_has_committed_more_than_its_log_5_4
@ log_that_has_grown_hides_lost_data, stage 8-, raft_lost_data.cc: a member that has lost data stops, also if its log has grown
- log.last_index() && !has_other
+ log.last_index()
killed by lost_data_test.member_whose_log_has_grown_since_it_lost_data_stops
@ vote_for_a_copy, stage 8-, raft_duplicate_id.cc: a vote is for the process at the member's address
- process == processes_[from]
+ processes_[from] != 0
killed by namesake_test.vote_is_for_the_process_at_the_address_of_the_member
@ time_passes_while_nothing_is_committed, stage 8-, replica_extras.cc: the next second begins when the last one is committed
- is_in_log ? TimePoint::max() : now_ + kTick
+ now_ + kSecond
killed by ttl_test.time_stands_still_while_nothing_is_committed, sim (1000 seeds)
@ present_second_counts, stage 8-, ttl_map.cc: a key stays for ttl_s, though the present second may be over at once
- ttl_s + 1
+ ttl_s
killed by ttl_test.a_key_goes_when_its_seconds_are_over, sim
@ change_between_two_watches_missed, stage 8-, watches.cc: who waits is told of what has changed since its index
- !is_known || may_have_missed(watch, last_applied, now)
+ !is_known
killed by watches_test.a_change_while_the_client_is_away_is_not_missed, sim
@ change_that_leaves_too_few, stage 8-, raft_membership.cc: a change needs a living majority of the new members
- !has_round_ended || !can_decide()
+ !has_round_ended
killed by membership_scenarios_test.M_32_change_that_leaves_no_living_majority_is_refused
""")

# Cores that only //learn/hunts uses.
HUNT_CORES = _mutants_in(r"""
# Bugs.
@ put_keeps_the_old_value, stage 0-0, kv_store.cc: a put replaces the key's value (promise 1 of your task)
- case Operation::kPut:
+ case Operation::kPut:
+       if (is_present) return {};
@ delete_of_an_absent_key_succeeds, stage 0-0, kv_store.cc: a delete of an absent key returns kNotFound (promise 2 of your task)
- return {.status = ApplyStatus::kNotFound};
+ return {};
@ conflict_writes, stage 0-0, kv_store.cc: a cas that ends in a conflict changes nothing (promise 3 of your task)
- if (present != command.expected) {
+ if (present != command.expected) {
+         values_.insert_or_assign(command.key, command.value);
@ empty_value_is_absent, stage 0-0, kv_store.cc: the empty string is a value like any other (promise 4 of your task)
-   values_.insert_or_assign(command.key, command.value);
+   values_.insert_or_assign(command.key, command.value);
+   if (command.value.empty()) values_.erase(command.key);
@ cas_sees_a_deleted_value, stage 0-0, kv_store.cc: a deleted key is as absent as one that never existed, also for a cas (the promises in pairs)
- values_.erase(found);
+ values_["\1deleted " + command.key] = found->second;
+       values_.erase(found);
- const std::optional<std::string> present =
+ const auto deleted = values_.find("\1deleted " + command.key);
+       const std::optional<std::string> present =
+           !is_present && deleted != values_.end() ? std::optional(deleted->second) :
- return values_.size();
+ std::size_t size = 0;
+   for (const auto& [key, value] : values_) size += !key.starts_with("\1deleted ");
+   return size;
@ restarted_leader_forgets_who_is_behind, stage 3-3, raft_node.cc: a leader that restarts must find out again what each follower has missed (the promise, which allows several crashes at once)
- progress_[member].next_index = log_.last_index() + 1;
+ progress_[member].next_index = log_.last_index() + 1;
+     progress_[member].match_index = log_.last_index();
@ vote_for_a_shorter_log, stage 6-6, raft_election.cc: of two logs that end in the same term, the longer is more up-to-date (§5.4.1)
- log_.is_up_to_date(args.last_log_index, args.last_log_term);
+ args.last_log_term >= log_.last_term();
@ repeated_vote_counted, stage 6-6, raft_election.cc: each server counts once towards a majority (§5.2)
-   votes_.insert(from);
+   while (votes_.contains(from) && votes_.size() < options_.members.size()) {
+     from = from % options_.members.size() + 1;
+   }
+   votes_.insert(from);
@ log_replayed_without_sessions, stage 4-4, replica.cc: a restarted node rebuilds its sessions from the log (promise 1 of your task)
- const auto command = decode(entry.command);
+ auto command = decode(entry.command);
+   if (command && entry.index <= recovered_index_) command->client_id.clear();
@ refusal_remembered, stage 4-4, replica.cc: a refusal is no result, so the retry gets a new chance (promise 2 of your task)
- if (node_.role() == Role::kLeader && !node_.has_active_quorum()) {
+ static std::set<std::pair<const Replica*, std::string>> refused;
+   const std::pair attempt(this, encode(proposal.command));
+   if (node_.role() == Role::kLeader && !node_.has_active_quorum()) refused.insert(attempt);
+   if (refused.contains(attempt)) {
@ duplicate_checked_before_the_log, stage 4-4, replica.cc: a duplicate is recognized when it is applied. When it arrives, the first copy may not be in the table yet (promise 1 of your task)
-   std::string command = encode(proposal.command);
+   if (store_.known_result(proposal.command)) return reject(WriteStatus::kApplied);
+   std::string command = encode(proposal.command);
- const auto command = decode(entry.command);
+ auto command = decode(entry.command);
+   if (command && store_.known_result(*command)) command->client_id.clear();
@ lookup_counts_as_use, stage 4-4, kv_store.cc: only log entries change the session table, and that includes its order of use (promise 3 of your task)
-   return result_for(command, repeat(found->second, command.key));
+   auto& lru = const_cast<std::list<std::string>&>(lru_);
+   lru.splice(lru.end(), lru, found->second.use);
+   return result_for(command, repeat(found->second, command.key));
@ snapshot_counts_for_the_whole_log, stage 7-7, raft_replication.cc: a follower that has installed a snapshot still needs the entries after it (promise 1 of your task)
-   progress.match_index = result.match_index;
-   progress.next_index = result.match_index + 1;
+   progress.match_index = progress.needs_snapshot(log_) ? log_.last_index() : result.match_index;
+   progress.next_index = progress.match_index + 1;
@ empty_log_votes_for_anyone, stage 7-7, raft_election.cc: a voter with an empty log compares with its snapshot's last entry (promise 2 of your task)
- log_.is_up_to_date(args.last_log_index, args.last_log_term);
+ (log_.last_index() < log_.first_index() ||
+        log_.is_up_to_date(args.last_log_index, args.last_log_term));
@ compaction_deletes_the_whole_stored_log, stage 7-7, raft_node.cc: a node deletes from its disk only the entries that its snapshot holds (promise 2 of your task)
- is_compacted ? durable_index_ : snapshot_.index
+ is_compacted ? snapshot_.index : log_.last_index()
@ longer_log_ignores_a_snapshot, stage 7-7, raft_snapshot.cc: a snapshot is news if it goes beyond what is committed, however long the log is (promise 1 of your task)
- last.index > commit_index_;
+ last.index > log_.last_index();
-     CHECK(log_.matches(last.index, last.term));
@ leaving_leader_counts_as_a_member, stage 8-8, raft_replication.cc: a leader that is not among the new members does not count towards their majority (promise 1 of your task)
-   const Index n =
+   const Configuration& latest = log_.configuration();
+   const auto ids = ids_of(latest.is_joint() ? latest.new_members : latest.members);
+   if (std::ranges::count(ids, options_.id) == 0) {
+     match_index[std::ranges::min(ids, {}, [&](NodeId id) { return match_index[id]; })] = durable_index_;
+   }
+   const Index n =
@ installed_snapshot_without_its_configuration, stage 8-8, raft_snapshot.cc: a node that installs a snapshot also takes its configuration (promise 2 of your task)
- RaftLog(last, std::move(configuration));
+ RaftLog(last, log_.configuration_at(commit_index_));
@ only_who_knows_to_be_a_member_votes, stage 8-8, raft_election.cc: a node votes even if its own configuration lacks it: it may be a member without knowing (promise 3 of your task)
- if (log_.last_index() == 0 && log_.configuration().members.empty()) {
+ if (!log_.configuration().contains(options_.id)) {
@ snapshot_with_an_uncommitted_configuration, stage 8-8, raft_node.cc: a snapshot has the configuration as of its last entry, since a later one may be undone (promise 2 of your task)
- log_.configuration_at(snapshot_.index)
+ {std::min(log_.configuration().index, snapshot_.index),
+                          log_.configuration().members, log_.configuration().new_members}
# As right as the course's core. A test that fails on one asks for more than the paper does.
@ put_needs_a_running_majority, stage 3-3, raft_node.cc: its leader drops a put while no majority runs, so a put that is not acknowledged never takes effect (kv_cluster.h)
- if (!is_leader()) return std::nullopt;
+ if (!is_leader() || !has_active_quorum()) return std::nullopt;
@ retry_answered_without_an_entry, stage 4-4, replica.cc: its leader answers a retry from its table, without an entry. So a retry does not save a session from eviction (§8)
-   std::string command = encode(proposal.command);
+   if (store_.known_result(proposal.command)) return reject(WriteStatus::kApplied);
+   std::string command = encode(proposal.command);
@ removed_leader_names_no_successor, stage 8-8, raft_transfer.cc: a removed leader names no successor, so nobody takes over until you call elect() (§6)
-   send_at_once(successor_, TimeoutNow{.term = hard_state_.current_term});
@ other_timeouts, stage 6-6, raft_election.cc: it draws other election timeouts (§5.2)
- options_.election_ticks_min + static_cast
+ options_.election_ticks_max - static_cast
@ leader_stickiness, stage 6-6, raft_node.cc: a follower that has just heard from its leader refuses every vote (§6)
- if (is_damaged) return
+ const bool is_led = leader_ != kNoNode && !is_leader() &&
+             ticks_left_ >= options_.election_ticks_max - options_.election_ticks_min;
+         const bool is_vote = std::holds_alternative<RequestVote>(envelope.message);
+         if (is_damaged || (is_led && is_vote)) return
@ vote_stored_again, stage 6-6, raft_node.cc: it stores term and vote before it responds, changed or not (Fig. 2)
- if (is_stored) {
+ if (is_stored && outbox_.empty()) {
- if (hard_state_ != durable_hard_state_) write.hard_state
+ write.hard_state
@ heartbeat_waits_for_the_disk, stage 6-6, raft_replication.cc: while its disk is busy, it does not respond to a heartbeat (Fig. 2)
- if (!args.entries.empty() || !is_durable) return
+ if (true) return
@ one_entry_back, stage 6-6, raft_replication.cc: after a rejection, its leader goes back by one entry only (§5.3)
- std::min(progress.next_index - 1, prev + 1)
+ progress.next_index - 1
@ commit_by_all, stage 6-6, raft_replication.cc: its leader also commits an old entry that all servers hold (§5.4.2)
- commit_to(n);
+ commit_to(n);
+   commit_to(std::ranges::min_element(match_index, {}, [](auto& of) { return of.second; })->second);
@ applies_one_by_one, stage 6-6, raft_node.cc: it applies committed entries one by one, so lastApplied lags behind commitIndex (Fig. 2)
- && bytes < options_.apply_bytes_max) {
+ && committed.empty()) {
@ round_for_each_read, stage 6-6, raft_reads.cc: its leader asks a majority for every read, also in a cluster of three (diss. §6.4)
- if (!is_confirmed) {
+ if (true) {
""")
