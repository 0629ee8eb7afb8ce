// Plays one chain of aimed_plan.h: it lets each fault wait for its moment, and
// then has it strike.
#pragma once

#include <functional>
#include <utility>
#include <vector>

#include "tests/sim/parts/sim_schedule.h"
#include "tests/sim/run/aimed_plan.h"

namespace raft {

class FaultChain {
 public:
  // Injects a fault. The second argument is the subject: see
  // AimedFault::Target.
  using Strike = std::function<void(const AimedFault&, NodeId)>;

  // `schedule` must outlive this, and this must not move after start().
  FaultChain(std::vector<AimedFault> faults,
             SimSchedule& schedule,
             Strike strike)
      : faults_(std::move(faults)),
        schedule_(schedule),
        strike_(std::move(strike)) {}

  void start() { await(0); }

  // Reports that `node` goes through `moment`. Returns true if a fault has
  // waited for that moment.
  bool notice(SimMoment moment, NodeId node) {
    if (awaited_ == nullptr || awaited_->moment != moment) return false;
    subject_ = node;
    strike_soon();
    return true;
  }

  // No further fault strikes.
  void stop() {
    is_stopped_ = true;
    awaited_ = nullptr;
  }

 private:
  void await(std::size_t place) {
    if (is_stopped_ || place == faults_.size()) return;
    const AimedFault* fault = &faults_[place];
    next_ = place + 1;
    awaited_ = fault;
    wait_for_moment(fault, fault->nudges);
  }

  void wait_for_moment(const AimedFault* fault, std::uint64_t nudges_left) {
    schedule_.at(fault->timeout, [this, fault, nudges_left] {
      if (awaited_ != fault) return;
      if (nudges_left == 0) return strike_soon();
      strike_(nudge_for(*fault, nudges_left), subject_);
      wait_for_moment(fault, nudges_left - 1);
    });
  }

  // Lets the awaited fault strike after the current step, and before any
  // message arrives.
  void strike_soon() {
    schedule_.at(0, [this, fault = std::exchange(awaited_, nullptr)] {
      if (!is_stopped_) strike_(*fault, subject_);
      schedule_.at(fault->rest, [this] { await(next_); });
    });
  }

  std::vector<AimedFault> faults_;
  SimSchedule& schedule_;
  Strike strike_;
  std::size_t next_ = 0;  // the place of the fault after the awaited one
  const AimedFault* awaited_ = nullptr;
  NodeId subject_ = 1;
  bool is_stopped_ = false;
};

}  // namespace raft
