// A fake of a user's program, for seeded tests of operations/machine that start
// no process. It speaks either protocol, is killed at random, and prints stray
// lines between its responses.
#pragma once

#include <algorithm>
#include <array>
#include <fstream>
#include <random>
#include <string>

#include "common/check.h"
#include "common/json.h"
#include "operations/machine/line_channel.h"

namespace raft {

struct Dice {
  std::uint64_t below(std::uint64_t end) { return random() % end; }
  bool one_in(std::uint64_t count) {
    return injects_faults && below(count) == 0;
  }

  std::mt19937_64 random;
  bool injects_faults = true;
};

// The fake program's state: a hash that depends on each command, on their
// order, and on the program version that applied them.
struct Account {
  std::string apply(const std::string& command, std::uint64_t version) {
    for (const char c : command) sum = sum * 31 + static_cast<std::uint8_t>(c);
    sum += version;
    return std::to_string(sum) + command;
  }

  std::uint64_t sum = 0;
};

// These commands make the fake program exit or hang before, during or after its
// response.
inline constexpr std::array<const char*, 6> kFatalCommands = {"exit before",
                                                              "exit during",
                                                              "exit after",
                                                              "hang before",
                                                              "hang during",
                                                              "hang after"};

inline bool is_fatal(const std::string& command) {
  return std::ranges::count(kFatalCommands, command) > 0;
}

class FakeProcess : public PlainChannel {
 public:
  FakeProcess(Dice& dice, std::uint64_t version, bool is_plain)
      : dice_(dice), version_(version), is_plain_(is_plain) {}

  void send(std::string_view text) override {
    if (state_ == kRuns && dice_.one_in(60)) state_ = kKilled;
    has_begun_ = state_ == kRuns;
    send_more(text);
  }

  void send_more(std::string_view text) override {
    input_ += text;
    while (state_ == kRuns && input_.contains('\n')) {
      const std::string line = input_.substr(0, input_.find('\n'));
      input_.erase(0, line.size() + 1);
      is_plain_ ? take_line(line) : take_request(line);
    }
  }

  Response receive(const Wait& wait) override {
    const std::size_t end = output_.find('\n');
    if (end == std::string::npos) return std::unexpected(failure(wait));
    const std::string line = output_.substr(0, end);
    output_.erase(0, end + 1);
    return line;
  }

  std::optional<ProgramFailure> wait_until_read(const Wait& wait) override {
    if (has_begun_) return std::nullopt;
    return failure(wait);
  }

  std::optional<ProgramFailure> wait_until_idle(const Wait& wait) override {
    if (state_ == kRuns) return std::nullopt;
    if (state_ == kExited) return {{ProgramFailure::kAfter, "exited"}};
    return failure(wait);
  }

  std::optional<ProgramFailure> end_without_request() override {
    if (state_ != kExited) return std::nullopt;
    return {{ProgramFailure::kEarlier, "exited"}};
  }

  bool prints_without_end() override { return false; }
  std::string& output() override { return output_; }
  std::uint64_t printed_bytes() const override { return 1; }
  bool is_silent() const override { return false; }

 private:
  enum State { kRuns, kExited, kHangs, kKilled };

  // Returns the failure that a real Process would report. If the program hangs
  // where no time limit applies, the fake assumes that an operator kills it.
  ProgramFailure failure(const Wait& wait) const {
    CHECK(state_ != kRuns);
    if (state_ == kExited) {
      return {has_begun_ ? ProgramFailure::kRequest : ProgramFailure::kEarlier,
              "exited"};
    }
    if (state_ == kHangs && wait.limit_ms > 0 &&
        (has_begun_ || wait.follows_response)) {
      return {has_begun_ ? ProgramFailure::kRequest : ProgramFailure::kEarlier,
              "silent"};
    }
    return {has_begun_ ? ProgramFailure::kUnclear : ProgramFailure::kOutside,
            "killed"};
  }

  void take_line(const std::string& line) {
    if (line.starts_with("load ")) account_.sum = std::stoull(line.substr(5));
    if (line == "dump" || line.starts_with("load ")) {
      return respond("", "load " + std::to_string(account_.sum));
    }
    respond(line, account_.apply(line, version_));
  }

  void take_request(const std::string& line) {
    if (dice_.one_in(9)) output_ += line + "\n";
    const JsonObject request = *JsonObject::parse(line);
    const std::string kind = *request.string("kind");
    const std::string text = request.string("text").value_or("");
    const std::string file = request.string("file").value_or("");
    if (kind == "snapshot") std::ofstream(file) << account_.sum;
    if (kind == "restore") std::ifstream(file) >> account_.sum;
    JsonWriter response;
    response.add("id", *request.number("id"));
    if (dice_.one_in(9)) {
      output_ +=
          "got " + JsonWriter(response).add("result", "no").text() + "\n";
    }
    const bool declines = kind == "snapshot" && dice_.one_in(5);
    response.add(declines ? "error" : "result",
                 kind == "apply" ? account_.apply(text, version_)
                                 : std::to_string(account_.sum));
    respond(kind == "apply" ? text : "", response.text());
    if (state_ == kRuns && dice_.one_in(9)) output_ += response.text() + "\n";
  }

  // Prints the response, or simulates a failure. `command` is empty if the
  // request is no command.
  void respond(std::string command, const std::string& response) {
    // A harmless command may also fail on a single node, as when that node runs
    // out of memory.
    if (!command.empty() && !is_fatal(command) && dice_.one_in(30)) {
      command = kFatalCommands.at(dice_.below(kFatalCommands.size()));
    }
    if (is_fatal(command))
      state_ = command.starts_with("exit") ? kExited : kHangs;
    if (state_ == kRuns && dice_.one_in(80)) {
      state_ = kKilled;
    } else if (command.ends_with(" during")) {
      output_ += response.substr(0, 3);
    } else if (!command.ends_with(" before")) {
      output_ += response + "\n";
    }
  }

  Dice& dice_;
  const std::uint64_t version_;
  const bool is_plain_;
  Account account_;
  State state_ = kRuns;
  bool has_begun_ = false;  // whether it began to read the last request
  std::string input_;
  std::string output_;
};

}  // namespace raft
