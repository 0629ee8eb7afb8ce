// Tests what docs/library.md promises of raft_disk.h. library_test.py builds
// it, and runs `disk_test library/stored`. It writes into the working
// directory.
#include <filesystem>
#include <fstream>
#include <functional>
#include <future>
#include <sys/mman.h>

#include "expect.h"
#include "raft_disk.cc"  // also for its checksum, and to forge directories

using namespace raft;
namespace fs = std::filesystem;

// The library must not declare these namespaces, which a program may have too.
// Otherwise `using namespace raft` would make the aliases ambiguous.
namespace Poco {}
namespace tl {}
namespace other_poco = Poco;
namespace other_tl = tl;

std::string warnings;  // from log_warning and from objections

LogOwner owner_of(const std::string& cluster, NodeId id, NodeId size) {
  LogOwner owner{.cluster_id = cluster, .id = id};
  for (NodeId i = 1; i <= size; ++i)
    owner.founding.members.push_back({.id = i});
  return owner;
}

std::string text_of(const fs::path& file) {
  std::ifstream in(file);
  return {std::istreambuf_iterator<char>(in), {}};
}

// Changes one byte of `word` in the file.
void damage(const fs::path& file, const std::string& word) {
  std::string begin(1024 * 1024, '\0');
  std::ifstream(file).read(begin.data(), std::ssize(begin));
  EXPECT(begin.find(word) != std::string::npos);
  std::fstream(file).seekp(static_cast<long>(begin.find(word))).put('?');
}

// A node whose state machine concatenates all commands.
struct Node {
  Disk disk;
  RaftNode raft;
  std::string state = disk.take_snapshot();
};

// A cluster in one process, whose nodes follow the steps of docs/library.md.
struct TestCluster {
  TestCluster(const std::string& cluster, NodeId count)
      : name(cluster), size(count) {
    for (NodeId id = 1; id <= size; ++id) start(id, name);
  }

  // Starts or restarts a node, on its directory of the named cluster.
  void start(NodeId id, const std::string& cluster) {
    nodes.erase(id);
    auto disk =
        Disk::open(cluster + std::to_string(id), owner_of(cluster, id, size));
    EXPECT(disk);
    RaftNode raft({.id = id, .seed = id, .kept_bytes_min = 0},
                  disk->take_state());
    nodes.emplace(id, Node{std::move(*disk), std::move(raft)});
  }

  void run_ticks(int ticks) {
    for (; ticks > 0; --ticks) {
      for (auto& [id, node] : nodes) {
        node.raft.tick();
        while (process(node, node.raft.take_output())) continue;
      }
      for (const std::string& text : std::exchange(network, {})) {
        const Envelope message = decode_envelope(text).value();
        if (!nodes.contains(message.to)) continue;
        RaftNode& to = nodes.at(message.to).raft;
        const auto objection = objection_to(message, to);
        if (objection) warnings += objection->reason;
        if (!objection) to.receive(message);
      }
    }
  }

  // Handles one output. Returns false if it was empty.
  bool process(Node& node, const Output& output) {
    const auto send = [&](std::vector<Envelope> messages) {
      for (Envelope& message : messages) {
        if (!node.disk.complete(message, 1000)) continue;
        chunks_sent += std::holds_alternative<InstallSnapshot>(message.message);
        network.push_back(encode(message));
      }
    };
    send(output.messages);
    if (output.write) {
      EXPECT(node.disk.store(*output.write));
      send(output.write->messages);
      node.raft.written();
    }
    for (const Entry& entry : output.committed) {
      if (entry.type == EntryType::kCommand) node.state += entry.command;
      after_entry(node, entry);
    }
    if (const auto last = output.received_snapshot) {
      node.state =
          node.disk.load_snapshot(node.raft, *last).value_or(node.state);
    }
    return !output.empty();
  }

  // Runs the cluster until it has a leader.
  NodeId leader_id() {
    for (int ticks = 0;; ++ticks, run_ticks(1)) {
      EXPECT(ticks < 1000);
      for (auto& [id, node] : nodes) {
        if (node.raft.role() == Role::kLeader) return id;
      }
    }
  }
  Node& leader() { return nodes.at(leader_id()); }

  void commit(const std::string& command) {
    EXPECT(leader().raft.propose(command));
    run_ticks(20);
  }

  const std::string name;
  const NodeId size;
  std::map<NodeId, Node> nodes = {};
  std::vector<std::string> network = {};
  int chunks_sent = 0;  // InstallSnapshot messages
  std::function<void(Node&, const Entry&)> after_entry = [](auto&, auto&) {};
};

void test_checksum() {
  EXPECT(crc32("") == 0);
  EXPECT(crc32("123456789") == 0xCBF43926);
  EXPECT(crc32(std::string(32, '\xFF')) == 0xFF6CAB0B);
}

// An earlier release has written the directory `stored`: a snapshot after "a"
// and "b", then the entries "c" and "d". The zeros at the end of its log were
// cut off to save space. Never regenerate that directory.
void test_directory_of_an_earlier_release(const fs::path& stored) {
  fs::remove_all("stored1");
  fs::copy(stored, "stored1");
  fs::resize_file("stored1/00000002.log", 16 * 1024 * 1024);
  TestCluster cluster("stored", 1);
  Node& node = cluster.nodes.at(1);
  EXPECT(node.state == "ab");
  EXPECT(node.raft.current_term() == 1 && node.raft.voted_for() == 1);

  // Today's code writes the same snapshot file as the earlier release, so a
  // follower of that release can read it.
  const std::string snapshot = "00000000000000000003.snapshot";
  EXPECT(node.disk.save_snapshot(node.raft, "ab"));
  EXPECT(text_of("stored1/" + snapshot) == text_of(stored / snapshot));

  cluster.commit("e");
  cluster.start(1, "stored");
  cluster.run_ticks(100);
  EXPECT(cluster.leader().state == "abcde");
}

// A copy of an open directory is in the state that kill -9 would leave.
void test_damaged_last_write_is_refused() {
  TestCluster cluster("last", 1);
  cluster.commit("PAYMENT");
  fs::copy("last1", "killed");
  damage("killed/00000001.log", "PAYMENT");

  const auto disk = Disk::open("killed", owner_of("last", 1, 1));

  EXPECT(!disk && disk.error().message.starts_with("the log is corrupt"));
}

// A copy in the order of the names takes the file `lock` last.
void test_directory_without_its_lock_is_refused() {
  TestCluster("copied", 1).commit("PAYMENT");
  fs::remove("copied1/lock");
  fs::resize_file("copied1/00000001.log", 0);

  const auto disk = Disk::open("copied1", owner_of("copied", 1, 1));

  EXPECT(!disk && disk.error().message.find("/lock") != std::string::npos);
  EXPECT(!fs::exists("copied1/lock"));
}

void test_failed_open_leaves_nothing_open() {
  const auto open_files = [] {
    return std::distance(fs::directory_iterator("/proc/self/fd"), {});
  };
  const TestCluster cluster("busy", 1);
  EXPECT(Disk::open("free", owner_of("free", 1, 1)));
  fs::create_directories("unlockable/lock");
  const auto before = open_files();

  for (const char* directory : {"busy1", "free", "unlockable"}) {
    EXPECT(!Disk::open(directory, owner_of("busy", 1, 1)));
  }

  EXPECT(open_files() == before);
}

// The snapshot is taken in the middle of an Output that commits eight entries.
// The node keeps running while another thread writes the snapshot.
void test_snapshot_of_a_named_entry_on_another_thread() {
  TestCluster cluster("named", 1);
  SnapshotLabel label;
  std::future<Result<void>> written;
  cluster.after_entry = [&](Node& node, const Entry& entry) {
    if (entry.index != 5) return;
    label = Disk::begin_snapshot(node.raft, entry.index);
    written =
        std::async(std::launch::async, [&node, label, state = node.state] {
          return node.disk.write_snapshot(label, state);
        });
  };
  Node& node = cluster.leader();
  for (char c = 'a'; c <= 'h'; ++c) node.raft.propose({c});
  cluster.commit("i");
  cluster.commit("j");

  EXPECT(written.get());
  node.disk.finish_snapshot(node.raft, label);
  cluster.run_ticks(1);

  cluster.start(1, "named");
  EXPECT(cluster.nodes.at(1).state == "abcd");
  cluster.run_ticks(100);
  EXPECT(cluster.leader().state == "abcdefghij");
}

void test_sizes_of_snapshots() {
  TestCluster cluster("sizes", 1);
  for (const std::size_t size : {0u, 4u << 20, (4u << 20) + 1}) {
    cluster.commit("a");
    const std::string state(size, 'x');
    EXPECT(cluster.leader().disk.save_snapshot(cluster.leader().raft, state));
    cluster.run_ticks(1);
    cluster.start(1, "sizes");
    EXPECT(cluster.nodes.at(1).state == state);
  }
  // A state of 4 GiB must be refused before any byte of it is read.
  const std::size_t size = std::size_t{4} << 30;
  const void* unreadable =
      mmap(nullptr, size, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  const auto saved = cluster.leader().disk.save_snapshot(
      cluster.leader().raft, {static_cast<const char*>(unreadable), size});
  EXPECT(!saved && saved.error().message.ends_with("must be below 4 GiB"));
}

// The log still has all entries after the damaged snapshot, so only the damage
// is a reason to send another one.
void test_corrupt_snapshot_is_replaced(const std::string& name,
                                       void (*corrupt)(const fs::path&),
                                       bool has_new_entry) {
  TestCluster cluster(name, 3);
  const NodeId id = cluster.leader_id();
  const NodeId lagging = id % 3 + 1;
  cluster.nodes.erase(lagging);
  cluster.commit("PAYMENT" + std::string(3000, '.'));
  Node& leader = cluster.leader();
  EXPECT(leader.disk.save_snapshot(leader.raft, leader.state, 0));
  cluster.run_ticks(10);
  EXPECT(!leader.disk.needs_snapshot());
  corrupt(fs::path(name + std::to_string(id)) /
          snapshot_name(leader.raft.snapshot_index()));
  warnings.clear();

  cluster.start(lagging, name);
  cluster.run_ticks(100);
  const int chunks_sent = cluster.chunks_sent;
  cluster.run_ticks(100);

  EXPECT(cluster.chunks_sent == chunks_sent);
  EXPECT(leader.disk.needs_snapshot());
  const std::string warning = "waits for the next snapshot";
  EXPECT(warnings.find(warning) != warnings.npos &&
         warnings.find(warning) == warnings.rfind(warning));

  if (has_new_entry) cluster.commit("b");
  EXPECT(leader.disk.save_snapshot(leader.raft, leader.state));
  cluster.run_ticks(100);

  EXPECT(!leader.disk.needs_snapshot());
  EXPECT(cluster.nodes.at(lagging).state == leader.state);
}

void test_node_of_another_cluster_is_refused() {
  TestCluster("staging", 3).commit("S");
  TestCluster shop("shop", 3);
  shop.commit("P");
  warnings.clear();

  shop.start(3, "staging");
  shop.run_ticks(100);
  shop.commit("Q");

  EXPECT(shop.nodes.at(1).state == "PQ" && shop.nodes.at(3).state == "");
  EXPECT(warnings.find(R"(cluster "shop", and this node to "staging")") !=
         warnings.npos);
}

void test_invalid_founders_are_refused() {
  const auto opens = [](NodeId id, const Configuration& founding) {
    return Disk::open("founders", {"founders", id, founding}).has_value();
  };
  const std::vector<NodeAddress> valid = {{.id = 2}, {.id = 1}};

  EXPECT(
      !opens(2, {.members = {{.id = 1}, {.id = 2}, {.id = 2, .peer = "b"}}}));
  EXPECT(!opens(2, {.members = {{.id = 0}, {.id = 2}}}));
  EXPECT(!opens(2, {.index = 1, .members = valid}));
  EXPECT(!opens(2, {.members = valid, .new_members = valid}));
  EXPECT(!opens(2, {.new_members = valid}));
  EXPECT(!opens(3, {.members = valid}));
  EXPECT(!opens(0, {}));

  // None of them was stored. A node that has joined need not be a founder.
  EXPECT(opens(3, {}));
  EXPECT(opens(3, {.members = valid}));
}

// A stored directory may have founders that open() would not accept.
void test_stored_invalid_founders_are_refused() {
  const LogOwner twice{"twice", 1, {.members = {{.id = 1}, {.id = 1}}}};
  EXPECT(Storage::open(std::make_unique<PosixDirectory>("twice"), twice));

  const auto disk = Disk::open("twice", owner_of("twice", 1, 3));

  EXPECT(disk.error().message.find("invalid members") != std::string::npos);
}

void test_snapshot_before_the_first_entry_is_refused() {
  TestCluster cluster("early", 1);
  Node& node = cluster.nodes.at(1);

  EXPECT(!node.disk.save_snapshot(node.raft, "imported"));
  EXPECT(!node.disk.write_snapshot(Disk::begin_snapshot(node.raft, 0), "x"));
  EXPECT(node.disk.save_snapshot(node.raft, ""));

  cluster.commit("a");
  EXPECT(node.state == "a");
}

// Here the path loses its meaning twice: by a rename, and by chdir().
void test_open_directory_does_not_depend_on_its_path() {
  TestCluster cluster("moved", 3);
  cluster.commit("a");
  const NodeId lagging = cluster.leader_id() % 3 + 1;
  cluster.nodes.erase(lagging);
  cluster.commit("b");
  fs::create_directory("elsewhere");
  for (const char* name : {"moved1", "moved2", "moved3"}) {
    fs::rename(name, fs::path("elsewhere") / name);
  }
  fs::current_path("elsewhere");
  cluster.start(lagging, "moved");
  fs::current_path("..");

  Node& leader = cluster.leader();
  EXPECT(leader.disk.save_snapshot(leader.raft, leader.state, 0));
  cluster.run_ticks(100);
  cluster.commit("c");

  EXPECT(cluster.nodes.at(lagging).state == "abc");
}

int main(int, char** argv) {
  log_warning = [](const std::string& line) { warnings += line; };
  test_checksum();
  for (const char* release : {"15384488", "d6116505", "6b38d5ff", "fadf0825"}) {
    test_directory_of_an_earlier_release(fs::path(argv[1]) / release);
  }
  test_damaged_last_write_is_refused();
  test_directory_without_its_lock_is_refused();
  test_failed_open_leaves_nothing_open();
  test_snapshot_of_a_named_entry_on_another_thread();
  test_sizes_of_snapshots();
  const auto change = [](const fs::path& file) { damage(file, "PAYMENT"); };
  test_corrupt_snapshot_is_replaced("changed", change, true);
  test_corrupt_snapshot_is_replaced("idle", change, false);
  test_corrupt_snapshot_is_replaced(
      "cut", [](const fs::path& file) { fs::resize_file(file, 0); }, true);
  test_corrupt_snapshot_is_replaced(
      "gone", [](const fs::path& file) { fs::remove(file); }, false);
  test_node_of_another_cluster_is_refused();
  test_invalid_founders_are_refused();
  test_stored_invalid_founders_are_refused();
  test_snapshot_before_the_first_entry_is_refused();
  test_open_directory_does_not_depend_on_its_path();
}
