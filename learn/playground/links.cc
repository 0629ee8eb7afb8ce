// The cut and slow links of the playground's network: see links.h.
#include "learn/playground/links.h"

namespace raft::playground {

void Links::cut(Link link) {
  cuts_.insert(link);
  ++breaks_[link];
}

void Links::break_all_of(NodeId id) {
  for (auto& [link, breaks] : breaks_) {
    if (link.first == id || link.second == id) ++breaks;
  }
}

void Links::delay_all(std::uint64_t ms) {
  delay_ms_ = ms;
  delays_.clear();
}

std::uint64_t Links::delay_ms_of(Link link) const {
  const auto own = delays_.find(link);
  return own == delays_.end() ? delay_ms_ : own->second;
}

// 1 ms is the default delay.
bool Links::is_any_slow() const {
  for (const auto& [link, ms] : delays_) {
    if (ms > 1) return true;
  }
  return delay_ms_ > 1;
}

void Links::add_to(ClusterView& view) const {
  view.delay_ms = delay_ms_;
  for (const NodeView& from : view.nodes) {
    for (const NodeView& to : view.nodes) {
      const Link link = {from.id, to.id};
      if (is_cut(link)) view.cuts.insert(link);
      if (delay_ms_of(link) != delay_ms_) view.delays[link] = delay_ms_of(link);
    }
  }
}

}  // namespace raft::playground
