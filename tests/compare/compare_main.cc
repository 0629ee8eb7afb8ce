// Plays failure scenarios ("stories", see story.h) on two stages, and prints
// their steps and outcomes side by side:
//
//   bazel run //tests:compare -- 5 6                all whose outcomes differ
//   bazel run //tests:compare -- 5 6 leader-dies    one story
//   bazel run //tests:compare -- --table            the table in README.md
#include <algorithm>
#include <cppunit/Exception.h>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <future>
#include <span>
#include <string>
#include <vector>

#include "common/program/options.h"
#include "tests/compare/story.h"

namespace raft {
namespace {

using Outcome = Story::Outcome;

// The result of playing a story on one stage.
struct StoryRun {
  std::vector<std::string> steps = {};
  Outcome outcome = Outcome::kDoesNotApply;
  std::string trace = {};  // the trace's path; empty if the stage writes none
};

[[noreturn]] void exit_with_usage(const std::string& why) {
  std::fprintf(stderr,
               "error: %s\nusage: compare STAGE STAGE [STORY]\n"
               "       compare --table\n"
               "STAGE is a number from 0 on. These are the stories:\n",
               why.c_str());
  for (const Story& story : stories()) {
    std::fprintf(
        stderr, "  %-14s %s\n", story.name.c_str(), story.event.c_str());
  }
  std::exit(2);
}

std::string stage_named(const std::string& word) {
  for (const std::string& stage : stages()) {
    if (word == stage || word == std::to_string(stage_number(stage))) {
      return stage;
    }
  }
  exit_with_usage("there is no stage \"" + word + "\"");
}

Outcome declared(const Story& story, const std::string& stage) {
  return story.declared.at(static_cast<std::size_t>(stage_number(stage)));
}

StoryRun play(const Story& story,
              const std::string& stage,
              const std::string& directory) {
  StoryRun result{.trace = directory + "/" + stage + "-" + story.name};
  StoryCluster cluster(stage, result.trace, [&](const std::string& step) {
    result.steps.push_back(step);
  });
  result.outcome = story.play(cluster);
  if (!std::filesystem::exists(result.trace)) result.trace.clear();
  return result;
}

void print(const std::string& label, const std::string& text) {
  std::printf("  %-9s %s\n", label.c_str(), text.c_str());
}

// Prints two lists of steps as a diff: a step that both stages have appears
// once.
void print_steps(std::span<const std::string> left,
                 std::span<const std::string> right,
                 const std::string& left_name,
                 const std::string& right_name) {
  while (!left.empty() || !right.empty()) {
    const auto in_right =
        left.empty() ? right.end() : std::ranges::find(right, left.front());
    if (in_right == right.end() && !left.empty()) {
      print(left_name, left.front());
      left = left.subspan(1);
    } else if (left.empty() || in_right != right.begin()) {
      print(right_name, right.front());
      right = right.subspan(1);
    } else {
      print("both", left.front());
      left = left.subspan(1);
      right = right.subspan(1);
    }
  }
}

void compare(const Story& story,
             const std::string& left_stage,
             const std::string& right_stage,
             const std::string& directory) {
  std::printf("%s\n\n", story.event.c_str());
  std::fflush(stdout);
  auto left_future = std::async(
      std::launch::async, [&] { return play(story, left_stage, directory); });
  const StoryRun right = play(story, right_stage, directory);
  const StoryRun left = left_future.get();

  const std::string left_name =
      "stage " + std::to_string(stage_number(left_stage));
  const std::string right_name =
      "stage " + std::to_string(stage_number(right_stage));
  print_steps(left.steps, right.steps, left_name, right_name);
  std::printf("\n");
  print(left_name, name_of(left.outcome));
  print(right_name, name_of(right.outcome));
  for (const std::string& trace : {left.trace, right.trace}) {
    if (trace.empty()) continue;
    print("trace", "bazel run //tools:timeline -- " + trace);
  }
  std::printf("\n");
}

int run(const std::vector<std::string>& words) {
  if (stages().empty()) {
    exit_with_usage(
        "this directory has no stage's server. Start this program with "
        "`bazel run //tests:compare --`");
  }
  if (words == std::vector<std::string>{"--table"}) {
    std::printf("%s", table().c_str());
    return 0;
  }
  if (words.size() < 2 || words.size() > 3)
    exit_with_usage("two stages are needed");
  const std::string left = stage_named(words[0]);
  const std::string right = stage_named(words[1]);
  std::vector<const Story*> wanted;
  for (const Story& story : stories()) {
    const bool is_wanted =
        words.size() == 3 ? story.name == words[2]
                          : declared(story, left) != declared(story, right);
    if (is_wanted) wanted.push_back(&story);
  }
  if (wanted.empty() && words.size() == 3) {
    exit_with_usage("there is no story \"" + words[2] + "\"");
  }
  if (wanted.empty()) std::printf("All stories end alike on these two.\n");

  // The directory is not removed, so that the user can view the traces.
  std::string directory =
      std::filesystem::temp_directory_path() / "raft-XXXXXX";
  if (mkdtemp(directory.data()) == nullptr)
    exit_with_usage("no temporary directory");
  for (const Story* story : wanted) compare(*story, left, right, directory);
  return 0;
}

}  // namespace
}  // namespace raft

int main(int argc, char** argv) {
  try {
    return raft::run({argv + 1, argv + argc});
  } catch (const CppUnit::Exception& failed) {
    std::fprintf(stderr, "error: %s\n", failed.what());
    return 1;
  }
}
