// Messages to and from the other nodes: JSON lines over TCP on the peer port,
// one request a line, its result in the answer.
//
// call() blocks until the result is there or the time is up, so a node that is
// slow to answer keeps its caller waiting. A request that comes in is handed to
// the receiver, and its sender waits until answer() is called: once for each
// request, in the order in which that peer's requests came.
//
// call() and answer() are for one thread; the receiver runs on Poco's.
#pragma once

#include <deque>
#include <functional>
#include <future>
#include <map>
#include <mutex>
#include <string>
#include <string_view>

#include "common/cluster/members.h"
#include "common/cluster/outage.h"
#include "common/json.h"
#include "common/net/lines/line_connection.h"
#include "common/net/lines/line_server.h"
#include "common/trace/trace.h"
#include "raft/raft_message.h"

namespace raft {

enum class Delivery {
  kAnswered,
  kNotSent,  // surely not received: there was no connection
  kUnknown,  // sent, and no result came in time
};

struct CallResult {
  Delivery delivery = Delivery::kNotSent;
  Envelope result = {};  // if kAnswered
};

class Transport {
 public:
  using Receiver = std::function<void(Envelope)>;

  // Listens on the peer address of node `id` at once. `members` and `trace`
  // must outlive this.
  Transport(NodeId id,
            const std::string& cluster_id,
            const Members& members,
            Receiver receiver,
            Trace& trace);

  // Sends a request and waits for its result.
  CallResult call(const Envelope& request);

  // Answers the oldest request of result.to that is not answered yet.
  void answer(const Envelope& result);

  // Receives no more. A peer that still waits for a result gets an error.
  void stop();

 private:
  // On the threads of the connections: a request in, its result out.
  std::string receive(std::string_view line);
  std::future<Envelope> dispatch(const Envelope& request);

  Result<void> connect(NodeId to);
  Result<Envelope> exchange(const Envelope& request);
  void log_unreachable(const Envelope& request, const std::string& why);
  std::string encode(const Envelope& envelope);
  Result<Envelope> decode(std::string_view line);

  const NodeId id_;
  const std::string cluster_id_;
  const Members& members_;
  const Receiver receiver_;
  Trace& trace_;

  // For call().
  std::map<NodeId, LineConnection> connections_;
  std::map<NodeId, Outage> outages_;

  // Requests that the receiver has, by their senders, oldest first.
  std::mutex mutex_;
  bool is_stopping_ = false;
  std::map<NodeId, std::deque<std::promise<Envelope>>> pending_results_;

  LineServer lines_;  // last: its threads call the rest
};

}  // namespace raft
