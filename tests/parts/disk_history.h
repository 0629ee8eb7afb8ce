// The steps in which a node changes its disk. The machine loses power at each
// change in turn. Found is what the node finds at its next start.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include "tests/parts/stored_log.h"

namespace raft {

template <typename Found>
struct DiskHistory {
  struct Step {
    std::function<void(Storage&)> act = {};
    Found after = {};
  };

  std::unique_ptr<Storage> (*open)(SimDisk&);
  Found (*look)(SimDisk&);
  Found before = {};
  std::vector<Step> steps = {};

  // Plays one process, which opens `disk` and runs the steps from `step` on,
  // until it crashes. Returns the first step that is not done.
  std::size_t run_from(SimDisk& disk, std::size_t step) const {
    try {
      const auto storage = open(disk);
      for (; step < steps.size(); ++step) {
        steps[step].act(*storage);
        if (step % 3 == 0) storage->write_marker();
      }
    } catch (const SimCrash&) {
    }
    return step;
  }

  // Checks that the disk has the effect of all steps before `step`. That step
  // itself may be done or not.
  void check_found(SimDisk& disk, std::size_t step) const {
    const Found found = look(disk);
    const bool is_done = step < steps.size() && found == steps[step].after;
    CPPUNIT_ASSERT_MESSAGE(
        "A restart finds neither the state before the write nor that after it.",
        is_done || found == (step == 0 ? before : steps[step - 1].after));
  }

  // Crashes a copy of `fresh` at each change in turn, and goes on.
  void crash_at_each_change(const SimDisk& fresh) const {
    bool is_done = false;
    for (std::uint64_t change = 1; !is_done; ++change) {
      SimDisk disk = fresh;
      disk.crash_at(change);
      std::size_t step = run_from(disk, 0);
      is_done = step == steps.size();
      disk.lose_power();
      check_found(disk, step);
      step = run_from(disk, step);
      CPPUNIT_ASSERT_EQUAL(steps.size(), step);
      disk.lose_power();
      check_found(disk, step);
    }
  }
};

}  // namespace raft
