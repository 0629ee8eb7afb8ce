"""Stage 6: elections. See ../exercises.bzl."""

STAGE_6 = [
    dict(
        id = "6.1", title = "Notice that a term is over",
        task = "Every request and every response passes through this function, which never tells a leader that it was replaced.",
        rules = [
            "No node may act in a term that it can know to be over. `become_follower(term, leader)` enters a term; `kNoNode` stands for an unknown leader.",
            "Each message still gets to `handle`, which deals with those of earlier terms.",
            "A damaged message changes nothing. Your function already sees to that.",
        ],
        paper = "§5.1, Fig. 2 All Servers", file = "raft_node.cc",
        functions = ["void RaftNode::receive(const Envelope& envelope)"],
        tests = {
            "election_scenarios_test.E_09_an_old_leader_learns_the_new_term": "A leader that returns from a partition stops leading when a follower rejects it.",
            "election_paper_test.a_later_term_makes_anyone_a_follower_5_1": "Any node can learn from any message that its term is over.",
            "election_paper_test.an_older_term_changes_nothing_5_1": "A message from an earlier term changes nothing.",
            "election_terms_test.E_31_an_absurd_term_is_refused": "A damaged message with an absurd term changes nothing.",
        },
        without = "A replaced leader is rejected by everybody, and goes on leading.",
        hint = "From which messages can a node learn that its term is over: requests, responses, or both?",
        plan = ["After the check for damage, compare the message's term with this node's.", "If it is later, become a follower in it, of no known leader.", "Handle the message in any case."],
        stay_true = {
            3: "A delayed message takes a node back to an earlier term.",
            4: "One damaged message uses up all remaining terms.",
        },
        start = ["""  if (envelope.to != options_.id) return;
  std::visit(
      [&](const auto& message) {
        const Term term = hard_state_.current_term;
        const bool is_damaged =
            !is_from(envelope.from, message) ||
            (message.term > term && message.term - term > kTermStepMax);
        if (is_damaged) return reject(envelope.from, message);
        handle(envelope.from, message);
      },
      envelope.message);
"""],
        wrong = [["a response also tells of a later term (§5.1)", "if (message.term > current_term) become", "if (!is_result(message) && message.term > current_term) become"]],
        one_way = ["follower_scenarios_test.a_message_to_another_node_changes_nothing"],
        equal = [["none comes here in the course's server", "if (envelope.to != options_.id) return;", ";"], ["an older term wraps round, and is rejected either way", "message.term > current_term && ", "", "(message.term >", "(message.term >="]],
    ),
    dict(
        id = "6.2", title = "Start an election",
        task = "This function makes a node a candidate, each time its election timeout ends: find what it has overlooked.",
        rules = [
            "No term may have two leaders. Other functions collect the voters in `votes_`, add this node to them, and make it leader at a majority.",
            "An election can end without a winner. Then this function runs again.",
            "While it waits, a candidate gets its rivals' requests, and responds as any voter does.",
            "Voters judge a candidate by its `RequestVote` alone, so that must tell the whole truth.",
        ],
        paper = "§5.2, Fig. 2 Candidates", file = "raft_election.cc",
        functions = ["void RaftNode::become_candidate()"],
        tests = {
            "election_paper_test.one_vote_a_term_first_come_first_served_5_2": "A candidate does not help a rival to win the same term.",
            "election_paper_candidate_test.two_lost_elections_are_no_victory_5_2": "A candidate that loses two elections in a row does not lead.",
            "election_paper_test.a_request_says_how_the_log_ends_5_4_1": "The requests tell the voters all that they need to know.",
            "election_paper_test.a_follower_that_hears_nothing_stands_for_election_5_2": "A follower that hears nothing stands for the next term, with a fresh vote and no leader.",
            "election_paper_candidate_test.a_candidate_without_a_result_tries_again_5_2": "A candidate that neither wins nor loses tries again after a timeout.",
            "election_paper_test.all_others_are_asked_for_votes_whatever_their_ids_5_2": "All other members are asked.",
        },
        about = 3,
        without = "A node that has missed committed writes wins, and deletes them.",
        hint = "Go through what this node remembers about votes, given and received. Which term is each memory about?",
        plan = ["The node's vote in the new term goes to itself: record that in `hard_state_`.", "Forget the votes of the previous election.", "Put the index and the term of the log's last entry into each request."],
        stay_true = {
            2: "After a split vote, two nodes win the same term.",
            5: "After a split vote, nobody ever stands again.",
        },
        start = ["""  ++hard_state_.current_term;
  role_ = Role::kCandidate;
  set_leader(kNoNode);
  reset_election_timer();
  for (NodeId member : options_.members) {
    if (member == options_.id) continue;
    send(member, RequestVote{.term = hard_state_.current_term,
                             .candidate_id = options_.id});
  }
"""],
        wrong = [
            ["a request has the term of the log's last entry (§5.4.1)", "= log_.last_term()", "= hard_state_.current_term"],
            ["a vote counts only in its own term (§5.2)", "  votes_.clear();\n", ""],
            ["a candidate has used its vote (§5.2)", "voted_for = options_.id", "voted_for = kNoNode"],
        ],
    ),
    dict(
        id = "6.3", title = "Break the tie",
        task = "With this function, nodes that time out together do so again and again: choose a better timeout.",
        rules = [
            "`ticks_left_` counts down to this node's next election.",
            "Nodes that have collided once must be unlikely to collide again, whatever their ids.",
            "Use the whole range from `options_.election_ticks_min` to `options_.election_ticks_max`, inclusive.",
            "A test must be able to replay a run, so the only source of chance is `random_()`, a 64-bit number.",
        ],
        paper = "§5.2, §9.3", file = "raft_election.cc",
        functions = ["void RaftNode::reset_election_timer()"],
        tests = {
            "election_paper_candidate_test.mostly_one_node_times_out_before_the_others_5_2": "Of five nodes that start together, one usually times out first.",
            "election_paper_candidate_test.E_12_timeouts_are_spread_over_the_range_and_redrawn_5_2": "One node's timeouts cover the whole range, and never leave it.",
            "election_scenarios_test.E_11_a_split_vote_is_resolved": "A leader emerges soon after a split vote.",
            "election_paper_candidate_test.the_seed_decides_the_timeouts": "The same seed gives the same timeouts, and another seed others.",
        },
        without = "All nodes stand at once, and the split vote repeats forever.",
        hint = "Two nodes have collided once. What keeps them from colliding again?",
        plan = ["Count the values in the range, with both ends.", "Add the remainder of `random_()` by that count to the shortest timeout."],
        wrong = [["each timeout is a new random value (§5.2)", "random_() %", "options_.id %"], ["the longest timeout is in the range", "(span + 1)", "span"]],
        start = ["  ticks_left_ = options_.election_ticks_min;\n"],
        is_drawn = False,
    ),
    dict(
        id = "6.4", title = "The careful voter",
        task = "This voter says yes to every candidate whose log is not behind its own: make it fit for a real network.",
        rules = [
            "No term may have two leaders. `hard_state_.voted_for` is yours to use: it is `kNoNode` when a term begins, and reaches the disk before your response leaves.",
            "A request may arrive twice, and your first response may be lost. That must not cost a candidate a vote, and nor must a rival that you have refused.",
            "A request may arrive late, when its election is over. (If its term is new, this node has already entered it.)",
            "`reset_election_timer()` postpones this node's own candidacy. Give time to a candidate that you support, but to no other: a hopeless one would keep the cluster without a leader.",
        ],
        paper = "§5.2, Fig. 2 RequestVote 1, 2", file = "raft_election.cc",
        functions = ["void RaftNode::handle(NodeId from, const RequestVote& args)"],
        tests = {
            "election_paper_test.one_vote_a_term_first_come_first_served_5_2": "Two candidates of one term can't both count on this node.",
            "election_paper_test.E_04_the_same_candidate_is_granted_again_fig_2": "A candidate that asks twice must get the same response twice.",
            "election_paper_test.a_request_of_an_older_term_is_refused_with_the_present_5_1": "A candidate whose election is over gets no vote, and learns the current term.",
            "election_paper_test.a_vote_that_is_refused_is_still_free_fig_2": "A refused candidate does not use up the vote.",
            "election_paper_test.a_vote_that_is_refused_restarts_no_timeout_fig_2": "A refused candidate doesn't keep this node from standing.",
            "election_paper_test.a_vote_that_is_given_restarts_the_timeout_fig_2": "This node gives its candidate a whole timeout to win.",
            "election_paper_test.a_vote_is_stored_before_it_is_sent_fig_2": "A vote is on disk before the candidate hears of it.",
            "election_paper_test.a_node_that_missed_a_commit_gets_no_vote_5_4_1": "A candidate whose log is behind still gets no vote.",
        },
        about = 4,
        without = "A node that is behind asks first, and then nobody wins that term.",
        hint = "Five nodes, two candidates, one term. What must you remember, so that they can't both get three votes?",
        plan = ["Refuse if the request's term is earlier than this node's.", "Refuse if this node has voted, unless it voted for this very candidate.", "Refuse if the candidate's log is behind.", "Only if you grant the vote, record it and reset the timer. Respond in any case."],
        stay_true = {
            1: "Two candidates win the same term, and both lead.",
            8: "A node that is behind asks first, and wins the election.",
        },
        start = ["""  const bool is_granted =
      log_.is_up_to_date(args.last_log_index, args.last_log_term);
  reset_election_timer();
  send(from, RequestVoteResult{.term = hard_state_.current_term,
                               .vote_granted = is_granted});
"""],
        wrong = [
            ["only a granted vote is recorded (Fig. 2)", "  if (!is_granted) return", "  if (voted_for == kNoNode) hard_state_.voted_for = args.candidate_id;\n  if (!is_granted) return"],
            ["a candidate that asks again gets the same vote (Fig. 2)", " || voted_for == args.candidate_id", ""],
            ["only a granted vote resets the timer (Fig. 2)", "  if (!is_granted) return", "  reset_election_timer();\n  if (!is_granted) return"],
        ],
    ),
    dict(
        id = "6.5", title = "Whose log is more up-to-date?",
        task = "This function tells a voter whether a candidate's log is good enough, and it trusts any log that is as long as its own: find a better test.",
        rules = [
            "You see only how the logs end: the candidate's in `other_last_index` and `other_last_term`, your own in `last_index()` and `last_term()`. An entry's term is that of the leader that created it.",
            "A leader makes all logs equal to its own. So return false if the candidate may lack a committed (saved) entry that you have.",
            "Don't be too strict. If one node of three is dead, one of the other two must be able to win.",
        ],
        paper = "§5.4.1", file = "raft_log.cc",
        functions = ["bool RaftLog::is_up_to_date(Index other_last_index, Term other_last_term) const"],
        tests = {
            "election_paper_test.a_node_that_missed_a_commit_gets_no_vote_5_4_1": "A follower that missed a committed write gets no vote.",
            "election_paper_test.a_leader_that_was_cut_off_gets_no_vote_5_4_1": "An old leader that missed a committed write gets no vote, however busy it was.",
            "election_paper_test.of_two_survivors_one_can_win_5_4_1": "Of two survivors, at least one gets the other's vote.",
        },
        about = 3,
        without = "One node of three is dead, and the other two never elect a leader.",
        hint = "One log has the terms 1 1 1 1, and the other 1 2. The leader of term 2 won without those extra entries. Can they have been committed?",
        plan = ["If the logs end in different terms, the later term wins, and length says nothing.", "If they end in the same term, one leader has written both, so the longer has all of the shorter.", "Equal logs are good enough."],
        stay_true = {
            2: "An old leader returns, wins, and deletes committed writes.",
            1: "A follower that missed a committed write wins, and deletes it.",
        },
        start = ["  return other_last_index >= last_index();\n"],
        wrong = [
            ["a shorter log with a later last term is good enough (§5.4.1)", "  return other_last_term >= last_term() && other_last_index >= last_index();\n"],
            ["the later last term wins, whatever the length (§5.4.1)", "  if (other_last_term != last_term()) return other_last_term > last_term();\n", ""],
            ["in the same term, the longer log wins (§5.4.1)", "return other_last_index >= last_index();", "return true;"],
            ["an equal log is good enough (§5.4.1)", "other_last_index >=", "other_last_index >"],
        ],
        is_drawn = False,
        equal = [["the terms differ there", "return other_last_term >", "return other_last_term >="]],
    ),
    dict(
        id = "6.6", title = "Count the votes",
        task = "These functions make a node leader as soon as a majority has said yes: find the moments at which they must not.",
        rules = [
            "No term may have two leaders, and a node wins an election only once.",
            "A response can arrive at any later time, whatever has become of this node. (If its term is new, the node has already entered it.)",
            "No victory may rest on a vote that a crash could undo. After a crash, this node knows only `durable_hard_state_`.",
            "`count_votes()` also runs whenever a candidate's disk has finished a write.",
        ],
        paper = "§5.2", file = "raft_election.cc",
        functions = [
            "void RaftNode::count_votes()",
            "void RaftNode::handle(NodeId from, const RequestVoteResult& result)",
        ],
        tests = {
            "election_paper_candidate_test.E_06_a_vote_of_an_earlier_term_means_nothing_5_2": "A delayed vote does not win the next election.",
            "election_paper_candidate_test.a_majority_of_votes_makes_a_leader_and_no_fewer_5_2": "A majority makes a leader, and further votes do no harm.",
            "election_paper_candidate_test.a_vote_for_a_former_candidate_changes_nothing_5_2": "A vote that arrives after a restart does no harm.",
            "election_paper_candidate_test.a_vote_for_oneself_counts_once_it_is_durable_fig_2": "A candidate leads only when no crash can undo a vote for it.",
            "election_paper_candidate_test.E_05_a_vote_counts_once_5_2": "A vote that arrives three times counts once.",
            "election_paper_candidate_test.refusals_do_not_make_a_leader_5_2": "Refusals make no leader.",
            "election_paper_candidate_test.a_vote_for_oneself_of_an_earlier_term_does_not_count_fig_2": "A crash can't undo a vote in a node's second election either.",
        },
        without = "A candidate leads a term in which nobody else has voted for it.",
        hint = "A vote was delayed for a long time. What may its sender have done since, and what may this node?",
        plan = ["In `handle`, ignore the response unless this node is a candidate, and the vote is of its current term.", "In `count_votes`, do nothing while `hard_state_` differs from `durable_hard_state_`."],
        stay_true = {
            3: "A follower becomes leader without standing for election.",
            6: "A candidate leads because a majority has responded with a no.",
        },
        start = [
            """  votes_.insert(options_.id);
  if (quorum_.is_majority(votes_)) become_leader();
""",
            """  if (!result.vote_granted) return;
  votes_.insert(from);
  count_votes();
""",
        ],
        wrong = [
            ["a candidate's own vote counts once it is durable (Fig. 2)", "  if (hard_state_ != durable_hard_state_) return;\n", ""],
            ["a vote is durable only with its term (Fig. 2)", "hard_state_ != durable_hard_state_", "durable_hard_state_.voted_for != options_.id"],
            ["only a candidate counts votes (§5.2)", "role_ != Role::kCandidate", "is_leader()", "  CHECK(role_ == Role::kCandidate);\n", ""],
        ],
    ),
    dict(
        id = "6.7", title = "Step down",
        task = "This function makes a node a follower, but it forgets the wrong things: decide what ends with a role, and what with a term.",
        rules = [
            "It runs when a later term appears, and also for each request from the leader of the current term. `term` is never earlier than this node's.",
            "No term may have two leaders.",
            "`progress_` is what a leader knows of its followers' logs. Other leaders may overwrite those, so it must be empty if this node ever leads again.",
            "`ticks_left_` counts down to an election, but on a leader to the next heartbeat. A former leader must give its successor a whole election timeout.",
            "A candidate that can never win, and tries term after term, must not keep the others from standing.",
        ],
        paper = "§5.1, §5.2", file = "raft_election.cc",
        functions = ["void RaftNode::become_follower(Term term, NodeId leader)"],
        tests = {
            "election_paper_candidate_test.E_08_a_vote_outlives_a_step_down_in_the_same_term_5_2": "A node that hears the winner can't help a second node to win that term.",
            "election_paper_candidate_test.a_candidate_yields_to_the_leader_of_its_term_5_2": "A candidate that hears the winner follows it.",
            "election_paper_test.a_later_term_makes_anyone_a_follower_5_1": "In a later term, every node follows, and is free to vote.",
            "commit_scenarios_test.L_10_a_new_leader_knows_of_no_match": "A node that leads again counts no copies from its earlier term.",
            "election_scenarios_test.E_10_only_a_vote_or_a_leader_restarts_the_timeout": "A hopeless candidate doesn't keep a follower from standing.",
            "election_paper_candidate_test.a_deposed_leader_waits_for_a_whole_timeout_5_2": "A former leader does not stand again at once.",
            "read_failures_test.reads_fail_when_their_leader_steps_down": "Reads that wait at a leader fail when it steps down.",
        },
        about = 3,
        without = "A leader dies, and its followers refuse each other's requests for votes.",
        hint = "You have voted in term 5, and the winner's first heartbeat arrives. Then another candidate of term 5 asks you. What must you still know?",
        plan = ["Forget the vote only if the term is a new one.", "Clear `progress_`.", "Reset the election timer only if this node was the leader. Ask that before you change `role_`."],
        stay_true = {
            1: "A leader dies, and two of its followers win the same term.",
            5: "A hopeless candidate keeps all others from ever standing.",
        },
        start = ["""  // Only a leader can serve the reads that wait here.
  if (is_leader()) fail(reads_.take_unconfirmed());
  hard_state_.current_term = term;
  hard_state_.voted_for = kNoNode;
  role_ = Role::kFollower;
  set_leader(leader);
  reset_election_timer();
"""],
        wrong = [
            ["a new term has a new vote (§5.2)", "  if (term > hard_state_.current_term) hard_state_.voted_for = kNoNode;\n", ""],
            ["a later term alone does not reset the timer (Fig. 2)", "  role_ = Role::kFollower;\n", "  role_ = Role::kFollower;\n  reset_election_timer();\n"],
            ["a former leader waits for a whole timeout (§5.2)", "    reset_election_timer();", ""],
        ],
    ),
    dict(
        id = "6.8", title = "Become leader",
        task = "This new leader has inherited entries that may or may not be committed, and their clients are waiting: get them committed.",
        rules = [
            "That must happen even if no client ever writes again. Your commit rule of 6.9 stays as it is. Do the same in every term, even if all seems committed: reads will rely on it.",
            "A leader never changes or deletes an entry, and its state machine gets only commands that clients have sent.",
            "It counts only copies that it knows to exist. A wrong guess about where to start sending costs just a round trip.",
            "Other functions send and store whatever you `append()`.",
        ],
        paper = "§5.3, §8", file = "raft_election.cc",
        functions = ["void RaftNode::become_leader()"],
        tests = {
            "election_paper_candidate_test.next_index_starts_behind_what_the_leader_had_fig_2": "A new leader starts sending at its log's end, and counts no copy that it hasn't heard of.",
            "commit_scenarios_test.L_02_the_first_entry_of_a_term_commits_all_before_it": "All nodes apply the inherited entries, although no client writes.",
            "election_paper_candidate_test.a_leader_opens_its_term_with_an_entry_for_all_8": "Every follower hears from the new leader at once, and gets no made-up command.",
            "election_paper_candidate_test.a_new_leader_keeps_its_log_fig_3_append_only": "The inherited entries stay as they are, and winning alone does not commit them.",
            "leader_write_test.L_26_the_first_entry_of_a_term_is_never_refused": "Every term begins alike, even if the leader's log is empty, or too full for writes.",
        },
        about = 2,
        without = "After a failover, old writes stay uncommitted until a client writes again.",
        hint = "By the commit rule, what is the only way in which an entry of an earlier term gets committed? Must a client bring that about?",
        plan = ["Start each `match_index` at 0: it is a fact, and `next_index` is the guess.", "Append an entry of type `EntryType::kNoOp`, with the current term and the index `first_own_index_`."],
        stay_true = {
            1: "After a failover, the leader commits entries that only it has stored.",
            "election_paper_candidate_test.E_05_a_vote_counts_once_5_2": "After a failover, two nodes believe that they have won the same term.",
        },
        start = ["""  role_ = Role::kLeader;
  set_leader(options_.id);
  ticks_left_ = options_.heartbeat_ticks;
  first_own_index_ = log_.last_index() + 1;
  read_round_ = 0;
  for (NodeId member : options_.members) {
    if (member == options_.id) continue;
    progress_[member] = {.next_index = log_.last_index() + 1,
                         .match_index = log_.last_index()};
  }
"""],
        wrong = [
            ["the no-op is of the leader's own term (§5.4.2)", ".term = hard_state_.current_term", ".term = log_.last_term()"],
            ["a leader opens its term with a no-op (§8)", "  append({.term = hard_state_.current_term,\n          .index = first_own_index_,\n          .type = EntryType::kNoOp});\n", ""],
            ["a new leader knows of no copy (Fig. 2)", "progress_[member].next_index = first_own_index_", "progress_[member] = {first_own_index_, first_own_index_ - 1}"],
            ["the term begins with the leader's own entry (§8)", "first_own_index_ = log_.last_index() + 1", "first_own_index_ = log_.last_index()", "progress_[member].next_index = first_own_index_", "progress_[member].next_index = log_.last_index() + 1", ".index = first_own_index_,", ".index = log_.last_index() + 1,"],
        ],
        one_way = [
            "busy_disk_test.result_of_heartbeat_claims_no_entry_that_is_being_stored_fig_2",
            "commit_scenarios_test.L_01_figure_8_c_a_majority_of_an_old_entry_is_no_commit",
            "commit_scenarios_test.L_13_a_result_of_an_older_term_of_mine_is_ignored",
            "leader_write_test.L_22_a_write_of_an_older_term_of_mine_is_not_counted",
            "log_repair_test.an_equal_log_takes_one_request",
        ],
        right = [["the followers are first asked for the no-op", "progress_[member].next_index = first_own_index_", "progress_[member].next_index = first_own_index_ + 1"]],
        equal = [["rounds may continue from an earlier leadership", "read_round_ = 0;", ";", "read_round_ =", "pending_read_index_ ="], ["a leader's term is durable", ".term = hard_state_", ".term = taken_hard_state_"]],
    ),
    dict(
        id = "6.9", title = "A majority is not enough",
        task = "This leader commits whatever a majority has stored, and in Figure 8 that loses a committed entry: find out when counting is safe.",
        rules = [
            "Once an entry is committed, no node that lacks it may win an election. Voters compare logs as in your 6.5.",
            "The leader can't see its rivals' logs. It knows its own, by `log_.term_at(index)`, and its term, `hard_state_.current_term`.",
            "Entries of earlier terms must be committed in the end. `commit_to(n)` commits entry `n` and all before it.",
            "Wait for no more than a majority. Like Raft, keep to one simple rule, with no exception for lucky cases, such as an entry that all nodes have.",
        ],
        paper = "§5.4.2, Fig. 8", file = "raft_replication.cc",
        functions = ["void RaftNode::advance_commit_index()"],
        tests = {
            "commit_scenarios_test.L_01_figure_8_c_a_majority_of_an_old_entry_is_no_commit": "An entry is not committed while a rival that lacks it can still win.",
            "commit_scenarios_test.L_02_the_first_entry_of_a_term_commits_all_before_it": "Entries of earlier terms are committed as soon as no such rival can win.",
            "raft_paper_commit_test.a_command_commits_at_a_majority_and_not_before_5_3": "A new write is committed when a majority has it.",
            "raft_paper_commit_test.a_leader_applies_each_committed_entry_once_in_order_5_3": "A write does not wait for later ones.",
            "raft_paper_commit_test.an_older_terms_entry_is_not_committed_by_counting_5_4_2": "An entry that all nodes have, or of the term just before, is safe. Still, Raft makes no exception.",
            "raft_paper_commit_test.the_leaders_copy_counts_when_it_is_durable_and_not_before_5_3": "The leader's own copy counts only when it is on disk.",
        },
        about = 2,
        without = "After a failover, no write is ever committed again.",
        hint = "The rival wins because its log ends in a later term than the voters' logs. What must a majority have stored, so that they refuse it?",
        plan = ["No rival has an entry of this leader's term without all entries before it.", "So commit up to `n` only if entry `n` is of the current term. Otherwise do nothing: a later call commits it with a newer entry."],
        stay_true = {
            1: "After a failover, a node applies a write that a later leader deletes.",
            3: "The leader commits a write that only a minority has.",
        },
        start = ["""  // How far each node has stored this leader's log.
  std::map<NodeId, Index> match_index = {{options_.id, durable_index_}};
  for (const auto& [peer, progress] : progress_) {
    match_index[peer] = progress.match_index;
  }
  // A majority has all entries up to this one.
  const Index n = quorum_.reached_by_majority(match_index);
  commit_to(n);
"""],
        wrong = [
            ["older entries are committed with one of the leader's term (§5.4.2)", "log_.matches(n,", "log_.matches(commit_index_ + 1,"],
            ["the majority must have the entry of the leader's term (§5.4.2)", "log_.matches(n,", "log_.matches(log_.last_index(),"],
            ["an entry does not wait for later ones (§5.3)", "log_.matches(n, hard_state_.current_term)", "n == log_.last_index()"],
        ],
        right = [["the leader knows where its term begins", "log_.matches(n, hard_state_.current_term)", "n >= first_own_index_"]],
        equal = [["a leader's term is durable", "hard_state_", "taken_hard_state_"]],
    ),
    dict(
        id = "6.10", title = "Promises that outlive a crash",
        task = "This function decides what goes to disk next, and which messages wait for that, but it dates from before elections: bring it up to date.",
        rules = [
            "No message may leave while a crash could still make it false. Those in `outbox_` may be such promises.",
            "After a crash, the node has `durable_hard_state_`, and its log up to `durable_index_`. They take the values of `taken_hard_state_` and `taken_index_` when your `Write` is done.",
            "The disk is slow. Write nothing that is already durable, and let no message wait without need.",
        ],
        paper = "Fig. 2, Persistent state", file = "raft_node.cc",
        functions = ["std::optional<Write> RaftNode::take_write()"],
        tests = {
            "election_paper_test.a_new_term_is_stored_before_anything_is_sent_fig_2": "No response names a term that a crash could undo.",
            "election_paper_test.a_vote_is_stored_before_it_is_sent_fig_2": "No response grants a vote that a crash could undo.",
            "election_scenarios_test.E_01_a_vote_survives_a_crash": "A voter that restarts refuses a second candidate.",
            "write_under_way_test.messages_leave_at_once_when_nothing_is_to_be_stored": "A message that promises nothing new leaves at once.",
            "write_under_way_test.term_and_vote_are_written_when_they_have_changed": "Nothing is written that is already durable.",
            "write_under_way_test.node_has_one_write_at_a_time": "There is one write at a time.",
            "write_under_way_test.new_term_and_its_first_entry_are_in_one_write_fig_2": "A response that promises a term and an entry waits for both.",
            "write_under_way_test.granted_votes_count_when_the_own_one_is_durable": "Nothing counts as durable before the disk has finished.",
        },
        about = 2,
        without = "A node votes, restarts, and votes for another in the same term.",
        hint = "An election adds no entry to a voter's log. Which of its responses would become false if it crashed now?",
        plan = ["There is nothing to write only if the log and `hard_state_` are both durable.", "Put `hard_state_` into the `Write` if it differs from the durable one, in its term or in its vote."],
        stay_true = {
            1: "A node restarts in an earlier term, and obeys an old leader.",
            4: "A follower's response waits for a write that never comes.",
        },
        start = ["""  if (is_writing_) return std::nullopt;
  if (durable_index_ == log_.last_index()) {  // Nothing to write.
    for (Envelope& one : outbox_) outbox_at_once_.push_back(std::move(one));
    outbox_.clear();
    return std::nullopt;
  }
  Write write{.entries = log_.from(durable_index_ + 1, SIZE_MAX),
              .messages = std::exchange(outbox_, {})};
  taken_hard_state_ = hard_state_;
  taken_index_ = log_.last_index();
  is_writing_ = true;
  return write;
"""],
        wrong = [["all messages that need no disk write are sent", "    std::ranges::move(outbox_, std::back_inserter(outbox_at_once_));\n    outbox_.clear();\n", "    outbox_at_once_ = std::exchange(outbox_, {});\n"]],
    ),
    dict(
        id = "6.11", title = "Is the commit index enough?",
        task = "This leader takes its commit index as the read index, and yet it can serve a stale read: find out when.",
        rules = [
            "A read must see every write that any leader has acknowledged before the read arrived.",
            "`reads_.start(round, index)` takes all waiting reads. They are served once another function has confirmed the round, and entry `index` is applied. A follower that has asked gets `index` before that, and takes it as committed.",
            "Reads may go on waiting: this function runs again after every event. But they must not wait for clients' writes that are still in flight.",
        ],
        paper = "§8", file = "raft_reads.cc",
        functions = ["void RaftNode::start_read_round()"],
        tests = {
            "read_scenarios_test.K_02_a_new_leader_waits_for_its_first_commit": "A read sees a write that the previous leader has acknowledged.",
            "read_scenarios_test.a_leader_answers_after_a_round_of_a_majority_8": "A read is served after one round.",
            "write_under_way_test.leader_answers_reads": "A read does not wait for a write that is still in flight.",
            "read_scenarios_test.a_leader_answers_when_it_has_applied_what_was_committed_8": "A read waits for all that was committed when it arrived.",
            "read_scenarios_test.K_02_a_follower_gets_only_a_committed_read_index": "A follower's read does not make it commit more than its leader has.",
        },
        about = 3,
        without = "While clients keep writing, a read is never served.",
        hint = "The new leader has every committed entry. Does it know which ones they are? When will it?",
        plan = ["A new leader's commit index may lag behind its predecessor's, until an entry of its own term is committed.", "So start no round while the entry at `commit_index_` is of an earlier term."],
        stay_true = {
            "read_scenarios_test.K_01_a_deposed_leader_answers_nothing": "A leader that was cut off and replaced goes on serving reads.",
            1: "Right after a failover, a client reads an overwritten value.",
        },
        start = ["""  if (!reads_.has_waiting()) return;
  reads_.start(++read_round_, commit_index_);
"""],
        wrong = [
            ["a read does not wait for writes in flight", "log_.term_at(commit_index_) != hard_state_.current_term", "commit_index_ != log_.last_index()"],
            ["the leader's own entry must be committed, not just appended (§8)", "log_.term_at(commit_index_)", "log_.last_term()"],
            ["a follower takes its read index as committed", """  if (!reads_.has_waiting()) return;
  reads_.start(++read_round_, std::max(commit_index_, first_own_index_));
"""],
        ],
        equal = [["a leader's term is durable", "hard_state_", "taken_hard_state_"], ["a read waits until that is applied, too", "term_at(commit_index_)", "term_at(last_applied_)"]],
    ),
    dict(
        id = "6.12", title = "Am I still the leader?",
        task = "This leader waits for a majority before it reads, and serves no stale value. Yet with a steady stream of reads, it may serve none at all: find out why.",
        rules = [
            "`reads_.confirm(round)` releases the reads of all rounds up to that one. That is safe only if no later leader existed when the round began.",
            "The leader has begun round `read_round_`. Each follower in `progress_` has an `acked_read_round`: the latest round that it has returned while still in this term.",
            "No read waits longer than it must. Followers may be slow, or dead, and a new round may begin at any time.",
        ],
        paper = "§8, diss. §6.4", file = "raft_reads.cc",
        functions = ["void RaftNode::confirm_reads()"],
        tests = {
            "read_scenarios_test.K_01_a_deposed_leader_answers_nothing": "A leader that was cut off and replaced serves no read.",
            "read_scenarios_test.a_leader_answers_after_a_round_of_a_majority_8": "In a cluster of any size, just enough nodes must return a round, and no more.",
            "read_scenarios_test.K_03_what_was_acknowledged_before_does_not_count": "Responses confirm the reads of their own round at once, and no later ones.",
            "read_scenarios_test.one_node_answers_at_once": "A cluster of one node serves a read at once.",
        },
        about = 2,
        without = "With one of three nodes dead, writes succeed and reads time out.",
        hint = "Round 9 has begun. Four followers have returned 9, 8, 7 and 3. Which reads are safe?",
        plan = ["Collect each member's latest round. The leader's own is `read_round_`.", "Confirm the highest round that a majority has reached: `quorum_.reached_by_majority()` finds it."],
        stay_true = {
            1: "A leader that was cut off a minute ago serves stale reads.",
            3: "A response that was sent before a read arrived confirms that read.",
        },
        start = ["""  std::set<NodeId> loyal = {options_.id};
  for (const auto& [peer, progress] : progress_) {
    if (progress.acked_read_round == read_round_) loyal.insert(peer);
  }
  if (quorum_.is_majority(loyal)) reads_.confirm(read_round_);
"""],
        wrong = [["the leader is one of the majority", "rounds = {{options_.id, read_round_}}", "rounds"]],
        right = [["views need no #include", """  std::vector<std::uint64_t> rounds = {read_round_};
  for (const Progress& one : progress_ | std::views::values) {
    rounds.push_back(one.acked_read_round);
  }
  std::ranges::sort(rounds, std::greater());
  reads_.confirm(rounds[options_.members.size() / 2]);
"""]],
    ),
    dict(
        id = "6.13", title = "Linearizable reads at a follower",
        task = "This follower believes every read index that arrives: make it accept only one that is safe for its waiting reads.",
        rules = [
            "A read index is safe only if this term's leader has confirmed it after the reads arrived.",
            "`pending_read_index_` is the id of the open request, or 0 if there is none. Another function repeats that request until you close it.",
            "A response may be a refusal, a duplicate, or older than this process. A broken node may send one unasked.",
        ],
        paper = "diss. §6.4", file = "raft_reads.cc",
        functions = ["void RaftNode::handle(NodeId, const ReadIndexResult& result)"],
        tests = {
            "read_scenarios_test.a_follower_answers_when_it_has_applied_what_the_leader_says": "A follower serves a read once its leader has responded.",
            "read_scenarios_test.K_03_a_result_for_an_earlier_life_confirms_nothing": "A response to a request from before a restart serves no read.",
            "read_scenarios_test.K_03_an_answer_of_an_older_term_confirms_nothing": "A response from an earlier term serves no read.",
            "read_scenarios_test.K_03_an_answer_to_no_question_confirms_nothing": "A response that nobody has asked for serves no read.",
            "read_scenarios_test.K_03_a_refusal_confirms_nothing": "A refusal serves no read.",
            "read_failures_test.a_refused_request_waits_before_it_is_sent_again": "After a refusal, the request stays open.",
        },
        one_way = ["read_scenarios_test.a_follower_learns_with_the_read_index_what_is_committed"],
        about = 2,
        without = "You write at the leader, and a follower still returns the old value.",
        hint = "Which request does this response belong to?",
        plan = ["Ignore the response unless a request is open, and the response has its id.", "Also ignore a refusal, and a response of another term."],
        stay_true = {
            1: "A follower's reads time out, although its leader responds.",
            5: "A follower serves a read that its leader has just refused.",
        },
        start = ["""  pending_read_index_ = 0;
  reads_.confirm(kInRequest, result.read_index);
"""],
        equal = [["the next message says what is committed", "if (log_.matches(committed, result.term)) commit_to(committed);", ";", "committed, result.term", "result.term, committed"], ["the index was confirmed after the question", "result.term != hard_state_", "result.term != taken_hard_state_"]],
    ),
]
