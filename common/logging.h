// The log output of a program: one line per event, on stderr, by Poco::Logger.
//
//   2026-01-31 12:00:00.123 Warning node 3 is unreachable, trying again
//
// Any thread may call. A line says what happened, to which node or client, and
// what the program does about it.
#pragma once

#include <string>
#include <string_view>

#include "common/result.h"

namespace raft {

// Prints lines of this level and above: none, fatal, critical, error, warning,
// notice, information, debug or trace. Fails, and changes nothing, for any
// other word.
Result<void> init_logging(const std::string& level);

void log_error(const std::string& line);
void log_warning(const std::string& line);
void log_information(const std::string& line);
void log_debug(const std::string& line);
void log_trace(const std::string& line);

// Whether lines of these levels are printed. Ask before you build a line that
// each request would cause.
bool is_logging_debug();
bool is_logging_trace();

// A user's key or value, in quotes, and cut if it is long. Quotes and control
// characters in it are escaped, so it can't pass for our own words.
std::string quoted_for_log(std::string_view text);

}  // namespace raft
