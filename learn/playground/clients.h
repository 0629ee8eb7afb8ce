// The simulated clients of the playground's cluster, including the operator who
// changes its members. Each client sends one request to one node, and waits
// until that node answers or dies. No client retries or follows a redirect.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "learn/playground/writes.h"
#include "tests/sim/server/sim_server.h"

namespace raft::playground {

inline constexpr char kChangeUnderWay[] = "another change is under way";

class Clients {
 public:
  // These send a request to the server. `command` is the text that the learner
  // has typed. REQUIRES: the server is running.
  void read(const std::string& command,
            SimServer& server,
            const std::string& key);
  void write(const std::string& command,
             SimServer& server,
             const Command& change);
#if RAFT_HAS_MEMBERS
  void change_members(const std::string& command,
                      SimServer& server,
                      const std::set<NodeId>& members);
#endif

  // Records a request that fails at once, because there is no node to ask.
  void fail(const std::string& command, const std::string& why);

  // These end the requests that a node has answered, or that wait at a node
  // that has died.
  void note_answer(const SimServer& server, const ClientAnswer& answer);
  void note_death(NodeId id);

  // Returns the answers since the last call, followed by a "no answer yet" for
  // each new request that still waits.
  std::vector<Answer> take_answers();

 private:
  struct Client {
    std::string command = {};
    NodeId node = kNoNode;
    bool is_read = false;
    std::size_t age = 0;  // how many typed commands ago it was sent
  };

  ClientId add(Client client);
  // Answers a waiting client.
  void end(ClientId id, const Ending& ending);

  ClientId last_id_ = 0;
  std::map<ClientId, Client> waiting_;
  std::vector<Answer> answers_;
};

}  // namespace raft::playground
