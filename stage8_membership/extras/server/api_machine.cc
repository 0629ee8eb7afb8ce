// /v1/run (a command) and /v1/ask (a query), for a user's replicated program
// (docs/own_machine.md).
#include <optional>
#include <string>
#include <utility>

#include "api_front.h"
#include "common/api/api_request.h"
#include "common/api/api_response.h"
#include "common/check.h"
#include "common/net/http/web_page.h"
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
// index for clients, or 0 if nothing was appended to the log.
HttpResponse response_of(const ProgramAnswer& answer, Index index = 0) {
  switch (answer.kind) {
    case ProgramAnswer::kDone: {
      JsonWriter body;
      body.add("ok", true).add("value", answer.text);
      if (index != 0) body.add("index", index);
      return json(200, body);
    }
    case ProgramAnswer::kRejected:
      return bad_request(answer.text);
    case ProgramAnswer::kForgotten:
      return unknown_outcome(409,
                             "session_expired",
                             "this command is a retry, and " + answer.text +
                                 "; it was not applied again");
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

// Returns the error for a query that must not become a command, if `request` is
// one. `command` is the request that it would become.
std::optional<HttpResponse> refusal_as_command(const HttpRequest& request,
                                               const HttpRequest& command) {
  const std::string why =
      "a program with plain lines takes each query as a command, ";
  const auto forbidden = [&](const std::string& reason) {
    return early_refusal(403, "forbidden", why + reason, &request.headers);
  };
  if (!request.may_write) {
    return forbidden("and this client's certificate permits only reads");
  }
  // Any page may lead the browser to a GET, as a link does.
  if (const auto page = refusal_of_page(command, "", /*is_local=*/false)) {
    return forbidden("and " + *page);
  }
  if (request.was_head) return method_not_allowed("HEAD", "GET");
  const auto consistency = consistency_in(request, Consistency::kLinearizable);
  if (!consistency) return bad_request(consistency.error().message);
  if (*consistency == Consistency::kStale) {
    return bad_request(why + "so it has no consistency=stale");
  }
  if (header_in(request.headers, "Raft-Read-Only")) {
    return error_response(409,
                          "not_read_only",
                          why + "so send it to /v1/run; nothing was changed");
  }
  return std::nullopt;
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
        const Index seen = server_.store().client_index(index);
        server_.operations().machine().await(
            index, [respond, seen](const ProgramAnswer& answer) {
              respond(response_of(answer, seen));
            });
      });
}

void Front::handle_ask(const HttpRequest& request, const Respond& respond) {
  const auto query = query_in(request);
  if (!query) return respond(bad_request(query.error().message));
  const auto objection =
      server_.operations().machine().objection_to(*query, /*is_query=*/true);
  // A program with plain lines can't tell a query from a command. If only one
  // replica got the text, it might change only that replica's state.
  if (server_.operations().machine().has_plain_lines()) {
    const HttpRequest command = {.method = "POST",
                                 .target = request.target,  // for a redirection
                                 .headers = request.headers,
                                 .body = *query};
    const auto refusal = refusal_as_command(request, command);
    return refusal ? respond(*refusal) : handle_run(command, respond);
  }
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
