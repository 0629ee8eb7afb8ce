// Both ends of the Connect protocol against each other, with a message that
// protobuf brings along. How a server refuses what is no call is in the suites
// of the stages that have one.
#include "common/net/rpc/connect.h"

#include <atomic>
#include <chrono>
#include <future>
#include <google/protobuf/source_context.pb.h>
#include <google/protobuf/type.pb.h>
#include <memory>
#include <optional>
#include <random>
#include <sys/resource.h>
#include <thread>
#include <unistd.h>
#include <vector>

#include <Poco/Util/Timer.h>

#include "common/json.h"
#include "common/net/rpc/connect_checks.h"
#include "common/net/rpc/connect_client.h"
#include "common/net/rpc/connect_server.h"
#include "common/threads/inbox.h"
#include "tests/support/expect_part.h"
#include "tests/support/seeds.h"
#include "tests/support/test.h"
#include "tests/support/wait_until.h"

namespace raft::connect_test {

using namespace std::string_literals;

using google::protobuf::SourceContext;

const std::string kService = "test.v1.EchoService";

SourceContext message(const std::string& text) {
  SourceContext result;
  result.set_file_name(text);
  return result;
}

// Answers Echo with what it got; Keep keeps its calls for the test.
class EchoServer {
 public:
  EchoServer()
      : server_({.address = "127.0.0.1:0",
                 .service = kService,
                 .methods = {connect_method<SourceContext>(
                                 "Echo",
                                 [](const SourceContext& request,
                                    const ConnectResponder& responder) {
                                   responder.answer(request);
                                 }),
                             connect_method<SourceContext>(
                                 "Keep",
                                 [this](const SourceContext&,
                                        const ConnectResponder& responder) {
                                   kept_.push(responder);
                                 })},
                 .body_bytes_max = 1000}) {}

  std::string address() const {
    return "127.0.0.1:" + std::to_string(server_.port());
  }

  // The next call of Keep.
  ConnectResponder kept() { return kept_.pop().value(); }

  void stop() { server_.stop(); }

 private:
  Inbox<ConnectResponder> kept_;
  ConnectServer server_;
};

// The answer to a call, or the complaint.
std::string call(ConnectClient& client,
                 const std::string& method,
                 const std::string& text) {
  SourceContext response;
  const auto done = client.call(method, message(text), response, patience());
  return done ? response.file_name() : done.error().message;
}

// Protobuf's parser needs the square of the depth, so it must not see such a
// text, whatever quotes and brackets stand in the strings before.
TEST(json_has_at_most_128_levels) {
  std::mt19937 random(1);
  const std::vector<std::string> parts = {
      "[", "]", "{", "}", "'", "\\\"", "\\\\", "\\u005b", "x"};
  for (int run = 0; run < 300; ++run) {
    std::string text;
    for (auto left = random() % 8; left > 0; --left) {
      text += parts[random() % parts.size()];
    }
    const std::size_t levels = 120 + random() % 18;
    const std::string body = "{\"" + text + "\":\"" + text +
                             "\",\"y\":" + std::string(levels - 1, '[') +
                             std::string(levels - 1, ']') + "}";
    google::protobuf::Type read;
    const auto decoded = decode_message(body, ConnectEncoding::kJson, read);
    const bool is_refused =
        !decoded && decoded.error().message.ends_with("depth exceeded");
    CPPUNIT_ASSERT_EQUAL_MESSAGE(body, levels > 128, is_refused);
  }
}

// A sender of a later version means something else by it than the first
// value.
TEST(json_may_have_unknown_fields_but_no_unknown_values) {
  google::protobuf::Type read;
  for (const std::string body :
       {R"({"name":"a","later":["x",{"syntax":"x"}]})",
        R"({"syntax":"SYNTAX_PROTO3","fields":[{"kind":"TYPE_BOOL"}]})",
        R"({"syntax":7,"fields":[{"kind":99}]})"}) {
    CPPUNIT_ASSERT_MESSAGE(body,
                           decode_message(body, ConnectEncoding::kJson, read));
  }
  for (const std::string body :
       {R"({"syntax":"SYNTAX_LATER"})",
        R"({"fields":[{"kind":"TYPE_BOOL"},{"kind":"TYPE_LATER"}]})",
        R"({"sourceContext":{},"fields":[{"kind":""}]})"}) {
    const auto decoded = decode_message(body, ConnectEncoding::kJson, read);
    CPPUNIT_ASSERT_MESSAGE(body, !decoded);
    expect_part("not a valid Type in JSON: unknown enum value",
                decoded.error().message);
  }
}

// Why `body` is no Type; empty if it is one.
std::string complaint_about(const std::string& body, ConnectEncoding encoding) {
  google::protobuf::Type read;
  const auto decoded = decode_message(body, encoding, read);
  return decoded ? "" : decoded.error().message;
}

std::string repeat(const std::string& text, std::size_t times) {
  std::string result;
  for (; times > 0; --times) result += text;
  return result;
}

TEST(json_may_not_repeat_a_field_under_any_of_its_names) {
  for (const std::string body :
       {R"({"name":"a","name":"b"})",
        R"({"later":1,"later":2})",
        R"({"sourceContext":{},"source_context":{}})",
        R"({"fields":[{"typeUrl":"a","type_url":"b"}]})"}) {
    expect_part("is repeated", complaint_about(body, ConnectEncoding::kJson));
  }
}

TEST(json_has_a_limited_number_of_values) {
  const std::string body =
      R"({"fields":[)" + repeat("{},", kBatchValuesMax) + "{}]}";

  expect_part("at most 500000 JSON values",
              complaint_about(body, ConnectEncoding::kJson));
}

// Protobuf would allocate memory for each of these.
TEST(the_binary_encoding_has_a_limited_number_of_values) {
  for (const std::string& item : {
           "\x12\x00"s,  // an empty message in a repeated field
           "\x1a\x00"s,  // an empty string in a repeated field
           "\x78\x00"s,  // an unknown number
           "\x7a\x00"s,  // an unknown string
           "\x7b\x7c"s,  // an unknown group
           "\x08\x00"s,  // a number in place of a string
       }) {
    expect_part("at most 500000 values",
                complaint_about(repeat(item, kBatchValuesMax + 1),
                                ConnectEncoding::kProto));
  }
}

// The values of nested messages count, and the bytes of a string don't.
TEST(any_message_is_refused_exactly_for_a_value_too_many) {
  for_each_seed(3, [](std::uint64_t seed) {
    std::mt19937_64 random(seed);
    google::protobuf::Field field;
    const std::size_t options = 1 + random() % 1000;
    for (std::size_t i = 0; i < options; ++i) field.add_options();
    field.set_name(repeat("\x12\x00"s, random() % 1000 + 1));
    field.set_number(-1);
    google::protobuf::Type type;
    *type.add_fields() = field;
    const std::size_t values = options + 3;
    const std::string syntax = "\x30\x01";
    const std::string body =
        repeat(type.SerializeAsString(), kBatchValuesMax / values) +
        repeat(syntax, kBatchValuesMax % values);

    CPPUNIT_ASSERT(check_binary_body(body, *type.GetDescriptor()));
    CPPUNIT_ASSERT(!check_binary_body(body + syntax, *type.GetDescriptor()));
  });
}

// Otherwise a damaged beginning could hide the values behind it.
TEST(no_beginning_lets_too_many_values_pass) {
  const std::string values = repeat("\x12\x00"s, kBatchValuesMax + 1000);
  for_each_seed(10, [&](std::uint64_t seed) {
    std::mt19937_64 random(seed);
    std::string body;
    for (auto left = random() % 6; left > 0; --left) {
      body += static_cast<char>(random() % 128);
    }
    google::protobuf::Type read;

    CPPUNIT_ASSERT(
        !decode_message(body + values, ConnectEncoding::kProto, read));
    CPPUNIT_ASSERT_EQUAL(0, read.fields_size());
  });
}

TEST(an_error_message_is_one_line_of_ascii) {
  SourceContext read;
  for (const std::string& body : {"\n\xff\x80\n"s,
                                  std::string(10'000, '\xe9'),
                                  "{\"fileName\":{\"\n\u00e9\":1}}"s}) {
    const auto done = decode_message(body, ConnectEncoding::kJson, read);
    CPPUNIT_ASSERT(!done);
    for (const char c : done.error().message) {
      CPPUNIT_ASSERT(c >= ' ' && c <= '~');
    }
    CPPUNIT_ASSERT(done.error().message.size() < 300);
  }
}

TEST(an_error_response_without_a_connect_error_is_described) {
  for (const std::string& body : {""s, "<html>"s, "{}"s}) {
    const HttpResponse answer{.status = 502, .body = body};
    CPPUNIT_ASSERT_EQUAL("status 502"s, describe_error(answer).substr(0, 10));
  }
}

TEST(a_call_is_answered) {
  EchoServer server;
  ConnectClient client(server.address(), kService);
  for (const std::string& text : {"a"s, ""s, std::string(900, 'x')}) {
    CPPUNIT_ASSERT_EQUAL(text, call(client, "Echo", text));
  }
}

TEST(an_error_comes_with_its_reason) {
  EchoServer server;
  ConnectClient client(server.address(), kService);
  CPPUNIT_ASSERT_EQUAL(
      "unimplemented: no such method: /test.v1.EchoService/None"s,
      call(client, "None", ""));
  CPPUNIT_ASSERT_EQUAL(
      "resource_exhausted"s,
      call(client, "Echo", std::string(2000, 'x')).substr(0, 18));
  CPPUNIT_ASSERT_EQUAL("x"s, call(client, "Echo", "x"));
}

TEST(only_the_first_response_counts) {
  EchoServer server;
  ConnectClient client(server.address(), kService);
  std::thread answering([&] {
    const ConnectResponder responder = server.kept();
    responder.answer(message("first"));
    responder.answer(message("second"));
    responder.fail({ConnectCode::kUnavailable, "third"});
  });
  const std::string first = call(client, "Keep", "");
  answering.join();
  CPPUNIT_ASSERT_EQUAL("first"s, first);
  CPPUNIT_ASSERT_EQUAL("x"s, call(client, "Echo", "x"));
}

TEST(a_response_after_the_end_does_nothing) {
  std::optional<ConnectResponder> responder;
  {
    EchoServer server;
    ConnectClient client(server.address(), kService);
    std::thread stopping([&] {
      responder = server.kept();
      responder->fail({ConnectCode::kUnavailable, "stopping"});
      server.stop();
    });
    const std::string answer = call(client, "Keep", "");
    stopping.join();
    CPPUNIT_ASSERT_EQUAL("unavailable: stopping"s, answer);
  }
  responder->answer(message("late"));
}

TEST(a_call_without_a_response_fails) {
  EchoServer server;
  ConnectClient client(server.address(), kService);
  std::thread forgetting([&] { server.kept(); });
  const std::string answer = call(client, "Keep", "");
  forgetting.join();
  CPPUNIT_ASSERT_EQUAL("unavailable: the handler sent no response"s, answer);
}

// The client's own. What it says to the server is in the stages' suites.
TEST(a_call_ends_at_its_deadline) {
  EchoServer server;
  ConnectClient client(server.address(), kService);
  SourceContext response;
  auto kept = std::async(std::launch::async, [&] { return server.kept(); });
  // On a busy machine, the time may be up before the request is sent.
  do {
    CPPUNIT_ASSERT(
        !client.call("Keep", message(""), response, deadline_in_ms(20)));
  } while (kept.wait_for(std::chrono::seconds(1)) != std::future_status::ready);
#ifndef __SANITIZE_ADDRESS__  // UBSan needs descriptors to check an object.
  // There is no other connection, as when a machine's table of them is full.
  const auto used = static_cast<rlim_t>(dup(STDERR_FILENO));
  const rlimit full = {used, used};
  CPPUNIT_ASSERT_EQUAL(0, setrlimit(RLIMIT_NOFILE, &full));
#endif
  kept.get().answer(message("late"));
  wait_until("the next answer",
             [&] { return call(client, "Echo", "next") == "next"; });
}

// Its deadline is far away.
TEST(stop_ends_a_clients_call) {
  EchoServer server;
  ConnectClient client(server.address(), kService);
  std::string answer;
  std::thread calling([&] { answer = call(client, "Keep", ""); });
  const ConnectResponder responder = server.kept();
  client.stop();
  calling.join();
  responder.answer(message("late"));
  CPPUNIT_ASSERT(!answer.empty());
  CPPUNIT_ASSERT_EQUAL("stopping"s, call(client, "Echo", "x"));
}

// On a busy machine, a server's timer has run a task before the thread that
// scheduled it lets go. ThreadSanitizer must not report that thread's delete:
// see third_party/poco_tsan.cc.
TEST(the_thread_that_scheduled_a_task_may_be_its_last_owner) {
  Poco::Util::Timer timer;
  const auto runs = std::make_shared<std::atomic<int>>();
  auto task = Poco::Util::Timer::func([runs] { ++*runs; });
  timer.schedule(task, Poco::Clock());
  wait_until("the task's end", [&] { return task->referenceCount() == 1; });
  task.reset();
  CPPUNIT_ASSERT_EQUAL(1, runs->load());
}

}  // namespace raft::connect_test
