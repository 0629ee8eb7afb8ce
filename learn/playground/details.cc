// The texts of "help COMMAND": see details.h.
#include "learn/playground/details.h"

#include <limits>
#include <set>
#include <string_view>
#include <vector>

namespace raft::playground {
namespace {

struct Paragraph {
  std::set<Verb> verbs = {};
  std::string_view text = {};
  int first_stage = 2;
  int last_stage = std::numeric_limits<int>::max();
};

const std::vector<Paragraph>& paragraphs() {
  using enum Verb;
  static const std::vector<Paragraph> all = {
      {{kPut, kGet, kDelete, kCas},
       "A client asks one node, once: by default the leader of the latest "
       "term. It follows no redirect, and it does not retry."},
      {{kPut, kGet, kDelete, kCas},
       "After \"no answer yet\", the client keeps waiting, and its answer may "
       "come several commands later. After \"error\", the request has had no "
       "effect. After \"unknown\", it may have taken effect, or may still."},
      {{kCas}, "If the value is not OLD, the answer is \"conflict\"."},
      {{kPut, kDelete, kCas},
       "The leader waits up to 500 ms for each follower in turn.",
       2,
       2},
      {{kPut, kDelete, kCas},
       "With \"as alice 1\" at its end, a write has serial number 1 in Alice's "
       "session. Below the nodes, \"as\" then gives the client and the serial "
       "number of each entry. \"sessions\" gives each client's latest write, "
       "and the result that a retry gets.",
       4},
      {{kNominate},
       "After 300 ms, the node's election timer runs out, even if it hears a "
       "leader.",
       6},
      {{kNominate},
       "No node times out by itself, because the longest election timeout is "
       "ten minutes. A leader has as much patience with silent nodes, so one "
       "without a majority goes on leading, and stores writes.",
       6},
      {{kNominate},
       "Voters check a process that they don't know yet, so its first pre-vote "
       "fails. The node then times out again, and only that attempt is told.",
       8},
      {{kKill, kCut}, "Messages on their way over the broken links are lost."},
      {{kKill}, "For a node that is down, the table shows its disk.", 3},
      {{kCut},
       "To the others, a frozen node is as silent as one that is cut off. So "
       "to freeze a node, cut it off, and heal it later."},
      {{kHeal}, "It names links as cut does."},
      {{kRestart, kWipe}, "A node that runs is killed first."},
      {{kRestart}, "Nodes have no disks, so a restart empties them.", 2, 2},
      {{kRestart}, "A node keeps only what its disk has.", 3},
      {{kWipe},
       "The node loses entries that it has acknowledged. Raft assumes that "
       "this never happens, so a wipe can break a guarantee even if all "
       "functions are right.",
       3},
      {{kHangDisk}, "The node keeps running, but none of its writes ends.", 6},
      {{kDelay},
       "At first, each message takes 1ms. Later messages may overtake a slow "
       "one."},
      {{kKill, kCut, kHangDisk, kDelay},
       "This command takes no time, so it happens at the same moment as the "
       "next one."},
      {{kWait}, "TIME is at most 60s, and is written as 400ms or 3s."},
      {{kWait},
       "Time passes only during commands. After most of them a second passes, "
       "which is enough for all consequences unless the network is slow."},
      {{kSnapshot}, "In the table, a dot is an entry that it has replaced.", 7},
      {{kSnapshot},
       "A leader keeps such entries in memory for a follower that is behind, "
       "but only as many bytes as the snapshot has. A follower that lacks more "
       "gets the snapshot.",
       7},
      {{kAdd}, "A node that is new is started first.", 8},
      {{kRemove},
       "A leader that removes itself hands over, so an election begins without "
       "nominate. In a cluster without timers, it does not hand over while it "
       "waits for a dead node that was removed before.",
       8},
      {{kShow},
       "\"show leaders\" names the nodes that believe that they lead. Each "
       "other fact is that of the leader, or of node N."},
      {{kCluster}, "A cluster has up to nine nodes, and N is one of 1 to 9."},
      {{kCluster},
       "With timers, the election timeouts are the usual 150 to 300 ms. Given "
       "logs may have timers too.",
       6},
      {{kCluster},
       "In a log, 1 is a no-op of term 1, and 2:blue is an entry of term 2 "
       "that puts blue as the color. For another key, add \"for seat\" after "
       "the logs. All nodes begin in the latest of these terms.",
       6},
      {{kUndo}, "It passes over show and help, which change nothing."},
      {{kHelp},
       "A \";\" separates commands on one line, and \"#\" begins a comment. A "
       "mistake changes nothing, and ends its line."},
  };
  return all;
}

}  // namespace

std::string details_of(Verb verb, int stage) {
  std::string details;
  for (const Paragraph& paragraph : paragraphs()) {
    if (!paragraph.verbs.contains(verb)) continue;
    if (stage < paragraph.first_stage || stage > paragraph.last_stage) continue;
    if (!details.empty()) details += '\n';
    details += paragraph.text;
  }
  return details;
}

}  // namespace raft::playground
