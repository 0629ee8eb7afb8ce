// All that a store holds, as a text that is quick to compare. Each line is one
// *item*, such as a key or a session: its name, a tab, and its content.
#pragma once

#include <sstream>
#include <string>

#include "tests/sim/parts/sim_words.h"

namespace raft {

using StoreText = std::string;

// Returns the item's line, or an empty text if the store lacks the item.
inline std::string line_of_item(const StoreText& store,
                                const std::string& name) {
  const std::size_t at = ("\n" + store).find("\n" + name + "\t");
  if (at == std::string::npos) return "";
  return store.substr(at, store.find('\n', at) - at);
}

// `key a = "x"`, or `no key a`
inline std::string item_text(const StoreText& store, const std::string& name) {
  std::string line = line_of_item(store, name);
  if (line.empty()) return "no " + name;
  line[name.size()] = ' ';
  return without_padding(line);
}

// Returns the name of the first item that differs. REQUIRES: there is one.
inline std::string first_difference(const StoreText& one,
                                    const StoreText& other) {
  std::istringstream ones(one);
  std::istringstream others(other);
  std::string line;
  std::string other_line;
  while (line == other_line && ones && others) {
    std::getline(ones, line);
    std::getline(others, other_line);
  }
  // `one` may lack an item here. Otherwise its own item is extra, or differs.
  const std::string others_name = other_line.substr(0, other_line.find('\t'));
  if (line_of_item(one, others_name).empty()) return others_name;
  return line.substr(0, line.find('\t'));
}

}  // namespace raft
