// Which lines need room in the memory budget for their response.
#include "common/api/api_lines.h"

#include <algorithm>
#include <array>
#include <random>
#include <string>

#include "common/api/api_json.h"
#include "tests/support/expect_part.h"
#include "tests/support/seeds.h"
#include "tests/support/test.h"

namespace raft::api_lines_test {

constexpr std::array kTexts = {
    "key", "large", "l\\u0061rge", "small", R"(\"key\":\"large)", "get", ":"};

// A get or cas with its fields in any order, and others that look like them.
std::string draw_line(std::mt19937_64& random) {
  const auto text = [&] {
    return '"' + std::string(kTexts[random() % kTexts.size()]) + '"';
  };
  std::array<std::string, 3> fields = {
      random() % 2 == 0 ? R"("op":"get")" : R"("op":"cas")",
      (random() % 4 == 0 ? R"("k\u0065y":)" : R"("key" : )") + text(),
      random() % 2 == 0 ? text() + ":" + text()
                        : R"("more":{)" + text() + ":" + text() + "}"};
  std::ranges::shuffle(fields, random);
  return "{" + fields[0] + "," + fields[1] + ", " + fields[2] + "}";
}

TEST(a_line_needs_room_just_if_the_parser_finds_a_large_key_in_it) {
  const LineServerOptions server =
      api_lines("", {}, [](const std::string& key) {
        return key == "large" ? kSmallBytesMax + 1 : kSmallBytesMax;
      });
  for_each_seed(2000, [&](std::uint64_t seed) {
    std::mt19937_64 random(seed);
    const std::string line = draw_line(random);
    // A line that repeats "key" is refused, and needs no room.
    const auto key = JsonObject::parse(line).and_then(key_in);
    CPPUNIT_ASSERT_EQUAL_MESSAGE(
        line, key == "large", server.response_bytes(line) > 0);
    // A part of a line has no key, and must not crash the server either.
    server.response_bytes(line.substr(0, random() % line.size()));
  });
}

TEST(a_get_needs_room_while_a_large_value_is_being_written) {
  const std::string get = R"({"op":"get","key":"k"})";
  LineServerOptions server;
  server = api_lines(
      "",
      [&](auto) { return server.response_bytes(get) > 0 ? "room" : "none"; },
      [](const std::string&) { return std::size_t{0}; });
  // Each quote has two bytes in the line.
  const auto while_writing = [&](const std::string& key, std::size_t bytes) {
    return server.handler(JsonWriter()
                              .add("key", key)
                              .add("value", std::string(bytes, '"'))
                              .text());
  };

  CPPUNIT_ASSERT_EQUAL(std::string("room"), while_writing("k", 9000));
  CPPUNIT_ASSERT_EQUAL(std::string("none"), while_writing("k", 8000));
  CPPUNIT_ASSERT_EQUAL(std::string("none"), while_writing("other", 9000));
}

TEST(an_overdrawn_budget_takes_only_small_responses) {
  const LineServerOptions server =
      api_lines("",
                [](std::string_view line) {
                  return std::string(line == "large" ? 20'000 : 1, 'x');
                },
                {});
  MemoryBudget::Claim all(server.budget, MemoryBudget::kResponses);

  all.set(SIZE_MAX / 2);

  expect_part(R"("error":"overloaded")", server.handler("large"));
  CPPUNIT_ASSERT_EQUAL(std::string("x"), server.handler("small"));
}

}  // namespace raft::api_lines_test
