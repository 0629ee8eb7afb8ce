// The clients of a simulated cluster. Each has one request under way, asks
// another node when no answer comes, and holds the cluster to what it was told:
//
//   - an acknowledged write is committed where the answer says, for ever
//   (§5.3);
//   - a write that is sent again is carried out once (§8), from the stage on
//     whose store has sessions; before, a client gives up on it;
//   - a read finds all that was acknowledged, and all that was read, before it
//     began, on whatever node (§8).
//
// They also record their history. There, a write is a put of its serial number.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "tests/sim/parts/client_history.h"
#include "tests/sim/parts/fault_plan.h"
#include "tests/sim/parts/sim_random.h"
#include "tests/sim/parts/sim_schedule.h"
#include "tests/sim/run/invariants.h"

namespace raft {

class SimClients {
 public:
  using Send = std::function<void(NodeId, ClientRequest)>;

  // All must outlive this. `send` passes a request on to a server, now.
  SimClients(SimSchedule& schedule,
             const FaultPlan& fault_plan,
             const Invariants& invariants,
             ClientHistory& history,
             std::uint64_t seed,
             Send send);

  void start();

  // A server answers; the client will know a little later, if ever.
  void answer(const ClientAnswer& answer);

  // Nothing is lost from here on. Each client ends what it has begun, and then
  // wants one more write and one more read answered.
  void calm_down();
  bool are_done() const;

  // What was acknowledged is there, once. Each member's store enters the
  // history, as if it were read now. REQUIRES: are_done(), and all members have
  // applied the clients' writes.
  void check_end(const std::vector<SimServer>& servers);

  std::uint64_t writes() const { return writes_; }  // that were acknowledged
  std::uint64_t reads() const { return reads_; }

 private:
  // What a read must find.
  struct Floor {
    Index index = 0;
    std::vector<Serial> serials = {};  // by client from 1
  };

  struct Client {
    ClientId id = 0;
    Random random;
    NodeId target = kNoNode;  // who is asked next; anyone
    Serial serial = 0;  // of its last write
    ClientRequest request = {};  // under way, if `is_busy`
    Floor floor = {};  // of a read, when it began
    bool is_busy = false;
    Microseconds sent_at = 0;  // when the request was last sent
    // The write's place in the history. Its retries are the same operation, as
    // long as an earlier attempt may still take effect.
    std::optional<std::size_t> put = {};
    bool is_retried = false;  // that operation has more than one attempt
    int left = 0;  // requests that it still wants answered in the end
  };

  void think(Client& client);
  void begin(Client& client);
  void send(Client& client);
  NodeId any_server(Client& client) const;
  void try_again(Client& client, NodeId target);
  void receive(const ClientAnswer& answer);
  void record_attempt(Client& client);
  void record_response(Client& client, const ClientAnswer& answer);
  void record_get(ClientId writer,
                  Serial found,
                  Microseconds invoked,
                  NodeId responder);
  void check_write(const ClientAnswer& answer);
  void check_read(const Client& client, const ClientAnswer& answer);
  void end(Client& client, bool is_done);
  bool waits_for(const ClientRequest& request) const;
  bool is_lost(Client& client);

  SimSchedule& schedule_;
  const FaultPlan& fault_plan_;
  const Invariants& invariants_;
  ClientHistory& history_;
  const Send send_;
  std::vector<Client> clients_;
  Floor known_;  // what was acknowledged or read by now
  bool is_calm_ = false;
  std::uint64_t writes_ = 0;
  std::uint64_t reads_ = 0;
};

}  // namespace raft
