// Describes the changes to the nodes' logs in sentences: see log_story.h.
#include "learn/playground/log_story.h"

#include <algorithm>
#include <set>
#include <utility>

#include "learn/playground/view.h"

namespace raft::playground {
namespace {

// A node that is no member takes a snapshot without being asked.
constexpr char kWhyOutside[] = ", to record that it is no member there.";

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
// Skips the entries that a snapshot replaces on either disk.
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

// Returns each server once: first those in `writers`, in that order.
std::vector<const SimServer*> in_order_of(
    std::vector<NodeId> writers, const std::vector<const SimServer*>& servers) {
  for (const SimServer* server : servers) writers.push_back(server->id());
  std::vector<const SimServer*> ordered;
  for (const NodeId id : writers) {
    const SimServer* server = *std::ranges::find(servers, id, &SimServer::id);
    if (std::ranges::count(ordered, server) == 0) ordered.push_back(server);
  }
  return ordered;
}

std::string range_of(const std::vector<Entry>& entries) {
  return entries_named(entries.front().index, entries.back().index);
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

// A sentence, and the nodes that it is about.
struct Change {
  std::set<NodeId> nodes = {};
  Sentence sentence = {};
};

// `ending` follows the snapshot's last index in each sentence.
std::vector<Change> changes_of(const Snapshots& snapshots,
                               const std::string& verb,
                               const std::string& ending = ".") {
  std::vector<Change> changes;
  for (const auto& [index, nodes] : snapshots) {
    changes.push_back({nodes,
                       {subject(nodes, verb) + " a snapshot, up to entry " +
                        text_of(index) + ending}});
  }
  return changes;
}

// Moves the changes that concern one of `nodes` to the end of the story.
void tell_those_of(const std::set<NodeId>& nodes,
                   std::vector<Change>& changes,
                   Story& story) {
  std::vector<Change> others;
  for (const Change& change : changes) {
    const bool is_due = std::ranges::any_of(
        change.nodes, [&](NodeId id) { return nodes.contains(id); });
    if (is_due) {
      story.push_back(change.sentence);
    } else {
      others.push_back(change);
    }
  }
  changes = std::move(others);
}

void tell_all(const std::vector<Change>& changes, Story& story) {
  for (const Change& change : changes) story.push_back(change.sentence);
}

}  // namespace

void LogStory::note_disk(const SimServer& server) {
  told_[server.id()] = {server.durable(), server.installs()};
}

void LogStory::note_start(NodeId id, const RaftNode& node) {
  commit_indexes_[id] = node.commit_index();
}

void LogStory::note_run(NodeId id,
                        const RaftNode& node,
                        const ReplicaOutput& output,
                        Turn turn) {
  if (output.write && !output.write->entries.empty()) {
    writers_.push_back(id);
    writing_[id].insert(turn);
  }
#if RAFT_HAS_SNAPSHOTS
  if (output.received_snapshot) installing_[id].insert(turn);
#endif
#if RAFT_HAS_MEMBERS
  if (output.new_snapshot && node.is_outside()) outsiders_.insert(id);
#endif
  const Index now = node.commit_index();
  const Index before = std::exchange(commit_indexes_[id], now);
  if (now <= before || node.role() != Role::kLeader) return;
  commits_.try_emplace(id, Commit{.first = before + 1});
  commits_[id].last = now;
  commits_[id].turns.insert(turn);
}

Story LogStory::take(const std::vector<const SimServer*>& servers) {
  Snapshots installed;
  Snapshots taken;
  Snapshots taken_outside;
  std::vector<Group> deleted;
  std::vector<Group> stored;
  for (const SimServer* server : in_order_of(writers_, servers)) {
    const NodeId id = server->id();
    const Told now{server->durable(), server->installs()};
    const Told before = std::exchange(told_[id], now);
    if (now.disk.base.index > before.disk.base.index) {
      Snapshots& own = outsiders_.erase(id) > 0 ? taken_outside : taken;
      Snapshots& kind = now.installs > before.installs ? installed : own;
      kind[now.disk.base.index].insert(id);
    }
    add_to(deleted, id, only_on(before.disk, now.disk));
    add_to(stored, id, only_on(now.disk, before.disk));
  }
  writers_.clear();
  const auto writing = std::exchange(writing_, {});
  const auto installing = std::exchange(installing_, {});

  // A node installs a snapshot, and deletes entries, before it stores new ones.
  std::vector<Change> repairs = changes_of(installed, "install");
  for (Change& one : repairs) {
    one.sentence.turns = turns_of(one.nodes, installing);
  }
  for (const Group& group : deleted) {
    repairs.push_back(
        {group.nodes, {deletion_by(group), turns_of(group.nodes, writing)}});
  }
  Story story;
  tell_all(changes_of(taken, "take"), story);  // A command has begun with them.
  for (const Group& group : stored) {
    tell_those_of(group.nodes, repairs, story);
    story.push_back(
        {storing_by(group, servers.size()), turns_of(group.nodes, writing)});
  }
  const bool is_one_entry = stored.size() == 1 && stored[0].entries.size() == 1;
  add_commits(is_one_entry ? stored[0].entries[0].index : 0, story);
  tell_all(repairs, story);
  tell_all(changes_of(taken_outside, "take", kWhyOutside), story);
  return story;
}

void LogStory::add_commits(Index just_told, Story& story) {
  for (const auto& [id, commit] : commits_) {
    const bool is_that_entry = commits_.size() == 1 &&
                               commit.first == just_told &&
                               commit.last == just_told;
    if (is_that_entry) {
      story.back().text += " " + subject(id) + " commits it.";
    } else {
      story.push_back(
          {subject(id) + " commits up to entry " + text_of(commit.last) + "."});
    }
    append(commit.turns, story.back().turns);
  }
  commits_.clear();
}

}  // namespace raft::playground
