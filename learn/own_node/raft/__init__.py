"""The examiner of Raft nodes: the conformance test of docs/own_node.md. In reading order:

response     parses the lines that a node prints
node         sends events to a node, and defines its log
process      runs the learner's program as a child process
known_log, known_node   a model of the node's state, derived from its events and responses
judge        checks each response against that model
peer         a correct node of the simulated cluster
conversation sends a sequence of events to the node, and simulates the rest of its cluster
rules        a scripted test case for each rule of Raft
fuzz         random test cases
replay       repeats the events of a saved failure
examiner     runs the test cases, and reports a verdict for each rule
progress     shows the fuzzing, and concludes the exam
"""
