// A node that votes, and does nothing else yet: docs/own_node.md says how to go on.
package main

import (
	"encoding/json"
	"os"
)

type Event struct {
	Type        string
	Term        int
	CandidateID int `json:"candidate_id"`
}

func main() {
	var currentTerm, votedFor int
	events, answers := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for {
		var event Event
		if events.Decode(&event) != nil {
			return
		}
		answer := map[string]any{}
		if event.Type == "start" { // The node starts, or restarts after a crash.
			currentTerm, votedFor = 0, 0
		}
		if event.Type == "request_vote" {
			if event.Term > currentTerm {
				currentTerm, votedFor = event.Term, 0
			}
			granted := event.Term == currentTerm && (votedFor == 0 || votedFor == event.CandidateID)
			if granted {
				votedFor = event.CandidateID
			}
			answer["term"], answer["vote_granted"] = currentTerm, granted
		}
		answers.Encode(answer)
	}
}
