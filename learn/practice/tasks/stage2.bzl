"""Stage 2: copies, without a log. See ../exercises.bzl."""

STAGE_2 = [
    dict(
        id = "2.1", title = "Who counts toward a majority?",
        task = "The leader takes a client's command, and starts to replicate it. With the function in your file, five nodes stop at the second crash, and a single node commits nothing at all. Repair it.",
        rules = [
            "An entry is committed as soon as a majority of all members has it.",
            "Each follower gets one request. A node never sends itself a message: it would reject it.",
            "When a follower responds, the core adds it to `acked_by`, and calls `commit_if_acked_by_majority(index)`. That needs the entry in `pending_`.",
        ],
        paper = "§2", file = "raft_node.cc",
        functions = ["std::optional<Index> RaftNode::propose(std::string command)"],
        start = ["""  if (!is_leader()) return std::nullopt;
  const Index index = ++last_index_;
  pending_[index] = {.command = command, .acked_by = {}};
  for (NodeId member : options_.members) {
    send(member,
         AppendEntries{.leader_id = options_.id,
                       .entry = {.index = index, .command = command}});
  }
  return index;
"""],
        tests = {
            "naive_node_test.a_follower_takes_no_proposals": "A follower takes no commands",
            "naive_node_test.a_proposal_goes_to_each_peer_once": "The followers get one request each, and nobody else does",
            "naive_node_test.an_entry_is_committed_exactly_at_the_majority": "In clusters of two to seven, a bare majority commits",
            "naive_node_test.a_leader_alone_commits_at_once": "A cluster of one commits",
            "naive_node_test.a_proposal_goes_to_the_members_whatever_their_ids": "The nodes may have any ids, and so may the leader",
        },
        about = 5,
        hint = "How many nodes have the command before any message is sent? In a cluster of one, who would ever count them?",
        plan = [
            "Skip the leader's own id in the loop, and put it into `acked_by` instead.",
            "That may already be a majority, so call `commit_if_acked_by_majority()` at the end.",
        ],
        without = "Node 2 leads three nodes. Node 3 dies, and nothing is committed any more.",
        stay_true = {3: "Node 1 leads three nodes. Node 3 dies, and nothing is committed any more.", 4: "Node 1 is a cluster all by itself, and never commits anything at all."},
        wrong = [
            ["the leader's copy counts under its own id", ".acked_by = {options_.id}", ".acked_by = {1}"],
            ["the leader holds its own entry", ".acked_by = {options_.id}", ".acked_by = {}"],
        ],
        equal = [["the leader is this node", "options_.id", "options_.leader"]],
    ),
    dict(
        id = "2.2", title = "Commit at a quorum, and not before",
        task = "A node has just acknowledged the entry at `index`, which waits in `pending_`: commit it if that is safe.",
        rules = [
            "A committed entry survives the loss of any minority. `acked_by` has the nodes that hold it, including the leader.",
            "To commit an entry, add it to `output_.committed`. That happens only once, however many nodes respond later: an entry that is not in `pending_` is ignored.",
        ],
        paper = "§2", file = "raft_replication.cc",
        functions = ["void RaftNode::commit_if_acked_by_majority(Index index)"],
        tests = {
            "naive_node_test.an_entry_is_committed_exactly_at_the_majority": "An entry is committed once, exactly at the majority",
            "naive_node_test.a_result_counts_once_however_often_it_comes": "A repeated response counts once",
            "naive_node_test.entries_commit_in_the_order_of_their_majorities": "An entry doesn't wait for earlier ones",
        },
        hint = "What do any two majorities have in common?",
        plan = ["Return unless `quorum_.is_majority()` is true of the entry's `acked_by`.", "Add its index and command to `output_.committed`, and erase it from `pending_`."],
        without = "Two of five nodes crash, and an acknowledged write is gone.",
        stay_true = {"naive_node_test.proposals_are_counted_from_one": "Two writes of one leader get the same index.", "naive_node_test.a_proposal_goes_to_each_peer_once": "A follower gets each entry twice, and applies it twice."},
        wrong = [["more than half of all nodes must hold the entry", "!quorum_.is_majority(found->second.acked_by)", "found->second.acked_by.size() < 2"]],
    ),
]
