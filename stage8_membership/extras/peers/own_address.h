// Diagnoses a node that calls another member and reaches itself. Either this
// machine runs with a wrong node id, or the other member's address is wrong. In
// the second case, the node also reaches itself at its own address.
//
// Any thread may call.
#pragma once

#include <atomic>
#include <functional>
#include <memory>

#include "common/cluster/members.h"
#include "common/node_id.h"

namespace google::protobuf {
class Message;
}  // namespace google::protobuf

namespace raft {

class OwnAddress {
 public:
  // `id` is this node's id. `members` must outlive this object.
  OwnAddress(NodeId id, const Members& members) : id_(id), members_(members) {}

  // Call this when the node receives a request that it has sent itself. Returns
  // a task that finds out whether the node id or an address is wrong, or an
  // empty function if no check is needed. The task may take seconds, and exits
  // the process if the id is wrong.
  template <typename Request>
  std::function<void()> note_call(const Request& request) {
    const NodeId called = request.to();
    if (called == id_) is_reached_ = true;
    if (called == id_ || has_checked_.exchange(true)) return {};
    const auto own = std::make_shared<Request>();
    own->set_cluster_id(request.cluster_id());
    own->set_from(id_);
    own->set_to(id_);
    return [this, called, own] { check(called, *own); };
  }

 private:
  void check(NodeId called, const google::protobuf::Message& own_request);

  const NodeId id_;
  const Members& members_;
  // Whether this node has reached itself at its own address.
  std::atomic<bool> is_reached_ = false;
  std::atomic<bool> has_checked_ = false;
};

}  // namespace raft
