"""A node that votes, and does nothing else yet: docs/own_node.md says how to go on."""
import json
import sys

for line in sys.stdin:
    event = json.loads(line)
    answer = {}
    if event["type"] == "start":
        current_term, voted_for = 0, None  # The node starts, or restarts after a crash.
    if event["type"] == "request_vote":
        if event["term"] > current_term:
            current_term, voted_for = event["term"], None
        vote_granted = (event["term"] == current_term and
                        voted_for in (None, event["candidate_id"]))
        if vote_granted:
            voted_for = event["candidate_id"]
        answer = {"term": current_term, "vote_granted": vote_granted}
    print(json.dumps(answer), flush=True)
