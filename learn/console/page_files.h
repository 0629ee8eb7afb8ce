// The files of the console's page and its scenes, by name: "/console.html",
// "scenes/01-leader-dies.json". pack_page.py packs them all into page.packed.
#pragma once

#include <map>
#include <string>
#include <string_view>

namespace raft {

// Returns the files. Only the first call loads them: from `packed`, or if that
// is empty, from page.packed in this program's directory. It ends the process
// with an error message if they can't be read.
const std::map<std::string, std::string>& page_files(
    std::string_view packed = {});

}  // namespace raft
