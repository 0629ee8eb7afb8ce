"""Translates names from earlier releases of the course, so that old solutions still compile.

The translation applies only to the text that the compiler gets; the learner's file is not changed.
When you rename an exercise's function, or anything that such a function may call, add the old name
here. Otherwise prove.py fails, which checks the exercises with the solutions of earlier releases.

A "head" is a function's signature.
"""
import re

from learn.practice import functions

# The exercises' functions whose signatures have changed. Each old signature maps to the current
# one, and to a statement that is put at the start of the body to restore a name that the body may
# use. PARAMETER stands for the learner's name of the last parameter, and ALL for the whole
# parameter list.
_HEADS = {
    "bool RaftNode::needs_snapshot(const Progress& progress) const": (
        "bool Progress::needs_snapshot(const RaftLog& log_) const",
        "const Progress& PARAMETER = *this;"),
    "EntryId RaftNode::previous_entry(const Progress& progress) const": (
        "EntryId Progress::previous_entry(const RaftLog& log_) const",
        "const Progress& PARAMETER = *this;"),
    "void RaftNode::receive(const InstallSnapshot& args)": (
        "void RaftNode::store_chunk(const InstallSnapshot& PARAMETER)", ""),
    "bool RaftNode::must_ignore(const RequestVote& args) const": (
        "bool RaftNode::must_reject(const RequestVote& PARAMETER) const", ""),
    "std::optional<Record> record_at(std::string_view data, FilePosition position)": (
        "std::optional<Record> record_at(ALL, std::uint64_t)", ""),
    "void Replica::count_seconds()": ("void Extras::count_seconds()", ""),
}

# The members of Replica that count_seconds() could use while it was a member itself. As a member of
# Extras, it reaches them through replica_.
_OF_REPLICA = [
    "answer", "batch_time", "handle", "is_handing_over", "is_ready", "is_removed",
    "node", "store", "held_proposals_", "idle_ticks_", "is_removed_", "is_stopping_",
    "lacks_quorum_", "next_batch_", "next_tick_", "options_", "pending_reads_",
    "pending_transfers_", "write_began_"]

# Free functions that have moved out of an exercise's file.
_MOVED = ["bool is_result(const Message& message)"]

# Plain text replacements, from old to current, which apply to the whole file.
_NAMES = {"store_.leases()": "store_.keys_with_ttl()"}

# Headers that have moved.
_NAMES |= {
    "common/net/api_request.h": "common/api/api_request.h",
    "common/net/api_response.h": "common/api/api_response.h",
    "common/net/api_server.h": "common/api/api_server.h",
    "common/consistency.h": "common/api/consistency.h",
    "common/program/node_status.h": "common/api/node_status.h",
    "common/net/reply.h": "common/api/reply.h",
    "common/program/client_options.h": "common/cli/client_options.h",
    "common/program/http_bench.h": "common/cli/http_bench.h",
    "common/program/line_bench.h": "common/cli/line_bench.h",
    "common/program/node_table.h": "common/cli/node_table.h",
    "common/program/prompt.h": "common/cli/prompt.h",
    "common/program/show.h": "common/cli/show.h",
    "common/cluster.h": "common/cluster/cluster.h",
    "common/faults.h": "common/cluster/faults.h",
    "common/members.h": "common/cluster/members.h",
    "common/outage.h": "common/cluster/outage.h",
    "common/files.h": "common/files/files.h",
    "common/input_file.h": "common/files/input_file.h",
    "common/program/foreign_disk.h": "common/guard/foreign_disk.h",
    "common/guard_fields.h": "common/guard/guard_fields.h",
    "common/program/known_data.h": "common/guard/known_data.h",
    "common/program/other_clusters.h": "common/guard/other_clusters.h",
    "common/net/connect_own_address.h": "common/guard/own_address.h",
    "common/net/http_connection.h": "common/net/http/http_connection.h",
    "common/net/line_connection.h": "common/net/lines/line_connection.h",
    "common/net/line_server.h": "common/net/lines/line_server.h",
    "common/net/connect_client.h": "common/net/rpc/connect_client.h",
    "common/net/connect_fields.h": "common/net/rpc/connect_fields.h",
    "common/net/connect_server.h": "common/net/rpc/connect_server.h",
    "common/net/tls.h": "common/net/tls/tls.h",
    "common/program/announce.h": "common/server/announce.h",
    "common/program/cluster_log.h": "common/server/cluster_log.h",
    "common/program/launch.h": "common/server/launch.h",
    "common/metrics.h": "common/server/metrics.h",
    "common/program/moved_members.h": "common/server/moved_members.h",
    "common/program/server_options.h": "common/server/server_options.h",
    "common/program/set_up.h": "common/server/set_up.h",
    "common/program/stop_signal.h": "common/server/stop_signal.h",
    "common/keys/data_limit.h": "common/store/data_limit.h",
    "common/key_value.h": "common/store/key_value.h",
    "common/sorted_map.h": "common/store/sorted_map.h",
    "common/state_machine.h": "common/store/state_machine.h",
    "common/keys/ttl_map.h": "common/store/ttl_map.h",
    "common/keys/watches.h": "common/store/watches.h",
    "common/event_loop.h": "common/threads/event_loop.h",
    "common/inbox.h": "common/threads/inbox.h",
    "common/mailbox.h": "common/threads/mailbox.h",
    "common/next_batch.h": "common/threads/next_batch.h",
    "common/worker.h": "common/threads/worker.h",
    "common/write_timer.h": "common/threads/write_timer.h",
    "common/node_events.h": "common/trace/node_events.h",
    "common/trace.h": "common/trace/trace.h",
}

# Former members of RaftNode, each with a lambda that does the same with the current code.
_CALLS = {
    "must_ignore": "[&](const RequestVote& args) { return must_reject(args); }",
    "needs_read_index":
        "[&] { return role_ == Role::kFollower && leader_ != kNoNode && "
        "pending_read_index_ == 0 && reads_.has_waiting(); }",
    "cancel_read_index": "[&] { pending_read_index_ = 0; reads_.restart(); }",
    "needs_snapshot": "[&](const Progress& one) { return one.needs_snapshot(log_); }",
    "previous_entry": "[&](const Progress& one) { return one.previous_entry(log_); }",
    "first_needed":
        "[&] { Index first = log_.first_within(options_.kept_bytes_min); "
        "for (const auto& [peer, one] : progress_) "
        "first = std::min(first, one.previous_entry(log_).index + 1); return first; }",
    "receive": "[&](const InstallSnapshot& args) { store_chunk(args); }",
    "begin_catch_up_round":
        "[&] { change_->begin_round(log_.last_index(), ++read_round_); }",
    "has_answered":
        "[&](NodeId id) { return change_->is_answered_by(progress_.at(id)); }",
    "end_change":
        "[&](ChangeResult result) { change_.reset(); change_result_ = result; }",
    "can_succeed": "[&](NodeId id) { return contains(successors_of(*this), id); }",
}

# For the web site's translator, book/write/page/earlier.js. translators_test.py compares the two.
TABLES = {"heads": _HEADS, "calls": _CALLS, "names": _NAMES, "ofReplica": _OF_REPLICA}

# Maps the functions.key_of() of each old signature to that of the current one.
_KEYS = {functions.key_of(head): functions.key_of(
             today.replace("ALL", functions.parameters_of(head)))
         for head, (today, _) in _HEADS.items()}

# The keys of the functions in _MOVED.
GONE = {functions.key_of(head) for head in _MOVED}


def today(key: str) -> str:
    """Returns the current key of a function whose signature has changed; else `key` itself."""
    return _KEYS.get(key, key)


def _through_replica(body: str) -> str:
    """Rewrites the body of a member of Replica so that it works as a member of Extras."""
    # A method counts only where it is called, and not if the learner has a lambda of its name.
    names = "|".join(name if name.endswith("_") else rf"{name}(?=\s*\()"
                     for name in _OF_REPLICA
                     if not re.search(rf"\b{name}\s*=\s*\[", body))
    # Spell each explicit access to the own object as "this->".
    body = re.sub(r"\b(raft::)?Replica::|\bthis *-> *|\(\*this\)\.", "this->", body)
    # Redirect the members, whether they follow "this->" or stand alone.
    body = re.sub(rf"(this->|(?<![\w.])(?<!->)(?<!::))({names})\b", r"replica_.\2", body)
    # Redirect *this where it is used as a value.
    return re.sub(r"\*this(?=\s*[,);])", "replica_", body)


def _with_lambdas(body: str, calls: dict[str, str]) -> str:
    """Replaces each call of a former member on the function's own object by a call of its lambda
    in `calls`. Comments and literals don't count, and line breaks are kept."""
    found = functions.tokens(body)
    words = [token.text for token in found]
    for at in reversed(range(len(found) - 1)):
        if words[at] not in calls or words[at + 1] != "(":
            continue
        first = at - 2 if words[:at][-2:] == ["this", "->"] else at
        if first > 0 and words[first - 1] in (".", "->", "::"):
            continue
        start, end = found[first].start, found[at].end
        line_breaks = "\n" * body.count("\n", start, end)
        body = f"{body[:start]}{line_breaks}({calls[words[at]]}){body[end:]}"
    return body


def with_todays_names(text: str) -> str:
    """Translates a learner's text for the compiler. Line numbers stay the same."""
    for name, current in _NAMES.items():
        text = text.replace(name, current)
    found = functions.find(text)
    own = {functions.name_of(function.signature) for function in found if function.key not in _KEYS}
    calls = {name: code for name, code in _CALLS.items() if name not in own}
    for function in reversed(found):
        head = text[function.start:function.body_start]
        for earlier, (current, prologue) in _HEADS.items():
            if functions.key_of(earlier) == function.key:
                name = functions.tokens(function.signature.rsplit(")", 1)[0])[-1].text
                head = (f"{current} {{{prologue}".replace("PARAMETER", name)
                        .replace("ALL", functions.parameters_of(function.signature))
                        + "\n" * head.count("\n"))
        body = text[function.body_start:function.body_end]
        if functions.owner_of(function.signature) == "RaftNode":
            body = _with_lambdas(body, calls)
        if function.key in _KEYS and " Replica :: " in function.key:
            body = _through_replica(body)
        text = text[:function.start] + head + body + text[function.body_end:]
    return text
