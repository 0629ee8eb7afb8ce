#include "common/json_tree.h"

#include <algorithm>
#include <memory>
#include <utility>

#include <Poco/Exception.h>
#include <Poco/JSON/Handler.h>
#include <Poco/JSON/Parser.h>
#include <Poco/UTF8String.h>

#include "common/json.h"
#include "common/number.h"

namespace raft {
namespace {

// Ends the parsing of a text that may be valid JSON.
class JsonRefusal : public Poco::Exception {
 public:
  explicit JsonRefusal(const std::string& reason) : Exception(reason) {}
};

// Builds a JsonTree from the parser's events, and throws a JsonRefusal as soon
// as there is a value too many, or a repeated name.
class JsonTreeBuilder : public Poco::JSON::Handler {
 public:
  void begin(std::size_t values_max) { values_max_ = values_max; }

  void startObject() override { open_.push_back(&add(JsonTree::Object())); }
  void endObject() override { open_.pop_back(); }
  void startArray() override { open_.push_back(&add(JsonTree::Array())); }
  void endArray() override { open_.pop_back(); }

  void key(const std::string& name) override {
    auto& object = std::get<JsonTree::Object>(open_.back()->value);
    const auto [field, is_new] = object.try_emplace(name);
    if (!is_new) {
      throw JsonRefusal("field \"" + printable_excerpt(name) +
                        "\" is repeated");
    }
    field_ = &field->second;
  }

  void null() override { add(JsonTree::Null()); }
  void value(bool truth) override { add(truth); }
  void value(double number) override { add(number); }
  void value(const std::string& text) override { add(text); }
  void value(int number) override { value(Poco::Int64{number}); }
  void value(unsigned number) override { value(Poco::UInt64{number}); }
  void value(Poco::UInt64 number) override { add(std::uint64_t{number}); }
  void value(Poco::Int64 number) override {
    if (number >= 0) return value(static_cast<Poco::UInt64>(number));
    add(JsonTree::Negative{number});
  }

  JsonTree take_tree() { return std::move(root_); }

  void reset() override {
    root_ = {};
    open_.clear();
    values_ = 0;
  }

 private:
  template <typename T>
  JsonTree& add(T&& value) {
    if (++values_ > values_max_) {
      throw JsonRefusal("may have at most " + std::to_string(values_max_) +
                        " JSON values");
    }
    JsonTree& place = next_place();
    place.value = std::forward<T>(value);
    return place;
  }

  JsonTree& next_place() {
    if (open_.empty()) return root_;
    auto* array = std::get_if<JsonTree::Array>(&open_.back()->value);
    return array != nullptr ? array->emplace_back() : *field_;
  }

  JsonTree root_;
  // The arrays and objects that have not ended. Only the last one grows, so
  // none of them moves.
  std::vector<JsonTree*> open_;
  JsonTree* field_ = nullptr;  // the value of the latest name
  std::size_t values_ = 0;
  std::size_t values_max_ = 0;
};

// Poco cuts some integers to 64 bits: those above 2^64 that begin with its
// first 19 digits, whatever their length. True if one of them stands in `text`,
// which is JSON, outside of a string.
bool has_misread_number(std::string_view text) {
  constexpr std::string_view kBegin = "1844674407370955161";
  if (!text.contains(kBegin)) return false;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] == '"') {
      while (text[++at] != '"') {
        if (text[at] == '\\') ++at;
      }
    } else if ('0' <= text[at] && text[at] <= '9') {
      const std::size_t end =
          std::min(text.find_first_not_of("0123456789.eE+-", at), text.size());
      const std::string_view number = text.substr(at, end - at);
      const bool is_integer = number.find_first_of(".eE") == number.npos;
      if (number.starts_with(kBegin) && is_integer && !number_in(number)) {
        return true;
      }
      at = end - 1;
    }
  }
  return false;
}

// Throws Poco's exceptions, and JsonRefusal.
JsonTree tree_of(std::string_view text, std::size_t values_max) {
  // One parser a thread: building one costs as much as a small request.
  thread_local Poco::SharedPtr<JsonTreeBuilder> builder(new JsonTreeBuilder);
  thread_local Poco::JSON::Parser parser(builder);
  // After an error, each connection's thread would keep a part of a tree.
  const auto reset = [](Poco::JSON::Parser* used) { used->reset(); };
  const std::unique_ptr<Poco::JSON::Parser, decltype(reset)> in_use(&parser,
                                                                    reset);
  builder->begin(values_max);
  std::string json(text);
  Poco::UTF8::removeBOM(json);
  parser.parse(json);
  return builder->take_tree();
}

// Explains the parser's `error` in `text`.
std::string why_not_json(std::string_view text, const Poco::Exception& error) {
  const auto start = text.find_first_not_of(" \t\r\n");
  if (start == std::string_view::npos) return "empty, not JSON";
  const bool is_scalar =
      std::string_view("\"-0123456789tfn").contains(text[start]);
  if (is_scalar) return "must be a JSON object";
  return "not JSON: " + printable_excerpt(error.message());
}

}  // namespace

Result<JsonTree> parse_json_tree(std::string_view text,
                                 std::size_t values_max) {
  // Poco's parser rejects such text too, but gives a misleading reason.
  if (const auto at = first_bad_utf8(text)) {
    return failure("not UTF-8 at byte " + std::to_string(*at));
  }
  try {
    JsonTree tree = tree_of(text, values_max);
    if (has_misread_number(text)) {
      return failure("a number does not fit into 64 bits");
    }
    if (tree.as<JsonTree::Object>() != nullptr) return tree;
    return failure(tree.as<JsonTree::Array>() != nullptr
                       ? "must be a JSON object, not an array"
                       : "must be a JSON object");
  } catch (const JsonRefusal& refusal) {
    return failure(refusal.message());
  } catch (const Poco::SyntaxException&) {  // of a number
    return failure("a number does not fit into 64 bits");
  } catch (const Poco::Exception& error) {
    return failure(why_not_json(text, error));
  }
}

std::string printable_excerpt(std::string text) {
  constexpr std::size_t kBytesMax = 100;
  if (text.size() > kBytesMax) text = text.substr(0, kBytesMax) + "...";
  for (char& c : text) {
    if (c < ' ' || c > '~') c = '?';
  }
  return text;
}

}  // namespace raft
