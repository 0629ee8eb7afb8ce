// The cluster's clients and its operator. Each asks one node, once, and waits
// until that node answers or dies. Nobody retries or follows a redirect.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "learn/playground/writes.h"
#include "tests/sim/sim_server.h"

namespace raft::playground {

inline constexpr char kChangeUnderWay[] = "another change is under way";

class Clients {
 public:
  // `command` is the text that asks. REQUIRES: the server runs.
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

  // For a client that finds no node to ask.
  void fail(const std::string& command, const std::string& why);

  void note_answer(const SimServer& server, const ClientAnswer& answer);
  void note_death(NodeId id);

  // The answers since the last call, and then that a new client still waits.
  std::vector<Answer> take_answers();

 private:
  struct Client {
    std::string command = {};
    NodeId node = kNoNode;
    bool is_read = false;
    std::size_t age = 0;  // as in Answer
  };

  ClientId add(Client client);
  void end(ClientId id, const Ending& ending);

  ClientId last_id_ = 0;
  std::map<ClientId, Client> waiting_;
  std::vector<Answer> answers_;
};

}  // namespace raft::playground
