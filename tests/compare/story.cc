#include "tests/compare/story.h"

#include <algorithm>
#include <cppunit/TestAssert.h>
#include <cstdint>
#include <filesystem>
#include <regex>

#include "common/backoff.h"
#include "common/check.h"
#include "common/deadline.h"
#include "common/program/options.h"
#include "tests/support/client_program.h"
#include "tests/support/temporary_directory.h"

namespace raft {
namespace {

using Outcome = Story::Outcome;

constexpr NodeId kLeader = StoryCluster::kLeader;
constexpr NodeId kFollower = StoryCluster::kFollower;
constexpr NodeId kThird = StoryCluster::kThird;

// Server options for a snapshot after each MB of log.
const std::vector<std::string> kSmallLog = {"--snapshot-log-bytes", "1000000"};

// Restarts the dead nodes, and then checks for lost writes. `is_served` says
// whether clients were served during the failure.
Outcome outcome_of(StoryCluster& cluster, bool is_served) {
  cluster.repair();
  if (!cluster.has_every_write()) return Outcome::kLosesData;
  return is_served ? Outcome::kWorks : Outcome::kWaits;
}

Outcome an_answer_is_lost(StoryCluster& cluster) {
  cluster.start({.nodes = 1});
  cluster.put("color", "white");
  Proxy proxy(cluster.nodes().client_address(kLeader));

  // Only the write is held and lost, not a request for the status before it.
  proxy.to_server().hold("color");
  ClientProgram first(
      cluster.stage(), proxy.address(), {"put", "color", "red"});
  proxy.to_server().wait_until_held();
  proxy.to_client().drop(cluster.has("sessions") ? R"("ok":true,"index")" : "");
  proxy.to_server().hold("color");  // now wait_until_held() waits for the retry
  proxy.to_server().release();
  proxy.to_client().wait_until_dropped();
  cluster.report("A client puts color = red. The answer gets lost.");

  // Without sessions, the client does not retry a write, so its user does.
  const bool user_repeats = !cluster.has("sessions");
  if (user_repeats) {
    first.wait();
  } else {
    proxy.to_server().wait_until_held();
  }
  cluster.put("color", "green");
  cluster.report("The first write is repeated.");
  if (user_repeats) {
    cluster.nodes().run_client(kLeader, {"put", "color", "red"});
  } else {
    proxy.to_client().pass();
    proxy.to_server().pass();
    proxy.to_server().release();
    first.wait();
  }
  return outcome_of(cluster, true);
}

Outcome a_server_is_dead(StoryCluster& cluster) {
  cluster.start();
  cluster.put("color", "red");
  cluster.wait_until_all_have("color", "red");
  cluster.kill(kFollower);
  return outcome_of(cluster, cluster.get_from(kFollower, "color"));
}

Outcome a_node_dies(StoryCluster& cluster) {
  cluster.start();
  cluster.put("color", "red");
  cluster.kill(kThird);
  return outcome_of(cluster, cluster.put("shape", "round"));
}

Outcome a_message_is_lost(StoryCluster& cluster) {
  if (!cluster.has("peers")) return Outcome::kDoesNotApply;
  Proxy& proxy = cluster.start_with_proxy();
  proxy.to_server().drop("red");
  const bool is_served = cluster.put("color", "red");
  proxy.to_server().wait_until_dropped();
  proxy.to_server().pass();
  cluster.report("The message about it to node 3 gets lost.");
  return outcome_of(cluster, is_served);
}

Outcome all_nodes_die(StoryCluster& cluster) {
  cluster.start();
  cluster.put("color", "red");
  for (NodeId id = 1; id <= cluster.nodes().nodes(); ++id) cluster.kill(id);
  return outcome_of(cluster, true);
}

Outcome a_follower_is_slow(StoryCluster& cluster) {
  if (!cluster.has("peers")) return Outcome::kDoesNotApply;
  cluster.start_with_proxy();
  cluster.put("color", "red");
  cluster.wait_until_all_have("color", "red");  // all links work now
  cluster.freeze(kThird);
  // Try several writes, because one may be applied before the leader has sent
  // anything to the frozen node.
  bool is_served = false;
  for (int write = 0; write < 5 && !is_served; ++write) {
    const std::string key = "key" + std::to_string(write) + ".";
    is_served = cluster.put(key, "v") &&
                cluster.was_unanswered_when_applied(kThird, key);
  }
  if (!is_served) cluster.report("Each write has waited for node 3.");
  return outcome_of(cluster, is_served);
}

Outcome the_leader_dies(StoryCluster& cluster) {
  cluster.start();
  cluster.put("color", "red");
  cluster.kill(kLeader);
  return outcome_of(cluster, cluster.put("shape", "round"));
}

constexpr std::uintmax_t kLargeValueBytes = 50'000;

// Writes for a second, and returns the number of bytes written.
std::uintmax_t overwrite_four_keys(StoryCluster& cluster,
                                   std::uintmax_t value_bytes) {
  const ClientResult bench = cluster.nodes().run_client(
      kLeader,
      {"bench",
       "--op=put",
       "--seconds=1",
       "--connections=2",
       "--keys=4",
       "--value-bytes=" + std::to_string(value_bytes)});
  static const std::regex done("([0-9]+) done");
  std::smatch match;
  CPPUNIT_ASSERT_MESSAGE(bench.output + bench.error,
                         std::regex_search(bench.output, match, done));
  return value_bytes * std::stoull(match[1]);
}

// Waits up to five seconds for the directory to shrink below `bytes`, because a
// log is deleted shortly after the snapshot that replaces it.
bool is_soon_below(std::uintmax_t bytes, const std::string& directory) {
  const Deadline deadline = deadline_in_ms(5'000);
  Backoff pause(1, 64);
  while (bytes_in(directory) >= bytes) {
    if (!pause.wait(deadline)) return false;
  }
  return true;
}

// Clients overwrite four keys until they have written more than the disk holds.
Outcome the_log_grows(StoryCluster& cluster) {
  if (!cluster.has("log")) return Outcome::kDoesNotApply;
  constexpr std::uintmax_t kDiskBytes = 64 * 1024 * 1024;
  TestClusterOptions options{.nodes = 1};
  if (cluster.has("snapshots")) options.server_options = kSmallLog;
  cluster.start(options);
  cluster.put("color", "red");
  std::uintmax_t written_bytes = 0;
  while (written_bytes < kDiskBytes) {
    written_bytes += overwrite_four_keys(cluster, kLargeValueBytes);
  }
  cluster.report("Clients overwrite four keys, with more than 64 MB in all.");

  const bool is_served =
      is_soon_below(kDiskBytes, cluster.nodes().data_directory(kLeader));
  cluster.report(is_served ? "A disk of 64 MB has room for the log."
                           : "A disk of 64 MB would be full.");
  return outcome_of(cluster, is_served);
}

// While a node is down, clients write until the leader has compacted the
// entries that the node lacks, if the stage has snapshots.
Outcome a_node_is_far_behind(StoryCluster& cluster) {
  if (!cluster.has("peers")) return Outcome::kDoesNotApply;
  TestClusterOptions options{.nodes = 3};
  if (cluster.has("snapshots")) options.server_options = kSmallLog;
  options.server_options =
      with_lasting_leader(cluster.stage(), options.server_options);
  cluster.start(options);
  cluster.put("color", "red");
  cluster.kill(kThird);
  const bool is_served = cluster.put("shape", "round");
  const std::uint64_t last = cluster.status_number("last_log_index");
  std::uintmax_t value_bytes = kLargeValueBytes;
#ifdef __SANITIZE_THREAD__
  // Before stage 5, a call times out after half a second, whatever its size.
  // With this sanitizer, a message that is full of large values takes longer.
  if (!cluster.has("rpcs")) value_bytes = 100;
#endif
  do {
    overwrite_four_keys(cluster, value_bytes);
  } while (cluster.has("snapshots") &&
           cluster.status_number("first_log_index") <= last);
  cluster.report("Clients overwrite four keys many times.");
  return outcome_of(cluster, is_served);
}

// One machine is lost permanently, with its disk. Later another one fails.
Outcome a_machine_is_lost(StoryCluster& cluster) {
  cluster.start({.nodes = 3, .newcomers = cluster.has("members") ? 1U : 0U});
  cluster.put("color", "red");
  cluster.lose(kThird);
  if (cluster.has("members")) cluster.replace(kThird);
  if (cluster.has("peers")) cluster.kill(kFollower);
  return outcome_of(cluster, cluster.put("shape", "round"));
}

}  // namespace

std::string name_of(Outcome outcome) {
  switch (outcome) {
    case Outcome::kWorks:
      return "works";
    case Outcome::kWaits:
      return "waits";
    case Outcome::kLosesData:
      return "loses data";
    case Outcome::kDoesNotApply:
      return "–";
  }
  CHECK(false);
}

const std::vector<Story>& stories() {
  constexpr Outcome kWorks = Outcome::kWorks;
  constexpr Outcome kWaits = Outcome::kWaits;
  constexpr Outcome kLoses = Outcome::kLosesData;
  constexpr Outcome kNone = Outcome::kDoesNotApply;
  // clang-format off
  static const std::vector<Story> stories = {
      {.name = "follower-dies",
       .event = "A node crashes and restarts",
       .play = a_node_dies,
       .declared = {kLoses, kLoses, kLoses,
                    kWorks, kWorks, kWorks, kWorks, kWorks, kWorks}},
      {.name = "all-die",
       .event = "All nodes crash and restart",
       .play = all_nodes_die,
       .declared = {kLoses, kLoses, kLoses,
                    kWorks, kWorks, kWorks, kWorks, kWorks, kWorks}},
      {.name = "lost-message",
       .event = "A message to a follower is lost",
       .play = a_message_is_lost,
       .declared = {kNone, kNone, kLoses,
                    kWorks, kWorks, kWorks, kWorks, kWorks, kWorks}},
      {.name = "lost-answer",
       .event = "The response to a write is lost, and the client retries",
       .play = an_answer_is_lost,
       .declared = {kLoses, kLoses, kLoses, kLoses,
                    kWorks, kWorks, kWorks, kWorks, kWorks}},
      {.name = "dead-server",
       .event = "A client contacts a dead server",
       .play = a_server_is_dead,
       .declared = {kLoses, kLoses, kLoses, kWaits,
                    kWorks, kWorks, kWorks, kWorks, kWorks}},
      {.name = "slow-follower",
       .event = "A follower freezes",
       .play = a_follower_is_slow,
       .declared = {kNone, kNone, kWaits, kWaits, kWaits,
                    kWorks, kWorks, kWorks, kWorks}},
      {.name = "leader-dies",
       .event = "The leader dies",
       .play = the_leader_dies,
       .declared = {kLoses, kLoses, kLoses, kWaits, kWaits, kWaits,
                    kWorks, kWorks, kWorks}},
      {.name = "full-disk",
       .event = "The log fills the disk",
       .play = the_log_grows,
       .declared = {kNone, kNone, kNone, kWaits, kWaits, kWaits, kWaits,
                    kWorks, kWorks}},
      {.name = "far-behind",
       .event = "A node returns far behind the others",
       .play = a_node_is_far_behind,
       .declared = {kNone, kNone, kLoses,
                    kWorks, kWorks, kWorks, kWorks, kWorks, kWorks}},
      {.name = "lost-machine",
       .event = "A machine is lost permanently, then another one dies",
       .play = a_machine_is_lost,
       .declared = {kLoses, kLoses, kLoses, kWaits, kWaits, kWaits, kWaits,
                    kWaits, kWorks}},
  };
  // clang-format on
  return stories;
}

void expect_declared_outcome(const std::string& story,
                             const std::string& stage) {
  const auto found = std::ranges::find(stories(), story, &Story::name);
  CPPUNIT_ASSERT(found != stories().end());
  const TemporaryDirectory directory;
  std::string steps;
  StoryCluster cluster(stage,
                       directory.file("trace"),
                       [&](const std::string& step) { steps += step + "\n"; });
  const Outcome outcome = found->play(cluster);
  const auto number = static_cast<std::size_t>(stage_number(stage));
  CPPUNIT_ASSERT_EQUAL_MESSAGE(
      steps, name_of(found->declared.at(number)), name_of(outcome));
}

std::string table() {
  std::string text = "| What happens |";
  std::string line = "|---|";
  for (const std::string& stage : stages()) {
    text += " " + std::to_string(stage_number(stage)) + " |";
    line += "---|";
  }
  text += "\n" + line + "\n";
  for (const Story& story : stories()) {
    text += "| " + story.event + " |";
    for (const Outcome outcome : story.declared) {
      const std::string stress = outcome == Outcome::kLosesData ? "**" : "";
      text += " " + stress + name_of(outcome) + stress + " |";
    }
    text += "\n";
  }
  return text;
}

std::vector<std::string> stages() {
  std::vector<std::string> found;
  for (const auto& entry : std::filesystem::directory_iterator(".")) {
    if (std::filesystem::is_regular_file(entry.path() / "server")) {
      found.push_back(entry.path().filename());
    }
  }
  std::ranges::sort(found);
  return found;
}

}  // namespace raft
