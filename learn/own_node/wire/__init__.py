"""The examiner of servers, clients and relays: the conformance test of docs/own_network.md.

A step is one test, and one row of that page's tables. In reading order:

process      runs the learner's program, and limits how long the examiner waits for it
connection   the examiner's end of a TCP connection, and a trace of its traffic
words        test data: keys, values and lines that resemble the protocol
step         the sockets, checks and report that all steps share
server, relay, client   the steps for each kind of program
scripted_server         the fake server of the client's steps
fuzz         random test cases, and the shrinking of a failure
verdicts     runs the steps that the page lists
"""
