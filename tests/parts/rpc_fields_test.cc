// Each field of each message survives the conversion to raft.proto and back,
// also a field that you add.
//
// The simulator passes messages as structs, so it can't notice a field that
// real servers drop. This test names no field, and so needs no update.
//
// The following files do list the fields by hand. To add a field, change them
// in the first stage that should have it. Then cascade, check and test, as
// CONTRIBUTING.md says for a bug.
//
//   * raft/raft_message.h: the field, last in its struct, with a default that
//     suits a sender without it.
//   * peers/raft.proto: a number that no stage uses in this message.
//   * peers/rpc_message.cc: a line in to_rpc() and in from_rpc(), or this test
//     fails. A stage without RPCs has fields_of() and message_of() in
//     peers/transport.cc instead, which this test does not check.
//   * library/fields.h: the field, last in its RAFT_ENCODED_FIELDS, or
//     //library:library_test does not compile.
//   * library/promise_test.cc: the message's longer text in kEncodings, and for
//     a RequestVoteResult also in test_encodings(), or that test fails.
//   * tests/sim/explore/explore_server.cc: a line in add_fields(), if the field
//     affects the receiver. Without it, no test fails, but the explorer takes
//     different states for the same one.
//   * tests/support/message_fields.h: an ADD, or the simulator's traces lack
//     the field.
//   * tests/support/equal.h: a FIELD, or a failed ASSERT_EQUAL says only "with
//     another difference".
//   * learn/own_node/bridge/own_raft_node.cc: its value in the messages that
//     the bridge builds for a learner's node, or these have the default.
//   * learn/levels/as_json.h: a FIELD, only if the levels should show it.
//
// A plain ./check leaves out the library's tests, so also run ./check library.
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
