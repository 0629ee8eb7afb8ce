// Describes the changes to the nodes' logs in sentences, the "story" of a
// playground command: see log_story.h. subject({1, 2}, "store") returns
// "Nodes 1 and 2 store".
#include "learn/playground/log_story.h"

#include <algorithm>
#include <set>
#include <utility>

#include "learn/playground/view.h"

namespace raft::playground {
namespace {

// Nodes that have stored the same entries, or deleted the same entries.
struct Group {
  std::vector<Entry> entries = {};
  std::set<NodeId> nodes = {};
};

void add_to(std::vector<Group>& groups, NodeId id, std::vector<Entry> entries) {
  if (entries.empty()) return;
  const auto same = std::ranges::find(groups, entries, &Group::entries);
  if (same == groups.end()) return groups.push_back({std::move(entries), {id}});
  same->nodes.insert(id);
}

// Returns the entries of `disk`, beginning with the first that `other` lacks.
// Skips the entries that a snapshot replaces on either disk. A Durable is a
// disk's content: all `entries` from index 1, of which a snapshot replaces
// those up to `base`.
std::vector<Entry> only_on(const Durable& disk, const Durable& other) {
  std::vector<Entry> entries;
  const Index base = std::max(disk.base.index, other.base.index);
  for (std::size_t i = base; i < disk.entries.size(); ++i) {
    const bool is_on_both =
        i < other.entries.size() && other.entries[i] == disk.entries[i];
    if (!is_on_both || !entries.empty()) entries.push_back(disk.entries[i]);
  }
  return entries;
}

// Returns "entry 3", "entries 3 and 4" or "entries 3 to 5".
std::string range_of(const std::vector<Entry>& entries) {
  const std::string first = text_of(entries.front().index);
  if (entries.size() == 1) return "entry " + first;
  return "entries " + first + (entries.size() == 2 ? " and " : " to ") +
         text_of(entries.back().index);
}

std::string deletion_by(const Group& group) {
  const Term term = group.entries.front().term;
  const bool has_one_term = term == group.entries.back().term;
  return subject(group.nodes, "delete") + " " + range_of(group.entries) +
         (has_one_term ? ", of term " + text_of(term) : "") + ".";
}

std::string storing_by(const Group& group, std::size_t cluster_size) {
  const bool is_all = group.nodes.size() == cluster_size && cluster_size > 2;
  const bool is_no_op =
      group.entries.size() == 1 && view_of(group.entries[0]).kind == "no-op";
  return (is_all ? "All nodes store" : subject(group.nodes, "store")) + " " +
         range_of(group.entries) + (is_no_op ? ", a no-op." : ".");
}

// The nodes that have a new snapshot, by its last index.
using Snapshots = std::map<Index, std::set<NodeId>>;

void add_snapshots(const Snapshots& snapshots,
                   const std::string& verb,
                   Sentences& story) {
  for (const auto& [index, nodes] : snapshots) {
    story.push_back(subject(nodes, verb) + " a snapshot, up to entry " +
                    text_of(index) + ".");
  }
}

}  // namespace

void LogStory::note_disk(const SimServer& server) {
  told_[server.id()] = {server.durable(), server.installs()};
}

void LogStory::note_start(NodeId id, const RaftNode& node) {
  commit_indexes_[id] = node.commit_index();
}

void LogStory::note_run(NodeId id, const RaftNode& node) {
  const Index now = node.commit_index();
  const Index before = std::exchange(commit_indexes_[id], now);
  if (now <= before || node.role() != Role::kLeader) return;
  commits_.try_emplace(id, Commit{.first = before + 1});
  commits_[id].last = now;
}

Sentences LogStory::take(const std::vector<const SimServer*>& servers) {
  Snapshots installed;
  Snapshots taken;
  std::vector<Group> deleted;
  std::vector<Group> stored;
  for (const SimServer* server : servers) {
    const NodeId id = server->id();
    // `installs` counts the snapshots that the server has got from a leader.
    const Told now{server->durable(), server->installs()};
    const Told before = std::exchange(told_[id], now);
    if (now.disk.base.index > before.disk.base.index) {
      Snapshots& kind = now.installs > before.installs ? installed : taken;
      kind[now.disk.base.index].insert(id);
    }
    add_to(deleted, id, only_on(before.disk, now.disk));
    add_to(stored, id, only_on(now.disk, before.disk));
  }

  Sentences story;
  add_snapshots(installed, "install", story);
  for (const Group& group : deleted) story.push_back(deletion_by(group));
  for (const Group& group : stored) {
    story.push_back(storing_by(group, servers.size()));
  }
  const bool is_one_entry = stored.size() == 1 && stored[0].entries.size() == 1;
  add_commits(is_one_entry ? stored[0].entries[0].index : 0, story);
  add_snapshots(taken, "take", story);
  return story;
}

void LogStory::add_commits(Index just_told, Sentences& story) {
  for (const auto& [id, commit] : commits_) {
    const bool is_that_entry = commits_.size() == 1 &&
                               commit.first == just_told &&
                               commit.last == just_told;
    if (is_that_entry) {
      story.back() += " " + subject(id) + " commits it.";
    } else {
      story.push_back(subject(id) + " commits up to entry " +
                      text_of(commit.last) + ".");
    }
  }
  commits_.clear();
}

}  // namespace raft::playground
