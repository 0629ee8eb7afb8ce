"""The examiner of Raft nodes: docs/own_node.md. In reading order:

node         events and responses; process runs the learner's program behind them
known_log, known_node, judge   the state that a node has shown, and what Raft allows next
conversation plays the other nodes of the cluster
rules, wander, replay   conversations: one for each rule, from a seed, and from a real cluster
examiner     runs them, and makes a verdict of each
"""
