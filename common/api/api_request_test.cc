// Tests the parsing of a client's HTTP request, and its error messages.
#include "common/api/api_request.h"

#include <string>

#include "common/json.h"
#include "tests/support/test.h"

namespace raft::api_request_test {

using namespace std::string_literals;

constexpr std::size_t kKeyBytesMax = 1024;
constexpr std::size_t kValueBytesMax = 1024 * 1024;

HttpRequest put(const std::string& body, const HttpHeaders& headers = {}) {
  return {
      .method = "PUT", .target = "/v1/kv/k", .headers = headers, .body = body};
}

HttpRequest get(const std::string& query) {
  return {.target = "/v1/kv?" + query};
}

// Parses a write, allowing only the fields `expected` and, in a PUT, `value`.
Result<WriteRequest> written(const HttpRequest& request) {
  return write_in(request,
                  request.method == "PUT" ? "value expected" : "expected");
}

TEST(a_ttl_is_a_whole_number_however_it_is_written) {
  const auto ttl_of = [](const std::string& number) {
    const std::string body = R"({"value":"v","ttl_s":)" + number + "}";
    return write_in(put(body), "value ttl_s")
        .transform([](const WriteRequest& write) { return write.ttl_s; });
  };
  CPPUNIT_ASSERT_EQUAL(std::uint32_t{30}, ttl_of("30").value());
  CPPUNIT_ASSERT_EQUAL(std::uint32_t{30}, ttl_of("30.0").value());
  for (const char* number :
       {"0", "0.5", "30.5", "86401", "-1", "1e99", "true"}) {
    CPPUNIT_ASSERT_EQUAL("ttl_s must be a whole number from 1 to 86400"s,
                         complaint_of(ttl_of(number)));
  }
}

TEST(a_repeated_precondition_is_not_ignored) {
  const auto write =
      written(put(R"({"expected":"other","value":"new","expected":"old"})"));

  CPPUNIT_ASSERT_EQUAL("field \"expected\" is repeated"s, complaint_of(write));
}

TEST(a_body_is_refused_before_all_of_its_values_are_parsed) {
  std::string body = "{\"value\":[";
  while (body.size() < 2'000'000) body += "{},";

  CPPUNIT_ASSERT_EQUAL("may have at most 10000 JSON values"s,
                       complaint_of(written(put(body + "{}]}"))));
}

TEST(a_key_is_decoded_once_and_not_normalised) {
  for (const auto& [segment, key] :
       {std::pair{"k"s, "k"s},
        {"a%2Fb"s, "a/b"s},
        {"a/b"s, "a/b"s},
        {"%252F"s, "%2F"s},
        {".."s, ".."s},
        {"..%2f"s, "../"s},
        {"./../x"s, "./../x"s},
        {"+"s, "+"s},
        {"a%20b"s, "a b"s},
        {"%00"s, "\0"s},
        {"%C3%A9"s, "\xC3\xA9"s},
        {"\xC3\xA9"s, "\xC3\xA9"s},
        {std::string(kKeyBytesMax, 'k'), std::string(kKeyBytesMax, 'k')}}) {
    CPPUNIT_ASSERT_EQUAL(key, key_in(segment).value());
  }
}

TEST(an_invalid_key_is_refused) {
  CPPUNIT_ASSERT_EQUAL("a key must have 1 to 1024 bytes, not 0"s,
                       complaint_of(key_in("")));
  CPPUNIT_ASSERT_EQUAL("a key must have 1 to 1024 bytes, not 1025"s,
                       complaint_of(key_in(std::string(1025, 'k'))));
  CPPUNIT_ASSERT_EQUAL("a bad percent-encoding in the key"s,
                       complaint_of(key_in("k%zz")));
  CPPUNIT_ASSERT_EQUAL("the key is not valid UTF-8"s,
                       complaint_of(key_in("k%80")));
}

TEST(a_key_in_json_has_the_same_limits) {
  const auto key_of = [](const std::string& key) {
    return key_in(*JsonObject::parse(JsonWriter().add("key", key).text()));
  };
  const std::string longest(kKeyBytesMax, 'k');
  CPPUNIT_ASSERT_EQUAL(longest, key_of(longest).value());
  CPPUNIT_ASSERT_EQUAL("field \"key\" must have 1 to 1024 bytes, not 0"s,
                       complaint_of(key_of("")));
  CPPUNIT_ASSERT_EQUAL("field \"key\" must have 1 to 1024 bytes, not 1025"s,
                       complaint_of(key_of(longest + "k")));
  CPPUNIT_ASSERT_EQUAL("field \"key\" is missing"s,
                       complaint_of(key_in(*JsonObject::parse("{}"))));
}

TEST(the_content_type_must_be_json_in_any_spelling_or_absent) {
  const auto is_taken = [](const std::string& type) {
    return is_json({.headers = {{"content-type", type}}});
  };
  CPPUNIT_ASSERT(is_json({}));
  CPPUNIT_ASSERT(is_taken("application/json"));
  CPPUNIT_ASSERT(is_taken("Application/JSON"));
  CPPUNIT_ASSERT(is_taken(" application/json ;charset=utf-8"));
  for (const char* other : {"",
                            "text/plain",
                            "application/jsonp",
                            "text/plain;application/json",
                            "application/x-www-form-urlencoded",
                            "application/json,text/plain"}) {
    CPPUNIT_ASSERT_MESSAGE(other, !is_taken(other));
  }
}

TEST(a_put_has_a_value) {
  const WriteRequest expected{.value = "v"};
  CPPUNIT_ASSERT(written(put(R"({"value":"v"})")) == expected);
  CPPUNIT_ASSERT(written(put(R"( {"value":"v"} )")) == expected);
  CPPUNIT_ASSERT(written(put(R"({"value":""})")) == (WriteRequest{}));
  CPPUNIT_ASSERT(written(put(R"({"value":"\u0000\n"})")) ==
                 (WriteRequest{.value = "\0\n"s}));
}

TEST(a_put_with_expected_is_a_cas) {
  WriteRequest cas{.value = "w", .is_conditional = true};
  CPPUNIT_ASSERT(written(put(R"({"value":"w","expected":null})")) == cas);
  cas.expected = "";
  CPPUNIT_ASSERT(written(put(R"({"value":"w","expected":""})")) == cas);
  cas.expected = "v";
  CPPUNIT_ASSERT(written(put(R"({"expected":"v","value":"w"})")) == cas);
}

TEST(a_delete_needs_no_body_and_keeps_its_condition) {
  const auto removal = [](const std::string& body) {
    return written({.method = "DELETE", .body = body});
  };
  CPPUNIT_ASSERT(removal("") == (WriteRequest{.is_delete = true}));
  CPPUNIT_ASSERT(removal("{}") == (WriteRequest{.is_delete = true}));
  CPPUNIT_ASSERT(
      removal(R"({"expected":"v"})") ==
      (WriteRequest{
          .is_delete = true, .is_conditional = true, .expected = "v"}));
  for (const char* body :
       {"no json", R"({"expected":null})", R"({"expected":1})"}) {
    CPPUNIT_ASSERT_MESSAGE(body, !removal(body));
  }
}

// Some programs send the body in a way that loses it.
TEST(a_delete_that_has_lost_its_body_is_refused) {
  const HttpRequest removal{.method = "DELETE",
                            .headers = {{"content-type", "application/json"}}};
  CPPUNIT_ASSERT(
      complaint_of(written(removal))
          .starts_with("the request has a Content-Type and no body"));
}

// An unknown field or parameter could be a condition, which would be ignored.
TEST(an_unknown_name_is_refused) {
  CPPUNIT_ASSERT_EQUAL(
      "there is no field \"expect\" here, only value, expected"s,
      complaint_of(written(put(R"({"value":"b","expect":"x"})"))));
  CPPUNIT_ASSERT_EQUAL(
      "there is no field \"value\" here, only expected"s,
      complaint_of(written({.method = "DELETE", .body = R"({"value":"b"})"})));
  const std::string known = "prefix after";
  CPPUNIT_ASSERT_EQUAL(
      "there is no parameter \"prfix\" here, only prefix, after"s,
      complaint_of(check_query(get("after=b&prfix=a"), known)));
  CPPUNIT_ASSERT_EQUAL("there is no parameter \"x?\" here"s,
                       complaint_of(check_query(get("x%FF"), "")));
  CPPUNIT_ASSERT(!check_query(get("prefix%20after"), known));
  CPPUNIT_ASSERT_EQUAL(
      "the parameter \"after\" is given twice"s,
      complaint_of(check_query(get("after=a&after=b"), known)));
  for (const char* query :
       {"", "&", "=", "prefix=a&after=b&", "after", "x=%"}) {
    CPPUNIT_ASSERT_MESSAGE(query, check_query(get(query), known));
  }
  CPPUNIT_ASSERT(check_query(get("x=1"), std::nullopt));
  CPPUNIT_ASSERT(!written({.method = "DELETE", .target = "/v1/kv/k?x=%"}));
}

TEST(a_wrong_field_is_named) {
  const auto complaint = [](const std::string& body) {
    return complaint_of(written(put(body)));
  };
  CPPUNIT_ASSERT_EQUAL("field \"value\" is missing"s, complaint("{}"));
  CPPUNIT_ASSERT_EQUAL("field \"value\" must be a string, not null"s,
                       complaint(R"({"value":null})"));
  CPPUNIT_ASSERT_EQUAL(
      "field \"expected\" must be a string or null, not an array"s,
      complaint(R"({"value":"v","expected":[]})"));
  CPPUNIT_ASSERT_EQUAL("empty, not JSON"s, complaint(""));
}

// The limit counts decoded bytes, however long their JSON encoding is.
TEST(values_are_limited_to_the_byte) {
  const std::string value(kValueBytesMax, 'v');
  const auto body = [](const std::string& text, const std::string& expected) {
    return JsonWriter().add("value", text).add("expected", expected).text();
  };
  const auto taken = written(put(body(value, value)));
  CPPUNIT_ASSERT_EQUAL(value, taken->value);
  CPPUNIT_ASSERT_EQUAL(value, taken->expected.value());
  CPPUNIT_ASSERT_EQUAL(
      "field \"value\" must have at most 1048576 bytes, not 1048577"s,
      complaint_of(written(put(body(value + "v", "")))));
  CPPUNIT_ASSERT_EQUAL(
      "field \"expected\" must have at most 1048576 bytes, not 1048577"s,
      complaint_of(written(put(body("", value + "v")))));
}

TEST(a_third_header_has_the_stamp_which_is_at_least_the_lowest_one) {
  const auto stamp_of = [](const std::string& text) {
    const HttpHeaders headers = {
        {"Raft-Client-Id", "c"}, {"Raft-Serial", "1"}, {"raft-since", text}};
    return written({.method = "DELETE", .headers = headers})->stamp;
  };
  CPPUNIT_ASSERT_EQUAL(Stamp{1799000000000000}, stamp_of("1799000000000000"));
  CPPUNIT_ASSERT_EQUAL(kLowestStamp, stamp_of("0"));
}

TEST(a_session_is_two_headers) {
  const std::string id = "abcXYZ-0189";
  for (const auto& [text, serial] :
       {std::pair{"1"s, std::uint64_t{1}},
        {"007"s, std::uint64_t{7}},
        {"18446744073709551615"s, std::uint64_t{UINT64_MAX}}}) {
    const HttpHeaders headers = {{"raft-serial", text}, {"RAFT-CLIENT-ID", id}};
    CPPUNIT_ASSERT(written(put(R"({"value":"v"})", headers)) ==
                   (WriteRequest{.value = "v",
                                 .client_id = id,
                                 .serial = serial,
                                 .stamp = kLowestStamp}));
    CPPUNIT_ASSERT(written({.method = "DELETE", .headers = headers}) ==
                   (WriteRequest{.is_delete = true,
                                 .client_id = id,
                                 .serial = serial,
                                 .stamp = kLowestStamp}));
  }
}

TEST(invalid_session_headers_are_refused) {
  const auto complaint = [](const HttpHeaders& headers) {
    return complaint_of(written(put(R"({"value":"v"})", headers)));
  };
  CPPUNIT_ASSERT_EQUAL("none"s,
                       complaint({{"Raft-Client-Id", std::string(64, 'c')},
                                  {"Raft-Serial", "1"}}));
  for (const char* name : {"Raft-Client-Id", "Raft-Serial", "Raft-Since"}) {
    CPPUNIT_ASSERT_EQUAL(
        "Raft-Client-Id and Raft-Serial must be sent together, and Raft-Since needs both"s,
        complaint({{name, "1"}}));
  }
  for (const char* name : {"raft-serial", "raft-since"}) {
    CPPUNIT_ASSERT_EQUAL(
        "Raft-Client-Id, Raft-Serial or Raft-Since is given twice"s,
        complaint({{"Raft-Serial", "1"},
                   {"Raft-Client-Id", "c"},
                   {"Raft-Since", "1"},
                   {name, "2"}}));
  }
  for (const char* stamp : {"", "-1", "1.5", "18446744073709551616"}) {
    CPPUNIT_ASSERT_EQUAL(
        "Raft-Since must be a number: microseconds since 1970"s,
        complaint({{"Raft-Client-Id", "c"},
                   {"Raft-Serial", "1"},
                   {"Raft-Since", stamp}}));
  }
  for (const std::string& id :
       {""s, "a_b"s, "a~"s, "c\0"s, std::string(65, 'c')}) {
    CPPUNIT_ASSERT_EQUAL(
        "Raft-Client-Id must have 1 to 64 letters, digits and hyphens"s,
        complaint({{"Raft-Client-Id", id}, {"Raft-Serial", "1"}}));
  }
  for (const char* serial : {"", "0", "1 ", "18446744073709551616"}) {
    CPPUNIT_ASSERT_EQUAL(
        "Raft-Serial must be a positive integer"s,
        complaint({{"Raft-Client-Id", "c"}, {"Raft-Serial", serial}}));
  }
}

TEST(consistency_is_one_of_two_words) {
  const auto of = [](const std::string& query) {
    return consistency_in(get(query), Consistency::kStale);
  };
  CPPUNIT_ASSERT(
      consistency_in({.target = "/v1/kv/k"}, Consistency::kLinearizable) ==
      Consistency::kLinearizable);
  for (const char* other : {"", "limit=3&x", "Consistency=x"}) {
    CPPUNIT_ASSERT(of(other) == Consistency::kStale);
    CPPUNIT_ASSERT(consistency_in(get(other), Consistency::kLinearizable) ==
                   Consistency::kLinearizable);
  }
  CPPUNIT_ASSERT(of("x=y&consistency=linearizable") ==
                 Consistency::kLinearizable);
  CPPUNIT_ASSERT(consistency_in(get("%63onsistency=s%74ale"),
                                Consistency::kLinearizable) ==
                 Consistency::kStale);
  for (const std::string wrong : {"", "Stale", "stale ", "default", "1"}) {
    CPPUNIT_ASSERT_EQUAL(
        "consistency must be stale or linearizable, not \"" + wrong + "\"",
        complaint_of(of("consistency=" + percent_encode(wrong))));
  }
}

TEST(a_list_is_of_100_keys_unless_told_otherwise) {
  const ListRange all = list_range_in({.target = "/v1/kv"}).value();
  CPPUNIT_ASSERT_EQUAL(""s, all.prefix);
  CPPUNIT_ASSERT_EQUAL(""s, all.after);
  CPPUNIT_ASSERT_EQUAL(std::size_t{100}, all.limit);
  const ListRange some =
      list_range_in(get("limit=7&after=a%26b&prefix=%C3%A9+")).value();
  CPPUNIT_ASSERT_EQUAL("\xC3\xA9 "s, some.prefix);
  CPPUNIT_ASSERT_EQUAL("a&b"s, some.after);
  CPPUNIT_ASSERT_EQUAL(std::size_t{7}, some.limit);
}

TEST(a_limit_is_a_number_from_1_to_1000) {
  CPPUNIT_ASSERT_EQUAL(std::size_t{1},
                       list_range_in(get("limit=1")).value().limit);
  CPPUNIT_ASSERT_EQUAL(std::size_t{1000},
                       list_range_in(get("limit=1000")).value().limit);
  for (const char* limit : {"", "=0", "=1001", "=ten"}) {
    CPPUNIT_ASSERT_EQUAL("limit must be a number from 1 to 1000"s,
                         complaint_of(list_range_in(get("limit"s + limit))));
  }
}

TEST(a_range_is_utf_8) {
  for (const char* name : {"prefix", "after", "limit"}) {
    CPPUNIT_ASSERT_EQUAL("the query is not valid UTF-8"s,
                         complaint_of(list_range_in(get(name + "=%C3"s))));
    CPPUNIT_ASSERT_EQUAL("a bad percent-encoding in the query"s,
                         complaint_of(list_range_in(get(name + "=%C"s))));
  }
}

// A command may come from `echo`, or from a file that was saved on Windows.
TEST(a_command_loses_one_line_end) {
  for (const char* body : {"add 1", "add 1\n", "add 1\r\n"}) {
    CPPUNIT_ASSERT_EQUAL("add 1"s, command_in({.body = body}).value().value);
  }
  CPPUNIT_ASSERT_EQUAL("a\n"s, command_in({.body = "a\n\n"}).value().value);
}

TEST(a_command_has_the_limits_of_a_value) {
  const std::string longest(kValueBytesMax, 'c');
  CPPUNIT_ASSERT(command_in({.body = longest + "\n"}));
  CPPUNIT_ASSERT_EQUAL(
      "a command must have at most 1048576 bytes, not 1048577"s,
      complaint_of(command_in({.body = longest + "c"})));
  CPPUNIT_ASSERT_EQUAL("the command is not valid UTF-8"s,
                       complaint_of(command_in({.body = "add \xC3"})));
}

TEST(a_watch_waits_from_1_to_60_seconds) {
  const auto time_of = [](const std::string& query) {
    return watch_time_in(get("changed_after=7" + query));
  };
  CPPUNIT_ASSERT_EQUAL(std::int64_t{25}, time_of("").value().wait_s);
  CPPUNIT_ASSERT_EQUAL(std::int64_t{60}, time_of("&wait_s=60").value().wait_s);
  for (const char* wrong : {"&wait_s=0", "&wait_s=61", "&wait_s=1.5"}) {
    CPPUNIT_ASSERT_EQUAL("wait_s must be a number from 1 to 60"s,
                         complaint_of(time_of(wrong)));
  }
}

// Falling back to the default would run a request that the client did not mean.
TEST(an_unreadable_parameter_of_a_read_is_refused) {
  CPPUNIT_ASSERT_EQUAL("changed_after must be a number"s,
                       complaint_of(watch_time_in(get("changed_after=-1"))));
  CPPUNIT_ASSERT_EQUAL("the query is not valid UTF-8"s,
                       complaint_of(watch_time_in(get("wait_s=%C3"))));
  CPPUNIT_ASSERT_EQUAL(
      "a bad percent-encoding in the query"s,
      complaint_of(consistency_in(get("consistency=%"), Consistency::kStale)));
}

}  // namespace raft::api_request_test
