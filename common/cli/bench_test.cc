// What load a bench makes, and what it says when that fails.
#include "common/cli/bench.h"

#include <algorithm>
#include <deque>
#include <functional>
#include <map>
#include <mutex>
#include <set>
#include <sys/eventfd.h>
#include <unistd.h>
#include <vector>

#include "common/backoff.h"
#include "tests/support/test.h"

namespace raft::bench_test {

using Kind = BenchRequest::Kind;

// A server in name only: it notes the requests of all connections.
struct Server {
  std::mutex mutex = {};
  std::vector<BenchRequest> requests = {};  // puts and gets
  std::set<std::string> deleted = {};
  int deletes_to_fail = 0;
  std::size_t waiting_max = 0;  // for responses, on one connection
  // From the number of a request, counted from 1 on, to its end.
  std::function<Result<void>(std::size_t)> on_send = [](std::size_t) {
    return Result<void>();
  };
  std::function<Result<void>(std::size_t)> on_receive = on_send;
  bool refuses = false;  // and says so
  bool is_frozen = false;  // as soon as the measurement begins
};

// Answers after a moment, so that a second has not too many requests.
class Connection : public BenchConnection {
 public:
  explicit Connection(Server& server)
      : server_(server),
        readable_(eventfd(server.is_frozen ? 0 : 1, EFD_CLOEXEC)) {}

  ~Connection() override { close(readable_); }

  Result<void> send(const std::vector<BenchRequest>& requests) override {
    const std::lock_guard lock(server_.mutex);
    Result<void> result;
    for (const BenchRequest& request : requests) {
      if (request.kind == Kind::kDelete) {
        if (server_.deletes_to_fail-- > 0) return failure("no leader");
        server_.deleted.insert(request.key);
        continue;
      }
      server_.requests.push_back(request);
      waiting_.push_back(server_.requests.size());
      result = server_.on_send(waiting_.back());
    }
    server_.waiting_max = std::max(server_.waiting_max, waiting_.size());
    return result;
  }

  Result<void> receive() override {
    if (waiting_.empty()) return {};  // It is for a delete.
    Backoff(10, 10).wait(deadline_in_ms(60'000));
    const std::lock_guard lock(server_.mutex);
    const std::size_t number = waiting_.front();
    waiting_.pop_front();
    return server_.on_receive(number);
  }

  // Each second time.
  bool has_response() const override { return waiting_.size() % 2 == 1; }

  bool was_not_executed() const override { return server_.refuses; }

  int descriptor() const override { return readable_; }

 private:
  Server& server_;
  const int readable_;
  std::deque<std::size_t> waiting_;  // numbers of requests
};

int run(Server& server, const BenchOptions& options) {
  return run_bench(options,
                   [&] { return std::make_unique<Connection>(server); });
}

// Every get finds something.
TEST(gets_follow_after_each_key_was_stored) {
  Server server;
  CPPUNIT_ASSERT_EQUAL(exit_status(Outcome::kDone),
                       run(server,
                           {.op = "get",
                            .seconds = 1,
                            .connections = 3,
                            .keys = 7,
                            .value_bytes = 5}));

  std::map<std::string, int> puts;
  std::set<std::string> gets;
  for (std::size_t i = 0; i < server.requests.size(); ++i) {
    const BenchRequest& request = server.requests[i];
    CPPUNIT_ASSERT_EQUAL(i < 7, request.kind == Kind::kPut);
    if (request.kind == Kind::kPut) {
      CPPUNIT_ASSERT_EQUAL(std::string(5, 'x'), request.value);
      ++puts[request.key];
    } else {
      gets.insert(request.key);
    }
  }
  CPPUNIT_ASSERT_EQUAL(std::size_t{7}, puts.size());
  CPPUNIT_ASSERT(!gets.empty());
  for (const std::string& key : gets) CPPUNIT_ASSERT(puts.contains(key));
}

// Of each at least one, and with more than 15 requests always so: the choice
// is made by a generator with a fixed seed.
TEST(mixed_load_has_puts_and_gets) {
  Server server;
  CPPUNIT_ASSERT_EQUAL(
      exit_status(Outcome::kDone),
      run(server, {.op = "mixed", .seconds = 1, .connections = 4, .keys = 4}));

  int puts = 0;
  int gets = 0;
  for (const BenchRequest& request : server.requests) {
    ++(request.kind == Kind::kPut ? puts : gets);
  }
  CPPUNIT_ASSERT(puts > 4);
  CPPUNIT_ASSERT(gets > 0);
}

TEST(as_many_requests_are_under_way_as_told) {
  Server server;

  CPPUNIT_ASSERT_EQUAL(
      exit_status(Outcome::kDone),
      run(server,
          {.op = "put", .seconds = 1, .connections = 2, .pipeline = 6}));

  CPPUNIT_ASSERT_EQUAL(std::size_t{6}, server.waiting_max);
}

std::set<std::string> keys_put(const Server& server) {
  std::set<std::string> keys;
  for (const BenchRequest& request : server.requests) {
    if (request.kind == Kind::kPut) keys.insert(request.key);
  }
  return keys;
}

// The first deletes fail, as during an election.
TEST(each_run_has_keys_of_its_own_and_deletes_exactly_those) {
  std::set<std::string> of_all_runs;
  for (const std::string op : {"put", "get"}) {
    Server server{.deletes_to_fail = 2};

    const int status = run(
        server,
        {.op = op, .seconds = 1, .connections = 3, .keys = 20, .pipeline = 2});

    CPPUNIT_ASSERT_EQUAL(exit_status(Outcome::kDone), status);
    CPPUNIT_ASSERT(keys_put(server) == server.deleted);
    for (const std::string& key : server.deleted) {
      CPPUNIT_ASSERT(of_all_runs.insert(key).second);
    }
  }
}

TEST(keys_that_cannot_be_deleted_are_a_failure) {
  Server server{.deletes_to_fail = 1000};

  CPPUNIT_ASSERT_EQUAL(
      exit_status(Outcome::kUnknown),
      run(server,
          {.op = "put", .seconds = 1, .connections = 1, .timeout_ms = 10}));
}

// There is no server.
TEST(the_first_failure_ends_it_before_any_load) {
  Server sends_nothing;
  sends_nothing.on_send = [](std::size_t) { return failure("no server"); };
  CPPUNIT_ASSERT_EQUAL(
      exit_status(Outcome::kNotExecuted),
      run(sends_nothing, {.op = "put", .seconds = 3600, .connections = 3}));
  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, sends_nothing.requests.size());

  // It may have done it, unless it says that it has not.
  for (const bool refuses : {false, true}) {
    Server answers_nothing;
    answers_nothing.on_receive = [](std::size_t) { return failure("gone"); };
    answers_nothing.refuses = refuses;
    CPPUNIT_ASSERT_EQUAL(
        exit_status(refuses ? Outcome::kNotExecuted : Outcome::kUnknown),
        run(answers_nothing, {.op = "get", .seconds = 3600, .connections = 3}));
    CPPUNIT_ASSERT_EQUAL(std::size_t{3}, answers_nothing.requests.size());
  }
}

// The server went away as soon as it was asked in earnest.
TEST(without_any_response_the_outcome_is_not_done) {
  Server server;
  const auto only_two = [](std::size_t number) {
    return number <= 2 ? Result<void>() : failure("gone");
  };
  server.on_send = only_two;
  server.on_receive = only_two;

  CPPUNIT_ASSERT_EQUAL(
      exit_status(Outcome::kNotExecuted),
      run(server, {.op = "put", .seconds = 1, .connections = 2}));
  CPPUNIT_ASSERT_EQUAL(std::size_t{4}, server.requests.size());
}

TEST(a_frozen_server_ends_it_after_the_timeout) {
  Server server{.is_frozen = true};

  CPPUNIT_ASSERT_EQUAL(
      exit_status(Outcome::kUnknown),
      run(server,
          {.op = "put", .seconds = 1, .connections = 2, .timeout_ms = 10}));
  CPPUNIT_ASSERT_EQUAL(std::size_t{4}, server.requests.size());
}

TEST(a_connection_that_breaks_gets_no_more_load_and_its_results_count) {
  Server server;
  server.on_send = [](std::size_t number) {
    return number <= 2 ? Result<void>() : failure("gone");
  };

  CPPUNIT_ASSERT_EQUAL(
      exit_status(Outcome::kDone),
      run(server, {.op = "put", .seconds = 1, .connections = 1}));
  CPPUNIT_ASSERT(server.requests.size() <= 3);
}

}  // namespace raft::bench_test
