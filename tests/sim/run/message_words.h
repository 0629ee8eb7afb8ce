// How the simulator writes entries, messages and clients' requests.
#pragma once

#include <string>

#include "tests/sim/server/sim_members.h"
#include "tests/sim/server/sim_request.h"

namespace raft {

// "5@2", or only "5" if the term is 0, which stands for unknown.
std::string entry_id(Index index, Term term);

// "id ..4711": the end of the long random id of a ReadIndex
std::string read_id_name(std::uint64_t id);

// "AppendEntries"
std::string kind_name(const Message& message);

// "(term 2, prev 4@1, entry 5@2, commit 3)"
std::string fields_text(const Message& message, bool shows_read_round);

// "{1 2 3}", or "old {1 2 3} new {2 3 4}"
std::string members_text(const MemberSets& sets);

// "a no-op", "the configuration {1 2}", or what write_name() says
std::string content_of(const Entry& entry);

// "the put of k1", or "write 3 of client1"
std::string write_name(const std::string& command);

// The same for a write, and for a read "a get" or "a get of k1".
std::string request_name(const ClientRequest& request);

// `"x"`, or `no value`
std::string value_name(const std::optional<std::string>& value);

// `done`, or `conflict with "x"`
std::string result_name(ApplyStatus status,
                        const std::optional<std::string>& value);

// "done, as entry 5", or "not executed"
std::string outcome_name(const ClientAnswer& answer);

}  // namespace raft
