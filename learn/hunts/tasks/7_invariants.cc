// Hunt 7: invariants.
//
// No script this time. In each of 200 runs, a simulator restarts nodes, and
// loses, delays and repeats messages, as a seed says. You say what must always
// be true. Read Figure 3. Four cores violate it.
//
// You see a node only after its write has finished. So current_term, voted_for
// and log are durable, as in Figure 2. A restart resets all other fields.
#include <algorithm>
#include <map>

#include "learn/hunts/hunt.h"

namespace raft::hunt {

// solution
// Whether two logs agree in their first `size` entries.
bool agree(const Log& a, const Log& b, std::size_t size) {
  return size <= a.size() && size <= b.size() &&
         std::equal(a.data(), a.data() + size, b.data());
}

// end
// The simulator calls this whenever the state of a node has changed, and often
// in between. Keep what you have seen in static variables: each run is a new
// process.
void check(const NodeState& node) {
  CPPUNIT_ASSERT(node.commit_index <= node.log.size());
  // solution

  // State Machine Safety
  static Log applied;
  const std::size_t both = std::min(applied.size(), node.applied.size());
  CPPUNIT_ASSERT(agree(applied, node.applied, both));
  if (node.applied.size() > both) applied = node.applied;

  // Log Matching: the same entry always comes after the same term.
  static std::map<std::pair<Index, Term>, Term> term_before;
  if (const Index last = node.log.size(); last > 1) {
    const std::pair entry{last, node.log[last - 1]};
    const Term before = node.log[last - 2];
    CPPUNIT_ASSERT(term_before.emplace(entry, before).first->second == before);
  }

  // Election Safety
  if (node.role != Role::kLeader) return;
  static std::map<Term, NodeId> leaders;
  const Term now = node.current_term;
  CPPUNIT_ASSERT(leaders.emplace(now, node.id).first->second == node.id);

  // Leader Completeness. It does not bind a leader of an earlier term.
  static std::map<Term, Log> committed;  // by the leader of each term
  for (const auto& [term, log] : committed) {
    if (term < now) CPPUNIT_ASSERT(agree(log, node.log, log.size()));
  }
  committed[now].assign(node.log.data(), node.log.data() + node.commit_index);
  // end
}

}  // namespace raft::hunt
