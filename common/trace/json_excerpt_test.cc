// Short forms of long objects.
#include "common/trace/json_excerpt.h"

#include <random>
#include <vector>

#include "common/json.h"
#include "tests/support/test.h"

namespace raft::json_excerpt_test {

using namespace std::string_literals;

constexpr char kEllipsis[] = "\xE2\x80\xA6";

// An object of exactly kExcerptBytesMax still counts as short.
TEST(a_short_object_stays_as_it_is) {
  const std::string begin = R"({"a":")";
  const std::string json =
      begin + std::string(kExcerptBytesMax - begin.size() - 2, 'x') + "\"}";

  CPPUNIT_ASSERT_EQUAL(kExcerptBytesMax, json.size());
  CPPUNIT_ASSERT_EQUAL(json, json_excerpt(json));
}

// The string is cut after a whole character, and later fields are kept.
TEST(a_long_string_ends_early) {
  for (const std::string part :
       {"x", "\xC3\xA9", "\xF0\x9F\x98\x80", "\"", "\\", "\n", "\x01"}) {
    std::string value;
    while (value.size() < 5000) value += part;

    const auto json = JsonObject::parse(json_excerpt(
        JsonWriter().add("v", value).add("n", std::uint64_t{7}).text()));

    CPPUNIT_ASSERT(json);
    const std::string found = *json->string("v");
    CPPUNIT_ASSERT(found.ends_with(kEllipsis));
    const std::size_t size = found.size() - std::string(kEllipsis).size();
    CPPUNIT_ASSERT_EQUAL(value.substr(0, size), found.substr(0, size));
    CPPUNIT_ASSERT_EQUAL(std::size_t{0}, size % part.size());
    CPPUNIT_ASSERT(size >= 30);
    CPPUNIT_ASSERT_EQUAL(std::uint64_t{7}, *json->number("n"));
  }
}

// A value may look like the end of an object.
TEST(an_array_of_objects_ends_early) {
  std::vector<JsonWriter> entries;
  for (std::uint64_t i = 0; i < 1000; ++i) {
    entries.push_back(JsonWriter().add("index", i).add("v", "},{\"]}"));
  }

  const std::string text = json_excerpt(
      JsonWriter().add("event", "send").add_objects("entries", entries).text());

  CPPUNIT_ASSERT(text.size() < kExcerptBytesMax + 100);
  const auto json = JsonObject::parse(text);
  CPPUNIT_ASSERT(json);
  CPPUNIT_ASSERT(*json->boolean("is_cut"));
  const auto found = *json->objects("entries");
  CPPUNIT_ASSERT(found.size() > 50);
  for (std::uint64_t i = 0; i < found.size(); ++i) {
    CPPUNIT_ASSERT_EQUAL(i, *found[i].number("index"));
    CPPUNIT_ASSERT_EQUAL("},{\"]}"s, *found[i].string("v"));
  }
}

// Clients may store any text, and invalid JSON would stop the console's page.
TEST(any_object_stays_valid) {
  std::mt19937 random(1);
  const auto below = [&](std::size_t end) {
    return std::uniform_int_distribution<std::size_t>(0, end - 1)(random);
  };
  const std::vector<std::string> parts = {"x",
                                          "\"",
                                          "\\",
                                          "{",
                                          "}",
                                          "[",
                                          "]",
                                          ",",
                                          "\n",
                                          "\xC3\xA9",
                                          "\xF0\x9F\x98\x80"};
  const auto string = [&] {
    std::string text;
    const std::size_t size = below(5) == 0 ? 2000 : below(30);
    while (text.size() < size) text += parts[below(parts.size())];
    return text;
  };
  const auto object = [&](const auto& self, int depth) -> JsonWriter {
    JsonWriter json;
    for (std::size_t i = below(8); i > 0; --i) {
      const std::string name = "f" + std::to_string(i);
      const std::size_t kind = below(depth < 2 ? 4 : 2);
      if (kind == 0) json.add(name, string());
      if (kind == 1) json.add(name, std::uint64_t{below(1000)});
      if (kind == 2) json.add_json(name, self(self, depth + 1).text());
      if (kind == 3) {
        std::vector<JsonWriter> items;
        for (std::size_t j = below(8); j > 0; --j) {
          items.push_back(self(self, depth + 1));
        }
        json.add_objects(name, items);
      }
    }
    return json;
  };

  int cut = 0;
  for (int i = 0; i < 200; ++i) {
    const std::string text = object(object, 0).text();
    const std::string excerpt = json_excerpt(text);
    CPPUNIT_ASSERT_MESSAGE(text, JsonObject::parse(excerpt));
    if (excerpt.ends_with(",\"is_cut\":true}")) ++cut;
  }
  CPPUNIT_ASSERT(cut > 10);
}

}  // namespace raft::json_excerpt_test
