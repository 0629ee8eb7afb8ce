#include "api.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "common/api/api_request.h"
#include "common/api/api_response.h"
#include "common/api/api_server.h"
#include "common/api/list_page.h"
#include "common/api/stamp_clock.h"
#include "common/check.h"
#include "common/logging.h"
#include "server.h"

namespace raft {
namespace {

constexpr std::string_view kKeys = "/v1/kv/";
constexpr std::string_view kFaults = "/v1/faults";
constexpr char kListParameters[] = "prefix after limit index consistency";

// Of a read that does not say how fresh it has to be.
constexpr Consistency kDefaultConsistency = Consistency::kLinearizable;

// What the store is to do, and for whose session (§8).
Command command_of(const std::string& key, WriteRequest write) {
  Command command{.key = key,
                  .value = std::move(write.value),
                  .expected = std::move(write.expected),
                  .client_id = std::move(write.client_id),
                  .serial = write.serial,
                  .stamp = write.stamp};
  if (write.is_conditional) command.operation = Operation::kCas;
  if (write.is_delete) command.operation = Operation::kDelete;
  return command;
}

HttpResponse answer_to(const ApplyResult& applied, const KvStore& store) {
  switch (applied.status) {
    case ApplyStatus::kDone:
      return executed(applied.index, applied.term);
    case ApplyStatus::kNotFound:
      return key_not_found();
    case ApplyStatus::kConflict:
      return conflict(applied.value);
    case ApplyStatus::kStaleSerial:
      return stale_serial();
    case ApplyStatus::kSessionExpired:
      return session_expired(store.fresh_stamp());
  }
  CHECK(false);
}

}  // namespace

// All that a client can ask for. HEAD is answered wherever GET is.
const ApiRoute<Api> Api::kRoutes[] = {
    {"GET", kKeys, &Api::handle_get, "consistency"},
    {"PUT", kKeys, &Api::handle_write, ""},
    {"DELETE", kKeys, &Api::handle_write, ""},
    {"GET", "/v1/kv", &Api::handle_list, kListParameters},
    {"POST", "/v1/snapshot", &Api::handle_snapshot, ""},
    {"GET", "/v1/status", &Api::handle_status},
    {"GET", "/healthz", &Api::handle_health},
    {"GET", "/readyz", &Api::handle_readiness},
    {"GET", "/metrics", &Api::handle_metrics},
    {"GET", kFaults, &Api::handle_faults},
    {"PUT", kFaults, &Api::handle_faults, ""},
    {"DELETE", kFaults, &Api::handle_faults, ""},
};

Api::Api(Server& server, const std::string& address)
    : server_(server),
      http_(api_server(
          address,
          std::bind_front(&Api::route, this),
          std::bind_front(&Metrics::count_request, &server.metrics()),
          std::bind_front(&KvStore::value_bytes, &server.store()))) {
  log_information("serving clients at " + address);
}

void Api::stop() {
  log_information("stopping");
  server_.prepare_stop();
  http_.stop();
}

void Api::route(const HttpRequest& request, const Respond& respond) {
  if (request.path() == kFaults && !server_.options().enable_faults) {
    return respond(no_such_path());
  }
  const auto handler = handler_for(request, kRoutes);
  if (!handler) return respond(handler.error());
  (this->*handler.value())(request, respond);
}

void Api::handle_write(const HttpRequest& request, const Respond& respond) {
  const auto key = key_in(request.path().substr(kKeys.size()));
  if (!key) return respond(bad_request(key.error().message));
  const bool is_delete = request.method == "DELETE";
  if ((!is_delete || !request.body.empty()) && !is_json(request)) {
    return respond(unsupported_media_type(request));
  }
  auto write = write_in(request, is_delete ? "expected" : "value expected");
  if (!write) return respond(bad_request(write.error().message));
  if (const auto refusal = refusal_of(write->stamp)) return respond(*refusal);
  const std::string target = request.target;
  server_.write(
      command_of(*key, std::move(*write)),
      [this, respond, target](const WriteResult& result) {
        switch (result.status) {
          case WriteStatus::kApplied:
            return respond(answer_to(result.applied, server_.store()));
          case WriteStatus::kNotLeader:
            return respond(not_leader(target));
          case WriteStatus::kUnavailable:
            return respond(write_refused());
          case WriteStatus::kLeadershipLost:
            return respond(leadership_lost());
          case WriteStatus::kTimeout:
            return respond(timeout(server_.why_not_ready()));
          case WriteStatus::kOverloaded:
            return respond(overloaded());
        }
      });
}

// A stamp of next year would one day raise the floor above every right clock.
// The store can't check that, because it must not read a clock. Stamps up to
// the fresh one always pass, so a server whose own clock is slow still serves.
std::optional<HttpResponse> Api::refusal_of(Stamp stamp) const {
  if (!is_far_ahead(stamp)) return std::nullopt;
  const Stamp fresh = server_.store().fresh_stamp();
  if (stamp <= fresh) return std::nullopt;
  return stamp_too_high(fresh);
}

void Api::handle_get(const HttpRequest& request, const Respond& respond) {
  const auto found = key_in(request.path().substr(kKeys.size()));
  if (!found) return respond(bad_request(found.error().message));
  read(request, respond, [this, key = *found, respond] {
    send_value(key, respond, kSmallBytesMax);
  });
}

void Api::send_value(const std::string& key,
                     const Respond& respond,
                     std::size_t bytes_max) {
  if (server_.store().value_bytes(key) > bytes_max) {
    return value_worker_.post(when_there_is_room(
        respond, [=, this] { send_value(key, respond, SIZE_MAX); }));
  }
  // The index is read before the value: the value may be newer than the index
  // says, but never older.
  const Index index = server_.store().last_applied();
  const auto value = server_.store().get(key);
  if (!value) return respond(json(404, absent_key()));
  JsonWriter body;
  body.add("key", key).add("value", *value).add("index", index);
  respond(json(200, body));
}

void Api::handle_list(const HttpRequest& request, const Respond& respond) {
  const auto range = list_range_in(request);
  if (!range) return respond(bad_request(range.error().message));
  read(request, respond, [this, range, respond] {
    send_list(*range, respond, kSmallBytesMax);
  });
}

void Api::send_list(const ListRange& range,
                    const Respond& respond,
                    std::size_t bytes_max) {
  // JSON adds some bytes to each entry.
  const std::size_t limit = std::min(range.limit, bytes_max / 32);
  const Listing listing =
      server_.store().list(range.prefix, range.after, limit, bytes_max);
  if (!range.accepts(listing.index)) return respond(state_gone());
  const bool is_cut = listing.has_more && listing.entries.size() < range.limit;
  if (is_cut && bytes_max == kSmallBytesMax) {
    return worker_.post(when_there_is_room(respond, [=, this] {
      send_list(range, respond, listing_bytes_max());
    }));
  }
  respond(page_of(listing.entries, listing.has_more, listing.index).response);
}

// Like a read, the snapshot includes all writes that were acknowledged before.
void Api::handle_snapshot(const HttpRequest& request, const Respond& respond) {
  read(request, respond, [this, respond] {
    server_.take_snapshot([respond](std::optional<Index> index) {
      if (!index) {
        return respond(unavailable(
            "no snapshot was taken: the disk has no room for it, or this node "
            "stops; the log keeps its entries"));
      }
      respond(json(200,
                   JsonWriter().add("ok", true).add("snapshot_index", *index)));
    });
  });
}

// Calls `on_ready` once the store is as fresh as the request asks.
void Api::read(const HttpRequest& request,
               const Respond& respond,
               std::function<void()> on_ready) {
  const auto consistency = consistency_in(request, kDefaultConsistency);
  if (!consistency) return respond(bad_request(consistency.error().message));
  server_.read(
      *consistency,
      [this, respond, on_ready = std::move(on_ready)](ReadStatus read) {
        switch (read) {
          case ReadStatus::kReady:
            return on_ready();
          case ReadStatus::kUnavailable:
            return respond(read_failed());
        }
      });
}

HttpResponse Api::read_failed() const {
  // A node can seem ready although its leader can't hear it, or has no
  // majority.
  const std::string why = server_.why_not_ready().value_or(
      "no leader with a majority has confirmed the read in time");
  return unavailable(why + "; ?consistency=stale reads what this node has");
}

HttpResponse Api::write_refused() const {
  const std::string why = server_.why_not_ready().value_or(
      "this node knew no leader to take the write");
  return unavailable(why + "; nothing was changed, try again");
}

HttpResponse Api::not_leader(const std::string& target) const {
  const ServerStatus status = server_.status();
  if (status.leader == kNoNode || status.leader == status.id) {
    return write_refused();
  }
  return to_leader(status.id, status.leader_client_address, target);
}

}  // namespace raft
