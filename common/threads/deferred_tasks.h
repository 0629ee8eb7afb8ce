// Defers a thread's tasks to the end of a scope, so one task serves many calls:
//
//   {
//     const DeferredTasks deferred;
//     loop.post(one);  // would run the loop
//     loop.post(two);
//   }  // runs the loop for both
#pragma once

#include <functional>
#include <utility>
#include <vector>

namespace raft {

// Collects the thread's at_end() tasks during its lifetime.
// REQUIRES: the thread has no other object of this class.
class DeferredTasks {
 public:
  DeferredTasks() { tasks() = &own_; }

  // Runs the deferred tasks, in the order in which they were added.
  ~DeferredTasks() {
    tasks() = nullptr;
    for (const auto& task : own_) task();
  }

  DeferredTasks(const DeferredTasks&) = delete;
  DeferredTasks& operator=(const DeferredTasks&) = delete;

  // Runs `task` when this thread's DeferredTasks is destroyed, or now if the
  // thread has none.
  static void at_end(std::function<void()> task) {
    if (tasks() == nullptr) return task();
    tasks()->push_back(std::move(task));
  }

 private:
  using Tasks = std::vector<std::function<void()>>;

  static Tasks*& tasks() {
    static thread_local Tasks* tasks = nullptr;
    return tasks;
  }

  Tasks own_;
};

}  // namespace raft
