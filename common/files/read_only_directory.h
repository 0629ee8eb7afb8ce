// A view of a directory that takes no lock and changes nothing, for a disk that
// may be read-only or failing. No error ends the process: a directory that
// can't be listed has no files, and bytes that can't be read are zeros.
//
// Any thread may call.
#pragma once

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "common/check.h"
#include "common/files/files.h"

namespace raft {

class ReadOnlyDirectory : public Directory {
 public:
  explicit ReadOnlyDirectory(std::string path) : path_(std::move(path)) {}

  std::string path() const override { return path_; }
  std::vector<std::string> list() override;
  std::string note() override { return note_in(path_); }

  // Opens a file, which reads as empty if it is absent. REQUIRES: the caller
  // only reads it.
  std::unique_ptr<File> open(const std::string& name) override;

  // These functions would change the directory, so they must not be called.
  std::unique_ptr<File> create(const std::string&) override { CHECK(false); }
  void rename(const std::string&, const std::string&) override { CHECK(false); }
  void remove(const std::string&) override { CHECK(false); }
  void sync() override { CHECK(false); }
  void set_note(std::string_view) override { CHECK(false); }

 private:
  const std::string path_;
};

}  // namespace raft
