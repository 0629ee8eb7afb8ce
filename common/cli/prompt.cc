#include "common/cli/prompt.h"

#include <algorithm>
#include <cerrno>
#include <clocale>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <cwchar>
#include <histedit.h>
#include <iostream>
#include <langinfo.h>
#include <memory>
#include <optional>
#include <sstream>
#include <sys/stat.h>
#include <unistd.h>
#include <utility>
#include <vector>

#include "common/files/text_file.h"
#include "common/result.h"

namespace raft {
namespace {

constexpr int kHistoryLines = 1000;

// Reads the next line, and returns it without its newline; nothing at the end.
using NextLine = std::function<std::optional<std::string>()>;

// What is no terminal.
std::optional<std::string> read_plain_line(bool is_first) {
  std::string line;
  if (!std::getline(std::cin, line)) return std::nullopt;
  // Commands may come from a file, and that from Windows.
  if (line.ends_with('\r')) line.pop_back();
  const bool is_marked = is_first && line.starts_with(kByteOrderMark);
  return is_marked ? line.substr(std::strlen(kByteOrderMark)) : line;
}

// libedit reads characters by the locale, and drops all that the locale lacks.
// A program starts in the C locale, which has ASCII only. Keys and values are
// UTF-8, also on a bare machine, where the user has no locale.
void use_utf8() {
  std::setlocale(LC_CTYPE, "");
  if (nl_langinfo(CODESET) == std::string("UTF-8")) return;
  std::setlocale(LC_CTYPE, "C.UTF-8");
}

class EditedLines {
 public:
  EditedLines(const std::string& prompt, std::vector<std::string> completions)
      : prompt_(prompt),
        completions_(std::move(completions)),
        editor_(el_init("client", stdin, stdout, stderr)),
        history_(history_init()) {
    el_set(editor_, EL_CLIENTDATA, this);
    el_set(editor_, EL_PROMPT, &EditedLines::prompt);
    el_set(editor_, EL_EDITOR, "emacs");
    el_set(editor_, EL_SIGNAL, 1);
    el_set(editor_, EL_HIST, ::history, history_);
    // Not el_set(), which would leak copies of both texts.
    el_wset(
        editor_, EL_ADDFN, L"complete", L"a command", &EditedLines::complete);
    el_set(editor_, EL_BIND, "\t", "complete", nullptr);
    HistEvent event;
    ::history(history_, &event, H_SETSIZE, kHistoryLines);
    ::history(history_, &event, H_SETUNIQUE, 1);
    const char* home = std::getenv("HOME");
    if (home != nullptr && *home != '\0') {
      file_ = std::string(home) + "/.raft_client_history";
      ::history(history_, &event, H_LOAD, file_.c_str());
    }
  }

  ~EditedLines() {
    HistEvent event;
    if (!file_.empty()) {
      // Values may be secret, so only the owner may read the file.
      const mode_t before = umask(077);
      if (::history(history_, &event, H_SAVE, file_.c_str()) < 0) {
        std::fprintf(stderr,
                     "error: cannot save the history in %s: %s\n",
                     file_.c_str(),
                     std::strerror(errno));
      }
      umask(before);
    }
    history_end(history_);
    el_end(editor_);
  }

  EditedLines(const EditedLines&) = delete;
  EditedLines& operator=(const EditedLines&) = delete;

  std::optional<std::string> next() {
    int length = 0;
    const char* line = el_gets(editor_, &length);
    if (line == nullptr || length <= 0) {
      std::printf("\n");
      return std::nullopt;
    }
    std::string result(line, static_cast<std::size_t>(length));
    if (result.back() == '\n') result.pop_back();
    HistEvent event;
    if (!result.empty()) ::history(history_, &event, H_ENTER, result.c_str());
    return result;
  }

 private:
  static EditedLines& self(EditLine* editor) {
    void* data = nullptr;
    el_get(editor, EL_CLIENTDATA, &data);
    return *static_cast<EditedLines*>(data);
  }

  static char* prompt(EditLine* editor) { return self(editor).prompt_.data(); }

  // Tab: completes the command's name, or lists the possible ones.
  static unsigned char complete(EditLine* editor, wint_t /*character*/) {
    const LineInfo* line = el_line(editor);
    const std::string typed(line->buffer, line->cursor);
    std::vector<std::string> fitting;
    for (const std::string& word : self(editor).completions_) {
      if (word.starts_with(typed)) fitting.push_back(word);
    }
    if (fitting.empty()) return CC_ERROR;
    if (fitting.size() == 1) {
      const std::string rest = fitting.front().substr(typed.size()) + " ";
      return el_insertstr(editor, rest.c_str()) == 0 ? CC_REFRESH : CC_ERROR;
    }
    std::printf("\n");
    for (const std::string& word : fitting) std::printf("%s  ", word.c_str());
    std::printf("\n");
    return CC_REDISPLAY;
  }

  std::string prompt_;
  const std::vector<std::string> completions_;
  EditLine* editor_;
  History* history_;
  std::string file_;
};

// The words of `line`, after quotes and backslashes are resolved; nothing when
// a quote is not closed.
std::optional<std::vector<std::string>> words_of(const std::string& line) {
  Tokenizer* tokenizer = tok_init(nullptr);
  int count = 0;
  const char** words = nullptr;
  const int status = tok_str(tokenizer, line.c_str(), &count, &words);
  std::optional<std::vector<std::string>> result;
  if (status == 0) result.emplace(words, words + count);
  tok_end(tokenizer);
  return result;
}

// The same, but what follows "run" or "ask" is one word, as it stands: its
// quotes and blanks are for the servers' program. Options come before.
std::optional<std::vector<std::string>> command_in(const std::string& line) {
  std::istringstream rest(line);
  std::vector<std::string> words;
  std::string word;
  while (rest >> word && word.starts_with("--")) {
    if (word != "--") words.push_back(word);
  }
  if (word != "run" && word != "ask") return words_of(line);
  words.insert(words.end(), {"--", word});
  if (std::getline(rest >> std::ws, word)) words.push_back(word);
  return words;
}

void print_help(const std::vector<CommandSpec>& commands) {
  for (const CommandSpec& command : commands) {
    std::printf("  %-8s %-15s %s\n",
                command.name.c_str(),
                command.argument.c_str(),
                command.help.c_str());
  }
  std::printf("  %-8s %-15s %s\n", "help", "", "print this list");
  std::printf("  %-8s %-15s %s\n", "exit", "", "leave (or Ctrl-D)");
  std::printf(
      "Options are those of the command line: get k --json\n"
      "Quote a word that has spaces or quotes in it, as in a shell:\n"
      "  put c '{\"port\": 80}'\n");
}

NextLine open_lines(const std::string& stage,
                    const std::vector<std::string>& servers,
                    const std::vector<CommandSpec>& commands) {
  if (!isatty(STDIN_FILENO)) {
    return [is_first = true]() mutable {
      return read_plain_line(std::exchange(is_first, false));
    };
  }
  const std::string others =
      servers.size() > 1
          ? " and " + std::to_string(servers.size() - 1) + " more"
          : "";
  std::printf("%s at %s%s; \"help\" lists the commands\n",
              stage.c_str(),
              servers.front().c_str(),
              others.c_str());
  use_utf8();
  std::vector<std::string> completions = {"help", "exit"};
  for (const CommandSpec& command : commands) {
    completions.push_back(command.name);
  }
  return [lines = std::make_shared<EditedLines>("raft> ", completions)] {
    return lines->next();
  };
}

// The command in `words`, unless it is only possible on the command line.
Result<ClientOptions> read_command(const std::string& stage,
                                   const std::vector<std::string>& words,
                                   const ClientOptions& options) {
  auto command = parse_command(stage, typed_words(stage, words), options);
  if (!command) return command;
  if (command->command.front() == "bench") {
    return failure("bench is for the command line, not for the prompt");
  }
  if (command->value_file == "-") {
    return failure("the prompt itself reads stdin");
  }
  if (!command->value_file.empty()) {
    const auto value = read_value(command->value_file);
    if (!value) return tl::make_unexpected(value.error());
    command->command.back() = *value;
  }
  return command;
}

}  // namespace

int run_prompt(const std::string& stage,
               const ClientOptions& options,
               const std::function<void(const ClientOptions&)>& run) {
  std::vector<CommandSpec> commands = client_commands(stage);
  std::erase_if(commands,
                [](const CommandSpec& spec) { return spec.name == "bench"; });
  const auto next_line = open_lines(stage, options.servers, commands);
  while (const auto line = next_line()) {
    if (line->find('\0') != std::string::npos) {
      std::fprintf(stderr,
                   "error: a NUL is in the line; nothing was sent. If the file "
                   "is UTF-16, save it as UTF-8\n");
      continue;
    }
    const auto words = command_in(*line);
    if (!words) {
      std::fprintf(stderr, "error: a quote is not closed; nothing was sent\n");
      continue;
    }
    if (words->empty()) continue;
    if (words->front() == "exit") break;
    if (words->front() == "help" || words->front() == "--help") {
      print_help(commands);
      continue;
    }
    const auto command = read_command(stage, *words, options);
    if (command) {
      run(*command);
    } else {
      std::fprintf(stderr,
                   "error: %s; nothing was sent\n",
                   command.error().message.c_str());
    }
  }
  return exit_status(Outcome::kDone);
}

}  // namespace raft
