// `client bench`: closed-loop load. Each connection sends a request, or as many
// as --pipeline says, and another one for each response. Two threads serve all
// connections, to leave the processor to the servers. Prints a progress line a
// second on stderr, and at the end throughput and percentiles on stdout.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "common/cli/client_options.h"
#include "common/result.h"

namespace raft {

struct BenchRequest {
  enum class Kind { kPut, kGet, kDelete };

  Kind kind = Kind::kPut;
  std::string key = {};
  std::string value = {};
};

// One connection. Belongs to one thread at a time.
class BenchConnection {
 public:
  virtual ~BenchConnection() = default;

  // Sends requests of one kind, without waiting for responses; fails when no
  // server can be reached.
  virtual Result<void> send(const std::vector<BenchRequest>& requests) = 0;

  // Waits for the response to the oldest request that has none; fails when it
  // is an error, or does not come. An absent key is no error.
  virtual Result<void> receive() = 0;

  // Whether receive() need not wait. Otherwise poll(2) tells when to call it.
  virtual bool has_response() const = 0;

  // Whether the last response has said that the request was surely not
  // executed.
  virtual bool was_not_executed() const = 0;

  // For poll(2): readable when a response has come. Valid while there is a
  // request without one.
  virtual int descriptor() const = 0;
};

using BenchConnect = std::function<std::unique_ptr<BenchConnection>()>;

// True if a response in JSON says that a write was surely not executed.
bool says_not_executed(const std::string& text);

// Runs the load that `options` describes, over connections that `connect`
// makes. For get and mixed it stores the keys first. It uses keys of its own,
// and deletes them at the end: see bench_keys.h. A stop signal ends the load
// early, and the process once the keys are deleted. A second one ends it at
// once.
//
// The leader may change meanwhile. So before each try to delete keys, this
// calls `find_servers`, if there is one, after which `connect` may lead
// elsewhere.
//
// Returns an exit status: that of the first failure when no request succeeded,
// Outcome::kUnknown if keys may be left, and otherwise Outcome::kDone.
int run_bench(const BenchOptions& options,
              const BenchConnect& connect,
              const std::function<void()>& find_servers = {});

}  // namespace raft
