// The state of the playground's network: which links are cut, and which slow.
#pragma once

#include <cstdint>
#include <map>
#include <set>

#include "learn/playground/report.h"

namespace raft::playground {

class Links {
 public:
  void cut(Link link);
  void heal(Link link) { cuts_.erase(link); }
  bool is_cut(Link link) const { return cuts_.contains(link); }

  // A node has died, and so have its connections.
  void break_all_of(NodeId id);

  // How often the link has broken so far. A message is lost if that number
  // grows while it is on its way, as it would be on a broken connection.
  std::uint64_t breaks_of(Link link) { return breaks_[link]; }

  // For the messages that are sent from now on.
  void delay_all(std::uint64_t ms);
  void delay(Link link, std::uint64_t ms) { delays_[link] = ms; }
  std::uint64_t delay_ms_of(Link link) const;
  bool is_any_slow() const;

  // Adds the links between the nodes that the view has.
  void add_to(ClusterView& view) const;

 private:
  std::set<Link> cuts_;
  std::map<Link, std::uint64_t> breaks_;
  std::uint64_t delay_ms_ = 1;
  std::map<Link, std::uint64_t> delays_;  // in place of delay_ms_
};

}  // namespace raft::playground
