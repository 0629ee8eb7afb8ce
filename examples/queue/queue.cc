// A replicated job queue: three processes, each with a directory of its own. No
// job that was added gets lost, and none is done twice.
//
//   ./queue 1 & ./queue 2 & ./queue 3 &  # their data is in ./queue-1 …
//   ./queue add build-42                 # each job has a name of its own
//   ./queue take anna                    # the same job, until it is done
//   ./queue done anna build-42
//   ./queue list                         # open jobs, as commands
//
// ../../docs/library.md says what a program must do with Raft's output.
#include <arpa/inet.h>
#include <chrono>
#include <cstdlib>
#include <deque>
#include <iostream>
#include <iterator>
#include <map>
#include <poll.h>
#include <random>
#include <set>
#include <sstream>
#include <sys/socket.h>

#include "raft_disk.h"

using namespace std::chrono_literals;
using Clock = std::chrono::steady_clock;

constexpr raft::Index kEntriesMax = 1000;  // then there is a new snapshot
constexpr std::size_t kKeptBytes = 1024 * 1024;  // of entries before it

// Of commands in a message, and of a snapshot. With all the rest, a message
// must fit into a datagram.
constexpr std::size_t kMessageBytes = 8 * 1024;
constexpr std::size_t kResultBytesMax = 60000;  // must fit into one, too

// The state machine: the same commands make the same queue, on each node.
//
// Clients repeat their commands, and a copy may come very late. The queue never
// forgets a job's name, so a copy of `add` or `done` changes nothing. A copy of
// `take` at most reserves the job that this worker's next `take` returns. Other
// commands may need sessions: see ../../docs/library.md.
struct Queue {
  explicit Queue(const std::string& commands) {
    std::istringstream lines(commands);
    for (std::string line; std::getline(lines, line);) apply(line);
  }

  std::string apply(const std::string& command) {
    std::istringstream words(command);
    std::string verb, name, job;
    words >> verb >> name >> job;
    if (verb == "add" && known.insert(name).second) waiting.push_back(name);
    if (verb == "add") return "added " + name;
    if (verb == "take") {
      if (taken.contains(name)) return taken[name];
      if (waiting.empty()) return "no job";
      taken[name] = waiting.front();
      waiting.pop_front();
      return taken[name];
    }
    if (verb != "done") return "unknown command";
    if (taken.contains(name) && taken[name] == job) {
      taken.erase(name);
      done.insert(job);
    }
    return done.contains(job) ? "done " + job : "not the job of " + name;
  }

  // The commands that make this queue.
  std::string snapshot() const {
    std::string text;
    for (const auto& job : done) {
      text += "add " + job + "\ntake -\ndone - " + job + "\n";
    }
    return text + list();
  }
  std::string list() const {
    std::string text;
    for (const auto& [worker, job] : taken) {
      text += "add " + job + "\ntake " + worker + "\n";
    }
    for (const auto& job : waiting) text += "add " + job + "\n";
    return text;
  }

  std::set<std::string> known, done;
  std::deque<std::string> waiting;
  std::map<std::string, std::string> taken;  // by worker
};

// The nodes' ports on this machine.
std::vector<int> ports() {
  const char* set = std::getenv("QUEUE_PORTS");
  std::istringstream words(set ? set : "31001 31002 31003");
  return {std::istream_iterator<int>(words), {}};
}

struct Socket {
  explicit Socket(int port) {
    const sockaddr_in address = at(port);
    if (bind(file, (const sockaddr*)&address, sizeof address) == 0) return;
    perror("bind");
    std::exit(1);
  }
  static sockaddr_in at(int port) {
    return {.sin_family = AF_INET,
            .sin_port = htons(uint16_t(port)),
            .sin_addr = {htonl(INADDR_LOOPBACK)},
            .sin_zero = {}};
  }
  void send(int port, const std::string& text) const {
    const sockaddr_in to = at(port);
    sendto(file, text.data(), text.size(), 0, (const sockaddr*)&to, sizeof to);
  }
  // The text, and the sender's port. Nothing if there is none.
  std::optional<std::pair<std::string, int>> receive() const {
    std::string text(65536, '\0');
    sockaddr_in from = {};
    socklen_t size = sizeof from;
    const auto got = recvfrom(
        file, text.data(), text.size(), MSG_DONTWAIT, (sockaddr*)&from, &size);
    if (got < 0) return std::nullopt;
    return std::pair(text.substr(0, size_t(got)), ntohs(from.sin_port));
  }
  const int file = socket(AF_INET, SOCK_DGRAM, 0);
};

struct Server {
  void run() {
    for (auto next_tick = Clock::now();;) {
      pollfd file = {socket.file, POLLIN, 0};
      poll(&file, 1, 10);
      while (const auto datagram = socket.receive()) {
        receive(datagram->first, datagram->second);
      }
      if (Clock::now() >= next_tick) {
        node.tick();
        next_tick = Clock::now() + 10ms;
      }
      // A write that is done may allow more output at once.
      while (process(node.take_output())) continue;
    }
  }

  void receive(const std::string& text, int port) {
    if (const auto message = raft::decode_envelope(text)) {
      const auto objection = raft::objection_to(*message, node);
      if (!objection) return node.receive(*message);
      std::cerr << objection->reason << "\n";
    } else if (text.size() < kMessageBytes && text.find(" #") < text.size()) {
      const std::string request = text + " " + std::to_string(port);
      if (!text.starts_with("list ")) {
        node.propose(request);  // Only the leader takes it.
      } else {
        readers[++last_read] = request;
        node.read(last_read);
      }
    }
  }

  bool process(const raft::Output& output) {
    send(output.messages);
    if (output.write) {
      check(disk.store(*output.write));
      send(output.write->messages);
      node.written();
    }
    for (const raft::Entry& entry : output.committed) {
      if (entry.type != raft::EntryType::kCommand) continue;
      const std::string result = queue.apply(entry.command);
      if (node.leader() == id) answer(entry.command, result);
    }
    for (const raft::ReadResult& read : output.reads) {
      const auto reader = readers.extract(read.id);
      if (read.ok) answer(reader.mapped(), queue.list());
    }
    if (output.received_snapshot) {
      const auto state = disk.load_snapshot(node, *output.received_snapshot);
      if (state) queue = Queue(*state);
    }
    if (node.last_applied() >= next_snapshot || disk.needs_snapshot()) {
      next_snapshot = node.last_applied() + kEntriesMax;
      check(disk.save_snapshot(node, queue.snapshot(), kKeptBytes));
    }
    return !output.empty();
  }

  // Nobody knows what such a disk holds. The next start reads it again.
  static void check(const raft::Result<void>& done) {
    if (done) return;
    std::cerr << done.error().message << "\n";
    std::exit(1);
  }

  void send(const std::vector<raft::Envelope>& messages) const {
    for (raft::Envelope message : messages) {
      if (!disk.complete(message, kMessageBytes)) continue;
      socket.send(ports()[message.to - 1], raft::encode(message));
    }
  }
  // A request is "COMMAND #NUMBER PORT". The number tells answers apart. An
  // answer is "#NUMBER RESULT", or "#NUMBER!ERROR".
  void answer(const std::string& request, const std::string& result) const {
    std::istringstream words(request.substr(request.rfind('#')));
    std::string number;
    int port = 0;
    words >> number >> port;
    const bool fits = result.size() <= kResultBytesMax;
    socket.send(port,
                number + (fits ? " " + result : "!too many jobs to list"));
  }

  const raft::NodeId id;
  raft::Disk disk;
  raft::RaftNode node{{.id = id, .message_bytes_max = kMessageBytes},
                      disk.take_state()};
  Queue queue{disk.take_snapshot()};
  Socket socket{ports()[id - 1]};
  raft::Index next_snapshot = node.last_applied() + kEntriesMax;
  std::map<raft::ReadId, std::string> readers = {};
  raft::ReadId last_read = 0;
};

// Asks all nodes, again and again: packets get lost, and leaders change.
int ask(const std::string& command) {
  const Socket socket(0);
  const std::string number = "#" + std::to_string(std::random_device()());
  for (int attempt = 0; attempt < 50; ++attempt) {
    for (int port : ports()) socket.send(port, command + " " + number);
    pollfd file = {socket.file, POLLIN, 0};
    poll(&file, 1, 200);
    while (const auto answer = socket.receive()) {
      const bool is_error = answer->first.starts_with(number + "!");
      if (!is_error && !answer->first.starts_with(number + " ")) continue;
      std::ostream& stream = is_error ? std::cerr : std::cout;
      stream << answer->first.substr(number.size() + 1) << std::endl;
      return is_error || !stream ? 1 : 0;
    }
  }
  std::cerr << "no response; the command may still be applied\n";
  return 1;
}

// A name that is missing, or has a blank, would shift the words of the request.
int run_client(const std::vector<std::string>& words) {
  const std::map<std::string, std::size_t> sizes = {
      {"list", 1}, {"add", 2}, {"take", 2}, {"done", 3}};
  bool is_valid =
      sizes.contains(words[0]) && sizes.at(words[0]) == words.size();
  std::string command;
  for (const std::string& word : words) {
    is_valid &= !word.empty() && word.size() <= 1000 &&
                word.find_first_of(" \t\n\v\f\r") == std::string::npos;
    command += (command.empty() ? "" : " ") + word;
  }
  if (is_valid) return ask(command);
  std::cerr << "expected add JOB, take WORKER, done WORKER JOB or list; a name "
               "has 1 to 1000 bytes, and no blank\n";
  return 2;
}

int main(int argc, char** argv) {
  if (argc == 1) return ask("list");
  const std::string command = argv[1];
  if (argc > 2 || (command != "1" && command != "2" && command != "3")) {
    return run_client({argv + 1, argv + argc});
  }
  const raft::NodeId id = std::stoul(command);
  auto disk = raft::Disk::open(
      "queue-" + command,
      {.cluster_id = "queue",
       .id = id,
       .founding = {.members = {{.id = 1}, {.id = 2}, {.id = 3}}}});
  if (disk) Server{id, std::move(*disk)}.run();
  std::cerr << disk.error().message << "\n";
  return 1;
}
