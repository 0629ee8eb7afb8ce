// What comes in is read exactly or refused with a reason; what goes out is read
// back as it was.
#include "common/json.h"

#include <array>
#include <random>
#include <set>
#include <sstream>
#include <utility>

#include "common/number.h"
#include "tests/support/seeds.h"
#include "tests/support/test.h"

namespace raft::json_test {

using namespace std::string_literals;

// Why `text` is refused; empty if it isn't.
std::string complaint_about(std::string_view text) {
  const auto object = JsonObject::parse(text);
  return object ? "" : object.error().message;
}

// The string that `json`, put in as the value of a field, stands for.
std::string string_of(const std::string& json) {
  const auto object = JsonObject::parse("{\"a\":" + json + "}");
  CPPUNIT_ASSERT_MESSAGE(json, object);
  const auto value = object->string("a");
  CPPUNIT_ASSERT_MESSAGE(json, value);
  return *value;
}

std::string repeat(const std::string& text, int times) {
  std::string result;
  for (int i = 0; i < times; ++i) result += text;
  return result;
}

// Each getter returns what stands there.
TEST(a_field_is_read_by_its_type) {
  const auto object = JsonObject::parse(
      R"({"s":"v","n":7,"t":true,"f":false,"o":{"x":1},"a":[{},{"y":2}]})");

  CPPUNIT_ASSERT_EQUAL("v"s, *object->string("s"));
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{7}, *object->number("n"));
  CPPUNIT_ASSERT_EQUAL(true, *object->boolean("t"));
  CPPUNIT_ASSERT_EQUAL(false, *object->boolean("f"));
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{1}, *object->object("o")->number("x"));
  CPPUNIT_ASSERT_EQUAL(std::size_t{2}, object->objects("a")->size());
  CPPUNIT_ASSERT_EQUAL("v"s, **object->string_or_null("s"));
}

// An editor may put the mark before a request's file, and .NET before a
// program's output. Within a string, it is a character like any other.
TEST(a_byte_order_mark_before_the_text_is_dropped) {
  const auto object = JsonObject::parse("\uFEFF{\"a\":\"\uFEFFb\"}");

  CPPUNIT_ASSERT_EQUAL("\uFEFFb"s, object.value().string("a").value());
}

// Whoever forgot a field hears which one, from each getter.
TEST(a_missing_field_is_named) {
  const auto object = JsonObject::parse("{}");

  const std::string expected = "field \"k\" is missing";
  CPPUNIT_ASSERT(!object->has("k"));
  CPPUNIT_ASSERT_EQUAL(expected, complaint_of(object->string("k")));
  CPPUNIT_ASSERT_EQUAL(expected, complaint_of(object->string_or_null("k")));
  CPPUNIT_ASSERT_EQUAL(expected, complaint_of(object->number("k")));
  CPPUNIT_ASSERT_EQUAL(expected, complaint_of(object->boolean("k")));
  CPPUNIT_ASSERT_EQUAL(expected, complaint_of(object->object("k")));
  CPPUNIT_ASSERT_EQUAL(expected, complaint_of(object->objects("k")));
}

// The complaint has the field, what it must be, and what it is: for each
// getter and each type of JSON.
TEST(a_field_of_another_type_is_named_with_its_type) {
  const std::vector<std::pair<std::string, std::string>> values = {
      {"null", "null"},
      {"\"s\"", "a string"},
      {"\"1\"", "a string"},
      {"1", "a number"},
      {"1.5", "a number"},
      {"true", "true or false"},
      {"{}", "an object"},
      {"[]", "an array"},
  };
  for (const auto& [json, found] : values) {
    const auto object = JsonObject::parse("{\"k\":" + json + "}");
    const auto expect = [&, &type = found](const std::string& complaint,
                                           const std::string& wanted) {
      CPPUNIT_ASSERT_EQUAL("field \"k\" must be " + wanted + ", not " + type,
                           complaint);
    };
    if (found != "a string") {
      expect(complaint_of(object->string("k")), "a string");
    }
    if (found != "a string" && found != "null") {
      expect(complaint_of(object->string_or_null("k")), "a string or null");
    }
    if (json != "1") {
      expect(complaint_of(object->number("k")),
             "an integer from 0 to 18446744073709551615");
    }
    if (found != "true or false") {
      expect(complaint_of(object->boolean("k")), "true or false");
    }
    if (found != "an object") {
      expect(complaint_of(object->object("k")), "an object");
    }
    if (found != "an array") {
      expect(complaint_of(object->objects("k")), "an array");
    }
  }
}

// "expected": null says something else than no "expected".
TEST(null_is_there_but_has_no_other_type) {
  const auto object = JsonObject::parse(R"({"k":null})");

  CPPUNIT_ASSERT(object->has("k"));
  CPPUNIT_ASSERT(object->string_or_null("k").has_value());
  CPPUNIT_ASSERT(!object->string_or_null("k")->has_value());
}

// The complaint says what else is in the array.
TEST(an_array_must_hold_only_objects) {
  const auto object = JsonObject::parse(R"({"k":[{},null]})");

  CPPUNIT_ASSERT_EQUAL("field \"k\" must hold only objects, not null"s,
                       complaint_of(object->objects("k")));
}

// Negative numbers and fractions have no meaning for us.
TEST(a_number_that_is_no_unsigned_integer_is_refused) {
  const std::string expected =
      "field \"k\" must be an integer from 0 to 18446744073709551615";
  for (const char* number : {"-1", "-9223372036854775808", "1.0", "1e2"}) {
    const auto object =
        JsonObject::parse("{\"k\":" + std::string(number) + "}");
    const std::string complaint = complaint_of(object->number("k"));
    CPPUNIT_ASSERT_MESSAGE(complaint, complaint.starts_with(expected));
  }
}

// Once 2^64 was read as 0.
TEST(a_number_above_64_bits_is_refused_and_not_cut) {
  std::istringstream numbers(
      "18446744073709551616 18446744073709551617 18446744073709551620 "
      "184467440737095516188 "
      "36893488147419103232 340282366920938463463374607431768211456");
  for (std::string number; numbers >> number;) {
    for (const char* before : {"{\"k\":", "{\"a\":\"\\\"\\\\\",\"k\":"}) {
      CPPUNIT_ASSERT_EQUAL("a number does not fit into 64 bits"s,
                           complaint_about(before + number + "}"));
    }
  }
  CPPUNIT_ASSERT_EQUAL("a number does not fit into 64 bits"s,
                       complaint_about("{\"k\":-1e999}"));
}

// Terms and indexes use all 64 bits; a double would round them.
TEST(any_integer_is_read_exactly_or_refused) {
  for_each_seed(2000, [](std::uint64_t seed) {
    std::mt19937_64 random(seed);
    std::string digits = std::to_string(UINT64_MAX >> random() % 64);
    digits.resize(1 + random() % digits.size());
    for (auto more = random() % 9; more > 0; --more) {
      digits += static_cast<char>('0' + random() % 10);
    }

    const auto object = JsonObject::parse("{\"k\":" + digits + "}");

    const auto expected = number_in(digits);
    CPPUNIT_ASSERT_EQUAL_MESSAGE(
        digits, expected.has_value(), object.has_value());
    if (expected) CPPUNIT_ASSERT_EQUAL(*expected, *object->number("k"));
  });
}

// What is refused as a number is an ordinary value in quotes.
TEST(digits_in_a_string_are_no_number) {
  const std::string digits = "18446744073709551616";
  CPPUNIT_ASSERT_EQUAL(digits, string_of("\"" + digits + "\""));
  CPPUNIT_ASSERT_EQUAL("\\\"" + digits,
                       string_of("\"\\\\\\\"" + digits + "\""));
  CPPUNIT_ASSERT_EQUAL(""s, complaint_about("{\"k\":" + digits + ".5}"));
  CPPUNIT_ASSERT_EQUAL(""s, complaint_about("{\"k\":0." + digits + "}"));
  CPPUNIT_ASSERT_EQUAL(""s, complaint_about("{\"" + digits + "\":1}"));
}

// JSON leaves open which of them counts, and to ignore one could drop a
// precondition.
TEST(a_repeated_field_is_refused) {
  for (const char* text : {R"({"k":1,"j":2,"k":3})",
                           R"({"k":null,"k":null})",
                           R"({"k":{"j":1},"k":[]})",
                           R"({"k":1,"\u006b":1})",
                           R"({"a":{"k":1,"k":1}})",
                           R"({"a":[1,{},{"k":{"k":1},"k":1}]})"}) {
    CPPUNIT_ASSERT_EQUAL_MESSAGE(
        text, "field \"k\" is repeated"s, complaint_about(text));
  }
  CPPUNIT_ASSERT_EQUAL(
      ""s, complaint_about(R"({"k":{"k":"k"},"K":[{"k":1},{"k":1}]})"));
}

// Two bytes of text become a value of a hundred.
TEST(the_number_of_values_is_limited_but_not_the_length_of_a_string) {
  for (const std::string item : {"{},", "[],", "0,", "\"\",", "null,"}) {
    const auto text_of = [&](int values) {
      return "{\"k\":[" + repeat(item, values - 3) + "true]}";
    };
    CPPUNIT_ASSERT_EQUAL(""s, complaint_about(text_of(10'000)));
    CPPUNIT_ASSERT_EQUAL("may have at most 10000 JSON values"s,
                         complaint_about(text_of(10'001)));
  }
  const std::string brackets = repeat("[],", 20'000);
  CPPUNIT_ASSERT_EQUAL(brackets, string_of('"' + brackets + '"'));
}

// Writes random JSON, and knows what the parser must find in it.
struct RandomJson {
  std::string object(int levels) {
    ++values;
    std::string fields;
    std::set<char> names;
    for (auto left = random() % 4; left > 0; --left) {
      const char name = "123456789"[random() % 9];
      has_repeated_name |= !names.insert(name).second;
      fields += fields.empty() ? "\"" : ",\"";
      fields += (random() % 2 == 0 ? "\\u003"s : ""s) + name + "\":";
      fields += value(levels - 1);
    }
    return "{" + fields + "}";
  }

  std::string value(int levels) {
    if (levels > 0 && random() % 2 == 0) return object(levels);
    ++values;
    if (levels > 0 && random() % 2 == 0) {
      return "[" + value(levels - 1) + "," + value(levels - 1) + "]";
    }
    return std::array{"1", "-2.5", "null", "true", "[]", R"("{\",")"}.at(
        random() % 6);
  }

  std::mt19937_64 random;
  std::size_t values = 0;
  bool has_repeated_name = false;
};

TEST(any_text_is_refused_exactly_for_a_repeated_field_or_a_value_too_many) {
  for_each_seed(1000, [](std::uint64_t seed) {
    RandomJson json{.random = std::mt19937_64(seed)};
    const std::string text = json.object(5);

    CPPUNIT_ASSERT_EQUAL_MESSAGE(
        text,
        !json.has_repeated_name,
        JsonObject::parse(text, json.values).has_value());
    CPPUNIT_ASSERT_MESSAGE(text, !JsonObject::parse(text, json.values - 1));
  });
}

// Poco reports a part of a broken text before it finds the error.
TEST(no_damaged_text_crashes_the_parser_or_affects_the_next_text) {
  for_each_seed(3000, [](std::uint64_t seed) {
    RandomJson json{.random = std::mt19937_64(seed)};
    std::string text = json.object(4);
    for (auto left = 1 + json.random() % 3; left > 0; --left) {
      text[json.random() % text.size()] = "{}[]:,\" 1"[json.random() % 9];
    }

    complaint_about(text);

    CPPUNIT_ASSERT_EQUAL("v"s, string_of("\"v\""));
  });
}

// A reason for each text that is no object, or more than one.
TEST(only_one_whole_object_is_accepted) {
  const std::vector<std::pair<std::string, std::string>> texts = {
      {"", "empty, not JSON"},
      {" \t\r\n", "empty, not JSON"},
      {"[]", "must be a JSON object, not an array"},
      {"[{\"k\":1}]", "must be a JSON object, not an array"},
      {"null", "must be a JSON object"},
      {"true", "must be a JSON object"},
      {"1", "must be a JSON object"},
      {"-1", "must be a JSON object"},
      {"\"{}\"", "must be a JSON object"},
      {"{\"k\":1", "not JSON: expected ',' or '}' after member value"},
      {"{\"k\":1}x", "not JSON: Excess characters found after JSON end."},
      {"{} {}", "not JSON: Excess characters found after JSON end."},
      {"{},", "not JSON: Excess characters found after JSON end."},
      {"{}\0"s, "not JSON: Excess characters found after JSON end."},
      {"get k", "not JSON: unexpected byte 'g' in value"},
      {"}", "not JSON: unexpected byte '}' in value"},
      {"{\"k\" 1}", "not JSON: expected ':' after member name"},
      {"{k:1}", "not JSON: unexpected byte 'k' in value"},
  };
  for (const auto& [text, expected] : texts) {
    CPPUNIT_ASSERT_EQUAL_MESSAGE(text, expected, complaint_about(text));
  }
}

// What some parsers let pass, and others would read differently; escapes that
// are broken; and halves of surrogate pairs, which would be no UTF-8.
TEST(extensions_of_json_are_refused) {
  std::istringstream texts(R"(
      {"k":1,} {"k":[1,]} {'k':1} {1:2} {"k":01} {"k":00} {"k":+1} {"k":.5}
      {"k":1.} {"k":1e} {"k":-} {"k":0x10} {"k":NaN} {"k":Infinity} {"k":True}
      {"k":nul} {"k":1}//end /*begin*/{} {"k":1;} {"k":1] {{}} {"k":} {,}
      {"k":1e400} {"k":"\x"} {"k":"\u12"} {"k":"\u12g4"} {"k":"\U0041"} {"k":"\
      {"k":"\"} {"k":"\ud800"} {"k":"\ud800x"} {"k":"\ud800\u0041"}
      {"k":"\ud800\ud800"} {"k":"\udc00"} {"k":"\udc00\ud800"} {"\ud800":1})");
  for (std::string text; texts >> text;) {
    CPPUNIT_ASSERT_MESSAGE(text, !complaint_about(text).empty());
  }
}

TEST(text_that_is_not_utf_8_is_refused_by_its_place) {
  for (const char* bad : {"\x80", "\xC3(", "\xED\xA0\x80", "\xFF"}) {
    const std::string text = "{\"k\":\"\xC3\xA9" + std::string(bad);
    CPPUNIT_ASSERT_EQUAL("not UTF-8 at byte 8"s, complaint_about(text));
  }
}

// A bound, and not a stack that overflows.
TEST(depth_128_is_accepted_and_129_is_not) {
  for (const int depth : {128, 129, 1000, 100'000}) {
    const std::string expected =
        depth <= 128 ? "" : "not JSON: Maximum depth exceeded";
    const std::string objects =
        repeat("{\"k\":", depth) + "1" + repeat("}", depth);
    CPPUNIT_ASSERT_EQUAL(expected, complaint_about(objects));
    const std::string arrays =
        "{\"k\":" + repeat("[", depth - 1) + repeat("]", depth - 1) + "}";
    CPPUNIT_ASSERT_EQUAL(expected, complaint_about(arrays));
  }
}

// It ends up in an answer and in a log.
TEST(an_error_message_is_short_and_printable) {
  std::vector<std::string> texts = {"{\"k\":" + std::string(100'000, '9') +
                                    "}"};
  for (int c = 0; c < 256; ++c) {
    texts.push_back(std::string(1, static_cast<char>(c)));
    texts.push_back("{\"k\":" + texts.back() + "\xE2\x82\xAC}");
  }
  for (const std::string& text : texts) {
    const std::string complaint = complaint_about(text);
    CPPUNIT_ASSERT(!complaint.empty());
    CPPUNIT_ASSERT(complaint.size() <= 120);
    for (const char c : complaint) CPPUNIT_ASSERT(' ' <= c && c <= '~');
  }
}

// The parser is shared by the texts of a thread.
TEST(a_refused_text_leaves_nothing_behind) {
  CPPUNIT_ASSERT(!JsonObject::parse(R"({"a":{"b":[1,)"));
  const auto object = JsonObject::parse(R"({"c":1})");

  CPPUNIT_ASSERT_EQUAL(std::uint64_t{1}, *object->number("c"));
  CPPUNIT_ASSERT(!object->has("a"));
  CPPUNIT_ASSERT(!object->has("b"));
}

// An object in an object may be kept longer than it.
TEST(copies_share_what_outlives_the_original) {
  auto outer = JsonObject::parse(R"({"o":{"k":"v"}})");
  const JsonObject inner = *outer->object("o");
  outer = JsonObject::parse("{}");

  CPPUNIT_ASSERT_EQUAL("v"s, *inner.string("k"));
}

// Many fields, one complaint: the first.
TEST(fields_keep_the_first_error) {
  const auto object = JsonObject::parse(R"({"s":"v","n":7,"b":true})");
  JsonFields fields(*object);

  CPPUNIT_ASSERT_EQUAL("v"s, fields.string("s"));
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{7}, fields.number("n"));
  CPPUNIT_ASSERT_EQUAL(true, fields.boolean("b"));
  CPPUNIT_ASSERT(!fields.error());
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{0}, fields.number("gone"));
  CPPUNIT_ASSERT_EQUAL(""s, fields.string("n"));
  CPPUNIT_ASSERT_EQUAL(false, fields.boolean("s"));
  fields.note(Error{"of an inner object"});
  CPPUNIT_ASSERT_EQUAL("field \"gone\" is missing"s, fields.error()->message);
}

// People compare answers by eye.
TEST(a_writer_keeps_the_order_of_fields) {
  const std::string text = JsonWriter()
                               .add("z", true)
                               .add("y", "a\"b")
                               .add("x", std::uint64_t{UINT64_MAX})
                               .add_or_null("w", "v"s)
                               .add_or_null("v", {})
                               .add_json("u", "[1,2]")
                               .add("t", false)
                               .text();

  CPPUNIT_ASSERT_EQUAL(
      R"({"z":true,"y":"a\"b","x":18446744073709551615,"w":"v","v":null,)"s +
          R"("u":[1,2],"t":false})",
      text);
}

// With as many commas as it takes, whichever of the two is empty.
TEST(fields_of_another_writer_come_last) {
  const JsonWriter none;
  const JsonWriter one = JsonWriter().add("a", std::uint64_t{1});
  const JsonWriter two = JsonWriter().add("b", "x").add("c", true);

  CPPUNIT_ASSERT_EQUAL("{}"s, JsonWriter(none).add_fields(none).text());
  CPPUNIT_ASSERT_EQUAL("{\"a\":1}"s, JsonWriter(none).add_fields(one).text());
  CPPUNIT_ASSERT_EQUAL("{\"a\":1}"s, JsonWriter(one).add_fields(none).text());
  CPPUNIT_ASSERT_EQUAL("{\"a\":1,\"b\":\"x\",\"c\":true}"s,
                       JsonWriter(one).add_fields(two).text());
}

// Also where escapes and longer characters meet.
TEST(every_length_of_utf_8_survives_a_round_trip) {
  for (const std::string& value :
       {"\xC2\x80"s,
        "\xDF\xBF"s,
        "\xE0\xA0\x80"s,
        "\xE2\x80\xA8"s,
        "\xEF\xBF\xBF"s,
        "\xF0\x90\x80\x80"s,
        "\xF4\x8F\xBF\xBF"s,
        "1\n2\r\n3"s,
        "\"\xC3\xA9\\\xE2\x82\xAC\n\xF0\x9F\x98\x80\0z"s,
        ""s}) {
    const std::string text = JsonWriter().add("a", value).text();
    CPPUNIT_ASSERT_EQUAL(value, *JsonObject::parse(text)->string("a"));
    CPPUNIT_ASSERT_EQUAL(std::string::npos, text.find('\n'));
    const std::string again = JsonWriter().add_or_null("a", value).text();
    CPPUNIT_ASSERT_EQUAL(text, again);
  }
}

// The place is that of the first byte of what is no character: overlong forms,
// surrogates, values above U+10FFFF, and what begins or ends too early or too
// late.
TEST(utf_8_that_ends_is_found_by_its_place) {
  for (const std::string& good :
       {""s,
        "\0\x7F"s,
        "\xC2\x80\xDF\xBF\xE0\xA0\x80\xED\x9F\xBF\xEE\x80\x80"s,
        "\xF0\x90\x80\x80\xF4\x8F\xBF\xBF"s}) {
    CPPUNIT_ASSERT(first_bad_utf8(good) == std::nullopt);
    std::istringstream texts(
        "\x80 \xBF \xC0\x80 \xC1\xBF \xC2 \xC2\x7F \xC2\xC2 \xE0\x9F\xBF "
        "\xE2\x82 \xE2\x82z \xED\xA0\x80 \xF0\x8F\xBF\xBF \xF0\x9F\x98 "
        "\xF4\x90\x80\x80 \xF5\x80\x80\x80 \xF8\x88\x80\x80\x80 \xFE \xFF");
    for (std::string bad; texts >> bad;) {
      CPPUNIT_ASSERT(first_bad_utf8(good + bad) == good.size());
      CPPUNIT_ASSERT(first_bad_utf8(good + bad + good) == good.size());
    }
  }
}

TEST(any_number_is_read_as_a_real_one) {
  const auto real = [](const std::string& json) {
    return JsonObject::parse("{\"k\":" + json + "}")->real("k");
  };
  CPPUNIT_ASSERT_EQUAL(0.0, *real("0"));
  CPPUNIT_ASSERT_EQUAL(1.0, *real("1"));
  CPPUNIT_ASSERT_EQUAL(-2.0, *real("-2"));
  CPPUNIT_ASSERT_EQUAL(0.25, *real("0.25"));
  CPPUNIT_ASSERT_EQUAL(-1500.0, *real("-1.5e3"));
  CPPUNIT_ASSERT_EQUAL(1e-7, *real("1E-7"));
  CPPUNIT_ASSERT_EQUAL(18446744073709551615.0, *real("18446744073709551615"));
  CPPUNIT_ASSERT_EQUAL(-9007199254740992.0, *real("-9007199254740993"));
  CPPUNIT_ASSERT_EQUAL("field \"k\" must be a number, not a string"s,
                       complaint_of(real("\"1\"")));
}

TEST(an_array_of_integers_is_read_exactly) {
  const auto object = JsonObject::parse(
      R"({"none":[],"some":[3,0,3,9007199254740993,18446744073709551615]})");

  CPPUNIT_ASSERT(object->numbers("none")->empty());
  const std::vector<std::uint64_t> some = {
      3, 0, 3, 9007199254740993, UINT64_MAX};
  CPPUNIT_ASSERT(*object->numbers("some") == some);
}

TEST(an_array_must_hold_only_unsigned_integers) {
  const auto numbers = [](const std::string& json) {
    return complaint_of(
        JsonObject::parse("{\"k\":" + json + "}")->numbers("k"));
  };
  const std::string begin = "field \"k\" must hold only integers, not ";
  CPPUNIT_ASSERT_EQUAL("none"s, numbers("[1,2]"));
  CPPUNIT_ASSERT_EQUAL(begin + "a string", numbers("[1,\"2\"]"));
  CPPUNIT_ASSERT_EQUAL(begin + "a number", numbers("[1.5]"));
  CPPUNIT_ASSERT_EQUAL("field \"k\" holds a number below 0"s,
                       numbers("[1,-1]"));
  CPPUNIT_ASSERT_EQUAL("field \"k\" must be an array, not a number"s,
                       numbers("1"));
}

TEST(numbers_are_written_as_an_array) {
  CPPUNIT_ASSERT_EQUAL(R"({"a":[],"b":[7],"c":[18446744073709551615,0,7]})"s,
                       JsonWriter()
                           .add_numbers("a", {})
                           .add_numbers("b", {7})
                           .add_numbers("c", {UINT64_MAX, 0, 7})
                           .text());
}

// Where one character is not plain, at whatever place, nothing else changes.
TEST(plain_text_is_written_as_it_is_and_no_other) {
  for (int byte = 0; byte < 0x80; ++byte) {
    const char c = static_cast<char>(byte);
    for (const std::string& value :
         {std::string(1, c), "ab"s + c, c + "ab"s, "a"s + c + "b"s}) {
      const std::string text = JsonWriter().add("a", value).text();
      const bool is_plain = text == "{\"a\":\"" + value + "\"}";
      const bool needs_escape = c < ' ' || c == '"' || c == '\\';
      CPPUNIT_ASSERT(!(is_plain && needs_escape));
      CPPUNIT_ASSERT_EQUAL(value, *JsonObject::parse(text)->string("a"));
    }
  }
  const std::string all_plain = " !#$%&'()*+,-.0123456789:;<=>?@AZ[]^_`az{|}~";
  CPPUNIT_ASSERT_EQUAL("{\"a\":\"" + all_plain + "\"}",
                       JsonWriter().add("a", all_plain).text());
}

// A client chooses the name, and gets the message back.
TEST(a_long_unknown_name_is_cut_in_the_message) {
  CPPUNIT_ASSERT_EQUAL(
      "there is no field \"" + std::string(100, 'n') + "...\" here",
      complaint_of(check_name(std::string(5000, 'n'), "", "field")));
}

}  // namespace raft::json_test
