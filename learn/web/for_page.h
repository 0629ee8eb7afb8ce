// Lets C++ that is compiled to WebAssembly and the JavaScript of its page call
// each other.
#pragma once

#include <cstddef>
#include <string_view>

// Marks a function that the page implements, as `name` in the import "page".
#define OF_PAGE(name) __attribute__((import_module("page"), import_name(name)))
// Exports a C++ function to the page, as `name`.
#define FOR_PAGE(name) extern "C" __attribute__((export_name(name)))

namespace raft {

extern "C" OF_PAGE("tell") void tell_page(const char* line, std::size_t size);

// Gives the page a line of JSON.
inline void tell(std::string_view line) {
  tell_page(line.data(), line.size());
}

}  // namespace raft
