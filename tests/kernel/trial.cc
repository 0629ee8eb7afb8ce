#include "tests/kernel/trial.h"

#include <algorithm>
#include <array>
#include <cppunit/TestAssert.h>
#include <cstdio>
#include <cstdlib>
#include <random>
#include <utility>
#include <vector>

#include "common/check.h"
#include "tests/kernel/sandbox.h"

namespace raft::simulated {
namespace {

constexpr unsigned kTrials = 1000;
constexpr int kShrinksMax = 300;
constexpr std::size_t kTraceLinesMax = 14;
// A shortened trace keeps this many of its first lines.
constexpr std::size_t kFirstLines = 4;

// The text of each Rule, in the enum's order.
constexpr std::array kRules = {
    "Bytes arrive whole, once and in order.",
    "Each line is returned once, unchanged, as soon as it has arrived.",
    "The kernel gets the caller's address, whatever its size.",
    "Nothing goes on past the deadline, and no timeout comes before it.",
    "A thread sleeps until the event that it needs. It neither spins nor naps.",
    "An event loop's handler never sleeps, and is fair to all clients.",
    "Only a descriptor's owner closes or changes it, and none leaks.",
    "The result tells the truth: success, or the real cause of a failure.",
    "The process survives whatever the peer does.",
    "No round trip is wasted.",
    "A call is sent again exactly when a kept connection has broken.",
    "A connection is kept until it breaks, or brings a status other than 200.",
};

using Draws = std::vector<std::size_t>;

struct Run {
  Draws draws = {};
  std::vector<std::string> trace = {};
  std::optional<Rule> rule = {};
  std::string why = {};
  bool is_complete = false;  // neither broken() nor pass() has ended it
};

// What the sandbox leaves for its parent, even if it crashes.
struct Record {
  unsigned seed;  // `seed` and `draws` are those of the last trial
  std::array<std::size_t, 1024> draws;
  std::size_t count;
  std::array<std::array<char, 160>, kTraceLinesMax> last_lines;  // a ring
  std::size_t lines;
  std::array<char, 8192> report;
};

Run run;
std::optional<Draws> script;  // draws to replay; all further draws are 0
std::mt19937 random_bits;

Record& record() {
  static Record* const shared = static_cast<Record*>(share(sizeof(Record)));
  return *shared;
}

bool fails(void (*trial)()) {
  run = {};
  record().count = record().lines = 0;
  attempt([trial] {
    trial();
    run.is_complete = true;
  });
  return run.rule.has_value();
}

// Drops and lowers draws for as long as the same rule breaks.
Run shrunk(void (*trial)(), Run best) {
  int budget = kShrinksMax;
  const auto improves = [&](Draws draws) {
    script = std::move(draws);
    renew_time_limit();
    if (--budget < 0 || !fails(trial) || run.rule != best.rule) return false;
    const auto size_of = [](const Run& one) {
      return std::pair(one.draws.size(), one.draws);
    };
    if (size_of(run) >= size_of(best)) return false;
    best = run;
    return true;
  };
  for (bool has_improved = true; std::exchange(has_improved, false);) {
    for (std::size_t i = 0; i < best.draws.size(); ++i) {
      if (best.draws[i] == 0) continue;
      Draws zero = best.draws, lower = zero, fewer = zero;
      zero[i] = 0;
      --lower[i];
      fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(i));
      has_improved |= improves(zero) || improves(lower) || improves(fewer);
    }
  }
  return best;
}

std::string report_of(const Run& failed) {
  std::string text = "This rule is broken: ";
  text += kRules.at(static_cast<std::size_t>(*failed.rule));
  text += "\nThe calls (seed " + std::to_string(record().seed) + "):\n";
  const std::size_t size = failed.trace.size();
  for (std::size_t i = 0; i < size; ++i) {
    if (i < kFirstLines || i + kTraceLinesMax >= size + kFirstLines) {
      text += failed.trace[i] + "\n";
    } else if (i == kFirstLines) {
      text += "    ... " + std::to_string(size - kTraceLinesMax) + " more\n";
    }
  }
  return text + failed.why + "\n";
}

std::string report_of_crash() {
  const Record& left = record();
  std::string text =
      "The last calls (seed " + std::to_string(left.seed) + "):\n";
  const std::size_t first = left.lines - std::min(left.lines, kTraceLinesMax);
  for (std::size_t i = first; i < left.lines; ++i) {
    text.append(left.last_lines[i % kTraceLinesMax].data()).append("\n");
  }
  return text + "Your function gets no further:\n";
}

// Runs trials until one fails, shrinks it, and leaves its report in record().
// Leaves no report if all trials pass.
void search(void (*trial)()) {
  const char* const chosen = std::getenv("SEED");
  const auto first = static_cast<unsigned>(chosen ? std::atoi(chosen) : 0);
  script.reset();
  for (unsigned seed = first; seed != first + kTrials; ++seed) {
    record().seed = seed;
    random_bits.seed(seed);
    renew_time_limit();
    if (!fails(trial)) continue;
    const Run least = shrunk(trial, run);
    Record& left = record();
    std::ranges::copy(least.draws, left.draws.begin());
    left.count = least.draws.size();
    report_of(least).copy(left.report.data(), left.report.size() - 1);
    return;
  }
}

}  // namespace

Verdict judge(void (*trial)()) {
  record() = {};
  std::string missing;
  const End end = run_in_sandbox([trial] { search(trial); }, missing);
  if (end == End::kLeftTheModel) return {Verdict::kNotJudged, missing};
  if (end == End::kCrashed) return {Verdict::kCrashed, report_of_crash()};
  const std::string report = record().report.data();
  return {.kind = report.empty() ? Verdict::kKept : Verdict::kBroken,
          .report = report};
}

void run_trials(void (*trial)()) {
  auto [kind, report] = judge(trial);
  if (kind == Verdict::kKept) return;
  const auto abstain = [](const std::string& why) {
    std::fprintf(stderr, "\nNo verdict: %s.\n", why.c_str());
  };
  if (kind == Verdict::kNotJudged) {
    return abstain("the simulated kernel cannot simulate " + report);
  }
  if (kind == Verdict::kCrashed) {
    std::fprintf(stderr, "\nerror: %s", report.c_str());
  }
  script.emplace(record().draws.data(), record().draws.data() + record().count);
  const bool fails_again = fails(trial);
  if (kind == Verdict::kCrashed) {
    if (!fails_again) {
      return abstain(
          "in one simulated world your function took over a second, or crashed "
          "only once, so the later worlds were not tried");
    }
    report = report_of(run);
  } else if (run.is_complete) {
    report.back() = ' ';
    report +=
        "In a new process, the same calls are right: does a static variable "
        "keep something from an earlier call?\n";
  }
  std::fprintf(stderr, "\nerror: %s", report.c_str());
  CPPUNIT_FAIL("a rule is broken");
}

std::size_t draw(std::size_t count) {
  const std::size_t at = run.draws.size();
  std::size_t bits = 0;
  if (!script) bits = random_bits();
  if (script && at < script->size()) bits = (*script)[at];
  CHECK(at < record().draws.size());
  record().count = at + 1;
  return record().draws[at] = run.draws.emplace_back(bits % count);
}

void trace(const std::string& line) {
  run.trace.push_back(line);
  auto& kept = record().last_lines[record().lines++ % kTraceLinesMax];
  kept[line.copy(kept.data(), kept.size() - 1)] = '\0';
}

std::string shown(std::string_view bytes) {
  constexpr std::size_t kBytesMax = 24;
  std::string text = "\"";
  for (const char byte : bytes.substr(0, kBytesMax)) {
    std::array<char, 8> code = {byte};
    if (byte < ' ' || byte > '~') {
      std::snprintf(code.data(), code.size(), "\\x%02x", byte & 0xff);
    }
    text += byte == '\n' ? "\\n" : byte == '\r' ? "\\r" : code.data();
  }
  if (bytes.size() <= kBytesMax) return text + '"';
  return text + "\"... (" + std::to_string(bytes.size()) + " bytes)";
}

void broken(Rule rule, const std::string& why) {
  run.rule = rule;
  run.why = why;
  pass();
}

void pass() {
  abandon();
}

void on_another_thread(const std::function<void()>& job) {
  run_on_second_thread([&job] { attempt(job); });
  if (run.rule) pass();
}

}  // namespace raft::simulated
