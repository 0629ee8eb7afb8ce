"""The examiner of Raft nodes: the conformance test of docs/own_node.md. In reading order:

response          parses the lines that a node prints
configuration     the members of a cluster, and their majorities
node              sends events to a node, and defines its log
process           runs the learner's program as a child process
known_log, followers, known_node, known_member
                  a model of the node's state, derived from its events and responses
judge             checks each response against that model
peer              a correct node of the simulated cluster
conversation      sends a sequence of events to the node, and delivers its requests to the peers
rules, membership_rules
                  scripted test cases for each rule of Raft
fuzz_case, fuzz   random test cases
replay            repeats the events of a saved failure
examiner          runs the test cases, and reports a verdict for each rule
progress          shows the fuzzing, and concludes the exam
"""
