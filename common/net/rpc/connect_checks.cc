#include "common/net/rpc/connect_checks.h"

#include <cstddef>
#include <cstdint>
#include <google/protobuf/descriptor.h>
#include <google/protobuf/io/coded_stream.h>
#include <set>
#include <string>

#include "common/json.h"
#include "common/json_tree.h"

namespace raft {
namespace {

using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;
using google::protobuf::io::CodedInputStream;

// The last three bits of a field's tag. The other bits are the field's number:
// https://protobuf.dev/programming-guides/encoding/#structure.
enum class WireType { kVarint, kFixed64, kLength, kGroup, kGroupEnd, kFixed32 };

// Counts the values of a message without storing them. Each function returns
// false if the input is malformed, so that the count is incomplete.
class ValueCounter {
 public:
  explicit ValueCounter(std::string_view body)
      : input_(reinterpret_cast<const std::uint8_t*>(body.data()),
               static_cast<int>(body.size())) {}

  // Also returns false as soon as there are too many values.
  bool count_message(const Descriptor& type) {
    while (const std::uint32_t tag = input_.ReadTag()) {
      ++values_;
      const auto* field = type.FindFieldByNumber(static_cast<int>(tag >> 3));
      const auto wire_type = static_cast<WireType>(tag & 7);
      if (!count_field(wire_type, field) || has_too_many()) return false;
    }
    return input_.ConsumedEntireMessage();
  }

  bool has_too_many() const { return values_ > kBatchValuesMax; }

 private:
  // `field` is null if it is unknown. Protobuf keeps such a field too.
  bool count_field(WireType wire_type, const FieldDescriptor* field) {
    std::uint64_t number = 0;
    switch (wire_type) {
      case WireType::kVarint:
        return input_.ReadVarint64(&number);
      case WireType::kFixed64:
        return input_.Skip(8);
      case WireType::kFixed32:
        return input_.Skip(4);
      case WireType::kLength:
        return count_content(field);
      case WireType::kGroup:  // its fields count as those of the message
      case WireType::kGroupEnd:
        return true;
    }
    return false;
  }

  bool count_content(const FieldDescriptor* field) {
    int bytes = 0;
    if (!input_.ReadVarintSizeAsInt(&bytes)) return false;
    if (field != nullptr && field->is_packable()) {
      values_ += static_cast<std::size_t>(bytes);  // each may be a number
    }
    if (field == nullptr || field->message_type() == nullptr) {
      return input_.Skip(bytes);
    }
    const auto [limit, levels_left] =
        input_.IncrementRecursionDepthAndPushLimit(bytes);
    return levels_left >= 0 && count_message(*field->message_type()) &&
           input_.DecrementRecursionDepthAndPopLimit(limit);
  }

  CodedInputStream input_;
  std::size_t values_ = 0;
};

Result<void> check_names(const JsonTree::Object& message,
                         const Descriptor& type);

// Checks one field of a message, or one item of a repeated field. Protobuf
// ignores unknown fields, as it should, and with them unknown names of an
// enumeration's values: it takes the first value instead.
Result<void> check_names(const JsonTree& value, const FieldDescriptor& field) {
  if (const auto* items = value.as<JsonTree::Array>()) {
    for (const JsonTree& item : *items) {
      if (auto checked = check_names(item, field); !checked) return checked;
    }
  }
  const auto* message = value.as<JsonTree::Object>();
  if (message != nullptr && field.message_type() != nullptr) {
    return check_names(*message, *field.message_type());
  }
  const auto* name = value.as<std::string>();
  if (name != nullptr && field.enum_type() != nullptr &&
      field.enum_type()->FindValueByName(*name) == nullptr) {
    return failure("unknown enum value \"" + printable_excerpt(*name) + "\"");
  }
  return {};
}

Result<void> check_names(const JsonTree::Object& message,
                         const Descriptor& type) {
  std::set<const FieldDescriptor*> seen;
  for (const auto& [name, value] : message) {
    const auto* field = type.FindFieldByCamelcaseName(name);
    if (field == nullptr) field = type.FindFieldByName(name);
    if (field == nullptr) continue;
    if (!seen.insert(field).second) {
      return failure("field \"" + name + "\" is repeated");
    }
    if (auto checked = check_names(value, *field); !checked) return checked;
  }
  return {};
}

}  // namespace

Result<void> check_binary_body(std::string_view body, const Descriptor& type) {
  // Each value has at least one byte, so the usual body needs no second pass.
  if (body.size() <= kBatchValuesMax) return {};
  ValueCounter counter(body);
  if (counter.count_message(type)) return {};
  if (!counter.has_too_many()) return failure("a field is malformed");
  return failure("may have at most " + std::to_string(kBatchValuesMax) +
                 " values");
}

// The limit of depth matters too, because protobuf's parser needs the square of
// the depth: ten seconds for 40 kB of brackets.
Result<void> check_json_body(std::string_view body, const Descriptor& type) {
  const auto tree = parse_json_tree(body, kBatchValuesMax);
  if (!tree) return std::unexpected(tree.error());
  return check_names(*tree->as<JsonTree::Object>(), type);
}

}  // namespace raft
