// Sends requests to one node and brings back their results, on a thread of its
// own: a node that is slow, frozen or gone keeps only this thread waiting.
//
// One request is in flight at a time, and one more may wait. A newer request
// replaces the one that waits, because it says all that the older one would
// have: losing a message does no harm (§5.5). Entries that queue up in the
// leader's log meanwhile go out as one message (diss. §10.2.2).
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <thread>

#include <Poco/Event.h>

#include "common/cluster/cluster.h"
#include "common/cluster/faults.h"
#include "common/cluster/outage.h"
#include "common/deadline.h"
#include "common/net/rpc/connect_client.h"
#include "common/result.h"
#include "common/threads/mailbox.h"
#include "common/trace/trace.h"
#include "raft/raft_message.h"

namespace raft {

struct SenderOptions {
  std::string cluster_id = {};
  NodeAddress to = {};
  std::int64_t call_timeout_ms = 0;  // more for a request with many bytes
  std::int64_t election_timeout_ms = 0;  // the longest; a vote counts as long
  std::function<void(Envelope)> receiver = {};  // of the results
  // Shared by all senders to this node, so that only one of them logs it.
  std::shared_ptr<Outage> outage = std::make_shared<Outage>();
};

class Sender {
 public:
  // Connects when there is something to send. `trace` and `faults` must outlive
  // the sender.
  Sender(SenderOptions options, Trace& trace, Faults& faults);

  // Stops.
  ~Sender();

  // From any thread; never waits.
  void send(Envelope request);

  // From any thread: the node has sent a request of its own, so it is alive.
  void note_request() { options_.outage->note_request(); }

  // ask_to_stop() ends the call in flight, and returns at once. stop() does the
  // same and waits for the sender's thread: after it, no result comes.
  void ask_to_stop();
  void stop();

 private:
  // All of these run on the sender's thread.
  void run();
  bool inject_delay();
  Result<Envelope> attempt(const Envelope& request);
  bool must_ask_again(const Envelope& request, Deadline election_end);
  Result<Envelope> call(const Envelope& request);
  template <typename Args>
  Result<Envelope> call(const Envelope& envelope, const Args& args);
  Deadline deadline_for(const Message& message) const;
  bool has_timed_out() const { return Clock::now() >= deadline_; }
  bool may_be_storing(const Envelope& request) const;
  void log_unreachable(const std::string& why);
  void log_reachable();

  // On any thread.
  void trace_drop(const Envelope& request, std::uint64_t sent);

  const SenderOptions options_;
  Trace& trace_;
  Faults& faults_;
  ConnectClient client_;
  Mailbox<Envelope> waiting_;
  Poco::Event stopping_{Poco::Event::EVENT_MANUALRESET};
  std::uint64_t sent_clock_ = 0;  // of the last request
  Deadline deadline_ = {};  // the same
  std::thread thread_;  // last: it uses the rest
};

}  // namespace raft
