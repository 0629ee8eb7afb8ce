// Records the calls that a learner's test makes to the API of hunt A, B or C,
// so that a failure can show the last few. Also makes up wrong string results
// for the "lie" mode of trial.h. Not thread-safe.
#pragma once

#include <optional>
#include <string>

#include "learn/hunts/trial.h"

namespace raft::hunt::calls {

// Records a call. `text` is the call and its result: "size() returns 2".
void note(const std::string& text);

// Returns the value as C++ source: "red" with its quotes, or std::nullopt. A
// long value is shortened.
std::string literal(const std::optional<std::string>& value);

// Records a value that the test has used. observed() may later return it in
// place of the true value.
void add_value(const std::string& value);

// Returns `truth`, except in the "lie" mode, where it may return a random other
// value. The same `moment` and `key` always give the same result.
std::optional<std::string> observed(const std::optional<std::string>& truth,
                                    Moment moment,
                                    const std::string& key);

}  // namespace raft::hunt::calls
