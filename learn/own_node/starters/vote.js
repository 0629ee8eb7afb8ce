// A node that votes, and does nothing else yet: docs/own_node.md says how to go on.
let currentTerm;
let votedFor;

require("readline").createInterface({input: process.stdin}).on("line", (line) => {
  const event = JSON.parse(line);
  let answer = {};
  if (event.type === "start") {  // The node starts, or restarts after a crash.
    currentTerm = 0;
    votedFor = null;
  }
  if (event.type === "request_vote") {
    if (event.term > currentTerm) {
      currentTerm = event.term;
      votedFor = null;
    }
    const granted = event.term === currentTerm &&
        (votedFor === null || votedFor === event.candidate_id);
    if (granted) votedFor = event.candidate_id;
    answer = {term: currentTerm, vote_granted: granted};
  }
  console.log(JSON.stringify(answer));
});
