#include "common/net/rpc/connect_fields.h"

#include <cctype>
#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>
#include <string>
#include <vector>

namespace raft {
namespace {

using google::protobuf::FieldDescriptor;
using google::protobuf::Message;

// Converts a name such as "AppendEntries" to "append_entries".
std::string to_snake_case(std::string_view name) {
  std::string small;
  for (const char letter : name) {
    const bool is_capital = 'A' <= letter && letter <= 'Z';
    if (is_capital && !small.empty()) small += '_';
    small += static_cast<char>(std::tolower(letter));
  }
  return small;
}

std::string type_of(std::string_view name) {
  constexpr std::string_view kRequest = "Request";
  constexpr std::string_view kResponse = "Response";
  if (name.ends_with(kRequest)) {
    return to_snake_case(name.substr(0, name.size() - kRequest.size()));
  }
  return to_snake_case(name.substr(0, name.size() - kResponse.size())) +
         "_result";
}

void add(const Message& message,
         const FieldDescriptor* field,
         JsonWriter& fields) {
  const auto& values = *message.GetReflection();
  switch (field->cpp_type()) {
    case FieldDescriptor::CPPTYPE_UINT32:
      fields.add(field->name(), values.GetUInt32(message, field));
      break;
    case FieldDescriptor::CPPTYPE_UINT64:
      fields.add(field->name(), values.GetUInt64(message, field));
      break;
    case FieldDescriptor::CPPTYPE_BOOL:
      fields.add(field->name(), values.GetBool(message, field));
      break;
    case FieldDescriptor::CPPTYPE_STRING:
      fields.add(field->name(), values.GetString(message, field));
      break;
    default:
      break;
  }
}

std::vector<JsonWriter> objects_in(const Message& message,
                                   const FieldDescriptor* field) {
  const auto& values = *message.GetReflection();
  std::vector<JsonWriter> objects;
  for (int i = 0; i < values.FieldSize(message, field); ++i) {
    const Message& object = values.GetRepeatedMessage(message, field, i);
    const auto& type = *object.GetDescriptor();
    JsonWriter& fields = objects.emplace_back();
    for (int j = 0; j < type.field_count(); ++j) {
      add(object, type.field(j), fields);
    }
  }
  return objects;
}

}  // namespace

JsonWriter fields_from(const char* first, const Message& message) {
  const auto& type = *message.GetDescriptor();
  JsonWriter fields;
  fields.add("type", type_of(type.name()));
  for (int i = type.FindFieldByName(first)->index(); i < type.field_count();
       ++i) {
    const FieldDescriptor* const field = type.field(i);
    if (field->type() == FieldDescriptor::TYPE_BYTES) {
      fields.add("bytes",
                 message.GetReflection()->GetString(message, field).size());
    } else if (field->is_repeated() && !field->is_map()) {
      fields.add_objects(field->name(), objects_in(message, field));
    } else if (!field->is_repeated()) {
      add(message, field, fields);
    }
  }
  return fields;
}

}  // namespace raft
