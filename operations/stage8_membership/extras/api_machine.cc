// /v1/run (a command) and /v1/ask (a query), for a user's replicated program
// (docs/own_machine.md).
#include <utility>

#include "api_front.h"
#include "common/api/api_request.h"
#include "common/api/api_response.h"
#include "common/check.h"
#include "server/api.h"
#include "server/server.h"

namespace raft {
namespace {

HttpResponse unknown_outcome(int status,
                             const std::string& code,
                             const std::string& message) {
  return json(status, error(code, message).add("outcome", "unknown"));
}

// Converts the program's answer to an HTTP response. `index` is the command's
// log index, or 0 if nothing was appended to the log.
HttpResponse response_of(const ProgramAnswer& answer, Index index = 0) {
  switch (answer.kind) {
    case ProgramAnswer::kDone: {
      JsonWriter body;
      body.add("ok", true)
          .add("value",
               first_bad_utf8(answer.text) ? "(the answer is not valid UTF-8)"
                                           : answer.text);
      if (index != 0) body.add("index", index);
      return json(200, body);
    }
    case ProgramAnswer::kRejected:
      return bad_request(answer.text);
    case ProgramAnswer::kForgotten:
      return unknown_outcome(409,
                             "session_expired",
                             "this command is a retry, and its response is no "
                             "longer kept; it was not applied again");
    case ProgramAnswer::kUnavailable:
      if (index == 0) return unavailable(answer.text);
      return unknown_outcome(503, "unavailable", answer.text);
    case ProgramAnswer::kLate:  // no response within the request timeout
      if (index == 0) return unavailable("the program is busy");
      return unknown_outcome(504,
                             "timeout",
                             "the program has not responded yet. With "
                             "Raft-Client-Id and Raft-Serial, send the command "
                             "again to get its response");
  }
  CHECK(false);
}

}  // namespace

void Front::handle_run(const HttpRequest& request, const Respond& respond) {
  auto write = command_in(request);
  if (!write) return respond(bad_request(write.error().message));
  Command command = {.value = MachineState::entry_of(write->value),
                     .client_id = std::move(write->client_id),
                     .serial = write->serial,
                     .stamp = write->stamp};
  if (const auto refusal = api_.refusal_of(command.stamp)) {
    return respond(*refusal);
  }
  const auto objection =  // why the program can't take the command, if so
      server_.operations().machine().objection_to(write->value,
                                                  /*is_query=*/false);
  // A retry whose command is already in the log must not be refused, because
  // its client would conclude that the command was not applied.
  if (objection && !server_.store().known_result(command)) {
    return respond(response_of(*objection));
  }
  server_.write(
      std::move(command),
      [this, respond, target = request.target](const WriteResult& result) {
        if (result.status != WriteStatus::kApplied ||
            result.applied.status != ApplyStatus::kDone) {
          return respond(api_.response_to(result, target));
        }
        // For a retry, this is the index of the original command.
        const Index index = result.applied.index;
        server_.operations().machine().await(
            index, [respond, index](const ProgramAnswer& answer) {
              respond(response_of(answer, index));
            });
      });
}

void Front::handle_ask(const HttpRequest& request, const Respond& respond) {
  const auto query = query_in(request);
  if (!query) return respond(bad_request(query.error().message));
  const auto objection =
      server_.operations().machine().objection_to(*query, /*is_query=*/true);
  if (objection) return respond(response_of(*objection));
  const bool is_stale = Api::is_stale(request);
  api_.read(request, respond, [this, query, is_stale, respond] {
    server_.operations().machine().query(
        *query, is_stale, [respond](const ProgramAnswer& answer) {
          respond(response_of(answer));
        });
  });
}

}  // namespace raft
