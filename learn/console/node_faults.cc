#include "learn/console/node_faults.h"

#include <algorithm>
#include <vector>

#include "common/check.h"
#include "common/cluster/faults.h"

namespace raft {
namespace {

JsonObject parsed(const std::string& faults) {
  const auto object = JsonObject::parse(faults);
  CHECK(object);
  return *object;
}

}  // namespace

std::string no_faults() {
  return Faults().document();
}

Result<std::string> changed_faults(const std::string& faults,
                                   const JsonObject& change) {
  const JsonObject old = parsed(faults);
  const auto source = [&](const char* name) {
    return change.has(name) ? change : old;
  };
  JsonWriter merged;
  for (const char* name : {"drop_to", "drop_from"}) {
    const auto ids = source(name).numbers(name);
    if (!ids) return std::unexpected(ids.error());
    merged.add_numbers(name, *ids);
  }
  const auto loss = source("loss").real("loss");
  if (!loss) return std::unexpected(loss.error());
  merged.add_json("loss", std::to_string(*loss));
  const auto delay_ms = source("delay_ms").number("delay_ms");
  if (!delay_ms) return std::unexpected(delay_ms.error());
  merged.add("delay_ms", *delay_ms);
  Faults checked;
  const auto is_valid = checked.set(parsed(merged.text()));
  if (!is_valid) return std::unexpected(is_valid.error());
  return checked.document();
}

std::string faults_with_link(const std::string& faults,
                             NodeId peer,
                             bool is_cut) {
  const JsonObject old = parsed(faults);
  JsonWriter change;
  for (const char* name : {"drop_to", "drop_from"}) {
    std::vector<NodeId> ids = *old.numbers(name);
    std::erase(ids, peer);
    if (is_cut) ids.push_back(peer);
    change.add_numbers(name, ids);
  }
  return *changed_faults(faults, parsed(change.text()));
}

}  // namespace raft
