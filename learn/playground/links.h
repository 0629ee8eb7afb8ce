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

  // Breaks all connections of a node that has died.
  void break_all_of(NodeId id);

  // Returns how often the link has broken so far. A message is lost if that
  // number grows while the message is on its way, as on a broken connection.
  std::uint64_t breaks_of(Link link) { return breaks_[link]; }

  // These two set the delay of the messages that are sent from now on.
  void delay_all(std::uint64_t ms);
  void delay(Link link, std::uint64_t ms) { delays_[link] = ms; }
  std::uint64_t delay_ms_of(Link link) const;
  bool is_any_slow() const;  // whether any delay is above the default, 1 ms

  // Adds the cuts and delays between the view's nodes to the view.
  void add_to(ClusterView& view) const;

 private:
  std::set<Link> cuts_;
  std::map<Link, std::uint64_t> breaks_;
  std::uint64_t delay_ms_ = 1;
  std::map<Link, std::uint64_t> delays_;  // overrides delay_ms_ for a link
};

}  // namespace raft::playground
