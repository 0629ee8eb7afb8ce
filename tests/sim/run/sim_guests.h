// The *guests* of an aimed run: clients that come and go, and use the whole
// store. Each opens a session, and sends a few puts, deletes and cas commands
// for keys that all guests share, so many conditions fail. Guests miss
// responses and retry, and copies of their requests arrive late. store_model.h
// judges the results. A stage without sessions has no guests.
//
// Not thread-safe.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <utility>

#include "common/stamp.h"
#include "tests/sim/parts/fault_plan.h"
#include "tests/sim/parts/sim_random.h"
#include "tests/sim/parts/sim_schedule.h"
#include "tests/sim/run/store_model.h"
#include "tests/sim/server/sim_server.h"

namespace raft {

class SimGuests {
 public:
  // Passes a request on, now, to the server that the random number chooses.
  using Send = std::function<void(std::uint64_t, const ClientRequest&)>;

  // `schedule` and `fault_plan` must outlive this.
  SimGuests(SimSchedule& schedule, const FaultPlan& fault_plan, Send send)
      : schedule_(schedule), fault_plan_(fault_plan), send_(std::move(send)) {}

  // A guest arrives. It leaves when the faults end, at the latest.
  void add(std::uint64_t seed);

  // Judges the server's store, in a run with guests. To be called after each
  // step, once Invariants has checked the applied entries.
  void check_step(const SimServer& server);

  // Judges a response. REQUIRES: the request is a guest's.
  void answer(const ClientAnswer& answer);

 private:
  struct Guest {
    Random random;
    Stamp stamp = kNoStamp;  // of its session
    ClientRequest request = {};  // its latest one
    bool awaits_result = false;
  };

  void take_turn(Guest& guest);
  void send_after(Microseconds delay, Guest& guest);

  SimSchedule& schedule_;
  const FaultPlan& fault_plan_;
  const Send send_;
  std::deque<Guest> guests_;
  // This store applies each entry once, and shows the model its results.
  KvStore store_ = empty_store(fault_plan_.sessions_max);
  Index last_applied_ = 0;
  StoreModel model_{/*may_evict=*/fault_plan_.sessions_max.has_value()};
  // Each node's lastApplied at its last check.
  std::map<NodeId, Index> checked_;
};

}  // namespace raft
