#include "input_file.h"

#include <cerrno>
#include <cstring>
#include <utility>

#include <Poco/Checksum.h>

#include "common/files/file_error.h"

namespace raft {

// This uses stdio, because std::ifstream does not report why it fails.
InputFile::InputFile(std::string name)
    : name_(std::move(name)),
      file_(std::fopen(name_.c_str(), "re"), &std::fclose),
      checksum_(std::make_unique<Poco::Checksum>(Poco::Checksum::TYPE_CRC32)) {
  if (!file_) error_ = name_ + ": " + file_error(name_, errno);
}

InputFile::~InputFile() = default;

std::string InputFile::read(std::size_t size) {
  if (!error_.empty()) return "";
  std::string data(size, '\0');
  data.resize(std::fread(data.data(), 1, size, file_.get()));
  if (std::ferror(file_.get()) != 0) {
    error_ = name_ + ": " + std::strerror(errno);
  }
  checksum_->update(data.data(), static_cast<unsigned>(data.size()));
  return data;
}

std::uint32_t InputFile::crc32() const {
  return checksum_->checksum();
}

}  // namespace raft
