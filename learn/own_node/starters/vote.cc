// A node that votes, and does nothing else yet: docs/own_node.md says how to go
// on. It reads and writes JSON with Poco:
//
//   event.getValue<Number>("term")         a number; also <bool>, <std::string>
//   event.getArray("entries")->size()      a list
//   event.getArray("entries")->getObject(0)->getValue<Number>("term")
//   Poco::JSON::Array send;  send.add(request);  response.set("send", send);
#include <cstdint>
#include <iostream>
#include <optional>
#include <string>

#include <Poco/JSON/Object.h>
#include <Poco/JSON/Parser.h>

using Json = Poco::JSON::Object;
using Number = std::int64_t;

class Node {
 public:
  Json handle(const Json& event) {
    const auto type = event.getValue<std::string>("type");
    if (type == "request_vote") return on_request_vote(event);
    return Json();
  }

 private:
  Json on_request_vote(const Json& request) {
    const auto term = request.getValue<Number>("term");
    const auto candidate = request.getValue<Number>("candidate_id");
    if (term > current_term_) {
      current_term_ = term;
      voted_for_.reset();
    }
    const bool vote_granted =
        term == current_term_ && voted_for_.value_or(candidate) == candidate;
    if (vote_granted) voted_for_ = candidate;

    Json result;
    result.set("term", current_term_);
    result.set("vote_granted", vote_granted);
    return result;
  }

  Number current_term_ = 0;
  std::optional<Number> voted_for_;
};

int main() {
  std::ios::sync_with_stdio(false);  // Otherwise, long lines are read slowly.
  Node node;
  for (std::string line; std::getline(std::cin, line);) {
    const auto event = Poco::JSON::Parser().parse(line).extract<Json::Ptr>();
    // The node starts, or restarts after a crash.
    if (event->getValue<std::string>("type") == "start") node = Node();
    node.handle(*event).stringify(std::cout);
    std::cout << std::endl;
  }
}
