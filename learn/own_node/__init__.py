"""The examiner: a conformance test of a learner's programs, in any language.

docs/own_node.md and docs/own_network.md describe it for learners.

exam         the command, which runs one of the two examiners
pack         packs the command into one file, raft-exam.pyz
raft/        the examiner of Raft nodes
wire/        the examiner of servers, clients and relays
program, verdict   shared by both: the learner's process, and the reports about it
bridge/      C++ that puts a learner's node or relay into a real cluster
starter, starters/   the option --new, and the nodes that it writes
solutions/   correct programs
solved       helpers for the tests of wire/
"""
