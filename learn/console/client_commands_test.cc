// Tests the command lines that the console builds for the stage's client.
#include "learn/console/client_commands.h"

#include <algorithm>
#include <iostream>
#include <iterator>
#include <random>
#include <sstream>
#include <utility>

#include "common/cli/prompt.h"
#include "common/shell_words.h"
#include "tests/support/death.h"
#include "tests/support/seeds.h"
#include "tests/support/test.h"

namespace raft {
namespace client_commands_test {

using Words = std::vector<std::string>;

const std::vector<NodeAddress> kServers = {
    {.id = 1, .client = "127.0.0.1:1", .peer = "127.0.0.1:101"},
    {.id = 2, .client = "127.0.0.1:2", .peer = "127.0.0.1:102"}};

constexpr char kStage[] = "stage8_membership";

struct Fixture : Test {
  ClientCommands commands_{/*client=*/"client", kStage};
};

// Returns the parsed options as text, so that tests can compare them.
std::string meaning_of(const ClientOptions& options) {
  std::string text = options.expect_absent ? "absent" : "";
  for (const bool flag : {options.table, options.stale, options.prefix}) {
    text += flag ? " yes" : " no";
  }
  text += " " + std::to_string(options.ttl_s);
  for (const std::string& word : options.command) text += " " + quoted(word);
  return text;
}

// Returns "error: ", the meaning_of() `words` as arguments of the client
// program, and a newline. Returns "" if the client rejects them.
std::string on_command_line(Words words) {
  words.insert(words.begin(), {"client", "--server=h:1"});
  std::vector<char*> arguments;
  for (std::string& word : words) arguments.push_back(word.data());
  // The child process reports the meaning through fatal(). After a usage error
  // it exits with status 2 instead, and so has no such message.
  return death_message([&] {
    const int count = static_cast<int>(arguments.size());
    fatal(meaning_of(parse_client_options(kStage, count, arguments.data())));
  });
}

// Like on_command_line(), but types the words at the client's prompt.
std::string at_the_prompt(const Words& words) {
  std::string line;
  for (const std::string& word : words) line += quoted(word) + " ";
  const std::istringstream input(line);
  std::streambuf* const before = std::cin.rdbuf(input.rdbuf());
  std::string meaning;
  run_prompt(kStage, {}, [&](const ClientOptions& options) {
    meaning = "error: " + meaning_of(options) + "\n";
    return 0;
  });
  std::cin.rdbuf(before);
  return meaning;
}

Words random_command(std::uint64_t seed) {
  std::istringstream list(
      "put cas get list status k v k v k v 5 -1 -- --ttl-s=5 --ttl-s --json "
      "--table --expect-absent --stale --verbose --server=h:2");
  const Words all(std::istream_iterator<std::string>(list), {});
  std::mt19937_64 random(seed);
  constexpr std::size_t kCommandNames = 5;  // they are the first words in `all`
  Words words = {all[random() % kCommandNames]};
  for (std::uint64_t more = random() % 6; more > 0; --more) {
    words.push_back(all[random() % all.size()]);
  }
  if (random() % 2 == 0) std::swap(words.front(), words.back());
  return words;
}

// A command may be typed on the command line, at the client's prompt, or in the
// console's page. Only on the command line does a key or a value that looks
// like an option need "--" before it, which typed_words() inserts.
TEST(command_means_the_same_wherever_it_is_typed) {
  constexpr std::uint64_t kSeeds = 80;
  for_each_seed(kSeeds, [&](std::uint64_t seed) {
    const Words words = random_command(seed);
    const std::string strict = on_command_line(words);
    const std::string meaning = on_command_line(typed_words(kStage, words));
    const auto page = commands_.command_line(words, kServers);

    if (!strict.empty()) CPPUNIT_ASSERT_EQUAL(strict, meaning);
    CPPUNIT_ASSERT_EQUAL(meaning, at_the_prompt(words));
    // The page's first three words are the program, --server and its value.
    CPPUNIT_ASSERT_EQUAL(
        meaning, page ? on_command_line({page->begin() + 3, page->end()}) : "");
  });
}

TEST(page_runs_no_program_and_uses_no_file) {
  CPPUNIT_ASSERT(!commands_.command_line({"put", "k", "--file=x"}, kServers));
  CPPUNIT_ASSERT(!commands_.command_line({"lock", "l", "reboot"}, kServers));
}

TEST(time_of_each_command_is_limited) {
  for (const Words& words : {Words{"get", "n"},
                             Words{"put", "n", "1"},
                             Words{"remove-member", "2"},
                             Words{"status"}}) {
    const auto line = commands_.command_line(words, kServers);

    CPPUNIT_ASSERT(line);
    CPPUNIT_ASSERT(std::ranges::find(*line, "--timeout-ms") != line->end());
  }
  // "bench" generates load, and is limited by its duration instead.
  const Words load = *commands_.command_line({"bench"}, kServers);
  CPPUNIT_ASSERT(std::ranges::find(load, "--seconds") != load.end());
}

TEST(new_member_gets_the_addresses_of_its_process) {
  const Words line = *commands_.command_line({"add-member", "2"}, kServers);

  const Words end(line.end() - 4, line.end());
  CPPUNIT_ASSERT(
      (end == Words{"add-member", "2", "127.0.0.1:2", "127.0.0.1:102"}));
}

}  // namespace client_commands_test
}  // namespace raft
