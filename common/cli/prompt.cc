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
#include <sys/stat.h>
#include <unistd.h>
#include <utility>
#include <vector>

#include "common/cli/command_reader.h"
#include "common/result.h"

namespace raft {
namespace {

constexpr int kHistoryLines = 1000;

// Reads a line from a stdin that is no terminal.
Result<std::string> read_plain_line(bool /*is_continuation*/) {
  std::string line;
  std::getline(std::cin, line);
  if (std::ferror(stdin) != 0) {
    return failure(std::string("cannot read stdin: ") + std::strerror(errno));
  }
  return std::cin.eof() ? line : line + '\n';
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
  explicit EditedLines(std::vector<std::string> completions)
      : completions_(std::move(completions)),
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

  // As CommandReader::NextLine.
  std::string next(bool is_continuation) {
    prompt_ = is_continuation ? "> " : "raft> ";
    int length = 0;
    const char* read = el_gets(editor_, &length);
    if (read == nullptr || length <= 0) {
      std::printf("\n");
      return "";
    }
    std::string line(read, static_cast<std::size_t>(length));
    if (line.back() == '\n') line.pop_back();
    HistEvent event;
    if (!line.empty()) ::history(history_, &event, H_ENTER, line.c_str());
    return line + '\n';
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

CommandReader::NextLine open_terminal(
    const std::string& stage,
    const std::vector<std::string>& servers,
    const std::vector<CommandSpec>& commands) {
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
  return [lines = std::make_shared<EditedLines>(completions)](
             bool is_continuation) { return lines->next(is_continuation); };
}

// The command in `words`, unless it is only possible on the command line.
Result<ClientOptions> read_command(const std::string& stage,
                                   const std::vector<std::string>& words,
                                   const ClientOptions& options) {
  if (words.front() == "exit") return failure("usage: exit");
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
    if (!value) return std::unexpected(value.error());
    command->command.back() = *value;
  }
  return command;
}

// Returns the status with which a script ends after `command` has had `status`,
// or 0 if the script goes on.
int status_for_script(const ClientOptions& command, int status) {
  const bool is_absent_key =
      command.command.front() == "get" &&
      status == exit_status(Outcome::kNotFoundOrMismatch);
  if (status != 0 && !is_absent_key) return status;
  // The next command may delete the value that could not be printed.
  const bool is_printed = std::fflush(stdout) == 0 && std::ferror(stdout) == 0;
  return exit_status(is_printed ? Outcome::kDone : Outcome::kOutputLost);
}

int refuse_command(const Error& error) {
  std::fprintf(stderr, "error: %s; nothing was sent\n", error.message.c_str());
  return exit_status(Outcome::kBadRequest);
}

}  // namespace

int run_prompt(const std::string& stage,
               const ClientOptions& options,
               const std::function<int(const ClientOptions&)>& run) {
  std::vector<CommandSpec> commands = client_commands(stage);
  std::erase_if(commands,
                [](const CommandSpec& spec) { return spec.name == "bench"; });
  const auto run_words = [&](const std::vector<std::string>& words) {
    if (words.empty()) return 0;
    if (words.front() == "help" || words.front() == "--help") {
      print_help(commands);
      return 0;
    }
    const auto command = read_command(stage, words, options);
    if (!command) return refuse_command(command.error());
    return status_for_script(*command, run(*command));
  };
  const bool is_script = !isatty(STDIN_FILENO);
  CommandReader reader(is_script
                           ? read_plain_line
                           : open_terminal(stage, options.servers, commands));
  while (const auto read = reader.next()) {
    const Result<std::vector<std::string>>& words = *read;
    if (words && *words == std::vector<std::string>{"exit"}) break;
    const int status =
        words ? run_words(*words) : refuse_command(words.error());
    if (status != 0 && is_script) {
      std::fprintf(stderr,
                   "error: stopped at line %zu; no later command was run\n",
                   reader.line_number());
      return status;
    }
  }
  return exit_status(Outcome::kDone);
}

}  // namespace raft
