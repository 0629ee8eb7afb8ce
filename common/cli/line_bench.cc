#include "common/cli/line_bench.h"

#include <optional>
#include <vector>

#include "common/cli/bench.h"
#include "common/json.h"
#include "common/net/lines/line_connection.h"

namespace raft {
namespace {

const char* name_of(BenchRequest::Kind kind) {
  if (kind == BenchRequest::Kind::kPut) return "put";
  return kind == BenchRequest::Kind::kGet ? "get" : "delete";
}

class LineBenchConnection : public BenchConnection {
 public:
  LineBenchConnection(const std::string& address, std::int64_t timeout_ms)
      : address_(address), timeout_ms_(timeout_ms) {}

  Result<void> send(const std::vector<BenchRequest>& requests) override {
    const BenchRequest& request = requests.front();  // the only one
    deadline_ = deadline_in_ms(timeout_ms_);
    if (!connection_) {
      auto connection = LineConnection::connect(address_, deadline_);
      if (!connection) return std::unexpected(connection.error());
      connection_ = std::move(*connection);
    }
    JsonWriter line;
    line.add("op", name_of(request.kind)).add("key", request.key);
    if (request.kind == BenchRequest::Kind::kPut)
      line.add("value", request.value);
    return connection_->send(line.text(), deadline_);
  }

  Result<void> receive() override {
    was_not_executed_ = false;
    const auto line = connection_->receive(deadline_);
    if (!line) return std::unexpected(line.error());
    const auto response = JsonObject::parse(*line);
    if (!response) return failure(reply_to(*line).message);
    if (response->boolean("ok") == true) return {};
    if (response->string("error") == "not_found") return {};
    was_not_executed_ = says_not_executed(*line);
    return failure("the server responded " + *line);
  }

  bool has_response() const override { return false; }

  bool was_not_executed() const override { return was_not_executed_; }

  int descriptor() const override { return connection_->descriptor(); }

 private:
  const std::string address_;
  const std::int64_t timeout_ms_;
  bool was_not_executed_ = false;
  std::optional<LineConnection> connection_;
  Deadline deadline_ = {};
};

}  // namespace

int run_line_bench(const BenchOptions& options, const std::string& address) {
  return run_bench(options, [&] {
    return std::make_unique<LineBenchConnection>(address, options.timeout_ms);
  });
}

}  // namespace raft
