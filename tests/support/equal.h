// ASSERT_EQUAL(expected, actual) is CPPUNIT_ASSERT_EQUAL for all that has an
// operator==. A failure shows both values, with the names of their fields.
//
// A failure also names its subject (subject.h), unless the macro can't tell its
// two arguments apart. So put an argument such as Log{1, 2} in parentheses.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>

#include "tests/support/subject.h"

namespace raft::equal {

template <class T>
std::string shown(const T& value);

inline std::string shown_text(std::string_view text) {
  constexpr std::size_t kShownMax = 60;
  std::string result = "\"";
  for (const char c : text.substr(0, kShownMax)) {
    result += c >= ' ' && c <= '~' ? c : '?';
  }
  if (text.size() <= kShownMax) return result + '"';
  return result + "...\" (" + std::to_string(text.size()) + " bytes)";
}

// The compiler's name for this function ends as "... = raft::Role::kLeader]".
template <auto kValue>
const char* signature() {
  return __PRETTY_FUNCTION__;
}

template <class Enum, int... kNumbers>
std::string shown_enum(Enum value, std::integer_sequence<int, kNumbers...>) {
  const auto number = static_cast<std::size_t>(value);
  if (number >= sizeof...(kNumbers)) return std::to_string(number);
  const char* const signatures[] = {signature<Enum{kNumbers}>()...};
  const std::string name = signatures[number];
  const std::size_t start = name.find_last_of(":)") + 1;
  return name.substr(start, name.size() - 1 - start);
}

inline void add_to_list(std::string& list, const std::string& item) {
  list += (list.empty() ? "" : ", ") + item;
}

// C++20 can't list a struct's fields. These are the ones that tests compare.
template <class T>
std::string shown_fields(const T& value) {
  std::string list;
#define FIELD(name)                                   \
  if constexpr (requires { sizeof(value.name); }) {   \
    add_to_list(list, #name " " + shown(value.name)); \
  }
  // clang-format off
  FIELD(first) FIELD(second) FIELD(from) FIELD(to) FIELD(message) FIELD(id)
  FIELD(client_id) FIELD(serial) FIELD(stamp)
  FIELD(result) FIELD(status) FIELD(value)
  FIELD(index) FIELD(term) FIELD(command) FIELD(type) FIELD(leader_id)
  FIELD(prev_log_index) FIELD(prev_log_term) FIELD(entries) FIELD(leader_commit)
  FIELD(success) FIELD(match_index) FIELD(match_term) FIELD(candidate_id)
  FIELD(last_log_index) FIELD(last_log_term) FIELD(vote_granted) FIELD(pre_vote)
  FIELD(request_id) FIELD(read_index) FIELD(read_round) FIELD(ballot)
  FIELD(current_term) FIELD(voted_for) FIELD(base) FIELD(last_included_index)
  FIELD(last_included_term) FIELD(file) FIELD(offset) FIELD(data) FIELD(done)
  FIELD(members) FIELD(new_members)
#undef FIELD
  return "{" + list + "}";
  // clang-format on
}

template <class T>
std::string shown(const T& value) {
  if constexpr (std::is_convertible_v<T, std::string_view>) {
    return shown_text(value);
  } else if constexpr (std::is_same_v<T, bool>) {
    return value ? "true" : "false";
  } else if constexpr (std::is_arithmetic_v<T>) {
    return std::to_string(value);
  } else if constexpr (std::is_enum_v<T>) {
    return shown_enum(value, std::make_integer_sequence<int, 8>());
  } else if constexpr (std::is_same_v<T, std::nullopt_t>) {
    return "nothing";
  } else if constexpr (requires { value.has_value(); }) {
    return value ? shown(*value) : "nothing";
  } else if constexpr (requires { value.valueless_by_exception(); }) {
    return std::visit([](const auto& one) { return shown(one); }, value);
  } else if constexpr (requires { value.begin(); }) {
    std::string list;
    for (const auto& one : value) add_to_list(list, shown(one));
    return "[" + list + "]";
  } else {
    return shown_fields(value);
  }
}

template <class Expected, class Actual>
void check(const CppUnit::SourceLine& place,
           const Subject& subject,
           const Expected& expected,
           const Actual& actual) {
  if (expected == actual) return;
  const std::string wanted = shown(expected);
  std::string found = shown(actual);
  if (found == wanted) found += ", with another difference";
  assert_equal(wanted, found, place, subject, "");
}

}  // namespace raft::equal

// A comma between braces gives the macro further arguments.
#define ASSERT_EQUAL(expected, actual, ...)                            \
  raft::equal::check(                                                  \
      CPPUNIT_SOURCELINE(),                                            \
      {#expected, sizeof(#__VA_ARGS__) == 1 ? #actual : "", __func__}, \
      expected,                                                        \
      actual __VA_OPT__(, ) __VA_ARGS__)
