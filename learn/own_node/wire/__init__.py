"""The examiner of servers, clients and relays: docs/own_network.md. In reading order:

process      the learner's program, and how long the examiner waits for it
connection   the examiner's end of a TCP connection, and a picture of what it carries
words        keys, values and lines that resemble the protocol
step         what the steps of all three kinds share
server, relay, client   the steps; those of a client play a scripted_server
fuzz         conversations from a seed, and how a failing one is shrunk
verdicts     runs the steps that the page lists
"""
