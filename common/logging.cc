#include "common/logging.h"

#include <cstdlib>
#include <iostream>
#include <mutex>
#include <string>
#include <sys/stat.h>
#include <unistd.h>
#include <utility>

#include <Poco/AutoPtr.h>
#include <Poco/Channel.h>
#include <Poco/Exception.h>
#include <Poco/FormattingChannel.h>
#include <Poco/Logger.h>
#include <Poco/Message.h>
#include <Poco/PatternFormatter.h>

#include "common/escapes.h"

namespace raft {
namespace {

Poco::Logger& logger() {
  static Poco::Logger& instance = Poco::Logger::get("raft");
  return instance;
}

// Prints each line with one write(2), so that the lines of processes that share
// a terminal or a file don't mix. A line that can't be written is lost.
class StderrChannel : public Poco::Channel {
 public:
  void log(const Poco::Message& message) override {
    const std::lock_guard lock(mutex_);
    const std::string line =
        (is_inside_a_line_ ? "\n" : "") + message.getText() + "\n";
    // After one failure, std::cerr itself would drop all later output.
    const auto written = static_cast<std::size_t>(
        std::cerr.rdbuf()->sputn(line.data(), std::ssize(line)));
    if (written > 0) is_inside_a_line_ = line[written - 1] != '\n';
  }

 private:
  std::mutex mutex_;
  bool is_inside_a_line_ = false;  // a full disk has cut the last line short
};

// Whether stderr goes to systemd's journal, which says so by naming the file.
bool is_in_journal() {
  const char* journal = std::getenv("JOURNAL_STREAM");
  struct stat file = {};
  return journal != nullptr && fstat(STDERR_FILENO, &file) == 0 &&
         journal ==
             std::to_string(file.st_dev) + ":" + std::to_string(file.st_ino);
}

// The journal has a clock of its own, and reads the priority from "<4>" before
// the line. Poco's numbers are those of syslog, except for that of trace.
std::string pattern() {
  return is_in_journal() ? "<%l>%t" : "%Y-%m-%d %H:%M:%S.%i %p %t";
}

// Names and messages from peers and clients may contain newlines, and other
// control characters.
std::string one_line(const std::string& text) {
  std::string line = text;
  for (char& c : line) {
    if (static_cast<unsigned char>(c) < ' ') c = ' ';
  }
  return with_escaped_controls(line);
}

std::string escaped_in_quotes(const Character& character) {
  if (character.code == '\n') return "\\n";
  if (character.is_control()) return character.escaped();
  const bool is_special = character.code == '"' || character.code == '\\';
  return (is_special ? "\\" : "") + std::string(character.bytes);
}

}  // namespace

Result<void> init_logging(const std::string& level) {
  try {
    // Poco would accept a number, too.
    if (level.find_first_of("0123456789") != std::string::npos) {
      throw Poco::InvalidArgumentException();
    }
    logger().setLevel(Poco::Logger::parseLevel(level));
  } catch (const Poco::Exception&) {
    return failure("\"" + level +
                   "\" is not a log level; use none, fatal, critical, error, "
                   "warning, notice, information, debug or trace");
  }
  const Poco::AutoPtr<Poco::PatternFormatter> formatter(
      new Poco::PatternFormatter(pattern()));
  const Poco::AutoPtr<StderrChannel> console(new StderrChannel);
  logger().setChannel(Poco::AutoPtr<Poco::FormattingChannel>(
      new Poco::FormattingChannel(formatter, console)));
  return {};
}

void log_error(const std::string& line) {
  logger().error(one_line(line));
}

void log_warning(const std::string& line) {
  logger().warning(one_line(line));
}

void log_information(const std::string& line) {
  logger().information(one_line(line));
}

void log_debug(const std::string& line) {
  if (logger().debug()) logger().debug(one_line(line));
}

void log_trace(const std::string& line) {
  if (!logger().trace()) return;
  // The journal knows no priority below debug.
  if (is_in_journal()) return log_debug(line);
  logger().trace(one_line(line));
}

bool is_logging_debug() {
  return logger().debug();
}

bool is_logging_trace() {
  return logger().trace();
}

std::string quoted_for_log(std::string_view text) {
  constexpr int kCharactersMax = 40;
  std::string quoted = "\"";
  std::string_view rest = text;
  for (int count = 0; count < kCharactersMax && !rest.empty(); ++count) {
    quoted += escaped_in_quotes(take_character(rest));
  }
  quoted += '"';
  if (rest.empty()) return quoted;
  return quoted + "... (" + std::to_string(text.size()) + " bytes)";
}

}  // namespace raft
