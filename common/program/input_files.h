// Copies the files on the command line that can be read only once, such as
// pipes:
//
//   server --config <(make-options) --tls-key /dev/stdin
//
// The copies are needed because a server reads some of its files again, and the
// nodes of a local cluster also read them.
#pragma once

#include <string>
#include <vector>

namespace raft {

// If one of `options`, such as "config", names a file that can be read only
// once, replaces its path in `argv` with that of a copy in memory. The copy
// lasts as long as this process. An unreadable file is left alone, so the code
// that opens it next reports the error.
void keep_input_files(const std::vector<std::string>& options,
                      int argc,
                      char** argv);

}  // namespace raft
