// Ways to guess the answer to a quiz question without understanding Raft: see
// rules_of_thumb.h.
#include "learn/ask/rules_of_thumb.h"

#include <algorithm>
#include <array>
#include <functional>
#include <map>
#include <numeric>
#include <set>

#include "learn/ask/election.h"
#include "learn/ask/quiz_kinds.h"

namespace raft {
namespace {

// Ways to rank logs: by length, last term, sum of terms, or as Raft does.
using Rank = std::pair<std::uint64_t, std::uint64_t>;
using Ranking = Rank (*)(const Terms&);
constexpr std::array<Ranking, 4> kRankings = {
    [](const Terms& log) { return Rank(log.size(), 0); },
    [](const Terms& log) { return Rank(last_term(log), 0); },
    [](const Terms& log) {
      return Rank(std::reduce(log.begin(), log.end()), 0);
    },
    [](const Terms& log) { return Rank(last_term(log), log.size()); }};

// Returns the sets of servers that somebody might consider the best, without
// those in `left_out`. For each ranking, these are: the top one, the top two
// and so on, including ties; the same for distinct ranks; and all but the
// worst.
std::vector<std::set<NodeId>> best_servers(const Logs& logs,
                                           const std::set<NodeId>& left_out) {
  std::vector<std::set<NodeId>> all;
  for (const Ranking rank_of : kRankings) {
    std::map<NodeId, Rank> ranks;
    std::vector<Rank> sorted;
    for (NodeId id = 1; id <= logs.size(); ++id) {
      if (!left_out.contains(id))
        sorted.push_back(ranks[id] = rank_of(logs[id - 1]));
    }
    std::ranges::sort(sorted, std::greater());
    const auto add_from = [&](const Rank& least) {
      std::set<NodeId>& best = all.emplace_back();
      for (const auto& [id, rank] : ranks) {
        if (rank >= least) best.insert(id);
      }
    };
    const auto add_places = [&] {
      for (std::size_t place = 0; place < logs.size(); ++place)
        add_from(sorted[std::min(place, sorted.size() - 1)]);
    };
    add_places();
    sorted.erase(std::unique(sorted.begin(), sorted.end()), sorted.end());
    add_places();
    add_from({sorted.back().first, sorted.back().second + 1});
  }
  return all;
}

// Guesses who can lead: nobody, or the servers that have the best logs and are
// up.
std::vector<Choices> rules_on_candidates(const Question& question) {
  std::vector<Choices> all = {{}};
  for (const std::set<NodeId>& left_out : {question.down, {}}) {
    for (const std::set<NodeId>& best : best_servers(question.logs, left_out)) {
      Choices& names = all.emplace_back();
      for (NodeId id : best) {
        if (!question.down.contains(id)) names.push_back(name_of(id));
      }
    }
  }
  return all;
}

// Guesses who can commit: nobody, the latest leader, or the leader on the
// larger side of the partition, either always or depending on an irrelevant
// fact.
std::vector<Choices> rules_on_leaders(const Question& question) {
  const Logs& logs = question.logs;
  const bool is_larger_apart = 2 * question.apart.size() > logs.size();
  Choices larger;
  std::size_t larger_log = 0, smaller_log = 0;
  for (const auto& [leader, term] : question.leads) {
    const bool is_larger = question.apart.contains(leader) == is_larger_apart;
    if (is_larger) larger.push_back(name_of(leader));
    std::size_t& log_size = is_larger ? larger_log : smaller_log;
    log_size = logs[leader - 1].size();
  }
  const bool is_alone =
      question.apart.size() == 1 || question.apart.size() + 1 == logs.size();
  std::vector<Choices> all = {{}, {name_of(most_up_to_date(logs))}, larger};
  for (const bool is_true : {is_larger_apart,
                             is_alone,
                             larger_log >= smaller_log,
                             larger_log > smaller_log}) {
    all.push_back(is_true ? larger : Choices());
    all.push_back(is_true ? Choices() : larger);
  }
  return all;
}

// Guesses which entries stay: those on enough servers, the early ones, or those
// in the best logs.
std::vector<Choices> rules_on_entries(const Question& question) {
  const Logs& logs = question.logs;
  Question asked = question;
  // A question for a server's commit index is treated like "Which of its
  // entries are safe?".
  if (question.asks == Asks::kCommitIndex) asked.asks = Asks::kSafe;
  const std::vector<EntryId> entries = asked.entries();
  std::vector<Choices> all;
  const auto add = [&](const auto& stays) {
    std::vector<EntryId> chosen = entries;
    std::erase_if(chosen, [&](const EntryId& entry) {
      // kWhatIf asks which entries are lost, and the others which stay.
      return stays(entry) == (question.asks == Asks::kWhatIf);
    });
    all.push_back(question.asks == Asks::kCommitIndex
                      ? Choices{std::to_string(chosen.size())}
                      : choices_of(chosen));
  };
  for (std::size_t count = 1; count <= logs.size() + 1; ++count) {
    const auto is_held = [&](const EntryId& entry) {
      return holders_of(entry, logs).size() >= count;
    };
    add(is_held);
    add([&](const EntryId& entry) {
      return is_held(entry) && entry.term == last_term(logs);
    });
    add([&](const EntryId& entry) {  // No log may have a conflicting entry.
      return is_held(entry) && std::ranges::all_of(logs, [&](const Terms& log) {
               return log.size() < entry.index || has_entry(log, entry);
             });
    });
    add([&](const EntryId& entry) { return entry.index <= count; });
    add([&](const EntryId& entry) { return entry.term <= count; });
  }
  std::vector<std::set<NodeId>> groups = best_servers(logs, {});
  if (question.server != kNoNode) groups.push_back({question.server});
  for (const std::set<NodeId>& group : groups) {
    add([&](const EntryId& entry) {
      return std::ranges::any_of(
          group, [&](NodeId id) { return has_entry(logs[id - 1], entry); });
    });
  }
  return all;
}

// Returns superficial statistics of the logs, such as the number of entries.
std::vector<std::uint64_t> counts_in(const Logs& logs) {
  std::set<Term> terms, last_terms;
  std::multiset<Term> first_terms;
  std::uint64_t entries = 0, mixed_logs = 0;
  for (const Terms& log : logs) {
    last_terms.insert(last_term(log));
    if (log.empty()) continue;
    terms.insert(log.begin(), log.end());
    first_terms.insert(log.front());
    entries += log.size();
    mixed_logs += log.front() != log.back();
  }
  const Terms& best = logs[most_up_to_date(logs) - 1];
  return {first_terms.size(),
          entries,
          mixed_logs,
          terms.size(),
          std::set(first_terms.begin(), first_terms.end()).size(),
          first_terms.count(*terms.begin()),
          first_terms.count(best.front()),
          *first_terms.rbegin(),
          *last_terms.begin(),
          best.front(),
          best.size(),
          std::set(best.begin(), best.end()).size()};
}

// Guesses whether logs can arise, by comparing each statistic with each limit.
std::vector<Choices> rules_on_logs(const Logs& logs) {
  constexpr std::uint64_t kLimitMax = 14;  // the highest limit that is tried
  std::vector<Choices> all;
  for (const std::uint64_t count : counts_in(logs)) {
    for (std::uint64_t limit = 0; limit <= kLimitMax; ++limit) {
      all.push_back({count > limit ? "Yes" : "No"});
      all.push_back({count > limit ? "No" : "Yes"});
    }
  }
  return all;
}

}  // namespace

std::vector<Choices> rules_of_thumb(const Question& question) {
  if (question.asks == Asks::kLead) return rules_on_candidates(question);
  if (question.asks == Asks::kWhoCommits) return rules_on_leaders(question);
  if (question.asks == Asks::kArise) return rules_on_logs(question.logs);
  return rules_on_entries(question);
}

}  // namespace raft
