// Each field of each message survives the conversion to raft.proto and back,
// also a field that you add.
//
// The simulator passes messages as structs, so it can't notice a field that
// real servers drop. This test names no field, and so needs no update.
#include <random>
#include <string>
#include <type_traits>
#include <variant>

#include "peers/rpc_message.h"
#include "tests/support/message_types.h"
#include "tests/support/test.h"

namespace raft::rpc_fields_test {

template <typename T>
T random_value(std::mt19937& random);

// Initializes a field of any type with a random value.
struct RandomField {
  std::mt19937* random = nullptr;

  template <typename T>
  operator T() const {
    return random_value<T>(*random);
  }
};

// Adds initializers to `fields` until the struct takes no more.
template <typename Struct>
Struct random_struct(RandomField next, auto... fields) {
  if constexpr (requires { Struct{fields..., next}; }) {
    return random_struct<Struct>(next, fields..., next);
  } else {
    // A std::optional can convert a RandomField in two ways, and both are fine.
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wconversion"
    return Struct{fields...};
#pragma GCC diagnostic pop
  }
}

template <typename T>
T random_value(std::mt19937& random) {
  if constexpr (std::is_same_v<T, EntryType>) {
    const auto type = static_cast<EntryType>(random() % 3);
    return is_known(type) ? type : EntryType::kCommand;
  } else if constexpr (std::is_same_v<T, bool> || std::is_enum_v<T>) {
    return static_cast<T>(random() % 2);
  } else if constexpr (std::is_arithmetic_v<T>) {
    return static_cast<T>(1 + random() % 100);
  } else if constexpr (std::is_aggregate_v<T>) {
    return random_struct<T>(RandomField{&random});
  } else {  // a string or a container, which gets one element
    return T{random_value<typename T::value_type>(random)};
  }
}

template <typename T>
void expect_each_field_to_arrive() {
  for (unsigned seed = 0; seed < 20; ++seed) {
    std::mt19937 random(seed);
    const T sent = random_value<T>(random);

    auto on_the_wire = to_rpc(sent);
    const T received = from_rpc(on_the_wire);

    CPPUNIT_ASSERT_MESSAGE(
        "real servers would lose a field of " + trace_type_of(sent) +
            ": add it to to_rpc() and from_rpc() in peers/rpc_message.cc, and "
            "to peers/raft.proto",
        sent == received);
  }
}

template <typename... Types>
void expect_it_of_each_type(const std::variant<Types...>& /*message*/) {
  (expect_each_field_to_arrive<Types>(), ...);
}

TEST(no_field_of_a_message_is_lost_on_the_wire) {
  expect_it_of_each_type(Message());
}

}  // namespace raft::rpc_fields_test
