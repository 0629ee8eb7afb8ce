// Breaks the simulator's sentences into lines that fit a terminal.
#pragma once

#include <sstream>
#include <string>

namespace raft {

// The first line begins with `label`, and the others are indented as far.
inline std::string paragraph(const std::string& text,
                             const std::string& label = "") {
  constexpr std::size_t kColumns = 80;
  std::istringstream words(text);
  std::string lines;
  std::string line;
  for (std::string word; words >> word;) {
    if (!line.empty() && label.size() + line.size() + word.size() >= kColumns) {
      lines += line + "\n" + std::string(label.size(), ' ');
      line.clear();
    }
    line += line.empty() ? word : " " + word;
  }
  return label + lines + line + "\n";
}

}  // namespace raft
