// The playground reads each form of its commands, and says what is wrong with
// any other text.
#include "learn/playground/language.h"

#include <algorithm>
#include <set>

#include "learn/playground/details.h"
#include "tests/sim/parts/sim_random.h"
#include "tests/support/equal.h"
#include "tests/support/seeds.h"
#include "tests/support/test.h"

namespace raft::language_test {

using namespace playground;
using Texts = std::vector<std::string>;

constexpr int kLastStage = 8;

// Returns the parser's error message; empty if the command is valid.
std::string mistake_in(const std::string& command, int stage = kLastStage) {
  const auto parsed = parse(command, stage);
  const auto* mistake = std::get_if<Mistake>(&parsed);
  return mistake == nullptr ? "" : mistake->text;
}

// The text of a valid command, and the Action that it must be parsed into.
struct Sample {
  std::string text = {};
  Action action = {};
};

// Generates random valid commands.
class Sampler {
 public:
  explicit Sampler(std::uint64_t seed) : random_({seed}) {}

  Sample draw() {
    switch (random_.below(6)) {
      case 0:
        return client_command();
      case 1:
        return nodes_command();
      case 2:
        return link_command();
      case 3:
        return time_command();
      case 4:
        return cluster_with_logs();
      default:
        return cluster_with_size();
    }
  }

 private:
  using Choices = std::vector<std::pair<std::string, Verb>>;

  Sample one_of(const Choices& choices) {
    const auto& [text, verb] = choices[random_.below(choices.size())];
    return {text, {.verb = verb}};
  }

  // Returns a key, a value or a client's name. Keywords are valid as names.
  std::string name() {
    const Texts names = {"at", "as", "to", "7", "put", "Red_1", "twelve-bytes"};
    return names[random_.below(names.size())];
  }

  void add_node(Sample& sample) {
    NodeId id = 1 + random_.below(kNodesMax);
    while (std::ranges::count(sample.action.nodes, id) > 0) id = id % 9 + 1;
    sample.text += " " + std::to_string(id);
    sample.action.nodes.push_back(id);
  }

  Sample client_command() {
    Sample sample = one_of({{"put", Verb::kPut},
                            {"get", Verb::kGet},
                            {"delete", Verb::kDelete},
                            {"cas", Verb::kCas}});
    Action& action = sample.action;
    action.key = name();
    sample.text += " " + action.key;
    if (action.verb == Verb::kCas) {
      if (random_.happens(500)) action.expected = name();
      sample.text += " " + action.expected.value_or("absent");
    }
    if (action.verb == Verb::kPut || action.verb == Verb::kCas) {
      action.value = name();
      sample.text += " " + action.value;
    }
    if (action.verb != Verb::kGet && random_.happens(500)) {
      action.client = name();
      action.serial = 1 + random_.below(99);
      sample.text +=
          " as " + action.client + " " + std::to_string(action.serial);
    }
    if (random_.happens(500)) return sample;
    sample.text += " at";
    add_node(sample);
    return sample;
  }

  Sample nodes_command() {
    Sample sample = one_of({{"kill", Verb::kKill},
                            {"restart", Verb::kRestart},
                            {"wipe", Verb::kWipe},
                            {"snapshot", Verb::kSnapshot},
                            {"add", Verb::kAdd},
                            {"remove", Verb::kRemove}});
    for (auto count = 1 + random_.below(9); count > 0; --count)
      add_node(sample);
    return sample;
  }

  void add_link(Sample& sample) {
    add_node(sample);
    if (random_.happens(300)) return;
    sample.action.is_one_way = random_.happens(500);
    if (sample.action.is_one_way) sample.text += " to";
    add_node(sample);
  }

  Sample link_command() {
    Sample sample = one_of({{"cut", Verb::kCut}, {"heal", Verb::kHeal}});
    add_link(sample);
    return sample;
  }

  Sample time_command() {
    Sample sample = one_of({{"wait", Verb::kWait}, {"delay", Verb::kDelay}});
    const bool is_seconds = random_.happens(500);
    const std::uint64_t count = 1 + random_.below(is_seconds ? 60 : 60'000);
    sample.text += " " + std::to_string(count) + (is_seconds ? "s" : "ms");
    sample.action.time_ms = count * (is_seconds ? 1000 : 1);
    if (sample.action.verb == Verb::kDelay && random_.happens(500)) {
      sample.text += " for";
      add_link(sample);
    }
    return sample;
  }

  Sample cluster_with_size() {
    Sample sample{"cluster ", {.verb = Verb::kCluster}};
    sample.action.logs.resize(1 + random_.below(kNodesMax));
    sample.text += std::to_string(sample.action.logs.size());
    sample.action.has_timers = random_.happens(500);
    if (sample.action.has_timers) sample.text += " with timers";
    return sample;
  }

  // No two logs share a term, so they can't violate Log Matching.
  Sample cluster_with_logs() {
    Sample sample{"cluster", {.verb = Verb::kCluster}};
    std::uint64_t term = 0;
    sample.action.logs.resize(1 + random_.below(kNodesMax));
    for (GivenLog& log : sample.action.logs) {
      sample.text += " [";
      log.resize(random_.below(4));
      ++term;
      for (GivenEntry& entry : log) {
        term += random_.below(2);
        entry.term = term;
        sample.text += " " + std::to_string(term);
        if (!random_.happens(500)) continue;
        entry.value = name();
        sample.text += ":" + entry.value;
      }
      sample.text += "]";
    }
    sample.action.key = kGivenKey;
    if (random_.happens(500)) {
      sample.action.key = name();
      sample.text += " for " + sample.action.key;
    }
    return sample;
  }

  Random random_;
};

TEST(a_random_command_means_what_it_was_made_of) {
  for_each_seed(2000, [](std::uint64_t seed) {
    const Sample sample = Sampler(seed).draw();

    ASSERT_EQUAL("", mistake_in(sample.text));
    CPPUNIT_ASSERT_MESSAGE(
        sample.text,
        sample.action == std::get<Action>(parse(sample.text, kLastStage)));
  });
}

TEST(a_damaged_command_is_explained_or_keeps_within_the_limits) {
  const std::string bytes("09 []:;#-sm\t\n\0\x1b\xff", 16);
  for_each_seed(5000, [&](std::uint64_t seed) {
    Random random({seed, 1});
    std::string line = Sampler(seed).draw().text;
    for (auto count = 1 + random.below(3); count > 0; --count) {
      line.replace(random.below(line.size() + 1),
                   random.below(3),
                   random.below(3),
                   bytes[random.below(bytes.size())]);
    }

    for (const std::string& command : commands_in(line)) {
      const auto parsed = parse(command, kLastStage);
      if (const auto* mistake = std::get_if<Mistake>(&parsed)) {
        CPPUNIT_ASSERT(!mistake->text.empty());
        for (const char letter : mistake->text) {
          CPPUNIT_ASSERT(letter == '\n' || (letter >= ' ' && letter <= '~'));
        }
        continue;
      }
      const Action& action = std::get<Action>(parsed);
      const std::set<NodeId> ids(action.nodes.begin(), action.nodes.end());
      ASSERT_EQUAL(ids.size(), action.nodes.size());
      for (const NodeId id : ids) CPPUNIT_ASSERT(id >= 1 && id <= kNodesMax);
      CPPUNIT_ASSERT(action.logs.size() <= kNodesMax);
      ASSERT_EQUAL(action.verb == Verb::kCluster, !action.logs.empty());
      CPPUNIT_ASSERT(action.time_ms <= 60'000);
    }
  });
}

TEST(each_example_of_the_help_is_right_from_its_first_stage_on) {
  for (const Usage& usage : usages_in(kLastStage)) {
    const std::string example(usage.example);

    ASSERT_EQUAL("", mistake_in(example, usage.first_stage));
    CPPUNIT_ASSERT(std::get<Action>(parse(example, kLastStage)).verb ==
                   usage.verb);
    if (usage.first_stage == 2) continue;  // the playground's first stage
    const std::string needs =
        "needs stage " + std::to_string(usage.first_stage);
    CPPUNIT_ASSERT(mistake_in(example, usage.first_stage - 1).contains(needs));
  }
}

TEST(each_command_has_details_in_each_of_its_stages) {
  for (int stage = 2; stage <= kLastStage; ++stage) {
    for (const Usage& usage : usages_in(stage)) {
      CPPUNIT_ASSERT_MESSAGE(std::string(usage.form),
                             !details_of(usage.verb, stage).empty());
    }
  }
}

TEST(details_say_only_what_holds_in_the_stage) {
  ASSERT_EQUAL(
      "A node that runs is killed first.\n"
      "Nodes have no disks, so a restart empties them.",
      details_of(Verb::kRestart, 2));
  ASSERT_EQUAL(
      "A node that runs is killed first.\n"
      "A node keeps only what its disk has.",
      details_of(Verb::kRestart, 3));
}

TEST(a_line_has_commands_and_a_comment) {
  ASSERT_EQUAL(Texts({"kill 1 2", "put a b"}),
               commands_in("  kill \t1, 2;; put  a b ; # restart 1; heal\n"));
  ASSERT_EQUAL(Texts(), commands_in(" ; "));
  ASSERT_EQUAL(Texts({"get ??"}), commands_in("get ü"));
  ASSERT_EQUAL(Texts({"kill??1"}), commands_in("kill\u00a01"));
}

TEST(a_character_outside_ascii_is_refused_with_its_place) {
  const auto parsed = parse(commands_in("cut 1–3").at(0), 6);

  ASSERT_EQUAL(
      "A command takes only ASCII. Retype what stands at ?? in: cut 1??3",
      std::get<Mistake>(parsed).text);
}

TEST(a_typo_or_a_synonym_leads_to_the_command) {
  const std::pair<std::string, std::string> guesses[] = {
      {"kil", "kill"},
      {"Kill", "kill"},
      {"restrat", "restart"},
      {"nominatee", "nominate"},
      {"wype", "wipe"},
      {"timeout", "nominate"},
      {"set", "put"},
      {"status", "show"},
      {"thaw", "heal"},
  };
  for (const auto& [typed, meant] : guesses) {
    ASSERT_EQUAL(
        "There is no command \"" + typed + "\". Did you mean " + meant + "?",
        mistake_in(typed + " 1"));
  }
}

TEST(freeze_names_the_commands_to_use_instead) {
  for (const char* command : {"freeze 2", "Freeze", "freez 2 3", "pause 2"}) {
    CPPUNIT_ASSERT_MESSAGE(
        command,
        mistake_in(command, /*stage=*/5).ends_with("cut 2, and later heal 2"));
  }
}

TEST(no_command_of_a_later_stage_is_suggested) {
  ASSERT_EQUAL("There is no command \"timeout\". Type help for a list.",
               mistake_in("timeout 1", /*stage=*/5));
}

TEST(a_mistake_names_the_wrong_word_and_gives_an_example) {
  ASSERT_EQUAL("Expected a value after \"color\".\nFor example: put color red",
               mistake_in("put color"));
  ASSERT_EQUAL(
      "Expected a node's id from the table, not \"leader\".\n"
      "For example: kill 2 3",
      mistake_in("kill leader"));
  ASSERT_EQUAL(
      "Expected a time with its unit, from 1ms to 60s, not \"3\".\n"
      "For example: wait 3s",
      mistake_in("wait 3"));
  ASSERT_EQUAL(
      "Expected the end of the command, not \"3\".\nFor example: cut 1 to 3",
      mistake_in("cut 1 2 3"));
  ASSERT_EQUAL("Node 1 is named twice.\nFor example: cut 1 to 3",
               mistake_in("cut 1 1"));
}

TEST(show_lists_the_facts_of_its_stage) {
  ASSERT_EQUAL(
      "This stage can show: leaders, store, log, commit.\n"
      "For example: show store at 2",
      mistake_in("show term", /*stage=*/3));
}

TEST(a_number_that_overflows_is_a_mistake) {
  CPPUNIT_ASSERT(!mistake_in("kill 18446744073709551617").empty());
  CPPUNIT_ASSERT(!mistake_in("wait 18446744073709552s").empty());
}

TEST(given_logs_must_be_possible) {
  CPPUNIT_ASSERT(mistake_in("cluster [2 1]").starts_with("The terms in a log"));
  CPPUNIT_ASSERT(mistake_in("cluster [1:a] [1:b]").starts_with("Two logs"));
  CPPUNIT_ASSERT(mistake_in("cluster [1 3] [2 3]").starts_with("Two logs"));
  ASSERT_EQUAL("", mistake_in("cluster [1 2:a 4] [1 3:b] []"));
}

}  // namespace raft::language_test
