// Command-line options, on top of Poco::Util: --name VALUE, --name=VALUE,
// --flag, -- as the end of the options. Every stage knows all options. When a
// stage does not support one yet, the error names the stage that does.
//
// server_options.h and client_options.h hold the two tables.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "common/result.h"

namespace raft {

// The number N of a stage's name "stageN_x".
int stage_number(const std::string& stage);

struct OptionSpec {
  // `usage` is the name and the argument, as in "nodes N"; a flag has none.
  OptionSpec(const std::string& usage, std::string text, std::string stage)
      : name(usage.substr(0, usage.find(' '))),
        argument(usage, std::min(name.size() + 1, usage.size())),
        help(std::move(text)),
        since(std::move(stage)) {}

  bool is_in(const std::string& stage) const {
    return stage_number(since) <= stage_number(stage);
  }

  // The same option, with another help from `stage` on, which can do more.
  OptionSpec from(const std::string& stage, std::string text) && {
    later_help[stage_number(stage)] = std::move(text);
    return std::move(*this);
  }

  // The same option, whose refusal in `stage` ends with `text`.
  OptionSpec advise(const std::string& stage, std::string text) && {
    advice[stage_number(stage)] = std::move(text);
    return std::move(*this);
  }

  std::string help_in(const std::string& stage) const;

  std::string name;
  std::string argument;  // a FILE or a DIR is never empty
  std::string help;  // one sentence, with the default if there is one
  std::string since;  // the stage that brings it
  std::map<int, std::string> later_help;  // by the number of its first stage
  std::map<int, std::string> advice;  // by the number of its stage
};

// The options that the user gave.
class Options {
 public:
  // Reads `arguments` (without the program's name) for a program of `stage`,
  // and then the file of --config with its lines "name = value". There the
  // value may be quoted, and a comment may follow it. The command line has
  // priority. The error of a failure says what is wrong and what to do.
  static Result<Options> parse(const std::vector<OptionSpec>& specs,
                               const std::string& stage,
                               const std::vector<std::string>& arguments);

  bool has(const std::string& name) const { return values_.contains(name); }

  // Whether the option's value is that of the file of --config.
  bool is_in_file(const std::string& name) const {
    return in_file_.contains(name);
  }

  // The option's value, or `otherwise` when it was not given.
  std::string text(const std::string& name, const std::string& otherwise) const;

  // The same as a number in [min, max].
  Result<std::uint64_t> number(const std::string& name,
                               std::uint64_t otherwise,
                               std::uint64_t min,
                               std::uint64_t max) const;

  // The arguments that are not options, in their order.
  const std::vector<std::string>& words() const { return words_; }

  // The first option behind a word, as it was given: it may be meant as a word,
  // too. Empty if there is none.
  const std::string& option_among_words() const { return option_among_words_; }

 private:
  std::map<std::string, std::string> values_;
  std::set<std::string> in_file_;
  std::vector<std::string> words_;
  std::string option_among_words_;
};

// The text of --help: `usage` and `about`, then the options of `stage`.
std::string help_text(const std::vector<OptionSpec>& specs,
                      const std::string& stage,
                      const std::string& usage,
                      const std::string& about);

// The end of an error about `option` that stands between words: it may be meant
// as one of them.
std::string if_a_word(const std::string& option);

// What a stage may have, "elections" for one, and the number of the first stage
// that has it: those of tools/stages.bzl.
const std::map<std::string, int>& first_with();

// Whether `stage` has "elections", say. Its own tests ask RAFT_HAS_ELECTIONS.
bool stage_has(const std::string& stage, const std::string& what);

}  // namespace raft
