#include "learn/console/trace_merger.h"

#include <algorithm>
#include <charconv>
#include <iterator>
#include <utility>

namespace raft {
namespace {

// An event's first kHeadBytes contain the fields that Trace writes first, and a
// message's peer and type. They contain no text that a client has chosen.
constexpr std::size_t kHeadBytes = 200;

// Returns the number after `name` in `head`, or 0 if there is none.
std::uint64_t number_after(std::string_view head, std::string_view name) {
  const std::size_t at = head.find(name);
  std::uint64_t number = 0;
  if (at == std::string_view::npos) return number;
  const std::string_view rest = head.substr(at + name.size());
  std::from_chars(rest.data(), rest.data() + rest.size(), number);
  return number;
}

}  // namespace

void TraceMerger::read(NodeId node, std::string_view text) {
  std::string& rest = partial_lines_[node];
  std::size_t end = 0;
  while ((end = text.find('\n')) != std::string_view::npos) {
    rest += text.substr(0, end);
    text.remove_prefix(end + 1);
    read_line(node, rest);
    rest.clear();
  }
  rest += text;
}

// Adds the line as an event, unless it repeats the previous AppendEntries or
// result between the same nodes. If a repeated request arrives, only a short
// event "again" is added, with which the page resets that election timer.
void TraceMerger::read_line(NodeId node, std::string_view line) {
  const std::string_view head = line.substr(0, kHeadBytes);
  const std::uint64_t time_us = number_after(head, "\"time_us\":");
  if (time_us == 0) return;
  const std::size_t type = head.find("\"type\":\"append_entries");
  if (type != std::string_view::npos) {
    const NodeId from = number_after(head, "\"from\":");
    const NodeId peer = from != 0 ? from : number_after(head, "\"to\":");
    const bool is_result =
        head.substr(type).starts_with("\"type\":\"append_entries_result");
    // The line's first field, such as {"event":"send". The "=" only gives
    // results another key than requests.
    std::string what(head.substr(0, head.find(',')));
    if (is_result) what += '=';
    std::string& last = last_messages_[{node, peer, std::move(what)}];
    if (last == line.substr(type)) {
      if (!is_result && head.starts_with("{\"event\":\"receive\"")) {
        add("again", time_us, JsonWriter().add("node", node).add("from", from));
      }
      return;
    }
    last = line.substr(type);
  }
  events_.push_back({.time_us = time_us, .text = std::string(line)});
}

void TraceMerger::add(const char* event,
                      std::uint64_t time_us,
                      const JsonWriter& fields) {
  events_.push_back({.time_us = time_us,
                     .text = JsonWriter()
                                 .add("event", event)
                                 .add("time_us", time_us)
                                 .add_fields(fields)
                                 .text()});
}

void TraceMerger::forget(NodeId node) {
  partial_lines_.erase(node);
  std::erase_if(last_messages_, [&](const auto& item) {
    return std::get<0>(item.first) == node || std::get<1>(item.first) == node;
  });
}

std::vector<std::string> TraceMerger::take_before(std::uint64_t time_us) {
  std::ranges::stable_sort(events_, {}, &Event::time_us);
  const auto end =
      std::ranges::lower_bound(events_, time_us, {}, &Event::time_us);
  std::vector<std::string> texts;
  for (auto event = events_.begin(); event != end; ++event) {
    texts.push_back(std::move(event->text));
  }
  events_.erase(events_.begin(), end);
  return texts;
}

}  // namespace raft
