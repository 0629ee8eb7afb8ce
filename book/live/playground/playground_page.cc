// The playground's engine in a web page: engine.js calls these functions.
#include <cstdint>
#include <cstdio>
#include <string>
#include <utility>

#include "learn/playground/conversation.h"
#include "learn/web/for_page.h"

namespace raft::playground {
namespace {

// Calls perform(work), and then restores all memory. Returns the last step if
// that call has trapped, and then `page_text` is the last line that it has
// printed. Otherwise it returns a number below 0.
extern "C" OF_PAGE("rehearse") double rehearse_in_page(
    const std::function<void()>* work);

std::string page_text;  // for the next call
Step noted_step = kNoStep;

// Within one step, a learner's function takes a few thousand branches.
constexpr std::uint32_t kBranchesMax = 20'000'000;
constexpr char kEndlessLoop[] =
    "is stopped: one of its functions does not return.";
std::uint32_t branches = 0;

}  // namespace

// A learner's function calls this at each branch: see book/write/page/. So a
// loop ends at the same point in each run, and takes down only its node.
extern "C" [[gnu::used]] void __sanitizer_cov_trace_pc() {
  if (++branches < kBranchesMax) return;
  std::fputs("\n", stderr);
  std::fputs(kEndlessLoop, stderr);
  __builtin_trap();
}

void note_step(Step step) {
  noted_step = step;
  branches = 0;
}

std::optional<Death> rehearse(const std::function<void()>& work) {
  const double step = rehearse_in_page(&work);
  if (step < 0) return std::nullopt;
  return Death{
      .step = static_cast<Step>(step),
      .how = page_text == kEndlessLoop ? page_text : crash_after(page_text)};
}

FOR_PAGE("perform") void perform(const std::function<void()>* work) {
  (*work)();
}

FOR_PAGE("last_step") double last_step() {
  return static_cast<double>(noted_step);
}

// Makes room for a text of the page.
FOR_PAGE("room") char* room(std::size_t size) {
  page_text.resize(size);
  return page_text.data();
}

// The text is a line of commands.
FOR_PAGE("answer") void answer() {
  static Conversation conversation;
  tell(conversation.answer(std::exchange(page_text, {})));
}

}  // namespace raft::playground
