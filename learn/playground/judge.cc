// Creates the Judge of a mission, or of Raft's guarantees, by name: see
// judge.h.
#include "learn/playground/judge.h"

#include "learn/playground/guarantees.h"
#include "learn/playground/mission.h"
#include "learn/playground/stage.h"

namespace raft::playground {

// kStage is a constant, so the compiler drops the missions of other stages.
// That keeps the engine small for a web page.
std::unique_ptr<Judge> judge_named(const std::string& name) {
  if (name == "guarantees") return guarantees();
  if (kStage == 2 && name == "two-owners") return two_owners();
  if (kStage == 3 && name == "ahead") return ahead();
  if (kStage == 4 && name == "two-unknowns") return two_unknowns();
  if (kStage == 5 && name == "never-committed") return never_committed();
  if (kStage == 6 && name == "three-leaders") return three_leaders();
  if (kStage == 6 && name == "lost-write") return lost_write();
  if (kStage == 7 && name == "erase-password") return erase_password();
  if (kStage == 8 && name == "new-machines") return new_machines();
  return nullptr;
}

}  // namespace raft::playground
