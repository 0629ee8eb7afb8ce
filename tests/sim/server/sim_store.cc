// The simulated clients' writes. With sessions, a client retries a write until
// it is answered. Each write expects the value of the previous one, so a write
// that is applied twice or out of order causes a conflict. Without sessions, a
// client must not retry.
#include "tests/sim/server/sim_store.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "tests/sim/parts/sim_random.h"

namespace raft {

#if RAFT_HAS_SESSIONS

namespace {

std::string value_of(ClientId client, Serial serial, std::size_t bytes_max) {
  std::string value = std::to_string(serial) + ":";
  value.append(Random({client, serial}).below(bytes_max), 'x');
  return value;
}

}  // namespace

std::string command_of(ClientId client, Serial serial, std::size_t bytes_max) {
  // A client's first write is a put: a new cluster can't tell that a key is
  // absent while one of its nodes has never answered, and that node may be dead
  // for good.
  Command command{.operation = serial > 1 ? Operation::kCas : Operation::kPut,
                  .key = key_of(client),
                  .value = value_of(client, serial, bytes_max),
                  .client_id = key_of(client),
                  .serial = serial};
  if (serial > 1) command.expected = value_of(client, serial - 1, bytes_max);
  return encode(command);
}

std::string client_of(const std::string& command) {
  return decode(command).value_or(Command()).client_id;
}

KvStore empty_store(std::optional<std::size_t> sessions_max) {
  KvStoreLimits limits;
  if (sessions_max) limits.sessions_max = *sessions_max;
  return KvStore(limits);
}

Event proposal_of(const std::string& command,
                  Deadline deadline,
                  std::promise<WriteResult> result) {
  // A std::function must be copyable, and a promise is not, so share it.
  const auto shared =
      std::make_shared<std::promise<WriteResult>>(std::move(result));
  return Proposal{
      .command = decode(command).value(),
      .deadline = deadline,
      .done = [shared](const WriteResult& end) { shared->set_value(end); }};
}

Index index_of(const ApplyResult& result,
               const std::string&,
               const std::vector<Entry>&) {
  return result.index;
}

std::string fault_in(ApplyStatus status) {
  switch (status) {
    case ApplyStatus::kDone:
      return "";
    case ApplyStatus::kNotFound:
      return "it finds nothing to replace";
    case ApplyStatus::kConflict:
      return "it finds another value than the one before it";
    case ApplyStatus::kStaleSerial:
      return "a later one was here before";
    case ApplyStatus::kSessionExpired:
      return "its session is gone";
  }
  return "it has another end";
}

Serial serial_of(const KvStore& store, ClientId client) {
  const auto value = store.get(key_of(client));
  return value ? std::stoull(*value) : 0;
}

#else

std::string client_of(const std::string&) {
  return "";
}

KvStore empty_store(std::optional<std::size_t>) {
  return KvStore();
}

std::string command_of(ClientId client, Serial serial, std::size_t bytes_max) {
  std::string value = std::to_string(serial) + ":";
  value.append(Random({client, serial}).below(bytes_max), 'x');
  return encode({.operation = Operation::kPut,
                 .key = key_of(client),
                 .value = std::move(value)});
}

Event proposal_of(const std::string& command,
                  Deadline deadline,
                  std::promise<WriteResult> result) {
  return Proposal{.command = decode(command).value(),
                  .deadline = deadline,
                  .result = std::move(result)};
}

Serial serial_of(const KvStore& store, ClientId client) {
  const auto value = store.get(key_of(client));
  return value ? std::stoull(*value) : 0;
}

Index index_of(const ApplyResult&,
               const std::string& command,
               const std::vector<Entry>& applied) {
  const auto found = std::find_if(
      applied.rbegin(), applied.rend(), [&command](const Entry& entry) {
        return entry.command == command;
      });
  return found == applied.rend() ? 0 : found->index;
}

std::string fault_in(ApplyStatus status) {
  return status == ApplyStatus::kDone ? "" : "a put is not done";
}

#endif

}  // namespace raft
