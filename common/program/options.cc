#include "common/program/options.h"

#include <algorithm>
#include <cctype>
#include <cerrno>
#include <filesystem>
#include <optional>
#include <sstream>

#include <Poco/AutoPtr.h>
#include <Poco/Exception.h>
#include <Poco/String.h>
#include <Poco/Util/HelpFormatter.h>
#include <Poco/Util/Option.h>
#include <Poco/Util/OptionProcessor.h>
#include <Poco/Util/OptionSet.h>
#include <Poco/Util/PropertyFileConfiguration.h>

#include "common/check.h"
#include "common/files/text_file.h"
#include "common/number.h"
#include "common/program/user_directory.h"

namespace raft {
namespace {

Poco::Util::Option poco_option(const OptionSpec& spec,
                               const std::string& help = "") {
  Poco::Util::Option option(spec.name, "", help);
  if (!spec.argument.empty()) option.argument(spec.argument);
  return option;
}

const OptionSpec* find(const std::vector<OptionSpec>& specs,
                       const std::string& name) {
  const auto found = std::ranges::find(specs, name, &OptionSpec::name);
  return found == specs.end() ? nullptr : &*found;
}

// Why `stage` has no option `name`; empty if it has.
std::string why_unknown(const std::vector<OptionSpec>& specs,
                        const std::string& stage,
                        const std::string& name) {
  const OptionSpec* spec = find(specs, name);
  if (spec == nullptr) {
    return "there is no option --" + name + "; --help lists them";
  }
  if (!spec->is_in(stage)) {
    const auto advice = spec->advice.find(stage_number(stage));
    return stage + " has no option --" + name + "; " + spec->since +
           " adds it" +
           (advice == spec->advice.end() ? "" : ". " + advice->second);
  }
  return "";
}

std::string needs_value(const std::string& option) {
  return option + " needs a value; --help lists the options";
}

bool is_path(const OptionSpec& spec) {
  return spec.argument == "FILE" || spec.argument == "DIR";
}

// A shell replaces no variable between single quotes, and nobody does in a file
// with options. The server would make a directory that is called "$HOME".
bool has_variable(const OptionSpec& spec, const std::string& path) {
  const std::size_t dollar = path.find('$');
  if (spec.argument != "DIR" || dollar == std::string::npos) return false;
  const auto next = static_cast<unsigned char>(path[dollar + 1]);
  std::error_code error;
  return (std::isalpha(next) != 0 || next == '_' || next == '{') &&
         !std::filesystem::exists(in_user_directory(path), error);
}

// A script gives an empty path when its variable is not set. No file has that
// name, and no program should guess which one is meant.
Result<void> check_paths(const std::vector<OptionSpec>& specs,
                         const std::map<std::string, std::string>& values) {
  for (const auto& [name, value] : values) {
    const OptionSpec& spec = *find(specs, name);
    if (value.empty() && is_path(spec)) {
      return failure("--" + name +
                     " is empty, like a variable that is not set; give it a " +
                     spec.argument);
    }
    if (has_variable(spec, value)) {
      return failure("--" + name + " is " + value +
                     ", but variables are not expanded; write the path");
    }
  }
  return {};
}

// `text` up to a comment, which begins with a blank and '#'.
std::string without_comment(const std::string& text) {
  for (std::size_t at = 0; at < text.size(); ++at) {
    const bool is_after_blank =
        at == 0 || text[at - 1] == ' ' || text[at - 1] == '\t';
    if (text[at] == '#' && is_after_blank) {
      return Poco::trim(text.substr(0, at));
    }
  }
  return text;
}

// What a user means who writes `raw` after the equals sign: quotes around a
// value and a comment after it are no part of it. Nothing if the closing quote
// is missing, or is not the end.
std::optional<std::string> value_in(const std::string& raw) {
  const char quote = raw.empty() ? ' ' : raw.front();
  if (quote != '"' && quote != '\'') return without_comment(raw);
  const std::size_t end = raw.find(quote, 1);
  if (end == std::string::npos) return std::nullopt;
  if (!without_comment(raw.substr(end + 1)).empty()) return std::nullopt;
  return raw.substr(1, end - 1);
}

// Poco would drop a backslash, or make a control character of "\n", and so
// change a regular expression in a command. Such backslashes become this mark.
constexpr char kLoneBackslash = '\x01';

std::string with_lone_backslashes_marked(std::string text) {
  constexpr std::string_view kEscaped = "\\\r\n =:#";
  for (std::size_t at = text.find('\\'); at != text.npos;
       at = text.find('\\', at + 2)) {
    if (kEscaped.find(text[at + 1]) == kEscaped.npos) text[at] = kLoneBackslash;
  }
  return text;
}

// True for a path with quotes or a comment in its name. Programs once took them
// for a part of it, and a node's data may be there.
bool is_named_so(const OptionSpec& spec, const std::string& raw) {
  std::error_code error;
  return is_path(spec) && !raw.empty() &&
         std::filesystem::exists(in_user_directory(raw), error);
}

Result<std::map<std::string, std::string>> read_config(
    const std::vector<OptionSpec>& specs,
    const std::string& stage,
    const std::string& file) {
  std::map<std::string, std::string> values;
  // Not by Poco, which would read a directory for ever.
  const auto text = read_text_file(file);
  if (!text) {
    return failure("cannot read the file of --config, " + text.error().message);
  }
  // Browsers copy blanks as no-break spaces, which look the same.
  std::istringstream lines(
      with_lone_backslashes_marked(Poco::replace(*text, "\xC2\xA0", " ")));
  try {
    const Poco::AutoPtr<Poco::Util::PropertyFileConfiguration> config(
        new Poco::Util::PropertyFileConfiguration(lines));
    Poco::Util::AbstractConfiguration::Keys keys;
    config->keys(keys);
    for (const std::string& line : keys) {
      const std::string key = without_comment(line);
      const std::string why = why_unknown(specs, stage, key);
      if (!why.empty()) return failure(file + ": " + why);
      const OptionSpec& spec = *find(specs, key);
      // A comment after a flag may have an equals sign, too.
      const std::string raw = key == line ? config->getRawString(line) : "";
      const auto value = value_in(raw);
      if (value.value_or(raw).contains(kLoneBackslash)) {
        return failure(file + ": the value of " + key +
                       " has a single backslash; write each one twice: \\\\");
      }
      if (!value) {
        return failure(file + ": the quotes in " + key + " = " + raw +
                       " are not around the whole value");
      }
      values[key] = is_named_so(spec, raw) ? raw : *value;
      if (spec.argument.empty() && !values[key].empty()) {
        return failure(file + ": " + key +
                       " takes no value; leave the line out to turn it off");
      }
    }
  } catch (const Poco::Exception& exception) {
    return failure("cannot read the file of --config: " +
                   exception.displayText());
  }
  return values;
}

}  // namespace

std::string OptionSpec::help_in(const std::string& stage) const {
  std::string text = help;
  for (const auto& [first, later] : later_help) {
    if (first <= stage_number(stage)) text = later;
  }
  return text;
}

std::string if_a_word(const std::string& option) {
  return ". If " + option + " is a key or a value, write -- before it";
}

int stage_number(const std::string& stage) {
  constexpr std::size_t kPrefix = std::string_view("stage").size();
  CHECK(stage.size() > kPrefix);
  const int number = stage[kPrefix] - '0';
  CHECK(number >= 0);
  CHECK(number <= 9);
  return number;
}

const std::map<std::string, int>& first_with() {
  static const std::map<std::string, int> table = {RAFT_FIRST_WITH};
  return table;
}

bool stage_has(const std::string& stage, const std::string& what) {
  CHECK(first_with().contains(what));
  return stage_number(stage) >= first_with().at(what);
}

Result<Options> Options::parse(const std::vector<OptionSpec>& specs,
                               const std::string& stage,
                               const std::vector<std::string>& arguments) {
  Poco::Util::OptionSet set;
  for (const OptionSpec& spec : specs) set.addOption(poco_option(spec));
  Poco::Util::OptionProcessor processor(set);
  Options options;
  bool ended = false;
  std::string waiting;  // an option whose value is the next argument
  try {
    for (const std::string& argument : arguments) {
      const bool is_option = !ended && argument.starts_with("--");
      if (is_option && !waiting.empty()) return failure(needs_value(waiting));
      // Poco accepts any unambiguous beginning of a name. We do not: such a
      // command line would break when a new option begins alike.
      if (is_option && argument != "--") {
        const bool is_among_words = !options.words_.empty();
        if (is_among_words && options.option_among_words_.empty()) {
          options.option_among_words_ = argument;
        }
        const std::string name = argument.substr(2, argument.find('=') - 2);
        const std::string why = why_unknown(specs, stage, name);
        const bool may_be_word = find(specs, name) == nullptr && is_among_words;
        if (!why.empty()) {
          return failure(why + (may_be_word ? if_a_word(argument) : ""));
        }
      }
      // Poco would take "-5" for an option.
      const bool is_word = !is_option && waiting.empty();
      std::string name;
      std::string value;
      if (is_word || !processor.process(argument, name, value)) {
        options.words_.push_back(argument);
      } else if (argument == "--") {
        ended = true;
      } else if (name.empty()) {
        waiting = argument;
      } else {
        options.values_[name] = value;
        waiting.clear();
      }
    }
  } catch (const Poco::Exception& exception) {
    return failure(exception.displayText() + "; --help lists the options");
  }
  if (!waiting.empty()) return failure(needs_value(waiting));
  auto checked = check_paths(specs, options.values_);
  if (!checked) return std::unexpected(checked.error());
  if (options.has("config")) {
    auto config =
        read_config(specs, stage, in_user_directory(options.values_["config"]));
    if (!config) return std::unexpected(config.error());
    checked = check_paths(specs, *config);
    if (!checked) return std::unexpected(checked.error());
    for (const auto& [name, value] : *config) {
      if (!options.has(name)) options.in_file_.insert(name);
    }
    options.values_.merge(*config);
  }
  return options;
}

std::string Options::text(const std::string& name,
                          const std::string& otherwise) const {
  const auto found = values_.find(name);
  return found == values_.end() ? otherwise : found->second;
}

Result<std::uint64_t> Options::number(const std::string& name,
                                      std::uint64_t otherwise,
                                      std::uint64_t min,
                                      std::uint64_t max) const {
  if (!has(name)) return otherwise;
  const std::string given = text(name, "");
  if (const auto number = number_in(given, min, max)) return *number;
  return failure("--" + name + " must be a number from " + std::to_string(min) +
                 " to " + std::to_string(max) + ", not \"" + given + "\"");
}

std::string help_text(const std::vector<OptionSpec>& specs,
                      const std::string& stage,
                      const std::string& usage,
                      const std::string& about) {
  Poco::Util::OptionSet set;
  for (const OptionSpec& spec : specs) {
    if (!spec.is_in(stage)) continue;
    set.addOption(poco_option(spec, spec.help_in(stage)));
  }
  Poco::Util::HelpFormatter formatter(set);
  formatter.setUnixStyle(true);
  formatter.setWidth(80);
  // The package's programs are raft-client and raft-server.
  const bool is_installed =
      std::string_view(program_invocation_short_name).starts_with("raft-");
  std::ostringstream out;
  out << "usage: " << (is_installed ? "raft-" : "") << usage << "\n\n"
      << about << "\n";
  formatter.setUsage("");
  formatter.setAutoIndent();
  std::ostringstream options;
  formatter.format(options);
  // Without Poco's first lines, which are about the usage, as ours are.
  const std::string text = options.str();
  out << text.substr(!text.contains("--") ? text.size()
                                          : text.rfind('\n', text.find("--")));
  return out.str();
}

}  // namespace raft
