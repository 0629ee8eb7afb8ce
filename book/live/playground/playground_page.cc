// The WebAssembly entry points of the playground's engine. engine.js calls the
// functions marked FOR_PAGE, and implements the one marked OF_PAGE. This file
// also implements the dry runs of learn/playground/rehearsal.h for a web page.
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

std::string page_text;  // the page's argument for the next call
Step noted_step = kNoStep;

// Within one step, a learner's function takes a few thousand branches.
constexpr std::uint32_t kBranchesMax = 20'000'000;
constexpr char kEndlessLoop[] =
    "is stopped: one of its functions does not return.";
std::uint32_t branches = 0;

}  // namespace

// The compiler inserts a call of this at each branch of a learner's function:
// see COUNTED in book/write/page/compiler.js. So an endless loop ends at the
// same point in each run, and takes down only its node.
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

// Resizes `page_text` and returns its address, so that the page can fill it.
FOR_PAGE("room") char* room(std::size_t size) {
  page_text.resize(size);
  return page_text.data();
}

// Runs the line of commands in `page_text`, and sends the reports to the page.
FOR_PAGE("answer") void answer() {
  static Conversation conversation;
  tell(conversation.answer(std::exchange(page_text, {})));
}

}  // namespace raft::playground
