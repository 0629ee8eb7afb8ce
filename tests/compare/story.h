// A *story* is a failure scenario that can be played on any stage, with real
// processes and in the same steps. Each story declares its outcome on each
// stage. compare_test checks the declarations, and README.md shows them as the
// table "What each stage survives".
#pragma once

#include <string>
#include <vector>

#include "tests/compare/story_cluster.h"

namespace raft {

struct Story {
  // From the best to the worst.
  enum class Outcome {
    kWorks,  // clients are served, and no acknowledged write is lost
    kWaits,  // no write is lost, but clients wait for an operator's repair
    kLosesData,  // after all is repaired, a node lacks an acknowledged write
    kDoesNotApply,  // the stage lacks the part that would fail
  };

  std::string name = {};  // for the command line
  std::string event = {};  // what goes wrong: a row of the table
  Outcome (*play)(StoryCluster& cluster) = nullptr;
  std::vector<Outcome> declared = {};  // indexed by the stage's number
};

// "works", "waits", "loses data" or "–".
std::string name_of(Story::Outcome outcome);

// Returns all stories, in the order of the table's rows.
const std::vector<Story>& stories();

// Plays a story on a stage. If the outcome is not the declared one, the calling
// test fails, and shows the steps.
void expect_declared_outcome(const std::string& story,
                             const std::string& stage);

// Returns the declared outcomes as README.md's table, in Markdown.
std::string table();

// Returns the stages whose servers are in the working directory, in order:
// "stage0_kv", ….
std::vector<std::string> stages();

}  // namespace raft
