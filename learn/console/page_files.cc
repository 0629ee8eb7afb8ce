#include "learn/console/page_files.h"

#include "common/check.h"
#include "common/files/text_file.h"
#include "common/netstrings.h"
#include "common/server/launch.h"

namespace raft {
namespace {

// Returns the files by name. `packed`, or if that is empty the file page.packed
// beside this program, is a list of netstrings ("3:abc,"), in which names and
// contents alternate.
std::map<std::string, std::string> unpack(std::string_view packed) {
  const auto text =
      packed.empty()
          ? read_text_file(this_program().replace_filename("page.packed"))
          : std::string(packed);
  const auto words = text ? split_netstrings(*text) : std::nullopt;
  if (!words) {
    fatal("cannot serve the console: " +
          (text ? "page.packed is damaged" : text.error().message) +
          "; nothing was changed. Build or install the server again, or leave "
          "out --console");
  }
  std::map<std::string, std::string> files;
  for (std::size_t i = 1; i < words->size(); i += 2) {
    files[words->at(i - 1)] = words->at(i);
  }
  return files;
}

}  // namespace

const std::map<std::string, std::string>& page_files(std::string_view packed) {
  static const auto files = unpack(packed);
  return files;
}

}  // namespace raft
