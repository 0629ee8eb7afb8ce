"""What an event says, in words, and what is known of each node after it.

tell() goes through a History once, in order, and returns a Told for each
event. A trace that has no events of its own for roles, terms and logs (those
of the stages with a fixed leader) still tells them by its messages: whoever
sends AppendEntries leads.
"""
import collections
import json

from learn.timeline import timeline_trace

TEXT_MAX = 160  # Longer values are cut where they are shown.

# What is known of a node; None is unknown.
State = collections.namedtuple("State", "role term vote")
UNKNOWN = State(None, None, None)

# words: a sentence. label: a few words for a picture.
Told = collections.namedtuple("Told", "words label state")


def one_line(text):
    """Without what could act on a terminal, or is no XML."""
    return "".join(c if c.isprintable() else "\ufffd" for c in text)


def cut(text):
    if len(text) <= TEXT_MAX:
        return text
    return f"{text[:TEXT_MAX]}\u2026 ({len(text)} characters)"


def plain(value):
    """Any JSON value as text of a bounded length."""
    if isinstance(value, str):
        return cut(readable(value)) if value else ""
    return cut(json.dumps(value, ensure_ascii=False))


def readable(command, with_session=True):
    """A command's netstrings ("3:put,1:k,1:v,") as words; else the text. An
    entry without a command opens a leader's term."""
    rest, words = command.encode("utf-8", "surrogatepass"), []
    while rest:
        length, colon, rest = rest.partition(b":")
        if not (colon and length.isdigit() and len(length) < 9):
            return command
        size = int(length)
        if rest[size:size + 1] != b",":
            return command
        words.append(rest[:size].decode("utf-8", "replace"))
        rest = rest[size + 1:]
    if len(words) % 3 == 2 and words[0].isdigit() and words[1].isdigit():
        # A configuration: its index, the size of its first set, and of each
        # member the id and two addresses.
        ids, old = words[2::3], int(words[1])
        return f"members {members(ids[:old], ids[old:])}"
    if words[:1] == ["as"] and len(words) > 3:
        # With a session: the client, its serial number, and what it wants.
        session = f" (serial {words[2]} of {words[1]})" if with_session else ""
        has_stamp = words[3] == "since"
        return " ".join(words[5 if has_stamp else 3:]) + session
    return " ".join(words) if words else "no-op"


def members(old, new):
    """The ids of a configuration's set; of both sets while they change."""
    return " + ".join(",".join(map(str, ids)) if isinstance(ids, list)
                      else plain(ids) for ids in (old, new) if ids) or "none"


def brief(command):
    """For a label: without its session."""
    if not isinstance(command, str):
        return "?"
    return cut(readable(command, with_session=False))


def title(type_):
    """append_entries_result -> AppendEntries result."""
    if not isinstance(type_, str) or not type_:
        return "a message"
    words = type_.split("_")
    tail = " result" if len(words) > 1 and words[-1] == "result" else ""
    if tail:
        words.pop()
    return "".join(word[:1].upper() + word[1:] for word in words) + tail


def type_of(fields):
    """A pre-vote is a RequestVote that only asks."""
    is_pre_vote = fields.get("pre_vote") is True
    return "pre_vote" if is_pre_vote else fields.get("type")


def number(fields, name):
    value = fields.get(name)
    is_number = isinstance(value, int) and not isinstance(value, bool)
    return value if is_number else None


def count(n, noun):
    if n == 1:
        return f"1 {noun}"
    return f"{n} " + (noun[:-1] + "ies" if noun.endswith("y") else noun + "s")


def entries_of(fields):
    found = fields.get("entries")
    if isinstance(found, list):
        return found
    # Without a log, a message has one command, and its index.
    return [fields] if "command" in fields else []


def size(fields, name):
    """A number of bytes, as people say it."""
    number_of_bytes = number(fields, name) or 0
    for unit, power in (("MiB", 20), ("KiB", 10)):
        if number_of_bytes >= 1 << power:
            return f"{number_of_bytes / (1 << power):.3g} {unit}"
    return count(number_of_bytes, "byte")


def span(first, last):
    return f"{first}" if first == last else f"{first}\u2013{last}"


def contents_in_words(fields):
    """A message's own fields, as the paper would say them."""
    kind, term = type_of(fields), number(fields, "term")
    parts = [] if term is None else [f"term {term}"]
    if kind == "append_entries":
        parts.append(entries_in_words(fields))
        previous = number(fields, "prev_log_index")
        if previous:
            parts.append(f"after index {previous} of term "
                         f"{plain(fields.get('prev_log_term'))}")
        if number(fields, "leader_commit") is not None:
            parts.append(f"committed up to {fields['leader_commit']}")
    elif kind == "append_entries_result":
        index = plain(matched(fields))
        parts.append(f"success, matches up to index {index}"
                     if fields.get("success") is True
                     else f"refused, try after index {index}")
    elif kind in ("request_vote_result", "pre_vote_result"):
        parts.append("vote granted" if fields.get("vote_granted") is True
                     else "vote refused")
    elif kind in ("request_vote", "pre_vote"):
        parts.append(f"the candidate's log ends at index "
                     f"{plain(fields.get('last_log_index'))} of term "
                     f"{plain(fields.get('last_log_term'))}")
    elif kind == "install_snapshot":
        parts.append(f"the snapshot up to index "
                     f"{plain(fields.get('last_included_index'))} of term "
                     f"{plain(fields.get('last_included_term'))}")
        parts.append(f"{size(fields, 'bytes')} from offset "
                     f"{plain(fields.get('offset'))} on")
        if fields.get("done") is True:
            parts.append("the last chunk")
    elif kind == "install_snapshot_result":
        parts.append(f"has {size(fields, 'offset')} of the snapshot up to "
                     f"index {plain(fields.get('last_included_index'))}")
    else:
        known = timeline_trace.FRAME | {"type", "term"}
        parts += [f"{name} {plain(value)}" for name, value in fields.items()
                  if name not in known]
    return ", ".join(parts)


def matched(fields):
    return fields.get("match_index", fields.get("index"))


def entries_in_words(fields):
    entries = entries_of(fields)
    if not entries:
        return "no entries (a heartbeat)"
    commands = [readable(entry["command"]) for entry in entries[:3]
                if isinstance(entry, dict)
                and isinstance(entry.get("command"), str)]
    shown = ": " + "; ".join(cut(text) for text in commands) if commands else ""
    more = "; \u2026" if len(entries) > 3 and commands else ""
    return count(len(entries), "entry") + shown + more


def message_label(fields):
    kind = type_of(fields)
    if kind == "append_entries":
        return entries_label(fields)
    if kind == "append_entries_result":
        return (f"ok {plain(matched(fields))}"
                if fields.get("success") is True else "refused")
    if kind in ("request_vote_result", "pre_vote_result"):
        return "granted" if fields.get("vote_granted") is True else "refused"
    if kind == "install_snapshot":
        return f"snapshot {plain(fields.get('last_included_index'))}"
    if kind == "install_snapshot_result":
        return f"has {size(fields, 'offset')}"
    return title(kind)


def entries_label(fields):
    entries = entries_of(fields)
    if not entries:
        return "heartbeat"
    before = number(fields, "prev_log_index") or 0
    first = before + 1 if "entries" in fields else plain(fields.get("index"))
    if len(entries) > 1:
        return span(first, first + len(entries) - 1)
    entry = entries[0] if isinstance(entries[0], dict) else {}
    return f"{first}: {brief(entry.get('command'))}"


def send_words(event, message):
    fields = event.fields
    what = f"sends {title(type_of(fields))} to node {message.receiver}"
    if message.fate == "arrived":
        end = f"It arrives at step {message.receive.step}."
    elif message.fate == "unanswered":
        end = (f"It arrives at step {message.receive.step}, but the sender "
               "gives up waiting for the response.")
    elif message.fate == "lost":
        end = f"It is lost: given up at step {message.drop.step}."
    else:
        end = "No receive of it is in the trace."
    return f"{what}: {contents_in_words(fields)}. {end}", message_label(fields)


def receive_words(event, message):
    fields = event.fields
    origin = (f"sent at step {message.send.step}" if message.send
              else "its send is not in the trace")
    return (f"receives {title(type_of(fields))} from node "
            f"{message.sender} ({origin}): {contents_in_words(fields)}.",
            message_label(fields))


def drop_words(event, message):
    fields = event.fields
    name = title(type_of(fields))
    if event.node == message.receiver:
        why = f"throws away {name} from node {message.sender}"
        label = f"thrown away: {message_label(fields)}"
    elif message.fate == "unanswered":
        why = (f"gives up on {name} to node {message.receiver}: it arrived "
               f"(step {message.receive.step}), but no response came back")
        label = f"no response from {message.receiver}"
    elif message.send:
        why = (f"gives up on {name} to node {message.receiver}, sent at step "
               f"{message.send.step}: lost")
        label = f"lost to {message.receiver}"
    else:
        why = (f"cannot send {name} to node {message.receiver}: it never left")
        label = f"cannot reach {message.receiver}"
    return f"{why}. {contents_in_words(fields).capitalize()}.", label


def own_words(event):
    """Words and label of an event that is no end of a message."""
    fields, kind = event.own, event.kind
    value = {name: plain(value) for name, value in fields.items()}
    index = value.get("index", "?")
    if kind == "apply":
        command = value.get("command", "?") or "no-op"
        return (f"applies entry {index} to its state machine: "
                f"{command}.", f"apply {index}: {brief(fields.get('command'))}")
    if kind == "commit":
        return (f"knows that entries up to {index} are committed.",
                f"commit {index}")
    if kind == "append":
        first, last = value.get("first_index", "?"), value.get("last_index")
        which = span(first, last or first)
        return f"appends to its log: index {which}.", f"append {which}"
    if kind == "role":
        term = f" in term {value['term']}" if "term" in value else ""
        role = value.get("role")
        # A follower may have been one before, in an earlier term.
        turn = {"follower": "is a follower", "candidate": "becomes a candidate",
                "pre-candidate": "becomes a pre-candidate"}
        return turn.get(role, f"becomes {role}") + f"{term}.", f"{role}"
    if kind == "term":
        return f"enters term {value.get('term')}.", f"term {value.get('term')}"
    if kind == "vote":
        return (f"votes for node {value.get('for')} in term "
                f"{value.get('term', '?')}.", f"vote for {value.get('for')}")
    if kind == "start":
        return ("starts with what its disk holds"
                + "".join(f", {name} {text}" for name, text in value.items())
                + ".", "starts")
    if kind == "snapshot":
        installs = fields.get("is_installed") is True
        what = "installs the leader's" if installs else "has taken a"
        first = value.get("first_log_index", "?")
        return (f"{what} snapshot up to index {index}. In its memory the "
                f"log begins with entry {first}.",
                f"{'installed' if installs else 'snapshot'} {index}")
    if kind == "configuration":
        old, new = (fields.get(name) or [] for name in
                    ("members", "new_members"))
        both = " (joint: a majority of each set decides)" if new else ""
        origin = f"of entry {index}" if fields.get("index") else "it began with"
        return (f"uses the configuration {origin}: members "
                f"{members(old, new)}{both}.",
                members(old, new) if new else f"members {members(old, new)}")
    rest = ", ".join(f"{name} {text}" for name, text in value.items())
    return f"{cut(kind)}: {rest}." if rest else f"{cut(kind)}.", cut(kind)


def words_of(event):
    message = event.message
    if message is None:
        words, label = own_words(event)
    elif event is message.send or event.kind == "send":
        words, label = send_words(event, message)
    elif event is message.receive:
        words, label = receive_words(event, message)
    else:
        words, label = drop_words(event, message)
    return f"Node {event.node} {words}", label


def in_term(state, term):
    """The state once this term has been seen (Fig. 2, all servers)."""
    if term is None or (state.term is not None and term <= state.term):
        return state
    role = state.role if state.term is None else "follower"
    return state._replace(term=term, vote=None, role=role)


def after_message(state, event):
    fields, kind = event.fields, type_of(event.fields)
    if event.kind == "drop" and "from" in fields:
        return state
    if kind != "pre_vote":
        state = in_term(state, number(fields, "term"))
    if event.kind == "receive":
        is_from_leader = kind in ("append_entries", "install_snapshot")
        if is_from_leader and number(fields, "term") == state.term:
            state = state._replace(role="follower")
        return state
    if (number(fields, "term") or 0) < (state.term or 0):
        return state  # it was sent in an earlier term, and is lost now
    if kind in ("append_entries", "install_snapshot"):
        return state._replace(role="leader")
    if kind == "request_vote":
        return state._replace(role="candidate", vote=event.node)
    return state


def after(state, event):
    """What is known of the event's node once it has happened."""
    if event.message is not None:
        return after_message(state, event)
    fields, kind = event.fields, event.kind
    if kind in ("role", "term", "vote"):
        state = in_term(state, number(fields, "term"))
        if kind == "role" and isinstance(fields.get("role"), str):
            state = state._replace(role=cut(fields["role"]))
        if kind == "vote":
            state = state._replace(vote=number(fields, "for"))
    if kind == "start":
        return State("follower", number(fields, "term"),
                     number(fields, "voted_for") or None)
    return state


def tell(history):
    """A Told for each event of the history, in its order."""
    states, lives, out = {}, {}, []
    for event in history.events:
        node = event.node
        before = states.get(node, UNKNOWN)
        restarts = (lives.get(node, event.life) != event.life
                    and event.kind != "start")
        if restarts:
            # What is in memory is gone; what is on disk is not (Fig. 2).
            before = before._replace(role=None)
        states[node], lives[node] = after(before, event), event.life
        words, label = words_of(event)
        if restarts:
            words = f"Node {node} has started again. {words}"
        out.append(Told(words, label, states[node]))
    return out
