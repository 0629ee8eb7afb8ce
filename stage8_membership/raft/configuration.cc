#include "configuration.h"

#include <algorithm>

#include "common/netstrings.h"
#include "common/number.h"

namespace raft {
namespace {

constexpr std::size_t kFieldsOfMember = 3;

}  // namespace

std::vector<NodeId> ids_of(const std::vector<NodeAddress>& members) {
  std::vector<NodeId> ids;
  for (const NodeAddress& member : members) ids.push_back(member.id);
  return ids;
}

bool Configuration::is_valid() const {
  if (is_joint() && members.empty()) return false;
  return has_valid_ids(members) && has_valid_ids(new_members);
}

std::vector<NodeAddress> Configuration::all() const {
  std::vector<NodeAddress> all = without(members, new_members);
  all.insert(all.end(), new_members.begin(), new_members.end());
  std::ranges::sort(all, {}, &NodeAddress::id);
  return all;
}

bool Configuration::contains(NodeId id) const {
  return raft::contains(members, id) || raft::contains(new_members, id);
}

Quorum Configuration::quorum() const {
  return Quorum(ids_of(members), ids_of(new_members));
}

bool has_valid_ids(const std::vector<NodeAddress>& members) {
  return std::ranges::all_of(members, [&](const NodeAddress& member) {
    return member.id != kNoNode &&
           std::ranges::count(members, member.id, &NodeAddress::id) == 1;
  });
}

bool contains(const std::vector<NodeAddress>& members, NodeId id) {
  return std::ranges::find(members, id, &NodeAddress::id) != members.end();
}

std::vector<NodeAddress> without(std::vector<NodeAddress> all,
                                 const std::vector<NodeAddress>& known) {
  std::erase_if(all, [&](const NodeAddress& member) {
    return contains(known, member.id);
  });
  return all;
}

std::string encode(const Configuration& configuration) {
  std::vector<std::string> fields = {
      std::to_string(configuration.index),
      std::to_string(configuration.members.size())};
  for (const auto* set : {&configuration.members, &configuration.new_members}) {
    for (const NodeAddress& member : *set) {
      fields.push_back(std::to_string(member.id));
      fields.push_back(member.client);
      fields.push_back(member.peer);
    }
  }
  return join_netstrings({fields.begin(), fields.end()});
}

std::optional<Configuration> decode_configuration(std::string_view text) {
  const auto fields = split_netstrings(text);
  if (!fields || fields->size() % kFieldsOfMember != 2) return std::nullopt;
  const std::uint64_t members = number_in((*fields)[1]).value_or(0);
  Configuration configuration{.index = number_in((*fields)[0]).value_or(0)};
  for (std::size_t i = 2; i < fields->size(); i += kFieldsOfMember) {
    auto& set = configuration.members.size() < members
                    ? configuration.members
                    : configuration.new_members;
    set.push_back({.id = number_in((*fields)[i]).value_or(kNoNode),
                   .client = (*fields)[i + 1],
                   .peer = (*fields)[i + 2]});
  }
  // Each configuration has one text. This finds a damaged number, too.
  if (encode(configuration) != text) return std::nullopt;
  return configuration;
}

bool is_known(const Entry& entry) {
  if (entry.type != EntryType::kConfiguration) return is_known(entry.type);
  const auto configuration = decode_configuration(entry.command);
  return configuration && configuration->index == entry.index;
}

}  // namespace raft
