#include "common/files/read_only_directory.h"

#include <filesystem>
#include <system_error>

namespace raft {
namespace {

class ReadOnlyFile : public File {
 public:
  explicit ReadOnlyFile(std::string path) : path_(std::move(path)) {}

  std::uint64_t size() const override {
    std::error_code error;
    const std::uint64_t bytes = std::filesystem::file_size(path_, error);
    return error ? 0 : bytes;
  }

  std::string read(std::uint64_t offset, std::size_t size) override {
    return readable_part_of(path_, offset, size);
  }

  void write(std::uint64_t, std::string_view) override { CHECK(false); }
  void allocate(std::uint64_t) override { CHECK(false); }
  bool try_allocate(std::uint64_t) override { CHECK(false); }
  void sync() override { CHECK(false); }

 private:
  const std::string path_;
};

}  // namespace

std::vector<std::string> ReadOnlyDirectory::list() {
  std::error_code error;  // on an error, the list is empty
  return files_in(path_, error);
}

std::unique_ptr<File> ReadOnlyDirectory::open(const std::string& name) {
  return std::make_unique<ReadOnlyFile>(path_ + "/" + name);
}

}  // namespace raft
