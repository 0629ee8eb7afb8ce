// Keeps structured bindings compiling when the library adds fields to a struct.
// A program of an earlier release may say `auto [a, b, c] = envelope`, which
// normally fails once there is a fourth field. These macros make the struct
// tuple-like, with only its original fields as elements.
//
//   RAFT_BINDS_ONLY(Envelope, 3);  // outside of any namespace
//   RAFT_ADDS_FIELDS(Envelope, 1);
//   struct Envelope { ... RAFT_BOUND_FIELDS(from, to, message); };
#pragma once

#include <cstddef>
#include <tuple>
#include <type_traits>
#include <utility>

namespace raft {

// BoundField::type is the type of the struct's element number kField.
template <typename Struct, std::size_t kField>
struct BoundField
    : std::remove_reference<
          decltype(std::declval<Struct&>().template get<kField>())> {};

// The number of fields that the library adds to the course's struct. fields.h
// needs it to count fields.
template <typename Struct>
inline constexpr std::size_t kAddedFields = 0;

}  // namespace raft

// Declares that the library adds `count` fields to the struct.
#define RAFT_ADDS_FIELDS(Struct, count) \
  template <>                           \
  inline constexpr std::size_t raft::kAddedFields<raft::Struct> = count

// Declares that a structured binding of the struct has `count` names.
#define RAFT_BINDS_ONLY(Struct, count)             \
  namespace raft {                                 \
  struct Struct;                                   \
  }                                                \
  template <std::size_t kField>                    \
  struct std::tuple_element<kField, raft::Struct>  \
      : raft::BoundField<raft::Struct, kField> {}; \
  template <>                                      \
  struct std::tuple_size<raft::Struct>             \
      : std::integral_constant<std::size_t, count> {}

// Lists the fields to which the names of a structured binding refer. Use it
// inside the struct.
#define RAFT_BOUND_FIELDS(...)                      \
  template <std::size_t kField>                     \
  auto& get() {                                     \
    return std::get<kField>(std::tie(__VA_ARGS__)); \
  }                                                 \
  template <std::size_t kField>                     \
  const auto& get() const {                         \
    return std::get<kField>(std::tie(__VA_ARGS__)); \
  }                                                 \
  static_assert(true)
