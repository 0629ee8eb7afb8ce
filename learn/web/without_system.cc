// Stand-ins for functions that the course's sources need, but that are missing
// when they run as WebAssembly in a page: those that use Poco or the operating
// system, and the runtime for C++ exceptions.
#include <cstdlib>
#include <random>
#include <string>

#include "common/files/files.h"
#include "common/logging.h"
#include "common/trace/event_text.h"

// In a native build, common/logging.cc, common/trace/event_text.cc and
// common/files/files.cc define these.
namespace raft {

void log_error(const std::string&) {}
void log_warning(const std::string&) {}
void log_information(const std::string&) {}
void log_debug(const std::string&) {}
void log_trace(const std::string&) {}
bool is_logging_debug() {
  return false;
}
bool is_logging_trace() {
  return false;
}
std::string sentence_of(NodeId, std::string_view, const JsonWriter&) {
  return "";
}
std::uint32_t crc32(std::string_view data) {
  constexpr std::uint32_t kPolynomial = 0xEDB88320;  // CRC-32, bits reversed
  std::uint32_t crc = ~0U;
  for (const char byte : data) {
    crc ^= static_cast<std::uint8_t>(byte);
    for (int bit = 0; bit < 8; ++bit) {
      crc = (crc >> 1) ^ (crc & 1 ? kPolynomial : 0);
    }
  }
  return ~crc;
}
// Reads a file that may be damaged. A page has no files.
std::string readable_part_of(const std::string&) {
  return "";
}

}  // namespace raft

// The source of std::random_device, which aborts if this fails. A page has no
// system call for it. The sequence is fixed, because a link must replay a run.
extern "C" int getentropy(void* buffer, std::size_t size) {
  static std::minstd_rand random;
  auto* bytes = static_cast<unsigned char*>(buffer);
  for (std::size_t i = 0; i < size; ++i) {
    bytes[i] = static_cast<unsigned char>(random());
  }
  return 0;
}

// Throwing an exception aborts. In a page's cluster, only a simulated disk with
// faults could throw, and these disks have no faults.
extern "C" [[gnu::weak]] void* __cxa_allocate_exception(std::size_t) noexcept {
  std::abort();
}
extern "C" [[gnu::weak]] void __cxa_throw(void*, void*, void (*)(void*)) {
  std::abort();
}
