#include "tests/sim/counterexample.h"

#include <algorithm>
#include <cctype>
#include <sstream>
#include <sys/mman.h>

#include "common/check.h"
#include "tests/sim/message_kind.h"
#include "tests/sim/narrator.h"
#include "tests/support/death.h"

namespace raft {
namespace {

constexpr std::size_t kColumns = 80;
constexpr std::size_t kEventsOfShortStory = 14;
constexpr std::size_t kEventsShownMax = 24;
constexpr std::size_t kPageBytes = 65'536;  // far more than a page needs

std::string capitalized(std::string sentence) {
  sentence[0] = static_cast<char>(std::toupper(sentence[0]));
  return sentence;
}

// Breaks `text` into lines. The first begins with `label`, and the others are
// indented as far.
std::string paragraph(const std::string& text, const std::string& label = "") {
  std::istringstream words(text);
  std::string lines;
  std::string line;
  for (std::string word; words >> word;) {
    if (!line.empty() && label.size() + line.size() + word.size() >= kColumns) {
      lines += line + "\n" + std::string(label.size(), ' ');
      line.clear();
    }
    line += line.empty() ? word : " " + word;
  }
  return label + lines + line + "\n";
}

// What is special about the whole run, and so is no event.
std::string setting_of(const Sim& sim) {
  const FaultPlan& plan = sim.fault_plan();
  std::string text = "The cluster has " + std::to_string(plan.nodes) +
                     (plan.nodes == 1 ? " node." : " nodes.");
  if (plan.newcomers > 0) {
    std::set<NodeId> founders;
    for (NodeId id = 1; id <= plan.nodes - plan.newcomers; ++id)
      founders.insert(id);
    text += " The first configuration has only " + node_names(founders) + ".";
  }
  const auto add_if = [&](bool is_so, const char* sentence) {
    if (is_so) text += std::string(" ") + sentence;
  };
  const NetworkWeather& network = plan.network;
  add_if(plan.old_terms > 0, "Earlier leaders have left entries in the logs.");
  add_if(network.loss > 0, "Some messages are lost.");
  add_if(network.duplication > 0, "Some messages arrive twice.");
  add_if(network.delay_max * plan.speedup > 1'000,
         "Messages are slow, and overtake each other.");
  add_if(network.straying > 0, "Some messages arrive very late.");
  if (const auto kind = sim.late_kind()) {
    text += " Many " + kind_names()[*kind] + " messages arrive very late.";
  }
  add_if(plan.message_bytes_max < 1'000,
         "A message carries only an entry or two.");
  add_if(plan.disk_delay_max > 0, "The disks are slow.");
  add_if(plan.has_power_loss, "A crash may lose what is not synced.");
  add_if(plan.drift > 0, "The clocks run at different speeds.");
  return text;
}

// Where a long story begins: at an election, and no later than at the one whose
// leader is in office when the violation's subject first appears.
std::size_t first_event_told(const std::vector<Story::Event>& events) {
  std::size_t first = 0;
  for (std::size_t i = 0; i < events.size(); ++i) {
    const bool is_short = events.size() - first <= kEventsOfShortStory;
    if (is_short || events[i].topic == Story::Topic::kSubject) break;
    if (events[i].topic == Story::Topic::kElection) first = i;
  }
  if (events.size() - first <= kEventsShownMax) return first;
  return events.size() - kEventsShownMax;
}

std::string line_of(const Story::Event& event) {
  return paragraph(capitalized(event.sentence),
                   "  " + seconds_in(event.at) + "  ");
}

std::string events_and_logs_of(const Story& story) {
  const std::size_t first = first_event_told(story.events);
  std::string text;
  if (first > 0) text = "  (Earlier events are left out.)\n";
  // The reader must know how the links are at the beginning.
  std::string links;
  for (std::size_t i = 0; i < first; ++i) {
    const Story::Event& event = story.events[i];
    if (event.topic == Story::Topic::kLinks) links = line_of(event);
  }
  text += links;
  for (std::size_t i = first; i < story.events.size(); ++i) {
    text += line_of(story.events[i]);
  }
  return text + "\n" + story.logs;
}

// The entry whose write the impossible get contradicts. 0 if there is none.
Index entry_of_evidence(const Sim& sim, const ClientHistory& evidence) {
  if (evidence.size() < 2) return 0;
  const ClientOperation& contradicted = evidence[evidence.size() - 2];
  for (const ClientOperation& put : sim.history()) {
    const bool is_its_put = !put.is_get && put.key == contradicted.key &&
                            put.value == contradicted.value;
    if (!is_its_put) continue;
    const auto entry =
        std::ranges::find(sim.committed(), put.command, &Entry::command);
    return entry == sim.committed().end() ? 0 : entry->index;
  }
  return 0;
}

// Only the end of a run shows what its violation is about, so this runs it.
ViolationSubject subject_of(const Failure& failure) {
  if (!failure.violation.breaks_guarantee()) return {};
  Sim sim(failure.options);
  try {
    run_and_judge(sim);
  } catch (Violation& violation) {
    ViolationSubject& subject = violation.subject;
    if (subject.index == 0)
      subject.index = entry_of_evidence(sim, subject.operations);
    return subject;
  }
  return {};
}

// Keeps the story so far in `page`, as a C string of at most kPageBytes.
void narrate(const Failure& failure, char* page) {
  limit_time_of_run(failure.options);
  const ViolationSubject subject = subject_of(failure);
  Sim sim(failure.options);
  const std::string setting = paragraph(setting_of(sim)) + "\n";
  Narrator narrator(sim, subject, [&](const Story& story) {
    const std::string text = setting + events_and_logs_of(story);
    page[text.copy(page, kPageBytes - 1)] = '\0';
  });
  sim.let_watch(narrator);
  try {
    sim.run();
  } catch (const Violation&) {
    // The caller knows it, and the page is complete.
  }
}

// The child may die, so it writes into memory that both processes share.
std::string story_of(const Failure& failure) {
  void* shared = ::mmap(nullptr,
                        kPageBytes,
                        PROT_READ | PROT_WRITE,
                        MAP_SHARED | MAP_ANONYMOUS,
                        -1,
                        0);
  CHECK(shared != MAP_FAILED);
  char* page = static_cast<char*>(shared);
  std::fflush(nullptr);  // or the child may print it again
  death_message([&] { narrate(failure, page); });
  std::string story = page;
  ::munmap(shared, kPageBytes);
  return story;
}

std::string meaning_of(const Violation& violation) {
  if (const auto* guarantee = guarantees::find(violation.property)) {
    return "The guarantee: " + std::string(guarantee->meaning);
  }
  if (violation.property == kEndless) return "A real node would hang.";
  return "No guarantee was violated up to then, and the assertion may hold "
         "only for the course's design. If your change makes it wrong, correct "
         "it, and search again.";
}

}  // namespace

std::string counterexample(const Failure& failure) {
  const Violation& violation = failure.violation;
  return paragraph(verdict_of(failure.options.seed, violation) + ": " +
                   violation.detail + ".") +
         paragraph(meaning_of(violation)) + "\n" + story_of(failure) +
         "\nReplay it, and add --trace to see every message:\n"
         "  bazel run //" RAFT_STAGE ":sim -- --no-shrink " +
         text_of(failure.options) + "\n";
}

}  // namespace raft
